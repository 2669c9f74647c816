import { keyOf, keyString, type ObjectKey } from '../../api/object.ts';
import type { Observed } from './observed.ts';
import type { TrackedObject } from './trackedObject.ts';

/** Which Release tracks which object. An object has one entry per Release that tracks it; usually one. */
export class TrackedObjects {
  readonly #byKey = new Map<string, TrackedObject[]>();
  /** The keys that each Release follows. */
  readonly #byRelease = new Map<string, ReadonlySet<string>>();
  readonly #onUntracked: (id: string) => void;

  /** @param onUntracked called with the key of an object that no Release tracks any more */
  constructor(onUntracked: (id: string) => void) {
    this.#onUntracked = onUntracked;
  }

  all(): TrackedObject[] {
    return [...this.#byKey.values()].flat();
  }

  find(id: string, release: string): TrackedObject | undefined {
    return this.#byKey.get(id)?.find((tracked) => tracked.release === release);
  }

  isCurrent(tracked: TrackedObject): boolean {
    return this.find(keyString(tracked.key), tracked.release) === tracked;
  }

  keysOf(release: string): ReadonlySet<string> {
    return this.#byRelease.get(release) ?? new Set();
  }

  followedBy(release: string): TrackedObject[] {
    return [...this.keysOf(release)].flatMap((id) => this.find(id, release) ?? []);
  }

  releasesWith(key: ObjectKey): string[] {
    return (this.#byKey.get(keyString(key)) ?? []).map(({ release }) => release);
  }

  /** Excludes trackers that use another apiVersion: each version has its own watch, and all of them report every object. */
  followersOf(observed: Observed): TrackedObject[] {
    const all = this.#byKey.get(keyString(keyOf(observed))) ?? [];
    return all.filter(({ apiVersion }) => apiVersion === observed.apiVersion);
  }

  add(tracked: TrackedObject): void {
    const id = keyString(tracked.key);
    this.#byKey.set(id, [...(this.#byKey.get(id) ?? []), tracked]);
  }

  /** Sets the keys that a Release follows, and drops its other objects. */
  limit(release: string, wanted: ReadonlySet<string>): void {
    for (const id of this.keysOf(release)) if (!wanted.has(id)) this.#drop(id, release);
    if (wanted.size === 0) this.#byRelease.delete(release);
    else this.#byRelease.set(release, wanted);
  }

  #drop(id: string, release: string): void {
    const others = (this.#byKey.get(id) ?? []).filter((tracked) => tracked.release !== release);
    if (others.length > 0) {
      this.#byKey.set(id, others);
      return;
    }
    this.#byKey.delete(id);
    this.#onUntracked(id);
  }
}
