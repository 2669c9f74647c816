// The terms in which verdict.ts and the rules for holds decide about an object that has left its Release.
import type { Wait } from '../../api/inventory.ts';
import { describe, type ObjectKey } from '../../api/object.ts';
import type { PruneCandidate } from './snapshot.ts';

export type PruneVerdict =
  | { is: 'go' }
  /** It stays in the inventory, and is decided again. */
  | ({ is: 'wait' } & Waiting)
  /**
   * It stays on the cluster, and leaves the inventory. `isWanted`: others may go on with it, and it may have data. `isUnowned`: it is data,
   * and no Release is going to take it.
   */
  | { is: 'leave'; why: string; isWanted?: true; isUnowned?: true };

export interface Waiting {
  wait: Wait;
  /** See `leaving.graceFrom`. */
  graceFrom?: string | undefined;
  /** The live object whose change can end the wait, and its state or resourceVersion if a change of that is enough. */
  on?: { key: ObjectKey; state?: string; version?: string };
  /** Only the answers of the relatives are missing. */
  isUnasked?: true;
}

/**
 * A reason not to delete an object now. A prune waits for as long as the hold lasts. The deletion of a Release cannot wait for ever, so
 * `inDeletion` says what that does instead. The limit is `Snapshot.limitMs` after the deletion began.
 */
export interface Hold extends Waiting {
  inDeletion: 'leave at once' | 'leave at the limit' | 'delete at the limit';
}

/** The verdicts about the other objects of the same prune, as far as they are known. */
export interface Fates {
  waitOf(entry: PruneCandidate): Wait | undefined;
  /** It is also `leave` for an object that is never deleted. */
  fateOf(entry: PruneCandidate): PruneVerdict['is'];
  /** The first of the leaving objects with one of these UIDs. */
  entryAmong(uids: readonly string[]): PruneCandidate | undefined;
}

export const timeOf = (ms: number): string => new Date(ms).toISOString();

export const groupDefinedBy = ({ name }: ObjectKey): string => name.slice(name.indexOf('.') + 1);

export function waitWith(other: ObjectKey): Wait {
  return { for: 'Object', why: `${describe(other)} waits, and may need it` };
}
