import type { InventoryEntry } from '../../../api/inventory.ts';
import { storeKey } from '../../../api/object.ts';
import { isOwnedBy } from '../../../api/ownership.ts';
import type { Release, Source } from '../../../api/release.ts';
import { sameJson } from '../../../engine/objects/value.ts';
import { mayHoldData } from '../../../engine/plan/deletion.ts';
import {
  changedAt,
  commitsIn,
  type ReleaseOrSet,
  namesRepository,
  sharesRepository,
  sourcesOf,
  writtenAt,
} from '../../../engine/prune/neighbors.ts';
import { originOf } from '../../../engine/source/place.ts';
import { readsOf } from '../../../source/sets/pin.ts';
import type { Reads } from '../../../source/survey/reads.ts';
import type { Rest } from '../../../source/survey/rest.ts';
import type { ReleaseRun } from '../../run/run.ts';
import type { NoAnswer } from './poll.ts';
import type { Reader } from './reader.ts';
import { atCommit } from './sameFiles.ts';

/** Without a commit, changes belong together if they are so close in time (ms). Data gets more benefit of the doubt. */
const TOGETHER_MS = { data: 600_000, other: 10_000 };

type Unanswered = NoAnswer & { from: ReleaseOrSet };

/**
 * Finds out whether the change that has removed an object has also touched a Release or set that cannot answer
 * (docs/development/design.md, "What counts as touched"). What cannot be compared counts as touched.
 */
export class Touched {
  readonly #run: ReleaseRun;
  readonly #reader: Reader;
  /** The Git source of the Release that asks, and its place among the commits of a revision. */
  readonly #git: { source: Source; at: number } | undefined;
  readonly #found = new Map<string, Promise<boolean>>();
  readonly #names = new Map<ReleaseOrSet, Promise<readonly string[] | undefined>>();
  readonly #rests = new Map<string | undefined, Promise<Rest | undefined>>();

  constructor(run: ReleaseRun, reader: Reader) {
    this.#run = run;
    this.#reader = reader;
    const sources = sourcesOf(run.release);
    const source = sources.findLast(({ git }) => git !== undefined);
    this.#git = source && { source, at: source === sources[0] ? 0 : -1 };
  }

