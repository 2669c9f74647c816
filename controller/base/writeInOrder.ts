import type { KubeObject } from '../../api/object.ts';
import { inWriteOrder, waitingFor } from '../../engine/waves/writeOrder.ts';

/**
 * Writes objects, Releases after those that they wait for. One whose write fails holds back only those that wait for it.
 * @param write returns the objects of a step that it could not write
 * @returns those that were held back
 */
export async function writeInOrder<T>(
  all: readonly T[],
  objectOf: (one: T) => KubeObject | undefined,
  write: (step: T[]) => Promise<readonly T[]>,
): Promise<T[]> {
  let failed: T[] = [];
  let held: T[] = [];
  for (const step of inWriteOrder(all, objectOf)) {
    const waits = waitingFor([...failed, ...held].map(objectOf));
    held = held.concat(step.filter((one) => waits(objectOf(one))));
    failed = failed.concat(await write(step.filter((one) => !waits(objectOf(one)))));
  }
  return held;
}
