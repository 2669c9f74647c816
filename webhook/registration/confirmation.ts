import { CONFIRMED_GENERATION } from '../../api/annotations.ts';
import type { KubeObject } from '../../api/object.ts';

/** Far longer than an API server needs to load a configuration, and shorter than the former path stays valid. */
const SETTLE_MS = 1000;

/** `patch`: write this merge patch now; `waitMs`: ask again after this time. */
export type Confirming = { patch: object } | { waitMs: number } | undefined;

/**
 * An API server that is loading a webhook configuration while it changes can keep the earlier version until the next write, and
 * then fails every call. So each generation is followed by a write of an annotation: if that one is lost, nothing is missing.
 */
export class Confirmation {
  #seen: { uid: string | undefined; generation: string; atMs: number } | undefined;

  /** @returns undefined if the configuration needs nothing */
  next({ metadata }: KubeObject, nowMs: number): Confirming {
    const { uid, annotations } = metadata;
    const generation = String(metadata.generation);
    if (annotations?.[CONFIRMED_GENERATION] === generation) return undefined;
    if (this.#seen?.generation !== generation || this.#seen.uid !== uid)
      this.#seen = { uid, generation, atMs: nowMs };
    const waitMs = this.#seen.atMs + SETTLE_MS - nowMs;
    if (waitMs > 0) return { waitMs };
    return { patch: { metadata: { annotations: { [CONFIRMED_GENERATION]: generation } } } };
  }
}
