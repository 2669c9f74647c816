import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { API_VERSION, RESOURCES } from '../../../api/group.ts';
import type { ReleaseStatus } from '../../../api/release.ts';
import { resourcePath } from '../../../kube/resource.ts';
import { useCluster, useNamespace } from '../../controlplane/fixture.ts';
import { condition, digest, entry } from '../../unit/plugin/release.ts';
import { useConvoy } from './plugin.ts';

const cluster = useCluster();
const namespace = useNamespace(cluster);
const convoy = useConvoy(cluster);

const READY: ReleaseStatus = {
  observedGeneration: 1,
  conditions: [
    condition('Ready', 'True', 'Applied', '2 objects in 1 wave applied'),
    condition('Applied', 'True', 'Applied', '2 objects in 1 wave applied'),
  ],
  source: { revision: digest('b'), fetchedAt: '2026-03-01T12:00:00Z' },
  lastSuccessful: { renderRef: digest('c'), revision: digest('b'), at: '2026-03-01T12:00:00Z' },
  inventory: { entries: 2, shards: 1 },
};

/** Creates a Release with the given status. It is suspended, so that a running controller would not change it. */
async function createRelease(name: string, status?: ReleaseStatus, labels = {}): Promise<string> {
  const created = await cluster.api.must('POST', resourcePath(RESOURCES.Release, namespace()), {
    apiVersion: API_VERSION,
    kind: 'Release',
    metadata: { name, labels },
    spec: { source: { inline: 'x' }, suspend: true },
  });
  if (status !== undefined) {
    const path = resourcePath(RESOURCES.Release, namespace(), name, 'status');
    await cluster.api.must('PUT', path, { ...created, status });
  }
  return created.metadata.uid ?? '';
}

describe('kubectl convoy release get', () => {
  it('lists the Releases in a namespace', async () => {
    await createRelease('web', READY);
    await createRelease('api');
    const { stdout, stderr, code } = await convoy(['release', 'get', '-n', namespace()]);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    const lines = stdout
      .trimEnd()
      .split('\n')
      .map((line) => line.replace(/ +\d+s +/, ' … '));
    expect(lines).toEqual([
      expect.stringMatching(/^NAME +READY +REASON +REVISION +AGE +MESSAGE$/),
      'api    Unknown   -         - … no status yet: the controller has not reconciled this Release',
      'web    True      Applied   sha256:bbbbbbbbbbbb … 2 objects in 1 wave applied',
    ]);
  });

  it('filters by label in all namespaces, and omits headers', async () => {
    await createRelease('web', READY, { team: namespace() });
    await createRelease('api');
    const { stdout } = await convoy([
      'release',
      'get',
      '-A',
      '-l',
      `team=${namespace()}`,
      '--no-headers',
      '-owide',
    ]);
    expect(stdout.split('\n')).toHaveLength(2);
    expect(stdout).toMatch(
      new RegExp(`^${namespace()} +web +True +Applied +sha256:b{12} +True +- +- +- +2 `),
    );
  });

  it('prints objects as JSON, YAML and names', async () => {
    await createRelease('web', READY);
    const one = await convoy(['release', 'get', 'web', '-n', namespace(), '-ojson']);
    expect(JSON.parse(one.stdout)).toMatchObject({ kind: 'Release', status: READY });
    const all = await convoy(['release', 'get', '-n', namespace(), '-o', 'yaml']);
    expect(parse(all.stdout)).toMatchObject({
      kind: 'List',
      items: [{ metadata: { name: 'web' }, status: READY }],
    });
    const names = await convoy(['release', 'get', '-n', namespace(), '-o', 'name']);
    expect(names.stdout).toBe('release.core.convoy.kumodo.io/web\n');
  });

  it('uses the namespace of the context by default', async () => {
    const { stdout, stderr, code } = await convoy(['release', 'get']);
    expect({ code, stdout, stderr }).toEqual({
      code: 0,
      stdout: '',
      stderr: 'No Releases found in namespace default.\n',
    });
  });

  it('says in which namespace a Release was not found', async () => {
    const { stdout, stderr, code } = await convoy(['release', 'get', 'nope', '-n', namespace()]);
    expect({ code, stdout }).toEqual({ code: 1, stdout: '' });
    expect(stderr).toBe(
      [
        `error: Release nope not found in namespace ${namespace()}`,
        '  why: releases.core.convoy.kumodo.io "nope" not found',
        `  try: to list all Releases: kubectl convoy release get -n ${namespace()}`,
        '       to search all namespaces: kubectl convoy release get -A',
        '',
      ].join('\n'),
    );
  });

  it('reports a missing permission, also with --as', async () => {
    const kubeconfig = await cluster.kubeconfigFor('nobody');
    for (const answer of [
      await convoy(['release', 'get', '-n', namespace()], { kubeconfig }),
      await convoy(['release', 'get', '-n', namespace(), '--as', 'nobody']),
    ]) {
      expect(answer.code).toBe(1);
      expect(answer.stderr).toContain('User "nobody" cannot list resource "releases"');
    }
    const asAdmin = ['--as', 'nobody', '--as-group', 'system:masters'];
    expect((await convoy(['release', 'get', '-n', namespace(), ...asAdmin])).code).toBe(0);
  });

  it.each([
    [['release', 'get', 'a', '-A'], 'the name of a Release and --all-namespaces cannot be used together'],
    [['release', 'get', '..'], 'cannot be a name'],
    [['release', 'gett'], 'unknown command "release gett"'],
  ])('exits with 2 for %j', async (args, message) => {
    const { code, stderr, stdout } = await convoy(args);
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr).toContain(message);
  });
});

