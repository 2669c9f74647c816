import { RELEASE_LABEL } from '../../api/annotations.ts';
import { RESOURCES } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import { labelValue } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import type { LocalRun } from '../../apply/localRun.ts';
import type { KubeClient, WatchScope } from '../../kube/client.ts';
import { listWatchOf } from '../../kube/watch/listWatch.ts';
import type { Reflector } from '../../kube/watch/reflector.ts';

const ALL_INVENTORIES: WatchScope = { metadataOnly: true };

/**
 * Which Releases and inventories are watched. A command that applies one Release begins with only that one, so that thousands of others
 * do not slow it down (docs/development/design.md, "Local runs").
 */
export class WatchedReleases {
  /** The scopes with which the watches begin. */
  readonly releases: WatchScope = {};
  readonly inventories: WatchScope = ALL_INVENTORIES;
  readonly #client: KubeClient;
  #isWide = true;

  constructor(client: KubeClient, command: Pick<LocalRun, 'releases' | 'deletes'> | undefined) {
    this.#client = client;
    const [only, ...others] = command?.deletes === false ? command.releases : [];
    if (only === undefined || others.length > 0) return;
    const [namespace = '', name = ''] = only.split('/');
    this.releases = { namespace, fieldSelector: `metadata.name=${name}` };
    this.inventories = {
      ...ALL_INVENTORIES,
      namespace,
      labelSelector: `${RELEASE_LABEL}=${labelValue(name)}`,
    };
    this.#isWide = false;
  }

  /** Resolves when the watches show all Releases and inventories. @throws ConnectionError; the reason of the signal */
  async widen(
    watches: { releases: Reflector<Release>; inventories: Reflector<KubeObject> },
    signal: AbortSignal,
  ): Promise<void> {
    if (this.#isWide) return;
    const inventories = listWatchOf(this.#client, RESOURCES.ReleaseInventory, ALL_INVENTORIES);
    await Promise.all([
      watches.releases.switchTo(listWatchOf<Release>(this.#client, RESOURCES.Release), 'Releases', signal),
      watches.inventories.switchTo(inventories, 'inventories', signal),
    ]);
    this.#isWide = true;
  }
}
