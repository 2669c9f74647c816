import { cp, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Content, Release } from '../../api/release.ts';
import { useOwnCluster } from '../controlplane/fixture.ts';
import { condition, releasesOn } from '../integration/controller/fixture.ts';
import { CHART } from '../sources/chart.ts';
import { Repository } from '../sources/repository.ts';
import { serveRepository } from '../sources/servedRepository.ts';
import { labelledObjects } from '../support/liveObjects.ts';
import { NEEDS_DATA, manifestsFolder } from '../support/manifests.ts';
import { sized } from '../support/size.ts';

interface Project {
  name: 'podinfo' | 'ingress-nginx' | 'kube-prometheus' | 'chart';
  content: Content;
  objects: number;
  /** Names of what stays after the deletion, as with Helm: hooks, and the CRDs in `crds/`. */
  kept?: string[];
  /** The kind that is put into the second wave. */
  later: string;
  /** What a new version changes in a file. */
  change: { file: string; from: string; to: string };
}

const PROJECTS: readonly Project[] = [
  {
    name: 'podinfo',
    content: { path: 'kustomize', type: 'kustomize' },
    objects: 3,
    later: 'Deployment',
    change: { file: 'kustomize/deployment.yaml', from: 'podinfo:6.14.1', to: 'podinfo:6.14.0' },
  },
  {
    name: 'ingress-nginx',
    content: {},
    objects: 19,
    later: 'IngressClass',
    change: { file: 'deploy.yaml', from: 'controller:v1.15.1', to: 'controller:v1.15.0' },
  },
  {
    name: 'chart',
    content: { path: 'shop', type: 'helm' },
    objects: 4,
    kept: ['confirm', 'migrate', 'orders.shop.example'],
    later: 'ConfigMap',
    change: { file: 'shop/values.yaml', from: 'hello', to: 'goodbye' },
  },
  {
    name: 'kube-prometheus',
    content: { path: 'manifests' },
    objects: 131,
    later: 'ServiceMonitor',
    change: { file: 'manifests/grafana-deployment.yaml', from: 'grafana:13.1.3', to: 'grafana:13.1.2' },
  },
];

/** The others take a minute. */
const QUICK: readonly string[] = ['podinfo', 'chart'];
const CHOSEN = sized({ short: PROJECTS.filter(({ name }) => QUICK.includes(name)), long: PROJECTS });

const releases = releasesOn(useOwnCluster(), ['--allow-loopback-sources']);

/** A repository with the files of a project. */
async function repositoryOf({ name }: Project): Promise<Repository> {
  const repository = await Repository.create();
  if (name !== 'chart') await cp(manifestsFolder(name), repository.folder, { recursive: true });
  await repository.commit(name === 'chart' ? CHART : {});
  return repository;
}

const applies =
  (revision: string) =>
  (release: Release): boolean =>
    release.status?.lastSuccessful?.revision === `main@sha1:${revision}` &&
    condition(release, 'Applied')?.status === 'True';

describe('From a git repository', NEEDS_DATA, () => {
  test.each(CHOSEN)('$name goes through waves, is upgraded, rolled back and removed', async (project) => {
    const { content, objects, later, change, kept = [] } = project;
    const repository = await repositoryOf(project);
    const { git } = await serveRepository(releases, repository);
    const source = { git: { ...git, branch: 'main' } };
    const first = await repository.git('rev-parse', 'HEAD');
    const waveStrategy = { wave: 1, strategy: 'waitForApplied' as const };
    const mutations = [{ type: 'syncWave' as const, target: { kind: later }, waveStrategy }];
    await releases.create({ source, content, mutations });
    const installed = await releases.until(applies(first));
    expect(await releases.listed()).toHaveLength(objects);
    expect(installed.status?.waves?.length).toBeGreaterThan(1);

    const text = await readFile(join(repository.folder, change.file), 'utf8');
    const second = await repository.commit({ [change.file]: text.replace(change.from, change.to) });
    await releases.requestSync('upgrade');
    await releases.until(applies(second));
    expect(await liveText()).toContain(change.to);

    await releases.patch({ spec: { pin: { history: 1 } } });
    await releases.until((release) => condition(release, 'Applied')?.reason === 'Pinned');
    expect(await liveText()).toContain(change.from);

    const { namespace, cluster } = releases;
    await releases.deleteAndWait();
    const left = [...(await labelledObjects(cluster.api, { namespace, name: 'app' })).keys()];
    const names = left.map((object) => object.split('|').at(-1) ?? '');
    expect(names.filter((name) => !name.includes('app-config')).sort()).toEqual(kept);
  });
});

/** All Deployments and ConfigMaps of the cluster. */
async function liveText(): Promise<string> {
  return await releases.cluster.kubectl('get', 'deployments,configmaps', '--all-namespaces', '-o', 'json');
}
