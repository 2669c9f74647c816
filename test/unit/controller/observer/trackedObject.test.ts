import { describe, expect, test } from 'vitest';
import type { HealthState } from '../../../../api/healthRules.ts';
import type { Observed } from '../../../../controller/observer/observed.ts';
import { TrackedObject } from '../../../../controller/observer/trackedObject.ts';

const KEY = { group: 'apps', kind: 'Deployment', namespace: 'shop', name: 'web' };
const IDENTITY = { key: KEY, release: 'shop/app', apiVersion: 'apps/v1' };
const SENT = { digest: 'body-1', renderRef: 'render-1' };

interface State {
  version: number;
  state?: HealthState;
  message?: string;
  mark?: string;
  uid?: string;
  unconfirmed?: true;
}

function state({
  version,
  state = 'Healthy',
  message = '',
  mark = 'ours',
  uid = 'u1',
  unconfirmed,
}: State): Observed {
  return {
    pods: undefined,
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web', namespace: 'shop', uid, resourceVersion: String(version) },
    assessment: { state, message, ...(unconfirmed === undefined ? {} : { unconfirmed }) },
    ended: undefined,
    judgedBy: undefined,
    mark,
    owner: 'shop/app',
    editor: 'kubectl-edit',
    edited: 'spec.replicas',
  };
}

/** An object that was applied at version 10. */
function applied(at: Partial<State> = {}): TrackedObject {
  const object = new TrackedObject(IDENTITY);
  object.beginApply();
  object.applied(state({ version: 10, ...at }), SENT, 1000);
  return object;
}

function failAnApply(object: TrackedObject): void {
  object.beginApply();
  object.failed();
}

const healthOf = (object: TrackedObject) => object.healthFor('render-1');

describe('an object that is only created, never updated,', () => {
  const once = { ...SENT, isOnce: true };
  const left = (): TrackedObject => {
    const object = new TrackedObject(IDENTITY);
    object.beginApply();
    object.applied(state({ version: 10 }), once, 1000);
    return object;
  };

  test('does not drift by edits', () => {
    const object = left();
    expect(object.seen(state({ version: 11, mark: 'theirs' }), 2000)).toBeUndefined();
    expect(object.isUnchanged('body-1')).toBe(true);
  });

  test('drifts if it is deleted or created again', () => {
    expect(left().gone('11', 2000)).toBe('drift');
    expect(left().seen(state({ version: 11, uid: 'u2' }), 2000)).toBe('drift');
  });
});

describe('an apply', () => {
  test('is not needed if the same body was sent and no applied field has changed', () => {
    const object = applied();
    object.seen(state({ version: 11, state: 'Progressing' }), 2000);
    expect(object.isUnchanged('body-1')).toBe(true);
  });

  test.each<[string, (object: TrackedObject) => void]>([
    ['an applied field was changed', (object) => object.seen(state({ version: 11, mark: 'theirs' }), 2000)],
    ['the object was deleted', (object) => object.gone('11', 2000)],
    ['the object was created again', (object) => object.seen(state({ version: 12, uid: 'u2' }), 2000)],
    ['the last apply failed', failAnApply],
    ['it was forced', (object) => object.invalidate()],
  ])('is needed if %s', (_, happens) => {
    const object = applied();
    happens(object);
    expect(object.isUnchanged('body-1')).toBe(false);
  });

  test('is needed for a changed body and for a new object', () => {
    expect(applied().isUnchanged('body-2')).toBe(false);
    expect(new TrackedObject(IDENTITY).isUnchanged('body-1')).toBe(false);
  });

  test('is not needed any more after drift was corrected', () => {
    const object = applied();
    object.seen(state({ version: 11, mark: 'theirs' }), 2000);
    object.beginApply();
    object.applied(state({ version: 12, mark: 'ours' }), SENT, 3000);
    expect(object.isUnchanged('body-1')).toBe(true);
  });
});

