const NONE: ReadonlySet<string> = new Set();

/** Which Releases use which things, such as Clusters, watches or other Releases. All are named by keys. */
export class Uses {
  readonly #users = new Map<string, Set<string>>();
  readonly #used = new Map<string, Set<string>>();

  add(release: string, thing: string): void {
    this.#users.getOrInsertComputed(thing, () => new Set()).add(release);
    this.#used.getOrInsertComputed(release, () => new Set()).add(thing);
  }

  remove(release: string, thing: string): void {
    if (this.#users.get(thing)?.delete(release) && this.usersOf(thing).size === 0) this.#users.delete(thing);
    if (this.#used.get(release)?.delete(thing) && this.usedBy(release).size === 0) this.#used.delete(release);
  }

  /** @returns what the Release has used */
  forget(release: string): string[] {
    const things = [...this.usedBy(release)];
    for (const thing of things) this.remove(release, thing);
    return things;
  }

  usersOf(thing: string): ReadonlySet<string> {
    return this.#users.get(thing) ?? NONE;
  }

  usedBy(release: string): ReadonlySet<string> {
    return this.#used.get(release) ?? NONE;
  }

  releases(): Iterable<string> {
    return this.#used.keys();
  }
}
