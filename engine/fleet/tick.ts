// One tick of a Fleet: from what the controller sees to the next writes (docs/reference/fleet.md, "The gate").
//
// Example: a user sets the version 1.4. Successive ticks record the edit as an action, carry that out, record the rollout, schedule the first
// members, and write them. Each tick takes only the first step that has something to write, so a controller can be killed at any point.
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
import { statusWrites } from './state/events.ts';
import { continueRollout } from './rollout/running.ts';
import { withReady } from './rollout/summary.ts';
import {
  currentRollout,
  isActive,
  type Observation,
  type FleetInput,
  inputOf,
  type Write,
} from './state/input.ts';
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

/** A tick without writes is the last one until something changes or time passes. */
export function tick(observation: Observation): Decision {
  const input = inputOf(observation);
  const { blocker, memory, elapsedMs } = input;
  if (blocker?.isBlocking === true) return { writes: summarize(input), memory, unstoredMs: input.unstoredMs };
  const asked = recordEdit(input) ?? carryOut(input) ?? recordJoin(input);
  if (asked !== undefined) return { writes: asked, memory, unstoredMs: input.unstoredMs + stepMs(elapsedMs) };
  const recorded = endFormer(input) ?? adoptVersion(input) ?? recordRollout(input) ?? joinWaves(input);
  if (recorded !== undefined) return { writes: recorded, memory, unstoredMs: 0 };
  const rollout = currentRollout(input);
  const { writes, ...continued } =
    rollout !== undefined && isActive(rollout)
      ? continueRollout(input, rollout)
      : { writes: [], unstoredMs: 0 };
  if (writes.length > 0) return { writes, memory, ...continued };
  const written = writeMembers(input);
  // The summary comes last, so that the Fleet does not become ready in a tick that fails.
  const others = [...tidy(input), ...summarize(input)];
  return { writes: [...written.writes, ...others], memory: written.memory, ...continued };
}

/** Ends the rollouts of versions that are not wanted any more. */
function endFormer({ fleet, rollouts, now }: FleetInput): Write[] | undefined {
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
