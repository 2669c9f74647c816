import { omit } from '../objects/value.ts';
import { timestamp } from '../status/conditions.ts';
import { carryOut } from './actions.ts';
import { adoptVersion } from './adopt.ts';
import { recordJoin } from './state/latecomers.ts';
import { stepMs } from './members/clock.ts';
import { recordEdit } from './state/edits.ts';
import { joinWaves } from './join.ts';
import type { Verdicts } from './evidence/gate.ts';
import type { Memory } from './evidence/memory.ts';
import { statusWrites } from './state/news.ts';
import { continueRollout } from './rollout/running.ts';
import { withReady } from './rollout/summary.ts';
import {
  currentRollout,
  isActive,
  type Observation,
  type Situation,
  situationOf,
  type Write,
} from './state/situation.ts';
import { recordRollout } from './rollout/start.ts';
import { summarize } from './summary.ts';
import { tidy } from './tidy.ts';
import { writeMembers } from './state/write.ts';

/** What a tick decides. */
export interface Decision {
  /** In this order. Each is safe to be the last one: the next tick continues from there. */
  writes: readonly Write[];
  memory: Memory;
  /** For the next tick. */
  unstoredMs: number;
  /** What the gate says about updated members; undefined if no rollout is active. */
  verdicts?: Verdicts;
  /** The writes cannot be taken back, so the observation must not be outdated. */
  isFinal?: boolean;
}

/**
 * One tick of a Fleet (docs/reference/fleet.md, "The gate"). The first step that has something to write ends the tick; a tick without writes is the
 * last one until something changes or time passes.
 */
export function tick(observation: Observation): Decision {
  const now = situationOf(observation);
  const { obstacle, memory, elapsedMs } = now;
  if (obstacle?.isBlocking === true) return { writes: summarize(now), memory, unstoredMs: now.unstoredMs };
  const asked = recordEdit(now) ?? carryOut(now) ?? recordJoin(now);
  if (asked !== undefined) return { writes: asked, memory, unstoredMs: now.unstoredMs + stepMs(elapsedMs) };
  const recorded = endFormer(now) ?? adoptVersion(now) ?? recordRollout(now) ?? joinWaves(now);
  if (recorded !== undefined) return { writes: recorded, memory, unstoredMs: 0 };
  const rollout = currentRollout(now);
  const { writes, ...continued } =
    rollout !== undefined && isActive(rollout)
      ? continueRollout(now, rollout)
      : { writes: [], unstoredMs: 0 };
  if (writes.length > 0) return { writes, memory, ...continued };
  const written = writeMembers(now);
  // The summary comes last, so that the Fleet does not become ready in a tick that fails.
  const others = [...tidy(now), ...summarize(now)];
  return { writes: [...written.writes, ...others], memory: written.memory, ...continued };
}

/** Ends the rollouts of versions that are not wanted any more. */
function endFormer({ fleet, rollouts, now }: Situation): Write[] | undefined {
  const former = rollouts.filter(
    (rollout) => isActive(rollout) && rollout.metadata.name !== fleet.status?.rollout,
  );
  if (former.length === 0) return undefined;
  return former.flatMap((rollout): Write[] => {
    const status = omit(rollout.status ?? {}, 'pause', 'waiting', 'step', 'late');
    const ended = { ...status, state: 'Superseded' as const, endedAt: timestamp(now) };
    return statusWrites(rollout, withReady(rollout, ended, now));
  });
}
