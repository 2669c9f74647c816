// Convoy reads an object to decide which fields it leaves to others. An edit between that read and the apply must not be overwritten.
import { expect, test } from 'vitest';
import type { KubeObject } from '../../../api/object.ts';
import { sendObject } from '../../../apply/send/updatePolicy.ts';
import { objectsOfPlan, planOf } from '../../../engine/plan/plan.ts';
import { KubeClient } from '../../../kube/client.ts';
import { SECRETS } from '../../../kube/resource.ts';
import type { Transport } from '../../../kube/transport/transport.ts';
import { useCluster, useNamespace } from '../../controlplane/fixture.ts';
import { useClient } from '../kube/clientFixture.ts';

const cluster = useCluster();
const namespace = useNamespace(cluster);
const admin = useClient(cluster);

const PATH = '/data/password';

/** A client that lets `edit` run just before its first write. */
function overtakenBy(edit: () => Promise<unknown>): KubeClient {
  const real = admin().transport;
  let edited: Promise<unknown> | undefined;
  const request: Transport['request'] = async (one) => {
    if (one.method !== 'GET') await (edited ??= edit());
    return await real.request(one);
  };
  return new KubeClient({ request, stream: (one) => real.stream(one), close: () => real.close() });
}

test.each([
  ['an ignored field', 'rendered', () => ({ yielded: [PATH] })],
  ['a placeholder of a chart', '', () => ({ placeholders: [PATH] })],
  [
    'a generated value of a pinned version',
    'rendered',
    (secret: KubeObject) => ({ generated: [{ secret, keys: ['password'] }] }),
  ],
])('An edit of %s stays if it overtakes an apply', async (_, password, leftToOthers) => {
  const { client, discovery } = admin();
  const metadata = { name: 'db', namespace: namespace() };
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata, data: { password: btoa(password) } };
  const send = async (by: KubeClient, knownUid?: string) => {
    const [planned] = objectsOfPlan(planOf([secret]));
    if (planned === undefined) throw new Error('the plan is empty');
    const target = { name: 'test', client: by, watcher: by, discovery, isHome: true };
    const options = { knownUid, signal: new AbortController().signal };
    return await sendObject(target, { ...planned, ...leftToOthers(secret) }, JSON.stringify(secret), options);
  };
  const { object } = await send(client);

  const patch = { data: { password: btoa('rotated') } };
  const rotate = () => client.patch(SECRETS, metadata, { type: 'merge', patch }, { fieldManager: 'rotator' });
  await send(overtakenBy(rotate), object.metadata.uid);

  expect(await client.get(SECRETS, metadata)).toMatchObject(patch);
});
