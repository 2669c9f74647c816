import { describe, expect, it } from 'vitest';
import { UnknownUser } from '../../../../kube/refusal.ts';
import { ApiError } from '../../../../kube/transport/errors.ts';
import { unreadable } from '../../../../source/read/unreadable.ts';
import { type ReasonDoc, REASONS } from '../../../../api/conditions.ts';
import type { Release } from '../../../../api/release.ts';
import { remedyFactsOf, remedyFor } from '../../../../engine/summary/remedies.ts';
import { summaryOf } from '../../../../engine/summary/listedState.ts';
import { toReconcileError } from '../../../../controller/base/toReconcileError.ts';
import { plainLines } from '../../../../engine/summary/advice.ts';

const remedyLines = (...given: Parameters<typeof remedyFor>) => plainLines(remedyFor(...given));

const RELEASE = { namespace: 'apps', name: 'podinfo' };
const reasons = Object.entries<ReasonDoc>({ ...REASONS.Applied, ...REASONS.Healthy, ...REASONS.Ready });

describe('remedyFor', () => {
  it.each(reasons.filter(([, { status }]) => status !== 'True'))('returns a remedy for %s', (reason) => {
    expect(remedyLines(reason, RELEASE)).not.toEqual([]);
  });

  it('returns commands with the name of the Release', () => {
    expect(remedyLines('Suspended', RELEASE)).toContain('kubectl convoy release resume podinfo -n apps');
  });

  it('returns nothing for an unknown reason of a newer controller', () => {
    expect(remedyLines('SomethingNew', RELEASE)).toEqual([]);
    expect(remedyLines('constructor', RELEASE)).toEqual([]);
  });
});

it('A Release on a paused Cluster is not told to resume, which would do nothing', () => {
  const remedy = (spec: object) =>
    remedyLines('Suspended', remedyFactsOf({ metadata: RELEASE, spec } as never)).at(-1);
  const clusterRef = { name: 'prod' };
  expect(remedy({ clusterRef })).toMatch(/^kubectl -n apps patch clusters\S+ prod .*"paused":false/);
  expect(remedy({ clusterRef, suspend: true })).toBe('kubectl convoy release resume podinfo -n apps');
});

it.each(reasons)(
  'Only a command names `release why` for %s, since that page leaves such lines out',
  (reason) => {
    const naming = remedyLines(reason, RELEASE).filter((line) => line.includes('release why'));
    expect(naming.filter((line) => !line.startsWith('kubectl '))).toEqual([]);
  },
);

it.each([
  ['was refused', { object: { apiVersion: 'v1', kind: 'ConfigMap' } }],
  ['is deleted', { uid: '1', object: { apiVersion: 'batch/v1', kind: 'Job', deleted: true } }],
])('No commands are announced for a hook that %s', (_, hook) => {
  const hooks = [{ ...RELEASE, state: 'Failed', ...hook }] as unknown as NonNullable<
    Parameters<typeof remedyFor>[1]['hooks']
  >;
  expect(remedyLines('HookFailed', { ...RELEASE, hooks })[0]).toMatch(/^Fix the cause/);
});

it('A pin that cannot be loaded is not blamed on the source', () => {
  const release = { metadata: RELEASE, spec: { pin: { history: 1 } } } as Release;
  expect(summaryOf(release, 'RenderFailed')).toBe('The pinned version cannot be loaded.');
  const remedy = remedyLines('RenderFailed', remedyFactsOf(release));
  expect(remedy).toContain('kubectl convoy release history podinfo -n apps');
  expect(remedy.join()).not.toContain('Fix the source');
});

it('A Release whose Cluster is unavailable is led to that Cluster', () => {
  const release = { metadata: RELEASE, spec: { clusterRef: { name: 'prod' } } } as Release;
  expect(remedyLines('ClusterUnavailable', remedyFactsOf(release))).toContain(
    'kubectl convoy cluster status prod -n apps',
  );
});

it('grants missing rights on the cluster of the Release, not on that of the controller', () => {
  const lines = remedyLines('AccessDenied', { ...RELEASE, cluster: 'prod' });
  expect(lines).toContain('kubectl convoy cluster add prod -n apps --target-context CONTEXT');
  expect(lines.join()).not.toContain('convoy install');
});

describe('After a failure in manual mode', () => {
  const SYNC = 'kubectl convoy release sync podinfo -n apps';
  const remedy = (reason: string, spec: object = {}, attempt: object = {}) =>
    remedyLines(
      reason,
      remedyFactsOf({
        metadata: RELEASE,
        spec: { syncPolicy: { mode: 'Manual' }, ...spec },
        status: { attempt },
      } as never),
    );

  it.each(['WaveFailed', 'RolloutFailed', 'DryRunFailed', 'AccessDenied', 'ApplyFailed', 'HookFailed'])(
    '%s asks for another request, and promises nothing else',
    (reason) => {
      const lines = remedy(reason);
      expect(lines.slice(-2)).toEqual([expect.stringContaining('In manual mode'), SYNC]);
      expect(lines.filter((line) => line === SYNC)).toHaveLength(1);
      expect(lines.join()).not.toMatch(/next wave starts|Convoy retries|runs again for a new version/);
    },
  );

  it.each([
    ['the request is still active', {}, { request: { id: 'a' } }],
    ['it is pinned', { pin: { history: 1 } }, {}],
  ])('nothing is asked for if %s', (_, spec, attempt) => {
    expect(remedy('WaveFailed', spec, attempt).join()).not.toContain('manual mode');
  });
});

it.each([
  new UnknownUser('ServiceAccount deployer does not exist in namespace apps'),
  new ApiError({
    status: 403,
    reason: 'Forbidden',
    serverMessage: 'User "x" cannot get resource "secrets"',
    request: 'get',
  }),
])('A source that lacks rights gets advice on rights: $serverMessage', (error) => {
  const { stage, message, lacksRights } = toReconcileError(unreadable(error, 'Secret values'));
  const failure = { stage, message, lacksRights };
  const release = {
    metadata: RELEASE,
    spec: { clusterRef: { name: 'prod' } },
    status: { lastAttempted: { failure } },
  };
  const remedy = remedyLines('SourceFailed', remedyFactsOf(release as never));
  expect(remedy).toContain('kubectl convoy install --grant edit --team apps');
  expect(remedy.join('\n')).not.toContain('Fix the source');
});