  /** @param parent the Release or set that makes the other one */
  async has(silent: Unanswered, parent: ReleaseOrSet | undefined, entry: InventoryEntry): Promise<boolean> {
    const { from: other } = silent;
    const { at = '', after, by } = entry.leaving ?? {};
    const [old, next] = [after, by].map((revision) => this.#git && commitsIn(revision).at(this.#git.at));
    const isRecent = changedAt(other) >= Date.parse(at) - TOGETHER_MS[mayHoldData(entry) ? 'data' : 'other'];
    if (old === undefined) {
      const isByRevision = after !== undefined && by !== undefined && after !== by;
      return (
        (isByRevision && this.#readsSameSource(silent)) || (this.#isRewritten(other, parent, at) ?? isRecent)
      );
    }
    const isByCommit = next !== undefined && next !== old;
    if (
      (!isByCommit || (other.kind === 'ReleaseSet' && sharesRepository(other, this.#run.release))) &&
      isRecent
    )
      return true;
    const differs = this.#found.getOrInsertComputed(`${other.kind} ${storeKey(other)} ${old}`, async () => {
      const found = await this.#differsFrom(old, other, parent).catch(this.#reader.unlessNoAnswer);
      return found ?? isByCommit;
    });
    const name = `${entry.kind} ${entry.name}`;
    if ((await differs) || (await this.#namesIn(other))?.includes(name) === true) return true;
    if (!(await this.#mayReadAnyFile(silent))) return false;
    const [before, now] = await Promise.all([this.#restAt(old), this.#restAt(undefined)]);
    return now === undefined || now.digest !== before?.digest || now.named.includes(name);
  }

  /** Whether what is unknown of it comes from the repository of the Release that asks. */
  #readsSameSource({ from, coming }: Unanswered): boolean {
    const { release } = this.#run;
    return coming?.some((manifest) => namesRepository(manifest, release)) ?? sharesRepository(from, release);
  }

  /** It does so through the Releases that it has not made yet. */
  async #mayReadAnyFile(silent: Unanswered): Promise<boolean> {
    const { from, coming, isCreator = false } = silent;
    if (from.kind === 'ReleaseSet' || coming !== undefined) return this.#readsSameSource(silent);
    return isCreator || (await this.#namesIn(from))?.some((name) => /^Release(?:Set)? /.test(name)) === true;
  }

  /** The files that the asking Release does not read. @param commit undefined for the latest one */
  #restAt(commit: string | undefined): Promise<Rest | undefined> {
    const { services, release, signal } = this.#run;
    const { source = {} } = this.#git ?? {};
    const survey = async (): Promise<Rest> => {
      const files = await this.#reader.fetch(
        release,
        commit === undefined ? source : atCommit(source, commit),
      );
      return await services.renderer.survey(release, files, { outside: this.#sharedReads(release) }, signal);
    };
    return this.#rests.getOrInsertComputed(commit, () => survey().catch(this.#reader.unlessNoAnswer));
  }

  /**
   * Whether the change of a parent has written a child, which is more exact than nearness in time. The parent is the Release that asks, or
   * has deleted it.
   * @returns undefined for other Releases, and for a child that a change of its own source may have broken
   */
  #isRewritten(other: ReleaseOrSet, parent: ReleaseOrSet | undefined, at: string): boolean | undefined {
    const { release } = this.#run;
    const hasOwnChanges =
      other.kind === 'Release' &&
      other.spec.source.inline === undefined &&
      other.status?.lastSuccessful !== undefined;
    if (parent?.kind !== 'Release' || hasOwnChanges || sharesRepository(other, release)) return undefined;
    const isSibling = release.metadata.deletionTimestamp !== undefined && isOwnedBy(release, parent);
    const since = isSibling
      ? parent.status?.replaced?.at
      : parent.metadata.uid === release.metadata.uid
        ? at
        : undefined;
    return since === undefined ? undefined : writtenAt(other) >= Date.parse(since);
  }

  async #differsFrom(old: string, other: ReleaseOrSet, parent: ReleaseOrSet | undefined): Promise<boolean> {
    if (other.kind === 'Release' && (await this.#hasOtherFiles(other, old))) return true;
    if (parent?.kind !== 'Release' || !(await this.#hasOtherFiles(parent, old))) return false;
    const { source } = parent.spec;
    if (!this.#isShared(source)) return true;
    const manifestIn = async (one: Release): Promise<unknown> =>
      (await this.#reader.wantedObjectsOf(one)).children.find(
        (child) => child.kind === other.kind && storeKey(child) === storeKey(other),
      )?.['spec'];
    const before = { ...parent, spec: { ...parent.spec, source: atCommit(source, old) } };
    return !sameJson((await manifestIn(before)) ?? null, (await manifestIn(parent)) ?? null);
  }

  /** Both commits are read with the login of the Release that asks, since that of the other one may be what is broken. */
  async #hasOtherFiles(other: Release, old: string): Promise<boolean> {
    const { services, release, signal } = this.#run;
    const reads = this.#sharedReads(other);
    if (this.#git === undefined || reads.length === 0) return false;
    const { source } = this.#git;
    const [before = [], now = []] = await Promise.all(
      [atCommit(source, old), source].map(async (one) =>
        services.renderer.survey(release, await this.#reader.fetch(release, one), { reads }, signal),
      ),
    );
    return before.some((digest, index) => digest === '' || digest !== now[index]);
  }

  /** An earlier commit may have added the object there, with the typo. */
  #namesIn(other: ReleaseOrSet): Promise<readonly string[] | undefined> {
    const { services, release, signal } = this.#run;
    const search = async (): Promise<string[]> => {
      const [own] = other.kind === 'Release' ? readsOf(other) : [];
      if (this.#git === undefined || own === undefined || !this.#isShared(own.source)) return [];
      return await services.renderer.survey(
        release,
        await this.#reader.fetch(release, this.#git.source),
        { named: own.reads },
        signal,
      );
    };
    return this.#names.getOrInsertComputed(other, () => search().catch(this.#reader.unlessNoAnswer));
  }

  #sharedReads(release: Release): Reads[] {
    return readsOf(release).flatMap((one) => (this.#isShared(one.source) ? [one.reads] : []));
  }

  #isShared(source: Source): boolean {
    return source.git !== undefined && originOf(source) === originOf(this.#git?.source ?? {});
  }
}
