import pLimit, { type LimitFunction } from 'p-limit';

/** Sources of one namespace that are in memory at the same time. Each can have 16 MiB, and more while it is rendered. */
const AT_ONCE = 4;

/** Lets the Releases of a namespace take turns while their sources are read and rendered. Other namespaces do not wait for them. */
export class RenderSemaphore {
  readonly #namespaces = new Map<string, LimitFunction>();

  /** @throws what the work throws; the reason of the signal */
  async take<Result>(namespace: string, signal: AbortSignal, work: () => Promise<Result>): Promise<Result> {
    const semaphore = this.#namespaces.getOrInsertComputed(namespace, () => pLimit(AT_ONCE));
    try {
      return await semaphore(() => {
        signal.throwIfAborted();
        return work();
      });
    } finally {
      if (semaphore.activeCount + semaphore.pendingCount === 0) this.#namespaces.delete(namespace);
    }
  }
}
