import { RESOURCES } from '../../api/group.ts';
import type { InventoryEntry, ReleaseInventory } from '../../api/inventory.ts';
import type { Release } from '../../api/release.ts';
import { entriesOf } from '../../apply/stored/inventoryShards.ts';
import type { Program } from '../../engine/installation/programState.ts';
import { isAccessDenied } from '../../kube/refusal.ts';
import { DEPLOYMENTS } from '../../kube/resource.ts';
import { ApiError, unlessGone } from '../../kube/transport/errors.ts';
import type { Session } from './session.ts';

/** Labels of the controller in the install manifests (manifests/install/controller). */
const CONTROLLER = 'app.kubernetes.io/name=convoy-controller,app.kubernetes.io/part-of=convoy';

/**
 * Finds the Deployments of the controller in all namespaces.
 * @throws ApiError if the user may not list Deployments
 */
export async function findControllers({ client }: Session): Promise<Program[]> {
  return (await client.list<Program>(DEPLOYMENTS, { labelSelector: CONTROLLER })).items;
}

/** The objects of a Release, or the reason why the inventory cannot be read. */
export type InventoryView = readonly InventoryEntry[] | { unreadable: string };

/** Maximum number of ReleaseInventories to read for one Release; 10,000 objects need 20. */
export const MAX_SHARDS = 100;

/** A symbol, so that no output and no request contains it. */
const ASSESSED = Symbol('assessed inventory');

/** A Release whose health the plugin has assessed itself (healthNow.ts) carries its inventory with that health. */
type Shown = Release & { [ASSESSED]?: InventoryEntry[] };

export function withInventory(release: Release, entries: InventoryEntry[]): Shown {
  return { ...release, [ASSESSED]: entries };
}

/** Reads the inventory of one Release. A missing permission is not an error, because most of a page works without it. */
export async function readInventory(session: Session, release: Shown): Promise<InventoryView> {
  const shown = release[ASSESSED];
  if (shown !== undefined) return shown;
  return await orUnreadable(async () => {
    const shards = Math.min(release.status?.inventory?.shards ?? 0, MAX_SHARDS);
    const { namespace = '', uid = '' } = release.metadata;
    // A shard that was deleted in the meantime is treated as empty.
    const read = (index: number): Promise<ReleaseInventory | undefined> =>
      session.client
        .get<ReleaseInventory>(RESOURCES.ReleaseInventory, { namespace, name: `${uid}-${index}` })
        .catch(unlessGone);
    const found = await Promise.all(Array.from({ length: shards }, (_, index) => read(index)));
    return entriesOf(found.map((shard) => shard?.spec));
  });
}

/**
 * Reads the inventories of many Releases with a single list.
 * @param namespace undefined for all namespaces
 * @returns a function that looks up the inventory of a Release
 */
export async function listInventories(
  { client }: Session,
  namespace: string | undefined,
): Promise<(release: Release) => InventoryView> {
  const shards = await orUnreadable(async () => {
    const scope = namespace === undefined ? {} : { namespace };
    return (await client.listAll<ReleaseInventory>(RESOURCES.ReleaseInventory, scope)).items;
  });
  return 'unreadable' in shards ? () => shards : byRelease(shards);
}

/** Groups inventory shards by Release. The name of a shard is `<uid of the Release>-<n>`. */
export function byRelease(shards: Iterable<ReleaseInventory>): (release: Shown) => InventoryEntry[] {
  const byUid = Map.groupBy(shards, ({ metadata: { name } }) => name.slice(0, name.lastIndexOf('-')));
  const entries = new Map([...byUid].map(([uid, own]) => [uid, entriesOf(own.map(({ spec }) => spec))]));
  return (release) => release[ASSESSED] ?? entries.get(release.metadata.uid ?? '') ?? [];
}

export async function orUnreadable<T>(read: () => Promise<T>): Promise<T | { unreadable: string }> {
  try {
    return await read();
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return { unreadable: error.serverMessage };
  }
}

/** A permission that the user lacks. */
export interface MissingRight {
  verb: string;
  /** Such as `deployments.apps`. */
  resource: string;
  /** Empty for cluster-scoped resources. */
  namespace: string;
}

const WORDS =
  /cannot (?<verb>\S+) resource "(?<resource>[^"]+)" in API group "(?<group>[^"]*)"(?: in the namespace "(?<namespace>[^"]*)")?/;

/**
 * Reads the missing permission from an error message of the API server.
 * @returns undefined for other errors
 */
export function missingRight(error: unknown): MissingRight | undefined {
  if (!(error instanceof ApiError) || !isAccessDenied(error)) return undefined;
  const {
    verb = '',
    resource = '',
    group = '',
    namespace = '',
  } = WORDS.exec(error.serverMessage)?.groups ?? {};
  if (verb === '') return undefined;
  return { verb, resource: group === '' ? resource : `${resource}.${group}`, namespace };
}

/** Such as `patch configmaps in shop`. */
export function rightText({ verb, resource, namespace }: MissingRight): string {
  return `${verb} ${resource}${namespace === '' ? '' : ` in ${namespace}`}`;
}

/** The last value of a flag, such as `--namespace`, among the words that start a program. */
export function flagOf({ spec }: Program, flag: string): string | undefined {
  const words = spec.template.spec.containers.flatMap(({ command = [], args = [] }) => [...command, ...args]);
  const at = words.findLastIndex((word) => word === flag || word.startsWith(`${flag}=`));
  return words[at] === flag ? words[at + 1] : words[at]?.slice(flag.length + 1);
}
