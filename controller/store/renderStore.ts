import { type PackedRender, RenderUnreadable } from '../../api/storedRender.ts';
import type { RenderOwner } from '../../apply/stored/renderSecrets.ts';

/** Stores nothing (`--render-store none`), so rollbacks are not possible. */
export const NO_STORE: RenderStore = {
  isOutside: false,
  isOff: true,
  put: () => Promise.resolve(),
  get: (_, renderRef) =>
    Promise.reject(
      new RenderUnreadable(
        `render ${renderRef} is not available, because the controller stores no renders (--render-store none)`,
      ),
    ),
  held: () => Promise.resolve([]),
  collect: () => Promise.resolve(0),
  close: () => Promise.resolve(),
};

/** Reads the content of a stored render. */
export type Unpack<T> = (packed: PackedRender) => Promise<T>;

/** Stores renders by digest for rollbacks. Errors of the storage, such as ApiError or RegistryError, are thrown unchanged. */
export interface RenderStore {
  /** True if the store is outside the cluster, where renders are not garbage-collected with the Release. */
  readonly isOutside: boolean;
  /** True for `--render-store none`. */
  readonly isOff?: boolean;
  /**
   * Stores a render. Repeated and concurrent calls are safe, and repair a render that was stored incompletely.
   * @throws RenderTooLarge
   */
  put(owner: RenderOwner, render: PackedRender): Promise<void>;
  /**
   * Reads a render. Others may have changed what is stored.
   * @param unpack verifies its digest
   * @throws RenderUnreadable if it is missing or incomplete, or the error of `unpack`
   */
  get<T>(owner: RenderOwner, renderRef: string, unpack: Unpack<T>): Promise<T>;
  /** Digests of the completely stored renders, sorted. */
  held(owner: RenderOwner): Promise<string[]>;
  /** Deletes all renders except `keep`. @returns how many were deleted, incomplete ones included */
  collect(owner: RenderOwner, keep: ReadonlySet<string>): Promise<number>;
  close(): Promise<void>;
}

/** The render exceeds the limit of the store. */
export class RenderTooLarge extends Error {
  override name = 'RenderTooLarge';
}
