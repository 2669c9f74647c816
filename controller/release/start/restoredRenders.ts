// Gives a restored Release the outputs of helm and the renders that are stored under its earlier UID.
//
// Example: a restored Release finds five renders under its old UID, and its namespace has a quota of six Secrets. The Secrets move one by
// one, so that the quota needs room for only one more. Renders in a registry are copied, since the old cluster may still use them.
import { storeKey } from '../../../api/object.ts';
import type { Release } from '../../../api/release.ts';
import { OUTPUT_SECRET_TYPE, type PackedRender, RenderUnreadable } from '../../../api/storedRender.ts';
import type { RenderOwner } from '../../../apply/stored/renderSecrets.ts';
import { rendersByWorth } from '../../../engine/rollout/renders.ts';
import { isForbidden, unless } from '../../../kube/transport/errors.ts';
import type { Services } from '../../run/services.ts';
import { withinQuota } from '../../store/quota.ts';
import type { RenderStore } from '../../store/renderStore.ts';
import { clearRenders, SecretStore } from '../../store/secrets.ts';

export async function moveRenders(services: Services, release: Release, uid: string): Promise<void> {
  const { home, renders, outputs } = services;
  const old: RenderOwner = { metadata: { ...release.metadata, uid } };
  const [ofRenders, ofOutputs] = [
    new SecretStore(home.client),
    new SecretStore(home.client, OUTPUT_SECRET_TYPE),
  ];
  // Without the right to list Secrets, the controller has not created any.
  const heldIn = async (store: SecretStore): Promise<string[]> =>
    (await store.held(old, { withEnding: true }).catch(unless(isForbidden))) ?? [];
  const { spare, needed } = rendersByWorth(release, await heldIn(ofRenders));
  const dropOldest = async (): Promise<boolean> => {
    const [oldest] = spare.splice(0, 1);
    if (oldest !== undefined) await ofRenders.remove(old, oldest);
    return oldest !== undefined;
  };
  const move = async (
    from: SecretStore,
    ref: string,
    put: (packed: PackedRender) => Promise<void>,
  ): Promise<void> => {
    const packed = await read(services, from, old, ref);
    if (packed !== undefined) await withinQuota(() => put(packed), dropOldest);
    await from.remove(old, ref);
  };
  for (const ref of await heldIn(ofOutputs))
    await move(ofOutputs, ref, (packed) => outputs.put(release, packed));
  // The most needed render moves first. `dropOldest` takes from the other end of `spare` meanwhile.
  const takeNext = (): string | undefined => needed.pop() ?? spare.pop();
  for (let ref = takeNext(); ref !== undefined; ref = takeNext())
    await move(ofRenders, ref, (packed) => renders.keep(release, packed));
  await clearRenders(home.client, old);
  const { registry } = renders;
  if (registry === undefined) return;
  for (const ref of await registry.held(old)) {
    const packed = await read(services, registry, old, ref);
    if (packed !== undefined) await renders.keep(release, packed);
  }
}

async function read(
  { renderer, log }: Services,
  store: RenderStore,
  old: RenderOwner,
  ref: string,
): Promise<PackedRender | undefined> {
  try {
    return await store.get(old, ref, (packed) => renderer.hiddenIn(old, packed).then(() => packed));
  } catch (error) {
    if (!(error instanceof RenderUnreadable)) throw error;
    log.warn({ release: storeKey(old) }, `a restored render is dropped: ${error.why}`);
    return undefined;
  }
}
