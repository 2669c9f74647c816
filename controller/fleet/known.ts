import type { SetView } from '../../engine/sets/members.ts';
import type { FleetView } from '../base/fleetMetrics.ts';
import type { Memory } from '../../engine/fleet/evidence/memory.ts';
import type { Blocker, Write } from '../../engine/fleet/state/input.ts';
import type { Decision } from '../../engine/fleet/tick.ts';
import { ConditionVariable } from '../base/conditionVariable.ts';
import { Freshness } from './freshness.ts';
import type { OwnWrites } from './ownWrites.ts';
import type { Refusal } from './writer.ts';
import type { MemberSource } from './source.ts';
import { CrashingWorkloads } from './crashingWorkloads.ts';

/** Time until a member whose update was refused is tried again. */
const REFUSED_MS = 30_000;

/** What the controller knows about a Fleet between two ticks. */
export interface KnownFleet {
  /** What its ReleaseSet has for the members. */
  content?: SetView['content'] | undefined;
  /** What the last tick has seen. */
  view: Pick<FleetView, 'members' | 'verdicts' | 'tickedAt'>;
  uid: string;
  written: OwnWrites;
  freshness: Freshness;
  /** Queues a tick. */
  wake: () => void;
  ticked: ConditionVariable;
  hasTicked?: true;
  /** Where its members were found last. */
  source?: MemberSource;
  memory: Memory;
  crashing: CrashingWorkloads;
  unstoredMs: number;
  firstMs: number;
  lastMs: number;
  /** When the status of the Fleet was last written. */
  summarizedMs: number;
  /** Whether the last tick has written something, so that the next one follows at once. */
  isBusy: boolean;
  /** Members whose update was refused, and when. */
  refused: Map<string, Refusal & { atMs: number }>;
}

/** True if the member was refused a moment ago. */
export function isWaiting(write: Write, { refused }: KnownFleet): boolean {
  const refusal = write.do === 'updateMember' ? refused.get(write.member.key) : undefined;
  return refusal !== undefined && performance.now() - refusal.atMs < REFUSED_MS;
}

/** Keeps what the tick has found out. Of a member whose update was refused, only what was known before. */
export function learn(
  known: KnownFleet,
  { memory, unstoredMs }: Decision,
  refusals: readonly Refusal[],
): void {
  const atMs = performance.now();
  for (const [member, refusal] of known.refused)
    if (atMs - refusal.atMs > 2 * REFUSED_MS) known.refused.delete(member);
  for (const refusal of refusals) known.refused.set(refusal.member, { ...refusal, atMs });
  const next = new Map(memory);
  for (const member of known.refused.keys()) {
    const before = known.memory.get(member);
    if (before !== undefined) next.set(member, before);
  }
  known.memory = next;
  known.unstoredMs = unstoredMs;
}

export function refusalOf({ refused }: KnownFleet): Blocker | undefined {
  const [first] = refused.values();
  if (first === undefined) return undefined;
  const more = refused.size === 1 ? '' : ` (and ${refused.size - 1} more members)`;
  return { reason: 'AccessDenied', message: `${first.message}${more}`, isBlocking: false };
}

/** What is known of a Fleet before its first tick. */
export function nothingKnown(
  uid: string,
  { now, wake, written }: Pick<KnownFleet, 'wake' | 'written'> & { now: Date },
): KnownFleet {
  const nowMs = performance.now();
  return {
    uid,
    wake,
    written,
    memory: new Map(),
    crashing: new CrashingWorkloads(),
    unstoredMs: 0,
    firstMs: nowMs,
    lastMs: nowMs,
    isBusy: true,
    summarizedMs: -Infinity,
    refused: new Map(),
    freshness: new Freshness(wake),
    ticked: new ConditionVariable(),
    view: { members: [], verdicts: undefined, tickedAt: now },
  };
}