describe('an event', () => {
  test.each<[string, State, string | undefined]>([
    ['a changed state', { version: 11, state: 'Degraded' }, 'state'],
    ['a changed message', { version: 11, message: '1 of 2' }, 'message'],
    ['neither state nor message', { version: 11 }, undefined],
    ['an edit of an applied field', { version: 11, mark: 'theirs' }, 'drift'],
    ['an edit that also changes the state', { version: 11, state: 'Degraded', mark: 'theirs' }, 'drift'],
    ['the apply itself', { version: 10, state: 'Degraded' }, undefined],
    ['a change before the apply', { version: 9, state: 'Degraded', mark: 'theirs' }, undefined],
  ])('for %s is reported correctly', (_, event, expected) => {
    expect(applied().seen(state(event), 2000)).toBe(expected);
  });

  test('for the deletion is drift, and makes the object Progressing', () => {
    const object = applied();
    expect(object.gone('11', 2000)).toBe('drift');
    expect(healthOf(object)).toEqual({ state: 'Progressing', message: 'it does not exist', since: 2000 });
  });

  test('for a deletion before the apply is ignored', () => {
    const object = applied();
    expect(object.gone('9', 2000)).toBeUndefined();
    expect(healthOf(object)?.state).toBe('Healthy');
  });

  test('caused by the current apply is not drift', () => {
    const object = applied();
    object.beginApply();
    expect(object.seen(state({ version: 11, mark: 'ours-2' }), 2000)).toBeUndefined();
    object.applied(state({ version: 11, mark: 'ours-2' }), { ...SENT, digest: 'body-2' }, 2001);
    expect(object.isUnchanged('body-2')).toBe(true);
  });

  test('that is newer than the answer of the apply counts, even if it arrives first', () => {
    const object = applied();
    object.beginApply();
    object.seen(state({ version: 12, state: 'Degraded', mark: 'ours-2' }), 2000);
    object.applied(state({ version: 11, state: 'Progressing', mark: 'ours-2' }), SENT, 2001);
    expect(healthOf(object)).toMatchObject({ state: 'Degraded', since: 2000 });
    expect(object.isUnchanged('body-1')).toBe(true);
  });

  test('for an edit is not lost if it arrives before the answer of the apply', () => {
    const object = applied();
    object.beginApply();
    object.seen(state({ version: 12, mark: 'theirs' }), 2000);
    expect(object.applied(state({ version: 11, mark: 'ours-2' }), SENT, 2001)).toBe('drift');
    expect(object.isUnchanged('body-1')).toBe(false);
  });
});

describe('the health of an object', () => {
  test('is only valid for the render that it was applied for', () => {
    const object = applied();
    expect(object.healthFor('render-1')?.state).toBe('Healthy');
    expect(object.healthFor('render-2')).toBeUndefined();
    object.confirm({ ...SENT, renderRef: 'render-2' });
    expect(object.healthFor('render-2')?.state).toBe('Healthy');
    expect(object.healthFor('render-1')).toBeUndefined();
  });

  test('has a timestamp that only changes with the state', () => {
    const object = applied({ state: 'Progressing', message: '0 of 2' });
    object.seen(state({ version: 11, state: 'Progressing', message: '1 of 2' }), 2000);
    expect(healthOf(object)).toEqual({ state: 'Progressing', message: '1 of 2', since: 1000 });
    object.seen(state({ version: 12, state: 'Healthy' }), 3000);
    expect(healthOf(object)).toEqual({ state: 'Healthy', message: '', since: 3000 });
  });

  test('comes from the answer of the apply, even if the watch has reported the same version before', () => {
    const object = applied();
    object.beginApply();
    object.seen(state({ version: 11, state: 'Progressing' }), 2000);
    object.applied(state({ version: 11, state: 'Healthy' }), SENT, 2001);
    expect(healthOf(object)?.state).toBe('Healthy');
  });

  test('keeps the timestamp from the inventory', () => {
    const object = new TrackedObject(IDENTITY, { state: 'Healthy', message: '', since: 7 });
    object.seen(state({ version: 10 }), 1000);
    object.beginApply();
    object.applied(state({ version: 10 }), SENT, 1000);
    expect(healthOf(object)).toEqual({ state: 'Healthy', message: '', since: 7 });
  });
});

