import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { HOOK_PHASES } from '../../../../api/annotations.ts';
import type { HookStatus, HookSync } from '../../../../api/release.ts';
import {
  beginFailure,
  beginSync,
  type HookRecord,
  isFailing,
  isNewSync,
  nextHook,
  pass,
  skipPending,
  skipRemoved,
  waveFixed,
  withHook,
} from '../../../../engine/hooks/sync.ts';
import { hookOf, OTHER, RENDER, statusOf } from './support.ts';

const NOW = '2026-01-01T00:00:00.000Z';
const SYNC: HookSync = { renderRef: RENDER, startedAt: NOW };

describe('A new sync', () => {
  const wanted = { renderRef: RENDER, request: undefined, appliedRef: RENDER, isUnpinned: false };
  test.each([
    ['does not start for drift of a render without hooks', undefined, {}, false],
    ['starts for the first render', undefined, { appliedRef: undefined }, true],
    ['starts for a different render', undefined, { appliedRef: OTHER }, true],
    ['starts for a sync request', undefined, { request: 'one' }, true],
    ['does not start for drift of a render with hooks', SYNC, {}, false],
    ['does not start for a render that is still being applied', SYNC, { appliedRef: OTHER }, false],
    ['starts for a different render than that of the last sync', { ...SYNC, renderRef: OTHER }, {}, true],
    ['starts for a request after the last sync', SYNC, { request: 'one' }, true],
    [
      'does not start for the request of the last sync',
      { ...SYNC, request: 'one' },
      { request: 'one' },
      false,
    ],
    ['does not start when the request of the last sync is completed', { ...SYNC, request: 'one' }, {}, false],
    ['starts for the next request', { ...SYNC, request: 'one' }, { request: 'two' }, true],
    ['starts after the previous sync was ended', { ...SYNC, ended: true }, {}, true],
    ['starts when a pin is removed', SYNC, { isUnpinned: true }, true],
  ])('%s', (_, recorded, change, isNew) => {
    expect(isNewSync(recorded, { ...wanted, ...change })).toBe(isNew);
  });

  test('has only pending hooks, and no record if there are no hooks', () => {
    const hooks = [hookOf('preSync', 'a'), hookOf('syncFailed', 'b')];
    expect(beginSync(hooks, { renderRef: RENDER, request: 'one' }, NOW)).toEqual({
      sync: { renderRef: RENDER, request: 'one', startedAt: NOW },
      hooks: [statusOf('preSync', 'a', 'Pending'), statusOf('syncFailed', 'b', 'Pending')],
    });
    expect(beginSync([], { renderRef: RENDER, request: undefined }, NOW)).toEqual({
      sync: undefined,
      hooks: [],
    });
  });
});

describe('The next action in a phase', () => {
  const hooks = [
    hookOf('preSync', 'a'),
    hookOf('preSync', 'b', { isRequired: false }),
    hookOf('preSync', 'c'),
  ];
  const next = (...states: HookStatus['state'][]) => {
    const statuses = states.map((state, index) => statusOf('preSync', 'abc'.charAt(index), state));
    const action = nextHook(
      { sync: SYNC, hooks: [statusOf('postSync', 'z', 'Running'), ...statuses] },
      hooks,
      'preSync',
    );
    return action.next === 'passed' ? action.next : `${action.next} ${action.status.name}`;
  };
  test.each([
    [['Pending', 'Pending', 'Pending'], 'start a'],
    [['Running', 'Pending', 'Pending'], 'wait a'],
    [['Succeeded', 'Pending', 'Pending'], 'start b'],
    [['Succeeded', 'Failed', 'Pending'], 'start c'],
    [['Failed', 'Pending', 'Pending'], 'failed a'],
    [['Succeeded', 'Failed', 'Failed'], 'failed c'],
    [['Succeeded', 'Skipped', 'Succeeded'], 'passed'],
    [[], 'passed'],
  ] satisfies [HookStatus['state'][], string][])(
    'depends on the states of its hooks: %j',
    (states, expected) => {
      expect(next(...states)).toBe(expected);
    },
  );

  test('skips hooks that were removed from the Release, unless they are running', () => {
    const record = {
      sync: SYNC,
      hooks: [statusOf('preSync', 'gone', 'Pending'), statusOf('preSync', 'a', 'Pending')],
    };
    expect(skipRemoved(record, hooks).hooks.map(({ state }) => state)).toEqual(['Skipped', 'Pending']);
    const running = { sync: SYNC, hooks: [statusOf('preSync', 'gone', 'Running')] };
    expect(skipRemoved(running, hooks)).toEqual(running);
    expect(nextHook(running, hooks, 'preSync')).toMatchObject({ next: 'wait', hook: undefined });
  });
});

