// What a tick of a Fleet decides from, and the writes that it can decide on.
import type { FleetReadyReason } from '../../../api/conditions.ts';
import type { Fleet } from '../../../api/fleet/fleet.ts';
import type { FleetAction } from '../../../api/fleet/action.ts';
import type { FleetRollout } from '../../../api/fleet/rollout.ts';
import type { FleetWave } from '../../../api/fleet/wave.ts';
import { parseDuration } from '../../../api/duration.ts';
import { FLEET_DEFAULTS } from '../../../api/limits.ts';
import type { KubeObject } from '../../../api/object.ts';
import type { Member } from '../members/member.ts';
import { type Memory, remember } from '../evidence/memory.ts';
import { type Gating, signalsOf } from '../evidence/signals.ts';
import { partsOf, type Update, updatesOf } from '../members/updates.ts';
import type { MemberChange } from '../../members/adapter.ts';
import { withHistory } from '../evidence/baseline.ts';
import type { Promoting } from '../members/promotion.ts';

/** What the controller sees of a Fleet. */
export interface Observation {
  fleet: Fleet;
  /** Its rollouts, by number. */
  rollouts: readonly FleetRollout[];
  waves: readonly FleetWave[];
  members: readonly Member[];
  /** The oldest first. */
  actions: readonly FleetAction[];
  /** The rollouts and actions that an earlier Fleet of this name has left. Their names are taken. */
  former?: readonly (FleetRollout | FleetAction)[];
  memory: Memory;
  /** For `status.lease`. */
  lease?: string;
  /** For what people read. Durations are never measured with it. */
  now: Date;
  /** The present reading of the clock of samples. */
  nowMs: number;
  /** Time since this controller first saw the Fleet, by a clock that only goes forward. */
  upMs: number;
  /** Time since its last tick. */
  elapsedMs: number;
  /** Time that has passed for its rollout since the clock of that was stored, see Decision. */
  unstoredMs: number;
  /** Time since the status of the Fleet was written. */
  sinceSummaryMs: number;
  /** Time since the oldest answer to a query for its signals; 0 if it has none. */
  answersAgeMs: number;
  /** Why a query that the gate needs has no recent answer. */
  unanswered?: string | undefined;
  /** Whether such a query has neither been answered nor failed yet. */
  isAsking?: boolean;
  /** The Fleets that `spec.requires` names. */
  others?: ReadonlyMap<string, Promoting>;
  /** For `status.memberResource`. */
  memberResource?: string | undefined;
  /** For `status.serviceAccountName`. */
  serviceAccountName?: string;
  /** Only for the Fleet of a ReleaseSet. */
  ofSet?: OfSet | undefined;
  /** What keeps the Fleet from its members. */
  blocker?: Blocker | undefined;
}

/** What a ReleaseSet says about the wanted version of its Fleet. */
export interface OfSet {
  /** The version with the last good content of each Release. */
  base: string | undefined;
  /** The wanted version has only good content, so it counts as completed before. */
  isGood: boolean;
  /** Applications have left its rollout, so it does not count as completed afterwards. */
  isPartial: boolean;
  hasLeft: (member: string) => boolean;
  /** The set is about to want another version. */
  isOver: boolean;
  /** The set's latest version, and the FleetAction that has expedited its changes before it was made. */
  expedited: { version: string; action: string } | undefined;
  /** It changes no Release. */
  isIdle: boolean;
  /** What is not in order in the set, beyond the members of this rollout. */
  whyNotReady: () => string | undefined;
  /** Why no member may be written now. */
  waitsFor: string | undefined;
  /** Its source is refused, so it is no use to ask for an approval. */
  isRefused?: boolean;
  /** Checks a command. `ForFleet`: it is about the whole rollout, which the Fleet changes itself. */
  answerTo: (input: FleetInput, action: FleetAction) => Answer | 'ForFleet';
  /** What follows its result: the Releases that it changes. */
  changesText: (action: FleetAction, now: Date) => string;
}

/** The result of an action that writes nothing else. `later`: it cannot be decided yet. */
export type Answer = { done: string } | { refused: string; offered?: string } | 'later';

