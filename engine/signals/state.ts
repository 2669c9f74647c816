// What the signals of a Release say about a version, according to its status (docs/reference/signals.md, "The rules").
//
// Example: v1 has passed, and v2 runs with two good answers. The state of v2 is Pending, so it does not pass yet, and the next commit
// waits. The state of v1 is NotNeeded, so a rollback to it is ready at once.
import type { Release } from '../../api/release.ts';
import type { SignalsStatus } from '../../api/releaseSignals.ts';
import { appliedVersion, hasVersionPassed, isAppliedVersion, wasReverted } from '../../api/version.ts';
import { hasSignals } from './timing.ts';

/** NotNeeded: the Release has no signals, or the version has passed before, and was not reverted. */
export type SignalsState = SignalsStatus['state'] | 'NotNeeded';

export function signalsStateOf(release: Release, renderRef: string): SignalsState {
  if (!hasSignals(release.spec)) return 'NotNeeded';
  if (hasVersionPassed(release, renderRef) && !wasReverted(release, renderRef)) return 'NotNeeded';
  return recordOf(release, renderRef)?.state ?? 'Pending';
}

/** `status.signals`, if it is about this version, and the version runs. */
export function recordOf({ status }: Release, renderRef: string | undefined): SignalsStatus | undefined {
  const record = status?.signals;
  return record?.renderRef === renderRef && isAppliedVersion(status, renderRef) ? record : undefined;
}

/** Whether the signals keep the version from passing. */
export function isHeldBySignals(release: Release, renderRef: string): boolean {
  switch (signalsStateOf(release, renderRef)) {
    case 'Pending':
    case 'Undecided':
    case 'Failed':
      return true;
    case 'NotNeeded':
    case 'Passed':
    case 'Accepted':
      return false;
  }
}

/** Whether the version that runs has yet to pass its signals, or has failed them. */
export function awaitsSignals(release: Release): boolean {
  const running = appliedVersion(release.status);
  return running !== undefined && isHeldBySignals(release, running.renderRef);
}

/** Whether the signals are on their way to passing the version. A newer version waits for that, but not after a bad answer: it may be the fix. */
export function isPassingSignals(release: Release, renderRef: string): boolean {
  const { answers = [] } = recordOf(release, renderRef) ?? {};
  const isAsked = signalsStateOf(release, renderRef) === 'Pending' && release.spec.pin === undefined;
  return isAsked && !answers.some(({ isBad }) => isBad);
}
