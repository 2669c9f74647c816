import { describe, expect, it } from 'vitest';
import { SYNC } from '../../../../api/annotations.ts';
import type { Condition, Release, ReleaseStatus } from '../../../../api/release.ts';
import { RequestFollower } from '../../../../client/follow/requestFollower.ts';
import { before, condition, digest, release } from '../release.ts';

type Recent = NonNullable<NonNullable<ReleaseStatus['sync']>['recent']>[number];

interface Seen {
  annotation?: object | string;
  recent?: Partial<Recent>[];
  ready?: Condition;
}

function seen({ annotation, recent = [], ready = OLD }: Seen): Release {
  const value = typeof annotation === 'string' ? annotation : JSON.stringify(annotation);
  const base = release({
    conditions: [ready],
    sync: { recent: recent.map((one) => ({ id: 'mine', force: false, at: before(5), ...one })) },
  });
  if (annotation !== undefined) base.metadata.annotations = { [SYNC]: value };
  return base;
}

const OLD = condition('Ready', 'False', 'WaveFailed', 'wave 0 did not become healthy');
const READY = condition('Ready', 'True', 'Applied', '3 objects applied');
const HOLD = condition('Ready', 'False', 'WaitingForWaveHealth', 'wave 1 waits');
const MINE = { annotation: { id: 'mine' } };

function followerOfMine() {
  return new RequestFollower('mine', seen(MINE));
}

function follow(...states: Seen[]) {
  const follower = followerOfMine();
  return states
    .map((state) => follower.see(seen(state)))
    .map((state) => ('why' in state ? state.why : state.phase));
}

describe('the follower of a sync request', () => {
  it.each<[string, Seen[], string[]]>([
    [
      'reports each phase of a successful sync',
      [
        MINE,
        { ...MINE, recent: [{}] },
        { recent: [{}], ready: HOLD },
        { recent: [{ result: 'Applied' }], ready: READY },
      ],
      ['queued', 'running', 'running', 'done'],
    ],
    [
      'waits until the applied Release is healthy',
      [
        { recent: [{ result: 'Applied' }], ready: condition('Ready', 'False', 'Progressing') },
        { recent: [{ result: 'Applied' }], ready: READY },
      ],
      ['running', 'done'],
    ],
    [
      'reports a failed result',
      [{ recent: [{ result: 'DryRunFailed: no such field' }] }],
      ['DryRunFailed: no such field'],
    ],
    [
      'reports a failure before there is a result',
      [
        { recent: [{}], ready: HOLD },
        { recent: [{}], ready: condition('Ready', 'False', 'ApplyFailed', 'quota') },
      ],
      ['running', 'ApplyFailed: quota'],
    ],
    [
      'reports a rollout that fails after the sync was applied',
      [{ recent: [{ result: 'Applied' }], ready: condition('Ready', 'False', 'RolloutFailed', 'web') }],
      ['RolloutFailed: web'],
    ],
    [
      'reports a rollback',
      [{ recent: [{ result: 'Applied' }], ready: condition('Ready', 'True', 'RolledBack', 'to abc') }],
      ['RolledBack: to abc'],
    ],
    [
      'follows the request that replaced a pending one',
      [
        { annotation: { id: 'theirs', supersedes: ['mine'] } },
        { recent: [{ id: 'theirs' }] },
        { recent: [{ id: 'theirs', result: 'Applied' }], ready: READY },
      ],
      ['queued', 'running', 'done'],
    ],
    [
      'follows a replacement that the controller has already handled',
      [{ recent: [{ id: 'theirs', result: 'Applied', supersedes: ['other', 'mine'] }], ready: READY }],
      ['done'],
    ],
    ['reports a superseded request', [{ recent: [{ result: 'Superseded by x' }] }], ['Superseded by x']],
    [
      'reports an overwritten request',
      [{ annotation: { id: 'theirs' } }],
      ['the request is lost: its annotation was overwritten or removed'],
    ],
    [
      'reports a removed annotation',
      [{}],
      ['the request is lost: its annotation was overwritten or removed'],
    ],
    ['ignores a failure from before the request', [{ recent: [{}], ready: OLD }], ['running']],
    [
      'keeps waiting while an object is Degraded',
      [{ recent: [{ result: 'Applied' }], ready: condition('Ready', 'False', 'Degraded') }],
      ['running'],
    ],
  ])('%s', (_, states, expected) => {
    expect(follow(...states)).toEqual(expected);
  });

  it('keeps waiting while the status is for an older generation', () => {
    const edited = seen({ recent: [{ result: 'Applied' }], ready: READY });
    edited.metadata.generation = 2;
    expect(followerOfMine().see(edited)).toEqual({ phase: 'running' });
  });

  it('returns the id of the request that it currently follows', () => {
    const follower = followerOfMine();
    follower.see(seen({ annotation: { id: 'theirs', supersedes: ['mine'] } }));
    expect(follower.id).toBe('theirs');
  });
});

describe('a sync that is applied but not healthy', () => {
  const applied = (letter: string, rollout?: 'Progressing' | 'Failed') => {
    const shop = seen({ recent: [{ result: 'Applied' }], ready: condition('Ready', 'False', 'Progressing') });
    const renderRef = digest(letter);
    shop.status = {
      ...shop.status,
      lastAttempted: { renderRef, at: before(5) },
      ...(rollout === undefined
        ? {}
        : { rollout: { state: rollout, renderRef, startedAt: before(5), message: 'too late' } }),
    };
    return shop;
  };

  it('fails when its rollout fails', () => {
    const follower = followerOfMine();
    expect(follower.see(applied('a', 'Progressing'))).toEqual({ phase: 'running' });
    expect(follower.see(applied('a', 'Failed'))).toEqual({
      phase: 'failed',
      why: 'RolloutFailed: too late',
    });
  });

  it('fails when a new version replaces it', () => {
    const follower = followerOfMine();
    expect(follower.see(applied('a'))).toEqual({ phase: 'running' });
    expect(follower.see(applied('b'))).toEqual({
      phase: 'failed',
      why: `Superseded by a new version, ${digest('b')}, before all objects were healthy`,
    });
  });
});
