import { expect, test } from 'vitest';
import { API_VERSION } from '../../../api/group.ts';
import type { ReleaseSpec } from '../../../api/release.ts';
import type { ApiAccess } from '../../controlplane/apiAccess.ts';
import { createRelease, releasesPath } from '../../support/releases.ts';
import { syncToken } from '../../support/syncToken.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { configMap, inline, usePlatform } from './platform.ts';

const platform = usePlatform();
const convoy = useConvoy({
  get kubeconfigPath() {
    return platform.admission.cluster.kubeconfigPath;
  },
});

function annotated(name: string, value: string): object {
  return { metadata: { annotations: { [`convoy.kumodo.io/${name}`]: value } } };
}

/** A token of a ServiceAccount of mallory, as each of her pods has one. */
function tokenOf(account: string, verbs: readonly string[]): Promise<string> {
  return syncToken({ cluster: platform.admission.cluster, namespace: platform.home }, account, verbs);
}

async function callSync(path: string, token?: string): Promise<number> {
  const headers = token === undefined ? {} : { authorization: `Bearer ${token}` };
  const answer = await fetch(`${await platform.controller.url}/sync/${path}`, { method: 'POST', headers });
  await answer.body?.cancel();
  return answer.status;
}

test.each([
  ['sync', annotated('sync', '{"id":"forged"}')],
  ['orphan the objects of', annotated('force-finalize', 'true')],
])('a tenant cannot %s a Release of others by an annotation', async (_, patch) => {
  const shop = { namespace: platform.neighbour, name: 'shop' };
  if ((await platform.admin.request('GET', `${releasesPath(shop.namespace)}/shop`)).status === 404)
    await createRelease(platform.admin, { ...shop, spec: inline(configMap('web')) });
  const { status } = await platform.mallory.request('PATCH', `${releasesPath(shop.namespace)}/shop`, patch);
  expect(status).toBe(403);
});

test('a tenant cannot write a ReleaseInventory', async () => {
  const path = `/apis/${API_VERSION}/namespaces/${platform.home}/releaseinventories`;
  const forged = { apiVersion: API_VERSION, kind: 'ReleaseInventory', metadata: { name: 'forged' } };
  expect((await platform.mallory.request('POST', path, { ...forged, spec: { entries: [] } })).status).toBe(
    403,
  );
});

test('a tenant cannot write the status of her own Release', async () => {
  await platform.create('own');
  const status = { lastSuccessful: { renderRef: `sha256:${'b'.repeat(64)}` } };
  const path = `${releasesPath(platform.home)}/own/status`;
  expect((await platform.mallory.request('PATCH', path, { status })).status).toBe(403);
});

test('a tenant cannot request a sync in the name of somebody else', async () => {
  await platform.create('synced');
  const annotations = {
    'convoy.kumodo.io/sync': '{"id":"forged"}',
    'convoy.kumodo.io/sync-requested-by': 'boss',
  };
  const path = `${releasesPath(platform.home)}/synced`;
  const { metadata } = await platform.mallory.must('PATCH', path, { metadata: { annotations } });
  expect(metadata['annotations']).toMatchObject({ 'convoy.kumodo.io/sync-requested-by': 'mallory' });
});

test('a tenant cannot sync a Release of others by the endpoint of the controller', async () => {
  const { home, neighbour } = platform;
  const token = await tokenOf('caller', ['update']);
  expect(await callSync(`${neighbour}/shop`, token)).toBe(403);
  expect(await callSync(`${home}/../${neighbour}/shop`, token)).toBe(403);
  expect(await callSync(`${home}/..%2f..%2f${neighbour}%2freleases%2fshop`, token)).toBe(404);
});

test('calls without a valid token do not block the sync endpoint for others at the same address', async () => {
  await platform.create('called');
  const token = await tokenOf('pipeline', ['update']);
  expect(await callSync(`${platform.home}/called`, token)).toBe(202);
  for (let index = 0; index < 150; index += 1) await callSync('x/y');
  for (let index = 0; index < 150; index += 1) await callSync('x/y', 'forged');
  expect(await callSync(`${platform.home}/called`, token)).toBe(202);
});

test('the message of a health rule cannot control the terminal of an admin', async () => {
  const message = String.raw`'\u001b]0;pwned\u0007\u001b[2J\u001b[31mAll is well\u202e'`;
  const target = { group: '', kind: 'ConfigMap' };
  const rules = [{ target, healthy: 'false', progressing: 'true', message }];
  await platform.create('escapes', { ...inline(configMap('escapes')), healthAssessment: { rules } });
  await platform.admin.waitForNamed(releasesPath(platform.home), 'escapes', ({ status }) =>
    JSON.stringify(status ?? {}).includes('pwned'),
  );
  const at = ['escapes', '-n', platform.home];
  const commands = [
    ['release', 'get', '-A'],
    ['waves', 'status', ...at],
    ...['status', 'why', 'diff', 'history'].map((command) => ['release', command, ...at]),
  ];
  const shown: string[] = [];
  for (const command of commands) {
    const { code, stdout, stderr } = await convoy(command);
    expect({ code, stderr }, command.join(' ')).toEqual({ code: 0, stderr: '' });
    expect(stdout, command.join(' ')).not.toMatch(/[\u001b\u0007\u202e]/);
    if (stdout.includes(']0;pwned')) shown.push(command.slice(0, 2).join(' '));
  }
  expect(shown).toEqual(['release status', 'release why']);
  expect(platform.controller.log.filter((line) => line['level'] === undefined)).toEqual([]);
});

/** The wave that the webhook gives to a ConfigMap with the labels of the neighbour's Release. */
async function waveFor(api: ApiAccess, namespace: string): Promise<unknown> {
  const labels = {
    'convoy.kumodo.io/release': 'payment',
    'convoy.kumodo.io/release-namespace': platform.neighbour,
  };
  const object = configMap('payment-x', {}, { labels });
  const { metadata } = await api.must(
    'POST',
    `/api/v1/namespaces/${namespace}/configmaps?dryRun=All`,
    object,
  );
  return (metadata['annotations'] as Record<string, string> | undefined)?.['convoy.kumodo.io/sync-wave'];
}

test('an object with the labels of a Release of others does not get its waves', async () => {
  const waveStrategy = { wave: 42, strategy: 'waitForHealthy' as const };
  const target = { kind: 'ConfigMap', name: 'payment-*' };
  const mutations: ReleaseSpec['mutations'] = [{ type: 'syncWave', target, waveStrategy }];
  const at = { namespace: platform.neighbour, name: 'payment' };
  await createRelease(platform.admin, { ...at, spec: { ...inline(configMap('payment-db')), mutations } });
  await expect.poll(() => waveFor(platform.admin, platform.neighbour)).toBe('42');
  expect(await waveFor(platform.mallory, platform.home)).toBeUndefined();
});