describe('kubectl convoy release status', () => {
  it('shows the objects of all inventory shards on one page', async () => {
    const uid = await createRelease('web', { ...READY, inventory: { entries: 2, shards: 2 } });
    for (const index of [0, 1]) {
      await cluster.api.must('POST', resourcePath(RESOURCES.ReleaseInventory, namespace()), {
        apiVersion: API_VERSION,
        kind: 'ReleaseInventory',
        metadata: { name: `${uid}-${index}` },
        spec: { shard: index, entries: [entry({ name: `object-${index}`, namespace: namespace() })] },
      });
    }
    const { stdout, code } = await convoy(['release', 'status', 'web', '-n', namespace(), '-o', 'wide']);
    expect(code).toBe(0);
    expect(stdout).toMatch(new RegExp(`^Release web in ${namespace()}: ready \\(Applied, for `));
    expect(stdout).toContain('Objects     2 objects: 2 ConfigMap');
    expect(stdout).toContain(`ConfigMap object-0 in ${namespace()}`);
    expect(stdout).toContain(`ConfigMap object-1 in ${namespace()}`);
    expect(stdout).not.toContain('\u001b');
  });

  it('shows the page without objects if the user may not read the inventory', async () => {
    await createRelease('web', READY);
    await cluster.kubectl(
      '-n',
      namespace(),
      'create',
      'role',
      'reader',
      '--verb=get',
      '--resource=releases.core.convoy.kumodo.io',
    );
    await cluster.kubectl(
      '-n',
      namespace(),
      'create',
      'rolebinding',
      'reader',
      '--role=reader',
      '--user=reader',
    );
    const kubeconfig = await cluster.kubeconfigFor('reader');
    const { stdout, code } = await convoy(['release', 'status', 'web', '-n', namespace()], { kubeconfig });
    expect(code).toBe(0);
    expect(stdout).toMatch(
      /^Objects +cannot be read: .*User "reader" cannot get resource "releaseinventories"/m,
    );
  });

  it('prints a line for each change with --watch if the output is not a terminal', async () => {
    await createRelease('web', READY);
    const watch = convoy.start(['release', 'status', 'web', '-n', namespace(), '--watch']);
    await watch.says(`${namespace()}/web: ready: 2 objects in 1 wave applied\n`);
    const path = resourcePath(RESOURCES.Release, namespace(), 'web', 'status');
    const conditions = [condition('Ready', 'False', 'SourceFailed', 'no ConfigMap web')];
    await cluster.api.must('PATCH', path, { status: { conditions } });
    await watch.says(`${namespace()}/web: SourceFailed: no ConfigMap web\n`);
    watch.interrupt();
    expect(await watch.ended).toMatchObject({ code: 130, stderr: '' });
  });
});
