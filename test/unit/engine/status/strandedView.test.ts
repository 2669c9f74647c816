import { expect, test } from 'vitest';
import type { Release, ReleaseStatus, Stranded } from '../../../../api/release.ts';
import { mergeStrandedView, strandedView } from '../../../../engine/status/strandedView.ts';

const AT = '2026-05-01T10:00:00Z';
const stranded: Stranded = { state: 'Progressing', renderRef: 'v2', revision: 'two', startedAt: AT };
const status: ReleaseStatus = {
  lastAttempted: { renderRef: 'v3', at: AT },
  attempt: { renderRef: 'v3', kind: 'Sync', startedAt: AT, dryRunPassed: false },
  sync: { recent: [] },
  stranded,
};
const view = strandedView({ spec: { failurePolicy: {} }, status } as Release, stranded);

test('A stranded version that writes nothing leaves the status as it is', () => {
  expect(mergeStrandedView(status, stranded, view)).toEqual(status);
});

test.each([
  { leftNamespaces: [{ name: 'shop', uid: '1', why: 'it has a claim' }] },
  { fieldOfLaterConvoy: true },
])('What a stranded version writes about the cluster reaches the status: %j', (written) => {
  expect(mergeStrandedView(status, stranded, { ...view, ...written })).toEqual({ ...status, ...written });
});

test('Its health does not replace that of the wanted version', () => {
  const health = { healthy: 1, progressing: 0, degraded: 0, unknown: 0 };
  expect(mergeStrandedView(status, stranded, { ...view, health })).toEqual(status);
});
