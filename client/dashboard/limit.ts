import { rolloutDeadline, type TimeLimit } from '../lines/deadline.ts';
import type { WhyGate, WhyReport } from '../why/whyReport.ts';

/** The time limit that ends first: that of the gate, or the deadline of the rollout. */
export function nextLimit({ release, readiness, gate }: WhyReport): TimeLimit | undefined {
  // Once the controller has reported that the wave has failed, its time does not matter.
  const isWaiting = gate !== undefined && readiness.reason === 'WaitingForWaveHealth';
  return [isWaiting ? limitOf(gate) : undefined, rolloutDeadline(release, gate?.goesBack)]
    .filter((limit) => limit !== undefined)
    .sort((a, b) => a.until - b.until)[0];
}

function limitOf({ verdict: { since, until }, wave, onFailure, goesBack }: WhyGate): TimeLimit | undefined {
  if (until === undefined) return undefined;
  const when = onFailure.applied === 'RolledBack' ? '' : ' at the deadline';
  const rollback = goesBack ? `the last healthy version is applied again${when}` : 'nothing is rolled back';
  return { since, until, outcome: `wave ${wave} is not applied, and ${rollback}` };
}
