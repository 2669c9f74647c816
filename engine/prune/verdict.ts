import { hash } from 'node:crypto';
import { PRUNE_CONFIRMED } from '../../api/annotations.ts';
import type { InventoryEntry, Wait } from '../../api/inventory.ts';
import {
  describe,
  isNamespace,
  keyOf,
  keyString,
  type KubeObject,
  type ObjectKey,
} from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { firstLines } from '../../api/text.ts';
import { isDefinition, mayHoldData } from '../plan/deletion.ts';
import { isClaim, isVolume, userOf } from '../plan/successors.ts';

/** Another Release or a set, as the status of this one may show it. */
export interface Neighbor {
  uid: string;
  /** Such as `the Release db`. */
  name: string;
}

/** What the Releases that could want an object have said. */
export interface Answers {
  /** The one that wants it. `hasApplied`: it has done so already. */
  heir?: (Neighbor & { hasApplied?: boolean }) | undefined;
  /** Those that cannot say, each with the reason. */
  silent: readonly (Neighbor & { why: string })[];
}

export interface Situation {
  release: Pick<Release, 'metadata'> & { spec: Pick<Release['spec'], 'syncPolicy'> };
  /** The objects of its render; none if it is being deleted. */
  manifests: readonly KubeObject[];
  /** Undefined while the others are being asked. */
  answersFor: (key: ObjectKey) => Answers | undefined;
  /** How long an object without data waits for an answer. A deletion waits no longer for anything. */
  limitMs: number;
  /** UIDs of the heirs that a prune is going to delete. What is left to them might have no owner afterwards. */
  removedHeirs?: ReadonlySet<string>;
  /** The objects block a new one. */
  isUrgent?: boolean;
  /** In milliseconds since the epoch. */
  now: number;
}

export type Verdict =
  | { is: 'go' }
  /** It stays in the inventory, and is decided again. */
  | { is: 'wait'; wait: Wait }
  /** It stays on the cluster, and leaves the inventory. */
  | { is: 'leave'; why: string };

type Leaving = ObjectKey & Pick<InventoryEntry, 'uid' | 'leaving' | 'handedOver'>;

/**
 * Decides whether an object that has left a Release may go now (docs/reference/deletion.md, "Prune and deletion"). Prunes, deletions, sets and `release diff`
 * all ask here. What is never deleted depends on the live object, and is in reasonToLeave.
 */
export function mayGoNow(entry: Leaving, situation: Situation): Verdict {
  const { release, answersFor, limitMs, now } = situation;
  const { deletionTimestamp } = release.metadata;
  const { heir } = answersFor(entry) ?? {};
  const isLeftAtOnce =
    deletionTimestamp !== undefined && situation.removedHeirs?.has(heir?.uid ?? '') !== true;
  if (heir !== undefined && (isLeftAtOnce || heir.hasApplied === true))
    return { is: 'leave', why: `it is handed over to ${heir.name}` };
  // It is not recorded to whom, so that one cannot be asked.
  if (entry.handedOver === true && entry.leaving?.wait === undefined)
    return { is: 'leave', why: 'it is handed over to another Release' };
  const wait = heir === undefined ? waitOf(entry, situation) : waitForHeir(heir);
  if (wait === undefined) return { is: 'go' };
  if (deletionTimestamp === undefined || answersFor(entry) === undefined) return { is: 'wait', wait };
  const end = Date.parse(deletionTimestamp) + limitMs;
  if (now < end && limitMs > 0) return { is: 'wait', wait: { ...wait, until: new Date(end).toISOString() } };
  return wait.until === undefined ? { is: 'leave', why: wait.why } : { is: 'go' };
}

export function waitForHeir({ name, uid }: Neighbor): Wait {
  return { for: 'Handover', why: `it is handed over to ${name}, which has not applied it yet`, heir: uid };
}

function waitOf(entry: Leaving, situation: Situation): Wait | undefined {
  const { release, answersFor, isUrgent = false, limitMs, now } = situation;
  const { wait: before, goesBack = false } = entry.leaving ?? {};
  const { silent } = answersFor(entry) ?? {};
  if (silent === undefined && before?.for === 'Handover') return before;
  const user = workloadWith(entry, situation);
  if (user !== undefined) return { for: 'Workload', why: `${describe(keyOf(user))} still names it` };
  const needsUser = needsConfirmation(entry, release);
  const isPatient = needsUser || mayHoldData(entry);
  if (!isPatient && (goesBack || isUrgent)) return undefined;
  if (silent === undefined)
    return before ?? { for: 'Answer', why: 'the other Releases are being asked whether they want it' };
  if (isConfirmed(entry, release)) return undefined;
  if (silent.length === 0)
    return needsUser
      ? { for: 'Confirmation', why: 'spec.syncPolicy.prune.confirm lists its kind' }
      : undefined;
  const why = firstLines(
    [...new Set(silent.map((one) => `${one.name} may want it, but ${one.why}`))],
    3,
  ).join('; ');
  if (isPatient) return { for: 'Answer', why };
  const until = before?.until ?? new Date(now + limitMs).toISOString();
  return now < Date.parse(until) ? { for: 'Answer', why, until } : undefined;
}

/** False if no answer of a neighbor could let the object go now. */
export function isWorthAsking(entry: Leaving, situation: Pick<Situation, 'release' | 'manifests'>): boolean {
  const { release } = situation;
  const { wait } = entry.leaving ?? {};
  if (entry.handedOver === true) return wait !== undefined;
  const isUnconfirmed =
    wait?.for === 'Confirmation' && needsConfirmation(entry, release) && !isConfirmed(entry, release);
  return (
    release.metadata.deletionTimestamp !== undefined ||
    (!isUnconfirmed && workloadWith(entry, situation) === undefined)
  );
}

/** The workload that keeps an object. What a failed version has added may be its fault, so only a claim stays in a rollback or a pin. */
function workloadWith(
  entry: Leaving,
  { release, manifests }: Pick<Situation, 'release' | 'manifests'>,
): KubeObject | undefined {
  const isKept = entry.leaving?.goesBack !== true || isClaim(entry);
  return isKept && !isConfirmed(entry, release) ? userOf(entry, manifests) : undefined;
}

function needsConfirmation({ group, kind }: ObjectKey, { spec }: Situation['release']): boolean {
  const { confirm = [] } = spec.syncPolicy?.prune ?? {};
  return confirm.some((name) =>
    [kind, `${kind}.${group}`].some((own) => own.toLowerCase() === name.toLowerCase()),
  );
}

/** What `release prune` writes for an object. It does not count again if the object returns and leaves once more. */
export function confirmationOf(entry: Leaving): string {
  return hash('sha256', JSON.stringify([keyString(entry), entry.uid, entry.leaving?.at])).slice(0, 12);
}

export function isConfirmed(entry: Leaving, { metadata }: Pick<Release, 'metadata'>): boolean {
  return metadata.annotations?.[PRUNE_CONFIRMED]?.includes(confirmationOf(entry)) === true;
}

/** The wait of an object whose deletion would take along one that waits; undefined if there is none. */
export function waitBeside(key: ObjectKey, waiting: readonly ObjectKey[]): Wait | undefined {
  if (!isNamespace(key) && !isDefinition(key) && !isVolume(key)) return undefined;
  const needs = (one: ObjectKey): boolean =>
    isNamespace(key)
      ? one.namespace === key.name
      : isVolume(key)
        ? isClaim(one)
        : one.group === key.name.slice(key.name.indexOf('.') + 1);
  const first = waiting.find(needs);
  return first && { for: 'Object', why: `${describe(first)} waits, and may need it` };
}
