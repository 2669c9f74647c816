import { isDeepStrictEqual } from 'node:util';
import type { Release } from '../../api/release.ts';
import { standingOf } from '../../engine/waves/clusterWave.ts';
import type { Reflector } from '../../kube/watch/reflector.ts';

/** Wakes the Releases that wait for another one when that changes. */
export class Dependents {
  /** By the key of the Release that is waited for. */
  readonly #waiting = new Map<string, Set<string>>();
  readonly #awaited = new Map<string, Set<string>>();

  constructor(releases: Reflector<Release>, wake: (release: string) => void) {
    const changed = ({ metadata: { namespace = '', name } }: Release): void => {
      for (const key of this.#waiting.get(`${namespace}/${name}`) ?? []) wake(key);
    };
    const facts = (release: Release): unknown => [standingOf(release), release.metadata.generation];
    releases.addHandler({
      onAdd: changed,
      onDelete: changed,
      onUpdate: (release, before) => {
        const { namespace = '', name } = release.metadata;
        if (this.#waiting.has(`${namespace}/${name}`) && !isDeepStrictEqual(facts(release), facts(before)))
          changed(release);
      },
    });
  }

  follow(release: string, other: string): void {
    this.#waiting.set(other, (this.#waiting.get(other) ?? new Set<string>()).add(release));
    this.#awaited.set(release, (this.#awaited.get(release) ?? new Set<string>()).add(other));
  }

  unfollow(release: string, other: string): void {
    const waiting = this.#waiting.get(other);
    waiting?.delete(release);
    if (waiting?.size === 0) this.#waiting.delete(other);
  }

  forget(release: string): void {
    for (const other of this.#awaited.get(release) ?? []) this.unfollow(release, other);
    this.#awaited.delete(release);
  }
}
