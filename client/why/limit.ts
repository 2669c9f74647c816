import { fallbackVersion } from '../../api/version.ts';
import { rolloutDeadline, type TimeLimit } from '../lines/deadline.ts';
import type { WhyGate, WhyReport } from './whyReport.ts';
import type { Release } from '../../api/release.ts';
import { shortDigest } from '../text/text.ts';
import { policyOf } from '../../engine/objects/policy.ts';

/** The time limit that ends first: that of the gate, or the deadline of the rollout. */
export function nextLimit({ release, readiness, gate }: WhyReport): TimeLimit | undefined {
  // Once the controller has reported that the wave has failed, its time does not matter.
  const isWaiting = gate !== undefined && readiness.reason === 'WaitingForWaveHealth';
  return [isWaiting ? limitOf(gate, release) : undefined, rolloutDeadline(release)]
    .filter((limit) => limit !== undefined)
    .sort((a, b) => a.until - b.until)[0];
}

function limitOf(gate: WhyGate, release: Release): TimeLimit | undefined {
  const { since, until } = gate.verdict;
  return until === undefined ? undefined : { since, until, outcome: gateOutcome(gate, release) };
}

/** What happens at the time limit. Even after it, the next wave is applied if the objects become healthy. */
export function gateOutcome(
  { verdict, wave, after, onFailure, goesBack }: WhyGate,
  { spec, status }: Release,
): string {
  const lastHealthy = shortDigest(fallbackVersion(status)?.renderRef ?? '');
  // A failed wave ends the sync request.
  const again = policyOf({ spec }).isManual && spec.pin === undefined ? ' and you request a sync again' : '';
  const goesOn = `wave ${wave} is applied when wave ${after} is healthy`;
  if (verdict.until === undefined) return goesOn;
  const outcomes = {
    WaveFailed: 'the wave fails (WaveFailed)',
    RolloutFailed: goesBack
      ? `the rollout fails (RolloutFailed), and the Release is rolled back to ${lastHealthy} at its deadline`
      : 'the rollout fails (RolloutFailed) and nothing is rolled back',
    RolledBack: `the Release is rolled back to the last healthy version, ${lastHealthy}`,
  };
  if (verdict.gate === 'failed')
    return goesBack
      ? `${goesOn}${again}; otherwise the Release is rolled back to ${lastHealthy} at its deadline`
      : `${goesOn}${again}`;
  const outcome = outcomes[onFailure.applied];
  return onFailure.applied === 'RolledBack'
    ? outcome
    : `${outcome}; wave ${wave} is still applied if wave ${after} becomes healthy later${again}`;
}
