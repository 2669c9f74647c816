// The recording of format 8 has no version that hangs. So these tests give a status the shape that format 8 has stored for one.
import { expect, test } from 'vitest';
import { FORMAT } from '../../../api/format.ts';
import type { Release, ReleaseSpec } from '../../../api/release.ts';
import { readyMessage, releasesPath } from '../../support/releases.ts';
import { sourceOf } from '../../support/wavedObjects.ts';
import { BALANCER, BEHIND_GATE, settings, workload } from '../controller/defaultObjects.ts';
import { condition, useReleases } from '../controller/fixture.ts';
import { hook, hookStates } from '../controller/hookObjects.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { LONG_ONLY, someOf } from '../../support/size.ts';

const releases = useReleases(['--concurrency=4']);
const { cluster } = releases;
const convoy = useConvoy(cluster);
const kubectl = (...args: string[]) => cluster.kubectl('-n', releases.namespace, ...args);

/** Stops the controller, stores the status as format 8 did, does something meanwhile, and starts the controller again. */
async function upgrade(meanwhile: () => Promise<unknown>): Promise<Release> {
  await releases.controller.stop();
  await meanwhile();
  const status = { format: 8, knownSince: null, awaitsUser: null };
  await cluster.api.must('PATCH', `${releasesPath(releases.namespace)}/app/status`, { status });
  // Times are stored in seconds.
  const second = Math.floor(Date.now() / 1000);
  await expect.poll(() => Math.floor(Date.now() / 1000)).toBeGreaterThan(second);
  await releases.startController();
  return await releases.until((release) => release.status?.format === FORMAT);
}

/** With a finalizer, the Service waits as in format 8. With an address, it is healthy without the ten seconds. */
const WAITING = { ...BALANCER, metadata: { ...BALANCER.metadata, finalizers: ['example.com/cloud'] } };
const ADDRESS = JSON.stringify({ status: { loadBalancer: { ingress: [{ ip: '192.0.2.1' }] } } });
const endWait = () =>
  kubectl('patch', 'service/outside', '--subresource=status', '--type=merge', '-p', ADDRESS);
const removeFinalizer = () =>
  kubectl('patch', 'service/outside', '--type=merge', '-p', '{"metadata":{"finalizers":null}}');

const HUNG = [
  ['a hook', { lifecycleHooks: { postSync: [hook('check')] } }, [settings('old')], 'the postSync hook check'],
  ['a prune', { syncPolicy: { prune: { orphaned: true, after: 'Healthy' } } }, [], 'the prune'],
  ['a wave', {}, [settings('old', '2', BEHIND_GATE)], 'the rest of this version'],
] satisfies [string, Partial<ReleaseSpec>, object[], string][];

test.each(someOf(HUNG, { short: 1, long: HUNG.length }))(
  'The upgrade does not finish %s that had hung, and a sync request does',
  async (_, spec, objects, what) => {
    await releases.create({ source: { inline: sourceOf(settings('old')) } });
    await releases.ready('Applied');
    await releases.patch({ spec: { ...spec, source: { inline: sourceOf(WAITING, ...objects) } } });
    await releases.until(
      (release) => condition(release, 'Healthy')?.message?.includes('load balancer') === true,
    );
    const done = async () => [
      await releases.dataOf('old'),
      hookStates(await releases.get()).filter((one) => !one.endsWith('Pending')),
    ];
    await upgrade(endWait);
    expect(readyMessage(await releases.ready('WaitingForSync'))).toContain(
      `${what} has waited since before the upgrade`,
    );
    expect(await done()).toEqual([{ value: '1' }, []]);
    await releases.sync();
    expect((await releases.ready('Applied')).status).not.toHaveProperty('hungRender');
    expect(await done()).not.toEqual([{ value: '1' }, []]);
    await removeFinalizer();
  },
);

test('What has left the source before the upgrade stays, and so does what kubectl has added; what leaves later is pruned', async () => {
  const unpruned = { source: { inline: sourceOf(workload('web'), settings('earlier'), settings('later')) } };
  await releases.create(unpruned);
  await releases.ready('Applied');
  await upgrade(async () => {
    await kubectl('set', 'env', 'deployment/web', 'BEFORE=1');
    await releases.inline(sourceOf(workload('web'), settings('later')));
    await cluster.api.must('PATCH', `${releasesPath(releases.namespace)}/app/status`, {
      status: { format: 8 },
    });
    expect((await convoy(['doctor'])).stdout).toContain(`app in ${releases.namespace}`);
  });
  await releases.untilPruneWaits('earlier');
  await releases.inline(sourceOf(workload('web')));
  await releases.untilGone('configmaps', 'later');
  await releases.ready('Applied');
  expect(await releases.dataOf('earlier')).toEqual({ value: '1' });
  expect(await kubectl('get', 'deployment/web', '-o', 'jsonpath={..env[*].name}')).toBe('BEFORE');
});

test('The upgrade replaces no stuck pod of a pin, and a sync request does', LONG_ONLY, async () => {
  const pod = () => kubectl('get', 'pods', '-o', 'jsonpath={.items[*].spec.containers[0].image}');
  await releases.create({ source: { inline: sourceOf(workload('db', { kind: 'StatefulSet' })) } });
  await releases.ready('Applied');
  await releases.patch({ spec: { pin: { history: 1 } } });
  await releases.ready('Pinned');
  await upgrade(async () => {
    const template = (fail: string | null, tag: number) =>
      JSON.stringify({
        spec: {
          template: {
            metadata: { annotations: { 'convoy.kumodo.io/test-fail': fail } },
            spec: { containers: [{ name: 'main', image: `registry.example/db:${tag}` }] },
          },
        },
      });
    await kubectl('patch', 'statefulset/db', '-p', template('unready', 2));
    await expect.poll(pod).toBe('registry.example/db:2');
    await kubectl('patch', 'statefulset/db', '-p', template(null, 1));
  });
  await releases.until((release) => condition(release, 'Healthy')?.status === 'False');
  await releases.patch({ spec: { interval: '9m' } });
  await releases.until(({ metadata, status }) => status?.observedGeneration === metadata.generation);
  expect(await pod()).toBe('registry.example/db:2');
  await releases.requestSync('again');
  await expect.poll(pod).toBe('registry.example/db:1');
});