/** Everything that a tick decides from. */
export interface FleetInput extends Observation {
  /** The updates of the rollout of the wanted version. */
  updates: readonly Update[];
  /** By UID of the member. */
  updateOf: ReadonlyMap<string, Update>;
  gating: Gating;
  /** How long reports count. */
  maxAgeMs: number;
}

export interface Blocker {
  reason: FleetReadyReason;
  message: string;
  /** If true, the members are not known, so that nothing can be decided. */
  isBlocking: boolean;
}

/** A change to one object. The controller makes them in the order in which a tick returns them. */
export type Write =
  | { do: 'create' | 'update' | 'writeStatus' | 'delete'; object: KubeObject }
  | { do: 'updateMember'; member: Member; change: MemberChange }
  | { do: 'replacePods'; member: Member }
  | { do: 'event'; type: 'Normal' | 'Warning'; reason: string; message: string; rollout?: FleetRollout };

/** An older answer counts as missing, which the gate notices by itself. */
export const MAX_ANSWER_AGE_MS = 90_000;

export function inputOf(observation: Observation): FleetInput {
  const { fleet, waves, members, memory, upMs } = observation;
  const rollout = currentRollout(observation);
  const { sampleMaxAge = FLEET_DEFAULTS.sampleMaxAge } = fleet.spec.gate ?? {};
  const maxAgeMs = parseDuration(sampleMaxAge) ?? 0;
  const answeredMs = upMs - Math.min(observation.answersAgeMs, MAX_ANSWER_AGE_MS);
  const gating = { signals: signalsOf(fleet.spec), freshFromMs: observation.nowMs - maxAgeMs, answeredMs };
  const remembered = remember(memory, members, { signals: gating.signals, nowMs: upMs });
  return {
    ...observation,
    memory: withHistory(remembered, members, { spec: fleet.spec, gating, upMs }),
    ...(rollout === undefined ? NO_UPDATES : updatesIn(rollout, waves, members)),
    gating,
    maxAgeMs,
  };
}

type Updates = Pick<FleetInput, 'updates' | 'updateOf'>;

const NO_UPDATES: Updates = { updates: [], updateOf: new Map() };

/** Usually, neither the members nor the records change between two ticks. */
const known = new WeakMap<readonly Member[], Updates & { parts: readonly FleetWave[] }>();

function updatesIn(rollout: FleetRollout, waves: readonly FleetWave[], members: readonly Member[]): Updates {
  const parts = partsOf(rollout, waves);
  const before = known.get(members);
  if (before?.parts.length === parts.length && parts.every((part, index) => part === before.parts[index]))
    return before;
  const updates = updatesOf(rollout, parts, members);
  const updateOf = new Map(updates.map((update) => [update.record.uid, update]));
  known.set(members, { parts, updates, updateOf });
  return { updates, updateOf };
}

/** The rollout of the wanted version; undefined until it is stored with all its waves. */
export function currentRollout({
  fleet,
  rollouts,
}: Pick<FleetInput, 'fleet' | 'rollouts'>): FleetRollout | undefined {
  const named = rollouts.find(({ metadata }) => metadata.name === fleet.status?.rollout);
  return named?.status?.state === undefined ? undefined : named;
}

export function isActive({ status }: FleetRollout): boolean {
  return status?.state === 'Running' || status?.state === 'Paused';
}

/** The action that says how the rollout of a version is expedited. For a set, that can be an earlier one than the edit of the version. */
export function deciderOf(
  { actions, ofSet }: Pick<FleetInput, 'actions' | 'ofSet'>,
  version: string,
  action: FleetAction | undefined,
): FleetAction | undefined {
  const isCarried = action?.spec.verb === 'Edit' && ofSet?.expedited?.version === version;
  const earlier = isCarried
    ? actions.find(({ metadata }) => metadata.name === ofSet.expedited?.action)
    : undefined;
  return earlier === undefined ? action : { ...earlier, spec: { ...earlier.spec, expedite: true } };
}
