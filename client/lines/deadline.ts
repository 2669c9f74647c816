// The deadline of a rollout, and what happens then.
import type { Release, RolloutStatus } from '../../api/release.ts';
import { fallbackVersion } from '../../api/version.ts';
import { readinessOf } from '../state/readiness.ts';
import { shortDigest } from '../text/text.ts';
import { rollbackTarget } from '../../engine/rollout/rollout.ts';
import { awaitsHealth } from '../../engine/summary/reasons.ts';
import { policyOf } from '../../engine/objects/policy.ts';
import { isRollbackAhead } from '../../engine/objects/verdicts.ts';

/** Times are in milliseconds since the epoch. */
export interface TimeLimit {
  since: number;
  until: number;
  /** What happens at `until`. */
  outcome: string;
}

/** The deadline of the rollout, if something happens then. */
export function rolloutDeadline(release: Release): TimeLimit | undefined {
  const { rollout } = release.status ?? {};
  const { reason } = readinessOf(release);
  const isTimed = awaitsHealth(reason) || reason === 'RolloutFailed';
  if (rollout === undefined || release.spec.pin !== undefined || !isTimed) return undefined;
  const until = deadlineOf(release, rollout);
  const isOpen = rollout.state === 'Progressing' || isRollbackAhead(release);
  if (until === undefined || !isOpen) return undefined;
  return { since: Date.parse(rollout.startedAt), until, outcome: thenText(release, rollout) };
}

export function thenText({ spec, status = {} }: Release, { renderRef }: RolloutStatus): string {
  if (!policyOf({ spec }).rollsBack) return 'the rollout fails and the version stays applied';
  const target = rollbackTarget(fallbackVersion(status)?.renderRef, renderRef);
  if ('none' in target) return `the rollout fails and the version stays applied: ${target.none}`;
  const number = status.history?.find((entry) => entry.renderRef === target.renderRef)?.number;
  return `the Release is rolled back to ${number === undefined ? shortDigest(target.renderRef) : `#${number} of its history`}`;
}

export function deadlineOf(release: Release, { startedAt }: RolloutStatus): number | undefined {
  const limit = policyOf(release).deadlineMs;
  return limit === undefined ? undefined : Date.parse(startedAt) + limit;
}
