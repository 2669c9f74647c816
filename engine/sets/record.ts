import type { Release } from '../../api/release.ts';
import { digestOf, type Revision } from '../revisions/revision.ts';

// What a set with a Fleet remembers. It is stored as JSON, beside the revisions. decide.ts explains the terms.

export interface SetRecord {
  /** The version of the revision with the good content of each Release. */
  good: string;
  changes: Change[];
  /** The latest plan, and the one before it, which the Fleet follows until it has seen the latest. */
  plans: Plan[];
  /** The Releases of new accounts that wait for good content. */
  newcomers: string[];
  /** The orphans whose deletion has passed its waves. */
  removed: string[];
  /** The UIDs of the FleetActions that are accounted for. */
  seen: string[];
}

/** The record while a decision is made, with the good content itself. */
export interface Ledger extends Omit<SetRecord, 'good'> {
  good: Revision['releases'];
}

/** What one application is to get and does not have everywhere, or the deletion of some of its Releases. */
export interface Change {
  /** The name of the application; for a deletion, see deletionOf. */
  name: string;
  /** `Install`: a new set creates the application, without a rollout. */
  kind: 'Content' | 'Install' | 'Deletion';
  state: 'Open' | 'Failed' | 'Stopped';
  /** The Releases with the digests of their contents, which are empty for a deletion. */
  wanted: [name: string, digest: string][];
  /** The accounts of its first wave, once it has had one. */
  canary?: string[] | undefined;
  hasPassedCanary?: boolean | undefined;
  /** The version of the last plan that had it. */
  plan?: string | undefined;
  /** Why it has failed or was stopped, and the Release that is to blame. */
  why?: string | undefined;
  release?: string | undefined;
  /** A pause has stopped it, so a resume opens it again. */
  isPaused?: boolean | undefined;
  /** Its Releases get their good content back. */
  goesBack?: boolean | undefined;
  /** A user has opened it again, and it waits for a new plan. */
  isRetried?: boolean | undefined;
}

/** What the Fleet does in the rollout of one revision. */
export interface Plan {
  version: string;
  /** The revision with the good content at that time, to which a user can go back. */
  base?: string | undefined;
  /** The number of its changes. Without any, the rollout only records that the Releases have their good content. */
  changes: number;
  /** It gives each Release its good content, and so has nothing to prove. */
  isGood: boolean;
  /** The Releases that get the revision. Of these, `created` did not exist, and `retried` get a sync although they have it. */
  releases: string[];
  created: string[];
  retried: string[];
  deleted: Deleted[];
  /** The accounts of the first wave. */
  canary: string[];
}

/** The labels place the Release in its wave, also after it is gone. */
export interface Deleted {
  name: string;
  change: string;
  labels: Record<string, string>;
}

export function deletionOf(application: string): string {
  return `deletion of ${application}`;
}

export function isHeld({ state }: Change): boolean {
  return state !== 'Open';
}

/** The change without what has held it. */
export function reopened({ name, kind, wanted, canary, hasPassedCanary, plan }: Change): Change {
  return { name, kind, state: 'Open', wanted, canary, hasPassedCanary, plan };
}

export function digestsOf(releases: readonly Release[]): Change['wanted'] {
  return releases.map((release) => [release.metadata.name, digestOf(release) ?? '']);
}

/** Whether two Releases have the same content. One that no set has written has none. */
export function isSameContent(a: Release | undefined, b: Release | undefined): boolean {
  return digestOf(a) !== undefined && digestOf(a) === digestOf(b);
}

export function hasSameContents(a: Revision['releases'], b: Revision['releases']): boolean {
  return (
    a === b || (a.size === b.size && a.entries().every(([name, one]) => isSameContent(one, b.get(name))))
  );
}
