// The shapes of `bench-growth` for commands with an input of their own: a checkout of Flux, Clusters, and Releases that leave their set.
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { API_VERSION } from '../../api/group.ts';
import { configMapYaml, createRelease } from '../support/releases.ts';
import { namesOf, type Plan } from './growthPlans.ts';

function ofFlux(group: string, kind: string, name: string, spec: object): string {
  const metadata = { name, namespace: 'flux-system' };
  return `---\n${JSON.stringify({ apiVersion: `${group}.toolkit.fluxcd.io/v1`, kind, metadata, spec })}\n`;
}

const imports: Plan = async (trial, times) => {
  const put = async (folder: string, name: string, text: string): Promise<void> => {
    await mkdir(join(trial.folder, folder), { recursive: true });
    await writeFile(join(trial.folder, folder, `${name}.yaml`), text);
  };
  const url = 'https://git.example/shop.git';
  const sourceRef = { kind: 'GitRepository', name: 'flux-system' };
  await trial.run('git', 'init -qb main');
  await trial.run('git', `remote add origin ${url}`);
  await put('cluster', 'source', ofFlux('source', sourceRef.kind, sourceRef.name, { url }));
  for (const name of namesOf(10 * times)) {
    const spec = { path: `./${name}`, sourceRef, targetNamespace: name };
    await put('cluster', name, ofFlux('kustomize', 'Kustomization', name, spec));
    await put(name, 'all', configMapYaml(name));
  }
  await trial.command('import -f cluster');
};

/** Both the Clusters and the Releases on the first one grow. None has a kubeconfig, so the commands have something to report. */
const clusters: Plan = async (trial, times) => {
  const { api, namespace } = trial;
  for (const name of namesOf(10 * times)) {
    const spec = { kubeconfig: { secretRef: { name } } };
    await api.must('POST', trial.path('clusters'), {
      apiVersion: API_VERSION,
      kind: 'Cluster',
      metadata: { name },
      spec,
    });
    const source = { inline: configMapYaml(name) };
    await createRelease(api, { namespace, name, spec: { source, clusterRef: { name: 'app-0' } } });
  }
  for (const line of ['get', 'status app-0', 'waves app-0']) await trial.command(`cluster ${line}`);
};

const leavers: Plan = async (trial, times) => {
  const names = namesOf(10 * times);
  const generatorsOf = (length: number): object[] => [
    { as: 'one', list: names.slice(0, length).map((name) => ({ name })) },
  ];
  const metadata = { name: '<< one.name >>' };
  const inline = `---\n${JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata })}`;
  const template = { metadata, spec: { source: { inline } } };
  const spec = { generators: generatorsOf(names.length), template, prune: { orphaned: true } };
  const path = trial.path('releasesets');
  await trial.api.must('POST', path, {
    apiVersion: API_VERSION,
    kind: 'ReleaseSet',
    metadata: { name: 'app' },
    spec,
  });
  await trial.reached('releasesets', 'ReleasesReady');
  await trial.api.must('PATCH', `${path}/app`, { spec: { generators: generatorsOf(1) } });
  await trial.reached('releasesets', 'WaitingForApproval');
  await trial.byController('prune', async () => {
    await trial.command('set approve-prune app');
    await trial.reached('releasesets', 'ReleasesReady 1 Release');
  });
};

export const COMMAND_PLANS: Readonly<Record<string, Plan>> = { imports, clusters, leavers };
