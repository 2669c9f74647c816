import { hash } from 'node:crypto';
import { LRUCache } from 'lru-cache';
import { type KubeObject, storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { canonicalJson } from '../../engine/objects/canonical.ts';
import { omit } from '../../engine/objects/value.ts';
import { type WantedObjects, wantedObjectsOf } from '../../engine/prune/wantedObjects.ts';
import { HELD } from '../../engine/revisions/revision.ts';
import { asType, contentTypeOf } from '../../engine/source/contentType.ts';

/** What a render was made from, besides the spec. */
export interface RenderOrigin {
  /** Like `status.inputs`. */
  inputs: Readonly<Record<string, string>>;
  /** It has remote bases, which can change while the inputs stay. */
  hasBases: boolean;
}

export interface KnownRender extends RenderOrigin {
  wantedObjects: WantedObjects;
  /** By `performance.now()`. */
  renderedMs: number;
}

/** The last render of each Release, as far as a prune of another one needs it. */
export class WantedObjectsCache {
  readonly #known = new LRUCache<string, KnownRender>({
    maxSize: 200_000,
    sizeCalculation: ({ wantedObjects: { keys, names, children } }) =>
      2 + keys.size + names.size + 20 * children.length,
  });

  /** @returns undefined if there is no render of the present spec */
  get(release: Release): KnownRender | undefined {
    return this.#known.get(idOf(release));
  }

  set(
    release: Release,
    rendered: { renderRef: string; objects: readonly KubeObject[] },
    origin: RenderOrigin,
  ): void {
    const id = idOf(release);
    const before = this.#known.get(id)?.wantedObjects;
    const wantedObjects = before?.renderRef === rendered.renderRef ? before : wantedObjectsOf(rendered);
    this.#known.set(id, { ...origin, wantedObjects, renderedMs: performance.now() });
  }
}

function idOf(release: Release): string {
  const { spec } = asType(release, contentTypeOf(release.spec, release.status));
  return hash('sha256', canonicalJson([storeKey(release), release.metadata.uid ?? '', omit(spec, ...HELD)]));
}
