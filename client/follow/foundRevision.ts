// Remembers the revision that a command has found, and says what has become of it. In a promotion, the Release may be busy with older
// revisions before that one, and with newer ones right after it.
//
// Example: a pipeline pushes commit 3, and runs `release sync --wait` for production. Production is ready with commit 1, and then with
// commit 2. Neither ends the command. It succeeds when commit 3, or a later one, has passed there.
import type { Release, ReleaseStatus } from '../../api/release.ts';
import {
  hasReachedCluster,
  isAtLeast,
  type SeenRevision,
  takenRevision,
} from '../../engine/promotion/seen.ts';
import { namesRevision } from '../../engine/source/revisions.ts';

/** Where the Release is, compared with the revision that was found. */
export type Arrival =
  /** The Release has taken an older revision. What it makes of that one says nothing about the command. */
  | 'Behind'
  /** It has taken this revision or a later one, which waits. */
  | 'Waiting'
  /** It has begun to apply this revision or a later one. */
  | 'Begun'
  | 'Passed';

export class FoundRevision {
  readonly #revision: SeenRevision;
  /** It had to wait for an earlier stage, or for the checks of an older revision. */
  readonly hasWaited: boolean;

  private constructor(revision: SeenRevision, status: ReleaseStatus) {
    this.#revision = revision;
    this.hasWaited = status.nextRevision?.revision === revision.revision;
  }

  /**
   * @param release with the first status that is about the command
   * @param asked the revision that the command has named. Without one, it means the head of the source
   * @returns undefined if the source has no revisions, or is not read
   */
  static in({ spec, status = {} }: Release, asked?: string): FoundRevision | undefined {
    const { revisions = [], nextRevision } = status;
    const named = revisions.find(({ revision }) => asked !== undefined && namesRevision(asked, revision));
    const found = named ?? nextRevision ?? revisions[0];
    const readsSource = spec.pin === undefined && spec.suspend !== true;
    return found !== undefined && readsSource ? new FoundRevision(found, status) : undefined;
  }

  isTakenBy({ status }: Release): boolean {
    return takenRevision(status)?.revision === this.#revision.revision;
  }

  arrivalIn({ status }: Release): Arrival {
    const entries = (status?.revisions ?? []).filter((entry) => isAtLeast(entry, this.#revision));
    if (entries.some(({ state }) => state === 'Passed')) return 'Passed';
    if (entries.some(hasReachedCluster)) return 'Begun';
    return entries.length > 0 ? 'Waiting' : 'Behind';
  }
}
