import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parse } from 'yaml';
import type { Cluster } from '../../../api/cluster.ts';
import { RESOURCES } from '../../../api/group.ts';
import { KubeClient } from '../../../kube/client.ts';
import { connect } from '../../../kube/config/config.ts';
import { untrustedConnection } from '../../../kube/config/contextConnection.ts';
import { resourcePath, SERVICE_ACCOUNTS } from '../../../kube/resource.ts';
import { ApiError } from '../../../kube/transport/errors.ts';
import { createNamespace, useControlPlane, useOwnCluster } from '../../controlplane/fixture.ts';
import { configMapYaml, createRelease, patchRelease, waitForReady } from '../../support/releases.ts';
import { useOwnController } from '../../support/useController.ts';
import { type Answer, useConvoy } from './plugin.ts';
import { chanceOf } from '../../helm/chance.ts';
import { SEED } from '../../support/size.ts';

const home = useOwnCluster({ kwok: false });
const target = useControlPlane({ kwok: false });
beforeAll(() => home.kubectl('create', 'namespace', 'convoy-system'));
useOwnController(home, [
  '--allow-loopback-clusters',
  '--leader-elect',
  '--leader-elect-namespace=convoy-system',
]);
const convoy = useConvoy(home);

let folder = '';
const kubeconfig = (): string => join(folder, 'kubeconfig');

interface Config {
  clusters: { cluster: Record<string, string> }[];
  users: { user: object }[];
}

/** One kubeconfig for both clusters. The certificate authority of `prod` is in a file. */
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'cluster-add-'));
  const paths = {
    home: home.kubeconfigPath,
    prod: target().kubeconfigPath,
    'home-guest': await home.kubeconfigFor('guest', []),
    'prod-guest': await target().kubeconfigFor('guest', []),
  };
  const parts = await Promise.all(
    Object.entries(paths).map(async ([name, path]) => {
      const { clusters, users } = parse(await readFile(path, 'utf8')) as Config;
      const cluster = clusters[0]?.cluster ?? {};
      if (name !== 'prod') return { name, cluster, user: users[0]?.user };
      await writeFile(join(folder, 'ca.crt'), cluster['certificate-authority-data'] ?? '', 'base64');
      const inFile = { server: cluster['server'], 'certificate-authority': 'ca.crt' };
      return { name, cluster: inFile, user: users[0]?.user };
    }),
  );
  const config = {
    clusters: parts.map(({ name, cluster }) => ({ name, cluster })),
    users: parts.map(({ name, user }) => ({ name, user })),
    contexts: parts.map(({ name }) => ({ name, context: { cluster: name, user: name } })),
    'current-context': 'home',
  };
  await writeFile(kubeconfig(), JSON.stringify(config));
});
afterAll(() => rm(folder, { recursive: true }));

const argsOf = (namespace: string, line: string): string[] =>
  `cluster add -n ${namespace} --target-context prod ${line}`.split(' ');
const add = (namespace: string, line: string): Promise<Answer> =>
  convoy(argsOf(namespace, line), { kubeconfig: kubeconfig() });

async function added(namespace: string, line: string): Promise<Answer> {
  const answer = await add(namespace, line);
  expect(answer.code, answer.stdout + answer.stderr).toBe(0);
  // Every token of a ServiceAccount starts like this.
  expect(answer.stdout + answer.stderr).not.toContain('eyJ');
  return answer;
}

async function stored(namespace: string, name = 'prod'): Promise<{ text: string; keys: number }> {
  const cluster = await home.api.must('GET', resourcePath(RESOURCES.Cluster, namespace, name));
  const ref = (cluster as unknown as Cluster).spec?.kubeconfig?.secretRef;
  const secret = await home.api.must('GET', `/api/v1/namespaces/${namespace}/secrets/${ref?.name}`);
  const data = secret['data'] as Record<string, string>;
  return { text: atob(data[ref?.key ?? ''] ?? ''), keys: Object.keys(data).length };
}

async function works({ text }: { text: string }): Promise<boolean> {
  const transport = connect(await untrustedConnection(text), { userAgent: 'test' });
  try {
    await new KubeClient(transport).list(SERVICE_ACCOUNTS, { limit: 1 });
    return true;
  } catch (error) {
    if (error instanceof ApiError && error.status === 401) return false;
    throw error;
  } finally {
    await transport.close();
  }
}

async function namesAt(path: string, namespace: string): Promise<string[]> {
  const items = (await target().api.must('GET', path))['items'] as { metadata: { name: string } }[];
  return items.map(({ metadata }) => metadata.name).filter((name) => name.includes(namespace));
}
const tokensOf = (namespace: string): Promise<string[]> =>
  namesAt('/api/v1/namespaces/kube-system/secrets', namespace);

