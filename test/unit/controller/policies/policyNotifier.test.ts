import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { API_VERSION } from '../../../../api/group.ts';
import type { Release, ReleaseStatus } from '../../../../api/release.ts';
import type { ReleasePolicy } from '../../../../api/releasePolicy.ts';
import { PolicyNotifier } from '../../../../controller/policies/policyNotifier.ts';
import { withNotifications } from '../../../../engine/notifications/ofRelease.ts';
import { selectsRelease } from '../../../../engine/policies/select.ts';
import type { KubeClient } from '../../../../kube/client.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const MINUTE = 60_000;

/** A central policy and one of the team `a`, each with a receiver that is named like its namespace. */
function installation(events?: ['Failed' | 'Succeeded']) {
  const policies = ['convoy-system', 'a'].map((namespace) => {
    const notifications = [{ format: 'JSON', secretRef: { name: namespace }, ...(events && { events }) }];
    return {
      apiVersion: API_VERSION,
      kind: 'ReleasePolicy',
      metadata: { namespace, name: 'all' },
      spec: { namespaces: ['*'], notifications },
    } as ReleasePolicy;
  });
  const sent: Record<string, object[]> = { 'convoy-system': [], a: [] };
  const notifier = new PolicyNotifier({
    policies: {
      known: (release) => policies.filter((policy) => selectsRelease(policy, release, 'convoy-system')),
    },
    sender: {
      linkTo: () => undefined,
      send: ({ name }, postOf) => void sent[name]?.push(postOf({ installation: '', token: () => '' }).body),
    },
    clientOf: () => Object.create(null) as KubeClient,
    onError: () => expect.unreachable(),
  });
  const stored = new Map<string, ReleaseStatus>();
  const report = (key: string, reason: string, { hasPolicy = true, more = {} } = {}) => {
    const [namespace, name] = key.split('/');
    const ready = { type: 'Ready', status: reason === 'Applied' ? 'True' : 'False', reason, message: '' };
    const lastSuccessful = { renderRef: 'sha256:1', revision: 'one', at: '' };
    const before = {
      metadata: { namespace, name },
      spec: { source: {} },
      status: stored.get(key),
    } as Release;
    const next = { ...before.status, conditions: [ready], lastSuccessful, ...more } as ReleaseStatus;
    const { status, notifications } = withNotifications(before, next, new Date(), hasPolicy);
    stored.set(key, status);
    notifier.send({ ...before, status }, notifications);
  };
  return { sent, report };
}

const KEYS = ['a/one', 'a/two', 'b/one', 'b/two'];

test('An outage of Git is one message at once, and then one in five minutes, without the Releases of other teams', () => {
  const { sent, report } = installation();
  for (const key of KEYS) report(key, 'SourceFailed');
  expect(sent['convoy-system']).toMatchObject([{ event: 'Failed', namespace: 'a', release: 'one' }]);

  vi.advanceTimersByTime(5 * MINUTE);
  for (const key of KEYS) report(key, 'Applied');
  vi.advanceTimersByTime(60 * MINUTE);
  expect(sent['convoy-system']?.slice(1)).toMatchObject([
    { event: 'Failed', reason: 'SourceFailed', failed: KEYS.slice(1), recovered: [] },
    { event: 'Recovered', failed: [], recovered: KEYS },
  ]);
  expect(sent['a']).toMatchObject([
    { release: 'one' },
    { failed: ['a/two'] },
    { recovered: ['a/one', 'a/two'] },
  ]);
  expect(JSON.stringify(sent['a'])).not.toContain('b/');
});

test('Other failures are not delayed, nor is a rollback during an outage', () => {
  const { sent, report } = installation();
  report('b/one', 'SourceFailed');
  report('b/two', 'DryRunFailed');
  report('b/three', 'SourceFailed', { more: { rollout: { state: 'RolledBack' } } });
  expect(sent['convoy-system']).toMatchObject([{ release: 'one' }, { release: 'two' }, { release: 'three' }]);
});

test('A receiver of failures gets no list of recoveries', () => {
  const { sent, report } = installation(['Failed']);
  for (const reason of ['SignalsUndecided', 'Applied']) for (const key of KEYS) report(key, reason);
  vi.advanceTimersByTime(60 * MINUTE);
  expect(sent['convoy-system']).toHaveLength(1);
});

test('A new policy announces nothing about a Release that is ready, but the next version', () => {
  const { sent, report } = installation(['Succeeded']);
  report('b/one', 'Applied', { hasPolicy: false });
  report('b/one', 'Applied');
  expect(sent['convoy-system']).toEqual([]);
  report('b/one', 'Applied', {
    more: { lastSuccessful: { renderRef: 'sha256:2', revision: 'two', at: '' } },
  });
  expect(sent['convoy-system']).toMatchObject([{ event: 'Succeeded' }]);
});
