import { LRUCache } from 'lru-cache';
import { keyOf, keyString, storeKey } from '../../../api/object.ts';
import type { Release } from '../../../api/release.ts';
import { asType } from '../../../engine/source/contentType.ts';
import { haltOf } from '../../base/haltOf.ts';
import type { ReleaseRun } from '../../run/run.ts';
import { renderSource } from './render.ts';
import { type Reading, readSourceOf } from './source.ts';

export interface Asking extends Reading {
  /** If it returns a version, an earlier answer for that is used. */
  versionOf: (other: Release) => string | undefined;
}

/** Many Releases ask at about the same time, and a prune may take many reconciles. */
const known = new LRUCache<string, { keys: Set<string> | undefined }>({
  maxSize: 50_000,
  sizeCalculation: ({ keys }) => 1 + (keys?.size ?? 0),
  ttl: 60_000,
});

/**
 * The keys of the objects in the source of another Release. Renders with the rights of the one that asks, and stores nothing.
 * @returns undefined if that fails
 */
export async function keysAhead(
  run: ReleaseRun,
  other: Release,
  asking: Asking,
): Promise<Set<string> | undefined> {
  const version = asking.versionOf(other);
  if (version === undefined) return await renderedKeys(run, other, asking);
  const id = JSON.stringify([storeKey(other), version, run.release.spec.serviceAccountName]);
  const found = known.get(id) ?? { keys: await renderedKeys(run, other, asking) };
  known.set(id, found, { noUpdateTTL: known.has(id) });
  return found.keys;
}

async function renderedKeys(
  run: ReleaseRun,
  other: Release,
  reading: Reading,
): Promise<Set<string> | undefined> {
  const { services, release, signal } = run;
  try {
    const source = await readSourceOf(run, other, reading);
    const ahead = { ...run, release: asType(other, source.type) };
    const { rendered } = await services.renderTurns.take(release.metadata.namespace ?? '', signal, () =>
      renderSource(ahead, source, undefined, { isKept: false }),
    );
    return new Set(rendered.objects.map((object) => keyString(keyOf(object))));
  } catch (error) {
    signal.throwIfAborted();
    const { reason } = haltOf(error);
    services.log.info(
      { release: storeKey(release), reason },
      `${other.metadata.name} cannot be rendered ahead`,
    );
    return undefined;
  }
}