describe('A failure', () => {
  const record: HookRecord = {
    sync: SYNC,
    hooks: [statusOf('preSync', 'a', 'Succeeded'), statusOf('syncFailed', 'b', 'Pending')],
  };
  const finished = (begun: HookRecord) => withHook(begun, statusOf('syncFailed', 'b', 'Succeeded'));

  test.each(['WaveFailed', 'RolloutFailed', 'HookFailed', 'ApplyFailed'])(
    'with the reason %s starts the syncFailed hooks once',
    (reason) => {
      const begun = beginFailure(record, reason, NOW);
      expect(isFailing(begun)).toBe(true);
      expect(beginFailure(finished(begun), reason, NOW)).toEqual(finished(begun));
      expect(isFailing(finished(begun))).toBe(false);
    },
  );

  test.each([
    'DryRunFailed',
    'WaitingForWaveHealth',
    'WaitingForHook',
    'ClusterWaveFailed',
    'AccessDenied',
    'PruneFailed',
  ])('with the reason %s does not start hooks', (reason) =>
    expect(beginFailure(record, reason, NOW)).toEqual(record),
  );

  test('to apply objects does not start hooks after the first complete apply', () => {
    const applied = pass(record, 'apply');
    expect(beginFailure(applied, 'ApplyFailed', NOW)).toEqual(applied);
    expect(isFailing(beginFailure(applied, 'WaveFailed', NOW))).toBe(true);
  });

  test('of a wave starts the hooks again if it occurs again, unlike the failure of a hook', () => {
    const once = finished(beginFailure(record, 'WaveFailed', NOW));
    const again = beginFailure(waveFixed(once), 'WaveFailed', '2026-01-02T00:00:00.000Z');
    expect(again.sync?.failure).toEqual({ reason: 'WaveFailed', at: '2026-01-02T00:00:00.000Z' });
    expect(isFailing(again)).toBe(true);
    const hook = finished(beginFailure(record, 'HookFailed', NOW));
    expect(waveFixed(hook)).toEqual(hook);
  });

  test('does not start hooks while those of another failure are running', () => {
    const first = beginFailure(record, 'ApplyFailed', NOW);
    expect(beginFailure(first, 'HookFailed', NOW)).toEqual(first);
    expect(isFailing(beginFailure(finished(first), 'HookFailed', NOW))).toBe(true);
  });

  test('has no effect on a Release without hooks', () => {
    const none = { sync: undefined, hooks: [] };
    expect(beginFailure(none, 'HookFailed', NOW)).toEqual(none);
    expect(pass(none, 'apply')).toEqual(none);
  });
});

const NAMES = ['a', 'b', 'c'];
const someHooks = fc
  .uniqueArray(fc.tuple(fc.constantFrom(...HOOK_PHASES), fc.constantFrom(...NAMES)), {
    selector: ([phase, name]) => `${phase}/${name}`,
  })
  .chain((ids) =>
    fc.tuple(
      ...ids.map(([phase, name]) => fc.boolean().map((isRequired) => hookOf(phase, name, { isRequired }))),
    ),
  );

test('A phase always ends, runs each hook at most once, and stops at the first required hook that fails', async () => {
  await fc.assert(
    fc.property(someHooks, fc.array(fc.boolean(), { minLength: 9, maxLength: 9 }), (hooks, outcomes) => {
      let record = beginSync(hooks, { renderRef: RENDER, request: undefined }, NOW);
      const started: string[] = [];
      for (let step = 0; ; step++) {
        expect(step).toBeLessThanOrEqual(NAMES.length);
        const action = nextHook(record, hooks, 'preSync');
        if (action.next === 'passed') break;
        if (action.next === 'failed') {
          record = skipPending(record, ['preSync'], 'one failed');
          break;
        }
        started.push(action.status.name);
        const state = outcomes[step] === true ? 'Succeeded' : 'Failed';
        record = withHook(record, { ...action.status, state });
        if (state === 'Failed' && action.next === 'start' && action.hook.isRequired)
          expect(nextHook(record, hooks, 'preSync').next).toBe('failed');
      }
      expect(new Set(started).size).toBe(started.length);
      const ofPhase = record.hooks.filter(({ phase }) => phase === 'preSync');
      // Every hook must have a final state.
      expect(ofPhase.filter(({ state }) => state === 'Pending' || state === 'Running')).toEqual([]);
      expect(record.hooks.filter(({ phase, state }) => phase !== 'preSync' && state !== 'Pending')).toEqual(
        [],
      );
    }),
  );
});
