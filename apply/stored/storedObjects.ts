import type { KubeObject } from '../../api/object.ts';
import { RenderUnreadable, unpackRender } from '../../api/storedRender.ts';
import { objectsOfStored } from '../../engine/render/storedObjects.ts';
import type { KubeClient } from '../../kube/client.ts';
import { isForbidden, unless } from '../../kube/transport/errors.ts';
import { type FoundChunk, listChunks, readRender, type RenderOwner } from './renderSecrets.ts';

/** For commands: reads the objects of the renders in the Secrets of a Release. A render that cannot be read gives undefined. */
export function storedObjectsOf(
  home: KubeClient,
  release: RenderOwner,
): (renderRef: string) => Promise<KubeObject[] | undefined> {
  let listing: Promise<FoundChunk[]> | undefined;
  const load = async (renderRef: string): Promise<KubeObject[]> => {
    const chunks = await (listing ??= listChunks(home, release));
    return objectsOfStored(await readRender(home, release, { renderRef, chunks }, unpackRender));
  };
  return (renderRef) =>
    load(renderRef).catch(unless(isForbidden, (error) => error instanceof RenderUnreadable));
}
