// V8 keeps the memory of a burst of work for as long as a little work goes on. Its own mode that saves memory costs a third more CPU time.
import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

const LOOK_MS = 5_000;
/** A program rests if its event loop has worked for less than this share of the time since the last look. */
const RESTING = 0.03;
/** The growth of the heap that is worth a collection: both in bytes, and as a share. */
const WORTH = { bytes: 3 * 1024 * 1024, share: 0.1 };
/** A collection is followed by a pause this many times as long. So collections take at most 0.5 % of a core. */
const PAUSE = 200;

export interface Heap {
  bytes: () => number;
  /** The share of the time that was spent working, since the last call. */
  load: () => number;
  /** Collects all garbage, and returns the free pages to the system. */
  compact: () => void;
  /** In milliseconds. */
  now: () => number;
}

/** @returns what is called at each look */
export function compacterOf(heap: Heap): () => void {
  let least = 0;
  let notBefore = 0;
  return () => {
    const isResting = heap.load() < RESTING;
    const bytes = heap.bytes();
    least = Math.min(least, bytes);
    const began = heap.now();
    if (!isResting || began < notBefore || bytes - least < Math.max(WORTH.bytes, WORTH.share * least)) return;
    heap.compact();
    least = heap.bytes();
    notBefore = heap.now() + PAUSE * (heap.now() - began);
  };
}

/** From now on, this process gives memory back when it rests. */
export function compactAtRest(): void {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as NodeJS.GCFunction;
  let before = performance.eventLoopUtilization();
  const look = compacterOf({
    bytes: () => getHeapStatistics().total_physical_size,
    load: () => {
      const { utilization } = performance.eventLoopUtilization(before);
      before = performance.eventLoopUtilization();
      return utilization;
    },
    compact: () => collect({ type: 'major', execution: 'sync', flavor: 'last-resort' }),
    now: () => performance.now(),
  });
  setInterval(look, LOOK_MS).unref();
}
