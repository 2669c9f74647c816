import type { Release } from '../../api/release.ts';
import { LRUCache } from 'lru-cache';
import { RenderUnreadable, unpackRender } from '../../api/storedRender.ts';
import { appliedVersion, fallbackVersion, wantedVersion } from '../../api/version.ts';
import { type FoundChunk, listChunks, readRender } from './renderSecrets.ts';
import { secretValuesOf } from '../../engine/source/secretValues.ts';
import type { KubeClient } from '../../kube/client.ts';
import { isForbidden, unless } from '../../kube/transport/errors.ts';

/** A stored render never changes, and a page of the dashboard asks with each of its updates. */
const lists = new WeakMap<KubeClient, LRUCache<string, string[]>>();

/** The secret values of the versions whose objects may still be on the cluster; none if the user may not read their renders. */
export async function storedValues(client: KubeClient, release: Release): Promise<string[]> {
  const { rollout, history = [] } = release.status ?? {};
  const wanted = wantedVersion(release.status);
  const applied = appliedVersion(release.status);
  const fallback = fallbackVersion(release.status);
  const versions = [wanted, applied, fallback, rollout, ...history.slice(0, 2)];
  const known = lists.getOrInsertComputed(client, () => new LRUCache<string, string[]>({ max: 1_000 }));
  let listing: Promise<FoundChunk[]> | undefined;
  const valuesOf = async (renderRef: string): Promise<string[]> => {
    const id = `${release.metadata.uid ?? ''} ${renderRef}`;
    if (!known.has(id)) {
      const chunks = await (listing ??= listChunks(client, release));
      known.set(id, secretValuesOf(await readRender(client, release, { renderRef, chunks }, unpackRender)));
    }
    return known.get(id) ?? [];
  };
  const renderRefs = [...new Set(versions.flatMap((version) => version?.renderRef ?? []))];
  const orNone = unless(isForbidden, (error) => error instanceof RenderUnreadable);
  const found = await Promise.all(renderRefs.map((renderRef) => valuesOf(renderRef).catch(orNone)));
  return found.flatMap((values) => values ?? []);
}
