/** How long a view counts as fresh. It covers the wait for a worker, and the ticks from the end of a wave to the next one (ms). */
const FRESH_MS = 5_000;

/** Whether the watches of one Fleet have caught up a moment ago. They do so without a worker, which other Fleets need. */
export class Freshness {
  readonly #wake: () => void;
  #atMs = -Infinity;
  #subjects: ReadonlySet<string> = new Set();
  #isRunning = false;
  #failure: { error: unknown; atMs: number } | undefined;

  constructor(wake: () => void) {
    this.#wake = wake;
  }

  /** What has caught up a moment ago. A decision that depends on anything else needs another catch-up. */
  get subjects(): ReadonlySet<string> {
    return performance.now() - this.#atMs < FRESH_MS ? this.#subjects : new Set();
  }

  /**
   * Lets the watches catch up, unless they are doing so, and wakes the Fleet afterwards.
   * @throws the error of the last try, if that has just ended
   */
  renew(subjects: ReadonlySet<string>, catchUp: () => Promise<unknown>): void {
    const failure = this.#failure;
    if (failure !== undefined && performance.now() - failure.atMs < FRESH_MS) throw failure.error;
    if (this.#isRunning) return;
    this.#isRunning = true;
    void this.#run(subjects, catchUp);
  }

  async #run(subjects: ReadonlySet<string>, catchUp: () => Promise<unknown>): Promise<void> {
    try {
      await catchUp();
      this.#atMs = performance.now();
      this.#subjects = subjects;
    } catch (error) {
      this.#failure = { error, atMs: performance.now() };
    }
    this.#isRunning = false;
    this.#wake();
  }
}
