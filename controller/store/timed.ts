import type { StoreOperation, StoreTimer } from '../base/metrics.ts';
import type { RenderStore } from './renderStore.ts';

/** The same store; each operation is measured, whether it succeeds or fails. */
export function timed(store: RenderStore, observe: StoreTimer): RenderStore {
  const measure = async <T>(operation: StoreOperation, work: Promise<T>): Promise<T> => {
    const startedMs = performance.now();
    try {
      return await work;
    } finally {
      observe(operation, (performance.now() - startedMs) / 1000);
    }
  };
  return {
    isOutside: store.isOutside,
    isOff: store.isOff === true,
    put: (owner, render) => measure('put', store.put(owner, render)),
    get: (owner, renderRef, unpack) => measure('get', store.get(owner, renderRef, unpack)),
    held: (owner) => measure('held', store.held(owner)),
    collect: (owner, keep) => measure('collect', store.collect(owner, keep)),
    close: () => store.close(),
  };
}