describe('an unconfirmed Healthy', () => {
  test('counts as Progressing until two seconds have passed', () => {
    const object = applied({ unconfirmed: true });
    expect(healthOf(object)?.state).toBe('Progressing');
    expect(object.health.recheckAt).toBe(3000);
    expect(object.health.confirmPending(3000)).toBe('state');
    expect(healthOf(object)).toMatchObject({ state: 'Healthy', since: 3000 });
    expect(object.health.recheckAt).toBeUndefined();
  });

  test('is not confirmed by the event of the apply', () => {
    const object = applied({ unconfirmed: true });
    expect(object.seen(state({ version: 10, unconfirmed: true }), 1001)).toBeUndefined();
    expect(healthOf(object)?.state).toBe('Progressing');
  });

  test('is not confirmed by the event of the apply if that arrives before the answer', () => {
    const object = new TrackedObject(IDENTITY);
    object.seen(state({ version: 9, unconfirmed: true }), 500);
    object.beginApply();
    object.seen(state({ version: 10, unconfirmed: true }), 1000);
    object.applied(state({ version: 10, unconfirmed: true }), SENT, 1001);
    expect(healthOf(object)?.state).toBe('Progressing');
    expect(object.health.recheckAt).toBe(3001);
  });

  test('is confirmed by a later event', () => {
    const object = applied({ unconfirmed: true });
    expect(object.seen(state({ version: 11, unconfirmed: true }), 1100)).toBe('state');
    expect(healthOf(object)?.state).toBe('Healthy');
  });

  test('is accepted at once if the apply changed nothing', () => {
    const object = new TrackedObject(IDENTITY);
    object.seen(state({ version: 10, unconfirmed: true }), 500);
    object.beginApply();
    object.applied(state({ version: 10, unconfirmed: true }), SENT, 1000);
    expect(healthOf(object)?.state).toBe('Healthy');
  });
});

describe('a loss of health', () => {
  test('is timed from its start until the object is healthy again', () => {
    const object = applied();
    object.seen(state({ version: 11, state: 'Degraded' }), 2000);
    expect(healthOf(object)).toEqual({ state: 'Degraded', message: '', since: 2000 });
    object.seen(state({ version: 12, state: 'Progressing' }), 3000);
    object.seen(state({ version: 13, state: 'Degraded' }), 4000);
    expect(healthOf(object)).toMatchObject({ state: 'Degraded', since: 4000, unhealthySince: 2000 });
    object.seen(state({ version: 14 }), 5000);
    object.seen(state({ version: 15, state: 'Degraded' }), 6000);
    expect(healthOf(object)).toEqual({ state: 'Degraded', message: '', since: 6000 });
  });

  test('keeps its start time after a restart', () => {
    const known = { state: 'Progressing', message: '', since: 3000, unhealthySince: 2000 } as const;
    const object = new TrackedObject(IDENTITY, known);
    object.beginApply();
    object.applied(state({ version: 10, state: 'Degraded' }), SENT, 9000);
    expect(healthOf(object)).toMatchObject({ since: 9000, unhealthySince: 2000 });
  });
});

test('events during an apply are not reported, since the reconcile uses the latest state when the apply ends', () => {
  const object = applied();
  object.beginApply();
  expect(object.seen(state({ version: 11, state: 'Degraded', mark: 'new' }), 2000)).toBeUndefined();
  expect(object.applied(state({ version: 11, state: 'Degraded', mark: 'new' }), SENT, 3000)).toBeUndefined();
  expect(healthOf(object)).toMatchObject({ state: 'Degraded', since: 2000 });
  expect(object.seen(state({ version: 12, mark: 'new' }), 4000)).toBe('state');
});

describe('an object after a dry run', () => {
  const found = (difference: string | undefined, at: Partial<State> = {}): TrackedObject => {
    const object = new TrackedObject(IDENTITY);
    object.seen(state({ version: 10, ...at }), 1000);
    object.compared(state({ version: 10, ...at }), SENT, difference, 2000);
    return object;
  };

  test('counts as applied if it does not differ', () => {
    const object = found(undefined);
    expect(object.isUnchanged('body-1')).toBe(true);
    expect(healthOf(object)?.state).toBe('Healthy');
    expect(object.seen(state({ version: 11, mark: 'theirs' }), 3000)).toBe('drift');
    expect(object.isCompared('body-1')).toBe(false);
  });

  test('needs no further dry run until it changes', () => {
    const object = found('changed', { mark: 'theirs' });
    expect(object.difference).toBe('changed');
    expect(object.isUnchanged('body-1')).toBe(false);
    expect(object.isCompared('body-1')).toBe(true);
    expect(object.isCompared('body-2')).toBe(false);
    expect(object.seen(state({ version: 11, mark: 'theirs' }), 3000)).toBe('message');
    expect(object.isCompared('body-1')).toBe(false);
  });

  test('has no difference any more after an apply', () => {
    const object = found('changed', { mark: 'theirs' });
    object.beginApply();
    object.applied(state({ version: 12 }), SENT, 3000);
    expect(object.difference).toBeUndefined();
    expect(object.isUnchanged('body-1')).toBe(true);
  });

  test('needs another dry run when it is created', () => {
    const object = new TrackedObject(IDENTITY);
    object.compared(undefined, SENT, 'it is not there', 2000);
    expect(object.isCompared('body-1')).toBe(true);
    expect(healthOf(object)?.state).toBe('Progressing');
    expect(object.seen(state({ version: 11 }), 3000)).toBe('state');
    expect(object.isCompared('body-1')).toBe(false);
  });

  test('needs another dry run if it has changed in the meantime', () => {
    const object = new TrackedObject(IDENTITY);
    object.seen(state({ version: 11, mark: 'theirs' }), 1000);
    expect(object.compared(state({ version: 10 }), SENT, 'changed', 2000)).toBe('message');
    expect(object.isCompared('body-1')).toBe(false);
  });
});