async function ships(namespace: string, name: string, more = ''): Promise<void> {
  const source = { inline: configMapYaml(name) + more };
  const spec = { source, clusterRef: { name: 'prod' }, healthAssessment: {} };
  await createRelease(home.api, { namespace, name, spec });
  await waitForReady(home.api, { namespace, name }, 'Applied', 20_000);
  await target().api.must('GET', `/api/v1/namespaces/${namespace}/configmaps/${name}`);
}

test('A Release is applied to an added cluster, also after its token is replaced', async () => {
  const namespace = await createNamespace(home.api);
  await added(namespace, 'prod --grant edit --label tier=1');
  await ships(namespace, 'web', '---\n{apiVersion: v1, kind: Secret, metadata: {name: web}}\n');
  const first = await stored(namespace);

  expect((await added(namespace, 'prod --label zone=a')).stdout).toContain('1 revoked');
  const { metadata } = await home.api.must('GET', resourcePath(RESOURCES.Cluster, namespace, 'prod'));
  expect(metadata['labels']).toEqual({ tier: '1', zone: 'a' });
  expect((await stored(namespace)).keys).toBe(1);
  // The API server remembers a valid token for ten seconds.
  await expect.poll(() => works(first), { timeout: 20_000, interval: 500 }).toBe(false);
  await ships(namespace, 'shop');
});

test('A revoked token is reported as that of the Cluster, and its advice helps', async () => {
  const namespace = await createNamespace(home.api);
  await added(namespace, 'prod --grant edit');
  await ships(namespace, 'web');
  const token = await stored(namespace);
  for (const name of await tokensOf(namespace))
    await target().api.must('DELETE', `/api/v1/namespaces/kube-system/secrets/${name}`);
  await expect.poll(() => works(token), { timeout: 20_000, interval: 500 }).toBe(false);
  const web = { namespace, name: 'web' };
  await patchRelease(home.api, web, { spec: { source: { inline: configMapYaml('web', { a: 'b' }) } } });
  await waitForReady(home.api, web, 'ClusterUnavailable', 20_000);
  await expect
    .poll(async () => (await convoy(['cluster', 'status', 'prod', '-n', namespace])).stdout, {
      timeout: 20_000,
    })
    .toMatch(/AccessDenied.*cluster\s+add/s);

  await added(namespace, 'prod');
  await waitForReady(home.api, web, 'Applied', 20_000);
});

test('A Cluster whose Secret is gone is added again with --force', async () => {
  const namespace = await createNamespace(home.api);
  await added(namespace, 'prod --grant edit');
  await home.api.must('DELETE', `/api/v1/namespaces/${namespace}/secrets/prod-kubeconfig`);
  expect((await add(namespace, 'prod')).stderr).toContain('its Secret is gone');
  await added(namespace, 'prod --force');
  await ships(namespace, 'web');
});

test('An address that the controller cannot reach is reported, and a working Cluster keeps its token', async () => {
  const namespace = await createNamespace(home.api);
  const { server } = await untrustedConnection(await readFile(home.kubeconfigPath, 'utf8'));
  const wrong = await add(namespace, `prod --grant edit --server ${server}`);
  expect(wrong).toMatchObject({ code: 1, stderr: expect.stringContaining('add --server') as string });
  await added(namespace, 'prod');
  const good = await stored(namespace);

  const again = await add(namespace, `prod --server ${server} --timeout 4s`);
  expect(again).toMatchObject({ code: 124, stderr: expect.stringContaining('earlier kubeconfig') as string });
  expect(await stored(namespace)).toEqual(good);
  expect(await tokensOf(namespace)).toHaveLength(1);
  await ships(namespace, 'web');
});

test('The address of --server is kept when the token is replaced', async () => {
  const namespace = await createNamespace(home.api);
  const { server } = await untrustedConnection(await readFile(target().kubeconfigPath, 'utf8'));
  await added(namespace, `prod --grant edit --server ${server}/ --tls-server-name localhost`);
  await added(namespace, 'prod');
  const kept = await untrustedConnection((await stored(namespace)).text);
  expect(kept).toMatchObject({ server: `${server}/`, serverName: 'localhost' });
});

test('After a kill the Cluster has a valid token, and the next run leaves only its own', async () => {
  const namespace = await createNamespace(home.api);
  await added(namespace, 'prod --grant edit');
  for (const moment of ['✔ Accounts', '✔ Token', 'waiting for the controller', '✔ Cluster']) {
    const running = convoy.start(argsOf(namespace, 'prod'), { kubeconfig: kubeconfig() });
    await running.says(new RegExp(`${moment}|✔ Cluster`));
    process.kill(running.pid, 'SIGKILL');
    await running.ended;
    expect(await works(await stored(namespace))).toBe(true);
  }
  await added(namespace, 'prod');
  expect(await tokensOf(namespace)).toHaveLength(1);
  expect((await stored(namespace)).keys).toBe(1);
  await ships(namespace, 'web');
});

