// Runs the commands of the guide for many teams as they are written, on three real API servers.
import { execFile } from 'node:child_process';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { parse } from 'yaml';
import { FORMAT_OF_CRD } from '../../../api/format.ts';
import { CRD_OF_RELEASES } from '../../../engine/migrate/crds.ts';
import { CertificateAuthority } from '../../controlplane/certificates.ts';
import { useControlPlane, useOwnCluster } from '../../controlplane/fixture.ts';
import { GitServer } from '../../sources/gitServer.ts';
import { Repository } from '../../sources/repository.ts';
import { testFolder } from '../../sources/standIn.ts';
import { blocksIn, readPage, ROOT, yamlIn } from '../../support/pages.ts';
import { configMapYaml, waitForReady } from '../../support/releases.ts';
import { ControllerProcess } from '../../support/controllerProcess.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { expectRecorded } from './recorded.ts';

const home = useOwnCluster({ kwok: false });
const targets = { staging: useControlPlane({ kwok: false }), prod: useControlPlane({ kwok: false }) };
const convoy = useConvoy(home);
const PAGE = readPage('docs/guides/many-teams.md');

beforeAll(() => home.kubectl('create', 'namespace', 'convoy-system'));
afterAll(() => vi.unstubAllEnvs());

/** One kubeconfig with a context for each file. The first is the current one. */
async function merged(file: string, paths: Record<string, string>): Promise<string> {
  const parts = await Promise.all(
    Object.entries(paths).map(async ([name, path]) => ({
      name,
      ...(parse(await readFile(path, 'utf8')) as { clusters: object[]; users: object[] }),
    })),
  );
  const config = {
    ...{ apiVersion: 'v1', kind: 'Config', 'current-context': parts[0]?.name },
    clusters: parts.map(({ name, clusters }) => ({ ...clusters[0], name })),
    users: parts.map(({ name, users }) => ({ ...users[0], name })),
    contexts: parts.map(({ name }) => ({ name, context: { cluster: name, user: name } })),
  };
  await writeFile(file, JSON.stringify(config));
  return file;
}

test('Three teams share one login and two clusters', async () => {
  const folder = await testFolder();
  await mkdir(join(folder, 'git/apps'), { recursive: true });
  await (await Repository.createIn(join(folder, 'git/apps'))).commit({ 'web.yaml': configMapYaml('web') });
  const ca = await CertificateAuthority.create(folder);
  const { url } = await GitServer.start(join(folder, 'git'), { ca, login: 'robot:the-shared-token' });
  vi.stubEnv('NODE_EXTRA_CA_CERTS', join(folder, 'ca.crt'));
  await ControllerProcess.start(home.kubeconfigPath, [
    '--allow-loopback-sources',
    '--allow-loopback-clusters',
    '--leader-elect',
  ]);
  await home.kubectl('apply', '-k', join(ROOT, 'manifests/install/roles'));
  const local = (text = '') => text.replaceAll('https://git.example', url);
  const [release, set] = yamlIn(PAGE).map(({ text }) => local(text));
  await writeFile(join(folder, 'token.txt'), 'the-shared-token\n');
  await writeFile(join(folder, 'web.yaml'), release ?? '');
  await writeFile(join(folder, 'set.yaml'), set ?? '');
  const admin = await merged(join(folder, 'admin'), {
    ...{
      home: home.kubeconfigPath,
      staging: targets.staging().kubeconfigPath,
      prod: targets.prod().kubeconfigPath,
    },
  });
  const team = await home.kubeconfigFor('anna', ['shop']);
  const run = async (KUBECONFIG: string, script = '') => {
    const env = { ...convoy.environment(), KUBECONFIG };
    return (await promisify(execFile)('bash', ['-euc', local(script)], { env, cwd: folder })).stdout;
  };
  const [namespaces, login, clusters, ship, remove] = blocksIn(PAGE).flatMap(({ lang, text }) =>
    lang === 'sh' ? text : [],
  );

  for (const script of [namespaces, login, clusters]) await run(admin, script);
  await expect.poll(() => run(team, 'kubectl auth can-i create releases -n shop || true')).toBe('yes\n');
  await run(team, ship);
  await expectRecorded('many-teams/why', () => run(team, ship?.trim().split('\n').at(-1)));
  expect(await targets.prod().kubectl('get', 'configmap', 'web', '-n', 'shop', '-o', 'name')).toContain(
    'web',
  );
  for (const forbidden of ['secret apps -n convoy-system', 'secrets -n clusters', 'ccl prod -n clusters'])
    await expect(run(team, `kubectl get ${forbidden}`)).rejects.toThrow('Forbidden');
  await expect(run(team, 'kubectl convoy release diff web -n shop')).rejects.toThrow('--target-context NAME');
  expect(await run(admin, 'kubectl convoy cluster status prod -n clusters')).toMatch(
    /Shared with:? +shop, search, mail\nReleases:? +1: 1 ready/,
  );

  await run(
    admin,
    'kubectl create serviceaccount deployer -n search; kubectl create rolebinding deployer -n search --clusterrole edit --serviceaccount search:deployer; kubectl apply -f set.yaml',
  );
  for (const name of ['search-staging', 'search-prod'])
    await waitForReady(home.api, { namespace: 'search', name }, 'Applied');

  await run(admin, remove);
  await waitForReady(home.api, { namespace: 'shop', name: 'web' }, 'ClusterUnavailable');
  expect(await targets.prod().kubectl('get', 'configmap', 'web', '-n', 'shop', '-o', 'name')).toContain(
    'web',
  );
  expect(await run(admin, 'kubectl convoy doctor || true')).toContain(
    'names Cluster prod in clusters, which does not list shop',
  );
  const add = 'kubectl convoy cluster add staging -n clusters --target-context staging';
  expect(await run(admin, `${add} --grant cluster-admin; ${add} --team ads`)).toMatch(/^ads +edit /m);
  expect(await run(admin, 'kubectl convoy cluster add prod -n clusters --target-context prod')).toContain(
    'For a Release in search, mail:',
  );
});

test('The controller does not start with the CRDs of an earlier format, which would drop fields', async () => {
  await home.kubectl('annotate', '--overwrite', 'crd', CRD_OF_RELEASES, `${FORMAT_OF_CRD}=7`);
  const args = [
    join(ROOT, 'controller/main.ts'),
    '--kubeconfig',
    home.kubeconfigPath,
    '--listen',
    '127.0.0.1:0',
  ];
  await expect(promisify(execFile)(process.execPath, args)).rejects.toThrow(
    /are of format 7, .*kubectl convoy upgrade/,
  );
});
