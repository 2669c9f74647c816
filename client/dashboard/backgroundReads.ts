const AT_ONCE = 8;

export interface Read<T> {
  /** It is read again when this changes. */
  version: () => string | number;
  read: () => Promise<T>;
}

/** Details of rows. They are read in the background, so that the list does not wait for them. */
export class BackgroundReads<T> {
  readonly #changed: () => void;
  readonly #known = new Map<string, { version: string | number; value: T }>();
  readonly #reading = new Set<string>();
  #wanted: ReadonlyMap<string, Read<T>> = new Map();
  #failure: Error | undefined;

  constructor(changed: () => void) {
    this.#changed = changed;
  }

  /**
   * Reads those that are new or have changed, and forgets all others.
   * @throws the error of an earlier read; the next call tries again
   */
  follow(wanted: ReadonlyMap<string, Read<T>>): void {
    this.#wanted = wanted;
    for (const id of this.#known.keys()) if (!wanted.has(id)) this.#known.delete(id);
    const failure = this.#failure;
    this.#failure = undefined;
    if (failure !== undefined) throw failure;
    this.#readNext();
  }

  /** As it was read last. */
  of(id: string): T | undefined {
    return this.#known.get(id)?.value;
  }

  #readNext(): void {
    for (const [id, wanted] of this.#wanted) {
      if (this.#reading.size >= AT_ONCE || this.#failure !== undefined) return;
      if (this.#known.get(id)?.version !== wanted.version() && !this.#reading.has(id))
        void this.#read(id, wanted);
    }
  }

  async #read(id: string, { version, read }: Read<T>): Promise<void> {
    this.#reading.add(id);
    try {
      this.#known.set(id, { version: version(), value: await read() });
    } catch (error) {
      this.#failure = error as Error;
    }
    this.#reading.delete(id);
    this.#changed();
    this.#readNext();
  }
}