test('A grant is lowered after its binding was annotated or restored, and the account of a lost Cluster is named', async () => {
  const namespace = await createNamespace(home.api);
  const [bindings, name] = [
    '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings',
    `convoy-deployer-${namespace}`,
  ];
  for (const change of [
    () => target().kubectl('annotate', 'clusterrolebinding', name, 'seen=yes'),
    () =>
      target().kubectl(
        'patch',
        'clusterrolebinding',
        name,
        '--type=merge',
        '-p',
        '{"metadata":{"managedFields":[{}]}}',
      ),
  ]) {
    await added(namespace, 'prod --grant cluster-admin');
    await change();
    await added(namespace, 'prod --grant edit');
    expect(await namesAt(bindings, name)).toEqual([]);
  }

  await added(namespace, 'prod --grant cluster-admin');
  const token = await stored(namespace);
  await home.kubectl(
    '-n',
    namespace,
    'annotate',
    '--overwrite',
    'secret/prod-kubeconfig',
    'convoy.kumodo.io/origin=other',
  );
  const { code, stderr } = await add(namespace, 'prod --grant edit');
  expect(code).toBe(1);
  await target().kubectl(...(/kubectl (delete [^=]+=\S+)/.exec(stderr)?.[1] ?? '').split(/\s+/));
  await added(namespace, 'prod --grant edit');
  expect(await namesAt(bindings, name)).toEqual([]);
  await expect.poll(() => works(token), { timeout: 30_000 }).toBe(false);
});

test('Two Clusters with one target keep their own tokens, and the last one takes a shared right back', async () => {
  const namespace = await createNamespace(home.api);
  const wide = (): Promise<string[]> =>
    namesAt('/apis/rbac.authorization.k8s.io/v1/clusterrolebindings', `deployer-${namespace}`);
  await added(namespace, 'prod --grant cluster-admin');
  await added(namespace, 'twin --grant cluster-admin');
  const lowered = await add(namespace, 'twin --grant edit');
  expect([lowered.code, lowered.stderr]).toEqual([1, expect.stringContaining('keep the rights of')]);
  expect(await tokensOf(namespace)).toHaveLength(2);
  await ships(namespace, 'web', `---\n{apiVersion: v1, kind: Namespace, metadata: {name: ${namespace}-b}}\n`);
  expect(await wide()).toHaveLength(1);
  expect((await added(namespace, 'third --grant edit')).stdout).toContain('may do more');
  await added(namespace, 'prod --grant edit');
  expect(await wide()).toEqual([]);
});

test('A Cluster is not led to another cluster by mistake', async () => {
  const namespace = await createNamespace(home.api);
  await added(namespace, 'prod --grant edit');
  const before = await stored(namespace);
  expect((await add(namespace, 'prod --target-context home')).stderr).toContain('leads to another cluster');
  expect(await stored(namespace)).toEqual(before);
});

test('The label that the docs name selects the whole account', async () => {
  const namespace = await createNamespace(home.api);
  const { stdout } = await added(namespace, 'prod --grant none');
  const account = /ServiceAccount (convoy-\S+)/.exec(stdout)?.[1] ?? '';
  const kinds = 'serviceaccounts,secrets,roles,rolebindings,clusterroles,clusterrolebindings';
  await target().kubectl('delete', kinds, '-A', '-l', `convoy.kumodo.io/cluster-access=${account}`);
  expect(JSON.stringify(await target().kubectl('get', kinds, '-A', '-o', 'name'))).not.toContain(account);
});