describe('an event during an apply', () => {
  test.each([
    ['is known if the answer has the same state', 10, true],
    ['is known if the answer is newer', 9, true],
    ['is news if somebody has changed the object since', 11, false],
  ])('%s', async (_, version, isKnown) => {
    const object = new TrackedObject(IDENTITY);
    object.beginApply();
    const knows = object.knows(state({ version }));
    object.applied(state({ version: 10 }), SENT, 1000);
    expect(await knows).toBe(isKnown);
  });

  test('is news if the apply fails', async () => {
    const object = new TrackedObject(IDENTITY);
    object.beginApply();
    const knows = object.knows(state({ version: 10 }));
    object.failed();
    expect(await knows).toBe(false);
  });
});

const next = state({ version: 11 });

test.each<[string, Observed, boolean]>([
  ['its health changes', state({ version: 11, state: 'Degraded' }), true],
  ['it is edited', state({ version: 11, mark: 'theirs' }), false],
  ['it is replaced', state({ version: 11, uid: 'u2' }), false],
  ['it has ended as a Job', { ...next, ended: 'Complete' }, false],
  ['it is being deleted', { ...next, metadata: { ...next.metadata, deletionTimestamp: 'now' } }, false],
])('whether an object is as it was applied after %s', (_, observed, isAsApplied) => {
  const object = applied();
  object.seen(observed, 2000);
  expect(object.isAsApplied).toBe(isAsApplied);
});

describe('With stableFor', () => {
  function waiting(health?: ConstructorParameters<typeof TrackedObject>[1]): TrackedObject {
    const object = new TrackedObject(IDENTITY, health);
    object.health.stableMs = 10_000;
    object.beginApply();
    object.applied(state({ version: 10 }), SENT, 1000);
    return object;
  }
  const stateOf = (object: TrackedObject) => object.healthFor(SENT.renderRef)?.state;

  test('an object is Healthy when it has been so for that long, whatever else changes', () => {
    const object = waiting();
    object.seen(state({ version: 11 }), 6000);
    expect([stateOf(object), object.health.recheckAt]).toEqual(['Progressing', 11_000]);
    expect(object.health.confirmPending(11_000)).toBe('state');
    object.seen(state({ version: 12 }), 12_000);
    expect([stateOf(object), object.health.recheckAt]).toEqual(['Healthy', undefined]);
  });

  test('the time starts again after each loss of health', () => {
    const object = waiting();
    object.seen(state({ version: 11, state: 'Progressing' }), 6000);
    object.seen(state({ version: 12 }), 7000);
    expect([stateOf(object), object.health.recheckAt]).toEqual(['Progressing', 17_000]);
  });

  test('a restarted controller does not wait again for what was Healthy', () => {
    expect(stateOf(waiting({ state: 'Healthy', message: '', since: 0 }))).toBe('Healthy');
  });
});

test('A correction that has failed is still reported when it succeeds, once, and not for another manifest', () => {
  const object = applied();
  object.correcting(SENT.digest, 'changed by kubectl');
  failAnApply(object);
  expect(object.correcting('body-2', undefined)).toBeUndefined();
  expect(object.correcting(SENT.digest, undefined)).toBe('changed by kubectl');
  object.beginApply();
  object.applied(state({ version: 12 }), SENT, 2000);
  expect(object.correcting(SENT.digest, undefined)).toBeUndefined();
});
