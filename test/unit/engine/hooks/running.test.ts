import { expect, test } from 'vitest';
import type { HookStatus } from '../../../../api/release.ts';
import { abandoned, isStuck, joined, mayFinish, specDigestOf } from '../../../../engine/hooks/running.ts';
import { isNewSync, skipFailureHooks } from '../../../../engine/hooks/sync.ts';
import type { Pod } from '../../../../engine/pods/podStatus.ts';

const START = '2026-01-01T00:00:00Z';
const running = (phase: HookStatus['phase'], more = {}): HookStatus => ({
  ...{ phase, name: 'a', namespace: 'apps', state: 'Running', uid: '1', startedAt: START },
  ...more,
});
const OF_CHART = { object: { apiVersion: 'batch/v1', kind: 'Job' } };

test.each([
  ['preSync', {}, ['Change', 'GoingBack']],
  ['postSync', {}, ['Change']],
  ['syncFailed', {}, ['Change', 'GoingBack']],
  ['preSync', OF_CHART, ['Change', 'GoingBack', 'Force']],
  ['postSync', OF_CHART, ['Change', 'GoingBack', 'Force']],
  ['preSync', { uid: undefined }, []],
  ['preSync', { state: 'Failed' }, []],
] as const)('A %s hook with %j may finish before %j', (phase, more, successors) => {
  const all = ['Change', 'GoingBack', 'Force'] as const;
  expect(all.filter((one) => mayFinish(running(phase, more), one))).toEqual(successors);
});

const sync = { renderRef: 'two', startedAt: START, specDigest: 'hooks' };
const wanted = { ...sync, request: 'r', appliedRef: 'one', isUnpinned: false };
const record = { sync, hooks: [running('preSync')] };

test('A request joins the sync of its render and hooks, and then asks for no other', () => {
  const shared = joined(record, wanted, record.hooks);
  expect([shared?.hooks, isNewSync(shared?.sync, wanted)]).toEqual([record.hooks, false]);
});

test.each([
  ['another render', record, { renderRef: 'three' }, record.hooks],
  ['other hooks', record, { specDigest: 'others' }, record.hooks],
  ['an unpin', record, { isUnpinned: true }, record.hooks],
  ['a sync that a forced pin has ended', abandoned(record), {}, record.hooks],
  ['a sync without a hook at work', record, {}, []],
  ['a sync that has failed', record, {}, [running('syncFailed')]],
])('A request gets a sync of its own with %s', (_, recorded, change, atWork) => {
  expect(joined(recorded, { ...wanted, ...change }, atWork)).toBeUndefined();
});

test('An abandoned sync does not continue when its render is wanted again', () => {
  expect(isNewSync(abandoned(record).sync, { ...wanted, request: undefined })).toBe(true);
});

test('The digest changes with a hook and with its phase, and is absent without hooks', () => {
  const hook = (image: string) => [{ name: 'a', job: { image } }];
  const specs = [{ preSync: hook('1') }, { preSync: hook('2') }, { postSync: hook('1') }];
  const digests = specs.map((lifecycleHooks) => specDigestOf({ source: {}, lifecycleHooks }));
  expect(new Set(digests).size).toBe(3);
  expect(specDigestOf({ source: {}, lifecycleHooks: { postSyncAfter: 'Healthy' } })).toBeUndefined();
});

const waits = (reason: string, name = 'main') => ({ name, state: { waiting: { reason } } });
const runs = (name = 'main') => ({ name, state: { running: {} } });
const PODS = {
  runs: { phase: 'Running', containerStatuses: [runs()] },
  starts: { phase: 'Pending', containerStatuses: [waits('ContainerCreating')] },
  new: { phase: 'Pending' },
  succeeded: { phase: 'Succeeded' },
  failed: { phase: 'Failed', containerStatuses: [runs()] },
  'lacks its image': { phase: 'Pending', containerStatuses: [waits('ImagePullBackOff')] },
  'lacks a Secret': { phase: 'Pending', containerStatuses: [waits('CreateContainerConfigError')] },
  crashes: { phase: 'Running', containerStatuses: [waits('CrashLoopBackOff')] },
  'has no node': { phase: 'Pending', conditions: [{ type: 'PodScheduled', status: 'False' }] },
  'runs in part': { phase: 'Pending', containerStatuses: [runs(), waits('ErrImagePull', 'other')] },
  'runs only its sidecar': {
    phase: 'Pending',
    initContainerStatuses: [runs('proxy')],
    containerStatuses: [waits('ErrImagePull')],
  },
};

test.each<[(keyof typeof PODS)[], boolean]>([
  [['runs'], false],
  [['starts'], false],
  [['new'], false],
  [['failed', 'runs'], false],
  [['failed', 'succeeded'], false],
  [['runs in part'], false],
  [['failed', 'failed'], true],
  [['failed', 'lacks its image'], true],
  [['lacks a Secret'], true],
  [['crashes'], true],
  [['has no node'], true],
  [['runs only its sidecar'], true],
])('A hook with the pods %j is stuck: %s', (names, expected) => {
  const spec = { initContainers: [{ name: 'proxy', restartPolicy: 'Always' }] };
  const pods = names.map((name): Pod => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec,
    status: PODS[name],
  }));
  expect(isStuck(running('preSync'), pods, Date.parse(START))).toBe(expected);
});

test('A Job without a pod is stuck only after it has had time to create one', () => {
  const after = (ms: number) => isStuck(running('preSync'), [], Date.parse(START) + ms);
  expect([after(1_000), after(10_000)]).toEqual([false, true]);
});

test('A syncFailed hook that was skipped says so if the rollout fails later, and one that has run stays as it is', () => {
  const hooks = [running('syncFailed', { state: 'Pending' }), running('syncFailed', { state: 'Succeeded' })];
  const passed = skipFailureHooks({ sync, hooks }, 'passed');
  expect(skipFailureHooks(passed, 'rolledBack').hooks).toEqual([
    { ...hooks[0], state: 'Skipped', message: 'it does not run for an automatic rollback' },
    hooks[1],
  ]);
});
