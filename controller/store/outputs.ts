import { LRUCache } from 'lru-cache';
import type { ReleaseStatus } from '../../api/release.ts';
import { OUTPUT_SECRET_TYPE, type PackedRender } from '../../api/storedRender.ts';
import type { RenderOwner } from '../../apply/stored/renderSecrets.ts';
import { outputsToKeep } from '../../engine/status/chartStatus.ts';
import type { KubeClient } from '../../kube/client.ts';
import type { Unpack } from './renderStore.ts';
import { SecretStore } from './secrets.ts';

/** The outputs of helm that cannot be made again. They are in Secrets, whatever the render store is. */
export class ChartOutputs {
  readonly #store: SecretStore;
  /** The outputs that were left by the last collection, by UID of the Release; empty if there may be others. `max` would reserve all its memory. */
  readonly #left = new LRUCache<string, string>({ maxSize: 100_000, sizeCalculation: () => 1 });

  constructor(client: KubeClient) {
    this.#store = new SecretStore(client, OUTPUT_SECRET_TYPE);
  }

  /** @throws RenderTooLarge, the errors of KubeClient */
  async put(owner: RenderOwner, output: PackedRender): Promise<void> {
    this.#left.set(owner.metadata.uid ?? '', '');
    await this.#store.put(owner, output);
  }

  /** @throws RenderUnreadable, the errors of KubeClient */
  async get<T>(owner: RenderOwner, digest: string, unpack: Unpack<T>): Promise<T> {
    return await this.#store.get(owner, digest, unpack);
  }

  async held(owner: RenderOwner): Promise<string[]> {
    return await this.#store.held(owner);
  }

  /** Deletes the outputs that the status does not name. Sends no request for a Release that has never had one, or if none has changed. */
  async collect(owner: RenderOwner, status: ReleaseStatus): Promise<void> {
    const { uid = '' } = owner.metadata;
    const keep = outputsToKeep(status);
    const names = JSON.stringify([...keep].sort());
    if ((this.#left.get(uid) ?? '[]') === names) return;
    await this.#store.collect(owner, keep);
    this.#left.set(uid, names);
  }
}
