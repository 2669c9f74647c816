import { expect, test } from 'vitest';
import type { ReleaseSpec } from '../../../api/release.ts';
import { mayDo } from '../../support/mayDo.ts';
import { createRelease, releasesPath, waitForReady } from '../../support/releases.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { connectToOwn, send } from './ownClusters.ts';
import { configMap, inline, usePlatform } from './platform.ts';

const platform = usePlatform();
const convoy = useConvoy({
  get kubeconfigPath() {
    return platform.admission.cluster.kubeconfigPath;
  },
});
const RBAC = '/apis/rbac.authorization.k8s.io/v1';

/** Creates the Release `payment` of the neighbour, whose objects and waves mallory must not learn. */
async function createPayment(): Promise<Record<string, string>> {
  const at = { namespace: platform.neighbour, name: 'payment' };
  const target = { kind: 'ConfigMap', name: 'payment-*' };
  const mutations: ReleaseSpec['mutations'] = [
    { type: 'syncWave', target, waveStrategy: { wave: 42, strategy: 'waitForHealthy' } },
  ];
  if ((await platform.admin.request('GET', `${releasesPath(at.namespace)}/payment`)).status === 404)
    await createRelease(platform.admin, { ...at, spec: { ...inline(configMap('payment-db')), mutations } });
  await waitForReady(platform.admin, at, 'Applied');
  return { 'convoy.kumodo.io/release': 'payment', 'convoy.kumodo.io/release-namespace': at.namespace };
}

test('an API server of a tenant cannot find out which objects the Releases of others have', async () => {
  const labels = await createPayment();
  const namespace = platform.neighbour;
  // One that the neighbour has applied, and one that does not exist.
  const objects = ['payment-db', 'guess'].map((name) => configMap(name, {}, { namespace, labels, uid: '7' }));
  const name = await connectToOwn(platform, (asked, response) => {
    const found = objects.find((object) => asked.endsWith(`/configmaps/${nameOf(object)}`));
    if (found !== undefined) send(response, found);
    return found !== undefined;
  });
  const rendered = objects.map((object) => configMap(nameOf(object), {}, { namespace }));
  await platform.create('oracle', { ...inline(...rendered), clusterRef: { name } });
  await platform.says('oracle', /^OwnershipConflict: (.*belongs to the Release payment in .*\n){2}/);
});

function nameOf(object: object): string {
  return (object as { metadata: { name: string } }).metadata.name;
}

test('a Release does not read a ConfigMap after the right to read it was taken away', async () => {
  const { admin, mallory, home } = platform;
  await admin.must('POST', `/api/v1/namespaces/${home}/serviceaccounts`, { metadata: { name: 'reader' } });
  await platform.grant(home, 'reader', { kind: 'ServiceAccount', name: 'reader', namespace: home });
  const data = { 'a.yaml': JSON.stringify(configMap('read')) };
  const path = `/api/v1/namespaces/${home}/configmaps`;
  await admin.must('POST', path, { metadata: { name: 'plans' }, data });
  const spec = { source: { configMap: { name: 'plans' } }, serviceAccountName: 'reader' };
  await platform.create('reads', spec);
  await platform.says('reads', /^Applied/);
  await admin.must('DELETE', `${RBAC}/namespaces/${home}/rolebindings/reader`);
  const right = { verb: 'get', resource: 'configmaps', namespace: home };
  await expect.poll(() => mayDo(admin, `system:serviceaccount:${home}:reader`, right)).toBe(false);
  await admin.must('PATCH', `${path}/plans`, { data: { 'a.yaml': 'kind: hunter2' } });
  await platform.says('reads', /^SourceFailed/);
  const { status } = await mallory.must('GET', `${releasesPath(home)}/reads`);
  expect(JSON.stringify(status)).not.toContain('hunter2');
});

test('a Release cannot delete an object that a Release of others has adopted', async () => {
  const { admin, mallory, home, neighbour } = platform;
  await platform.grant(neighbour, 'guest', { kind: 'ServiceAccount', name: 'deployer', namespace: home });
  await platform.create('former', inline(configMap('passed', {}, { namespace: neighbour })));
  await platform.says('former', /^Applied/);
  const annotations = { 'convoy.kumodo.io/adoption-policy': 'Always' };
  const at = { namespace: neighbour, name: 'owner' };
  await createRelease(admin, { ...at, spec: inline(configMap('passed', { a: 'b' }, { annotations })) });
  await waitForReady(admin, at, 'Applied');
  await mallory.must('DELETE', `${releasesPath(home)}/former`);
  await admin.waitForGone(releasesPath(home), 'former');
  await admin.must('DELETE', `${RBAC}/namespaces/${neighbour}/rolebindings/guest`);
  const { metadata } = await admin.must('GET', `/api/v1/namespaces/${neighbour}/configmaps/passed`);
  expect(metadata['deletionTimestamp']).toBeUndefined();
});

test('the messages of an API server of a tenant cannot control the terminal of an admin', async () => {
  const message = '\u001b]0;pwned\u0007\u001b[2J\u001b[31mAll is well\u202e';
  const status = { apiVersion: 'v1', kind: 'Status', status: 'Failure', reason: message, message };
  const refusing = await connectToOwn(platform, (asked, response) => {
    if (asked === 'GET /version') send(response, status, 401);
    return asked === 'GET /version';
  });
  const failing = await connectToOwn(platform, (asked, response) => {
    if (asked.startsWith('PATCH')) send(response, status, 422);
    return asked.startsWith('PATCH');
  });
  await platform.create('told', { ...inline(configMap('web')), clusterRef: { name: failing } });
  await platform.says('told', /pwned/);
  const at = ['-n', platform.home];
  const commands = [
    ['cluster', 'get', '-A'],
    ['cluster', 'status', refusing, ...at],
    ['release', 'get', '-A', '-o', 'wide'],
    ['release', 'status', 'told', ...at],
    ['release', 'why', 'told', ...at],
  ];
  const shown: string[] = [];
  for (const command of commands) {
    const { code, stdout, stderr } = await convoy(command);
    expect({ code, stderr }, command.join(' ')).toEqual({ code: 0, stderr: '' });
    expect(stdout, command.join(' ')).not.toMatch(/[\u001b\u0007\u202e]/);
    if (stdout.includes('\ufffd]0;pwned\ufffd')) shown.push(command.slice(0, 2).join(' '));
  }
  expect(shown).toEqual(['cluster get', 'cluster status', 'release status', 'release why']);
});