test.each([
  ['prod --grant edit --target-context prdo', 1, /--target-context prdo: [^]*no context "prdo"; it has home/],
  ['prod --grant edit --target-context prod-guest', 1, /--target-context prod-guest: you lack the rights/],
  ['prod --grant edit --context home-guest', 1, /you may not get, create, patch clusters/],
  ['prod --grant edit --context prod --target-context home', 1, /Convoy is not installed/],
  ['Prod --grant edit', 1, /Invalid value: "Prod/],
  ['prod', 2, /requires --grant/],
  ['prod --grant edit --identity Kubernetes --target-user a', 1, /both clusters have the issuer/],
  ['prod --grant edit --label tier', 2, /KEY=VALUE/],
  ['prod --grant edit --server http://127.0.0.1:1', 2, /must be an https address/],
])('cluster add %s changes nothing', async (line, code, message) => {
  const namespace = await createNamespace(home.api);
  expect(await add(namespace, line)).toMatchObject({
    code,
    stderr: expect.stringMatching(message) as string,
  });
  expect(await namesAt('/api/v1/namespaces', namespace)).toEqual([]);
  expect(await namesAt('/api/v1/namespaces/kube-system/serviceaccounts', namespace)).toEqual([]);
  expect((await home.api.must('GET', `/api/v1/namespaces/${namespace}/secrets`))['items']).toEqual([]);
});

/** What the API server lets the Releases of a namespace do, and whether the token of the Cluster may act as them. */
async function grantOf(team: string, { text }: { text: string }): Promise<string> {
  const claims = Buffer.from(/eyJ[\w-]*\.([\w-]+)\./.exec(text)?.[1] ?? '', 'base64url').toString();
  const may = async (user: string, verb: string, resource: string, namespace: string) => {
    const spec = { user, resourceAttributes: { verb, resource, namespace } };
    const { status } = await target().api.must('POST', '/apis/authorization.k8s.io/v1/subjectaccessreviews', {
      spec,
    });
    return (status as { allowed: boolean }).allowed;
  };
  if (!(await may((JSON.parse(claims) as { sub: string }).sub, 'impersonate', 'serviceaccounts', team)))
    return 'no way in';
  const deployer = `system:serviceaccount:${team}:deployer`;
  if (await may(deployer, 'get', 'secrets', 'kube-system')) return 'cluster-admin';
  return (await may(deployer, 'patch', 'secrets', team)) ? 'edit' : 'none';
}

async function rebuildTarget(namespaces: readonly string[]): Promise<void> {
  const kinds = 'serviceaccounts,secrets,roles,rolebindings,clusterroles,clusterrolebindings';
  const [account = ''] = await namesAt('/api/v1/namespaces/kube-system/serviceaccounts', namespaces[0] ?? '');
  await target().kubectl('delete', kinds, '-A', '-l', `convoy.kumodo.io/cluster-access=${account}`);
  for (const name of namespaces) {
    const made = [
      'serviceaccount/deployer',
      'rolebinding/convoy-deployer',
      `clusterrolebinding/convoy-deployer-${name}`,
    ];
    await target().kubectl('delete', '-n', name, '--ignore-not-found', ...made);
  }
}

/** As from a backup: each object gets another UID. */
async function restoreHome(namespace: string): Promise<void> {
  const paths = [`/api/v1/namespaces/${namespace}/secrets`, resourcePath(RESOURCES.Cluster, namespace)];
  const saved = await Promise.all(
    ['prod-kubeconfig', 'prod'].map((name, at) => home.api.must('GET', `${paths[at]}/${name}`)),
  );
  await home.kubectl('delete', 'namespace', namespace);
  await home.kubectl('create', 'namespace', namespace);
  for (const [at, { metadata, status: _, ...rest }] of saved.entries())
    await home.api.must('POST', paths[at] ?? '', {
      ...rest,
      metadata: { name: metadata.name, annotations: metadata['annotations'] },
    });
}

test(
  `Each team may do exactly what was last granted to it (CONVOY_TEST_SEED=${SEED})`,
  { timeout: 600_000 },
  async () => {
    const chance = chanceOf(SEED);
    const namespace = await createNamespace(home.api);
    const teams = ['shop', 'mail', 'search'].map((name) => `${name}-of-${namespace}`);
    await added(namespace, 'prod --grant edit');
    const granted: Record<string, string> = { [namespace]: 'edit' };
    const steps: string[] = [];
    for (let run = 0; run < 20; run += 1) {
      const event =
        run % 7 === 4
          ? 'restore'
          : run % 7 === 6
            ? 'rebuild'
            : chance.one(['', '', '', '', '', '', 'restore', 'rebuild']);
      if (event === 'restore') await restoreHome(namespace);
      if (event === 'rebuild') await rebuildTarget([namespace, ...teams]);
      const named = teams.filter(() => chance.is(0.35));
      const grant = chance.one(
        named.length === 0 ? ['cluster-admin', 'edit', 'none', ''] : ['cluster-admin', 'edit', 'none'],
      );
      const line = [
        'prod',
        ...(grant === '' ? [] : ['--grant', grant]),
        ...named.map((team) => `--team ${team}`),
      ].join(' ');
      steps.push(`${event} ${line}`);
      const before = await stored(namespace);
      const first = await add(namespace, line);
      if (first.code !== 0) {
        expect([event, first.stderr, await stored(namespace)], steps.join('\n')).toEqual([
          'rebuild',
          expect.stringContaining('--force'),
          before,
        ]);
        await added(namespace, `${line} --force`);
      }
      for (const team of grant === '' ? [] : named.length === 0 ? [namespace] : named) granted[team] = grant;
      const login = await stored(namespace);
      const found = async () =>
        Object.fromEntries(
          await Promise.all(
            Object.keys(granted).map(async (team) => [team, await grantOf(team, login)] as const),
          ),
        );
      await expect.poll(found, { message: steps.join('\n') }).toEqual(granted);
      expect(await tokensOf(namespace), steps.join('\n')).toHaveLength(1);
    }
  },
);
