import { expect, test } from 'vitest';
import { hooksOf } from '../../../../engine/hooks/hook.ts';
import { hookProblems } from '../../../../engine/hooks/problems.ts';
import { orderProblems } from '../../../../engine/plan/order.ts';
import { objectsOfPlan, planOf } from '../../../../engine/plan/plan.ts';
import { sketch } from '../plan/support.ts';
import { releaseWith } from './support.ts';

const job = (name: string, annotations: Record<string, string>, namespace = 'shop') =>
  sketch({ group: 'batch', kind: 'Job', name, namespace, annotations, spec: { backoffLimit: 1 } });

test('Hooks of the spec run first in their order, followed by those of the render sorted by wave', () => {
  const lifecycleHooks = {
    preSync: [
      { name: 'z', job: {} },
      { name: 'y', job: {} },
    ],
    syncFailed: [{ name: 'x', job: {} }],
  };
  const plan = planOf([
    job('b', { hook: 'preSync' }),
    job('a', { hook: 'preSync', 'sync-wave': '2' }),
    job('c', { hook: 'preSync', 'sync-wave': '-1' }),
    job('d', { hook: 'postSync' }),
  ]);
  const names = hooksOf(releaseWith({ lifecycleHooks }), plan).map(({ phase, name }) => `${phase} ${name}`);
  expect(names).toEqual([
    'preSync z',
    'preSync y',
    'preSync c',
    'preSync b',
    'preSync a',
    'postSync d',
    'syncFailed x',
  ]);
});

test('A hook uses the settings of the user, and defaults for the rest', () => {
  const lifecycleHooks = {
    preSync: [
      { name: 'a', job: { backoffLimit: 2 }, timeout: '1m', onFailure: 'Continue' as const },
      { name: 'b', job: {} },
    ],
  };
  const plan = planOf([job('c', { hook: 'postSync', 'sync-timeout': '90s' }, 'jobs')]);
  expect(hooksOf(releaseWith({ lifecycleHooks, targetNamespace: 'front' }), plan)).toMatchObject([
    { name: 'a', namespace: 'front', timeoutMs: 60_000, isRequired: false, spec: { backoffLimit: 2 } },
    { name: 'b', namespace: 'front', timeoutMs: 300_000, isRequired: true },
    { name: 'c', namespace: 'jobs', timeoutMs: 90_000, isRequired: true, spec: { backoffLimit: 1 } },
  ]);
});

test('A hook in the render is not a resource, and its wave does not affect other objects', () => {
  const namespace = sketch({ kind: 'Namespace', name: 'shop', annotations: { 'sync-wave': '3' } });
  const hook = job('a', { hook: 'preSync', 'sync-wave': '-5', 'apply-order': '1' });
  const plan = planOf([namespace, hook]);
  expect(objectsOfPlan(plan).map(({ key }) => key.kind)).toEqual(['Namespace']);
  expect(plan.defaultStrategy).toBe('waitForApplied');
  expect(orderProblems([namespace, hook])).toEqual([]);
});

test('A Job with an invalid hook phase is neither a resource nor a hook', () => {
  const plan = planOf([job('a', { hook: 'sometimes' })]);
  expect([objectsOfPlan(plan), plan.hooks, plan.invalid.length]).toEqual([[], [], 1]);
});

test.each([
  [
    'a PersistentVolumeClaim',
    sketch({ kind: 'PersistentVolumeClaim', namespace: 'shop', annotations: { hook: 'preSync' } }),
    /^PersistentVolumeClaim a in shop: annotation convoy\.kumodo\.io\/hook: preSync: only a Job/,
  ],
  [
    'a CronJob',
    sketch({ group: 'batch', kind: 'CronJob', namespace: 'shop', annotations: { hook: 'postSync' } }),
    /only a Job/,
  ],
  [
    'a Job in another API group',
    sketch({ group: 'other.io', kind: 'Job', namespace: 'shop', annotations: { hook: 'postSync' } }),
    /only a Job/,
  ],
])('A hook cannot be %s', (_, object, message) => {
  expect(hookProblems(releaseWith(), planOf([object]))).toEqual([expect.stringMatching(message)]);
});

test('Two hooks with the same phase, name and namespace are rejected', () => {
  const lifecycleHooks = { preSync: [{ name: 'a', job: {} }], postSync: [{ name: 'b', job: {} }] };
  const plan = planOf([
    job('a', { hook: 'preSync' }),
    job('b', { hook: 'preSync' }),
    job('a', { hook: 'preSync' }, 'jobs'),
  ]);
  expect(hookProblems(releaseWith({ lifecycleHooks }), plan)).toEqual([
    'spec.lifecycleHooks.preSync: the render has a preSync hook that is also named a in shop: rename one of them',
  ]);
});

test('A Release with too many hooks is rejected', () => {
  const jobs = Array.from({ length: 257 }, (_, index) => job(`a${index}`, { hook: 'preSync' }));
  expect(hookProblems(releaseWith(), planOf(jobs))).toEqual([expect.stringContaining('257 hooks')]);
  expect(hookProblems(releaseWith(), planOf(jobs.slice(1)))).toEqual([]);
});
