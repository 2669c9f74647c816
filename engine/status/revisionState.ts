// Decides the state of one revision in `status.revisions` (docs/reference/promotion.md, "What has passed").
//
// Example: commit 2 is Pending while its pods start, and Checking during `stableFor`, its smoke test and its signals. Then it is Passed. It is Unhealthy
// while one of its pods is not ready. If its pods keep crashing until its deadline, it is Withdrawn.
import type { Release, RevisionEntry } from '../../api/release.ts';
import { hasCrashed, hasVersionPassed, type Phase, phaseOf, strandedVersion } from '../../api/version.ts';
import { waveStartEnd } from '../promotion/waveStart.ts';
import type { RenderHealth } from './renderHealth.ts';
import type { Stop } from './stop.ts';
import { BEFORE_RENDER } from './syncRequests.ts';
import { policyOf } from '../objects/policy.ts';
import { lastHooksIn } from './stranded.ts';
import { isHeldBySignals, isPassingSignals } from '../signals/state.ts';

type State = RevisionEntry['state'];

/** What one reconcile has seen of the objects on the cluster. */
export interface Sighting {
  /** The Release with the rest of its next status. */
  release: Release;
  health: RenderHealth | undefined;
  /** The render that is healthy now, and whose postSync hooks have passed. */
  passing: string | undefined;
  stop: Stop | undefined;
  /** In milliseconds since the epoch. */
  now: number;
}

/**
 * Revisions with the same render share their verdict.
 * @param mayReturn whether a withdrawal ends if the revision passes again, as after a forced sync or an unpin
 */
export function stateOf(
  { state, renderRef }: RevisionEntry,
  sighting: Sighting,
  { mayReturn }: { mayReturn: boolean },
): State {
  const { release, health, passing } = sighting;
  if (renderRef === undefined) return state;
  if (hasCrashed(release.status, renderRef)) return 'Withdrawn';
  if (health?.renderRef !== renderRef) return state;

  // A version that only waits for OnDelete pods can become the fallback, but nobody has seen its pods run.
  const tests = testsOf(release, renderRef);
  const isHealthy = health.reason === 'AllHealthy' && tests !== 'Failed';
  const passes = isHealthy && tests === 'Passed' && passing === renderRef;
  switch (state) {
    case 'Withdrawn':
      return passes && mayReturn ? 'Passed' : 'Withdrawn';
    case 'Passed':
      return isHealthy ? 'Passed' : 'Unhealthy';
    case 'Unhealthy':
      // After a change of the spec, the render is a new one, whose hooks have yet to pass.
      return passes || (isHealthy && tests === 'Passed' && hasVersionPassed(release, renderRef))
        ? 'Passed'
        : 'Unhealthy';
    case 'Pending':
    case 'Checking':
      if (passes) return 'Passed';
      return isChecking(renderRef, health, sighting, state) ? 'Checking' : 'Pending';
  }
}

/** The latest run of the postSync hooks of a render. A sync request runs them again, also after the version has passed. */
function testsOf({ spec, status = {} }: Release, renderRef: string): 'Open' | 'Failed' | 'Passed' {
  const { hookSync, hooks = [] } = lastHooksIn(status);
  const counts =
    hookSync?.renderRef === renderRef &&
    hookSync.isAdvisory !== true &&
    policyOf({ spec }).postSync !== 'Ignore';
  const states = hooks.flatMap(({ phase, state }) => (counts && phase === 'postSync' ? state : []));
  if (states.includes('Failed')) return 'Failed';
  return states.includes('Pending') || states.includes('Running') ? 'Open' : 'Passed';
}

/** Whether only time, hooks and signals stand between a version and its verdict. */
function isChecking(
  renderRef: string,
  health: RenderHealth,
  { release, stop, now }: Sighting,
  before: State,
): boolean {
  const { status = {} } = release;
  const { counts, missing, unstable: settling = 0, isPaused = false } = health;
  const hasFailed = stop?.stage !== undefined && !BEFORE_RENDER.has(stop.stage);
  const needsUser = isPaused || status.allowedDrift !== undefined;
  if (!isUnderWay(phaseOf(release, renderRef)) || needsUser || counts.degraded + counts.unknown > 0)
    return false;
  const awaitsSignals = isHeldBySignals(release, renderRef);
  if (awaitsSignals && !isPassingSignals(release, renderRef)) return false;
  // The signals of a stranded version go on, whatever stops the wanted one.
  if (awaitsSignals && health.reason === 'AllHealthy' && strandedVersion(status)?.renderRef === renderRef)
    return true;
  if (hasFailed) return false;

  // Each gate waits for `stableFor`. If a waiting commit could begin while the next wave starts, no version would ever pass.
  const startsNextWave = before === 'Checking' && now < (waveStartEnd(status) ?? 0);
  if (counts.progressing > settling) return startsNextWave;
  if (settling > 0) return true;
  if (missing > 0) return startsNextWave;
  // All objects are healthy. Without a stop, the last hook has just ended, and the next reconcile lets the version pass.
  return stop === undefined || stop.reason === 'WaitingForHook';
}

function isUnderWay(phase: Phase): boolean {
  switch (phase) {
    case 'Applying':
    case 'Verifying':
    // After a revert, the version is still the fallback, but has to pass again.
    case 'Baking':
    case 'Succeeded':
      return true;
    case 'Pending':
    case 'Failed':
    case 'RollingBack':
    case 'RolledBack':
    case 'Superseded':
      return false;
  }
}
