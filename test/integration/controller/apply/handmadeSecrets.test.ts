// A Secret whose values no source has is not overwritten. One that a source has gives way to an operator.
import { expect, test } from 'vitest';
import { defineKind } from '../../../support/customKinds.ts';
import { readyMessage } from '../../../support/releases.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { sourceOf } from '../../../support/wavedObjects.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { filler, UNPRUNED, KEEPS_DATA, LOGIN, objectsOf, podOf, workloadOf } from '../deletion/database.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases();
const run = useConvoy(releases.cluster);
const convoy = (line: string) => run([...line.split(' '), '-n', releases.namespace]);
const kubectl = (line: string) => releases.cluster.kubectl(...line.split(' '), '-n', releases.namespace);
const password = async () => atob(await kubectl('get secret login -o jsonpath={.data.password}'));
const { install, change, setPassword } = objectsOf(releases);
const OF_SOURCE = { ...LOGIN, stringData: { password: 'of the source' } };
const WEB = workloadOf('Deployment', { replicas: 0 }, podOf({ hasClaim: false }));
const group = 'secrets.example.com';

async function resourceOf(kind: string) {
  await defineKind(releases.cluster, { group, kind });
  return { apiVersion: `${group}/v1`, kind, metadata: { name: 'login' } };
}

test('A Release does not adopt a handmade Secret that would lose a value, and `release diff` says so', async () => {
  await releases.createSecret('login', { password: 'only copy' });
  await releases.create({ source: { inline: sourceOf(OF_SOURCE) } });
  expect(readyMessage(await releases.ready('OwnershipConflict'))).toContain(
    'would lose the values of password',
  );
  expect((await convoy('release diff app')).stdout).toContain('was made by hand');
  expect(await password()).toBe('only copy');
  await kubectl('annotate secret login convoy.kumodo.io/adoption-policy=Always');
  await releases.sync();
  expect(await password()).toBe('of the source');
});

test('Going back leaves a Secret alone that was made by hand since, and the next version does not prune it', async () => {
  await install('app', [OF_SOURCE], KEEPS_DATA);
  await change('app', []);
  await releases.untilGone('secrets', 'login');
  await releases.createSecret('login', { password: 'only copy' });
  expect((await convoy('release diff app --to 1 -o json')).stdout).not.toContain('"change"');
  await releases.patch({ spec: { pin: { history: 1 } } });
  await releases.ready('Pinned');
  await releases.event('Warning', 'NotUpdated', 'Secret login');
  await releases.patch({ spec: { pin: null } });
  await releases.ready('Applied');
  expect(await password()).toBe('only copy');
});

test('A Secret in use gives way to a SealedSecret, and that one to an ExternalSecret', async () => {
  const [sealed, external] = [await resourceOf('SealedSecret'), await resourceOf('ExternalSecret')];
  await install('app', [OF_SOURCE, WEB], KEEPS_DATA);
  await change('app', [sealed, WEB]);
  await releases.untilGone('secrets', 'login');
  const uid = await kubectl(`get sealedsecret.${group} login -o jsonpath={.metadata.uid}`);
  const ownerReferences = [
    { apiVersion: sealed.apiVersion, kind: sealed.kind, name: 'login', uid, controller: true },
  ];
  await releases.cluster.api.must('POST', `/api/v1/namespaces/${releases.namespace}/secrets`, {
    metadata: { name: 'login', ownerReferences },
  });
  await change('app', [external, WEB]);
  await releases.untilGone(`sealedsecrets.${group}`, 'login');
  expect((await releases.ready('Applied')).status?.unpruned).toBeUndefined();
});

test.each([
  ['no source has its values', KEEPS_DATA],
  ['pruning is off', UNPRUNED],
])('If %s, the Release is not ready until the command of its message has run', async (why, syncPolicy) => {
  await install('app', [OF_SOURCE, WEB], syncPolicy);
  await releases.suspend();
  if (why.startsWith('no source')) await setPassword();
  const inline = sourceOf(filler('app'), await resourceOf('SealedSecret'), WEB);
  await releases.patch({ spec: { suspend: null, source: { inline } } });
  const command = 'release prune app secret/login';
  expect(readyMessage(await releases.ready('PruneUndecided'))).toContain(command);
  expect((await convoy(command)).code).toBe(0);
  await releases.ready('Applied');
  expect(await releases.find('secrets/login')).toBeUndefined();
});

test('The Release is ready as soon as the operator has taken the Secret over', LONG_ONLY, async () => {
  const sealed = await resourceOf('SealedSecret');
  await install('app', [OF_SOURCE, WEB], UNPRUNED);
  await releases.inline(sourceOf(filler('app'), sealed, WEB));
  await releases.ready('PruneUndecided');
  const uid = await kubectl(`get sealedsecret.${group} login -o jsonpath={.metadata.uid}`);
  const ownerReferences = [
    { apiVersion: sealed.apiVersion, kind: sealed.kind, name: 'login', uid, controller: true },
  ];
  await kubectl(`patch secret login -p ${JSON.stringify({ metadata: { ownerReferences } })}`);
  await releases.ready('Applied');
  expect(await password()).toBe('of the source');
});
