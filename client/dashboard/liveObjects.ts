import pMap from 'p-map';
import { clusterName } from '../../api/clusterRef.ts';
import type { InventoryEntry } from '../../api/inventory.ts';
import { keyString } from '../../api/object.ts';
import { ownerLabels } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import { Discovery } from '../../kube/discovery/discovery.ts';
import { labelSelectorText } from '../../kube/find.ts';
import { isForbidden, unless } from '../../kube/transport/errors.ts';
import { readInventory } from '../session/inventory.ts';
import type { Session } from '../session/session.ts';
import { printable } from '../text/text.ts';
import type { ActionResult, LiveObjects } from './protocol.ts';
import { withFlags } from './userAction.ts';
import { shellWord } from '../../api/text.ts';

const SHOWN = 200;
const AT_ONCE = 4;

/** One list for each kind in each namespace, as the person. Only names are read, so no value of a Secret comes near the page. */
export async function liveObjectsOf(
  session: Session,
  release: Release | undefined,
): Promise<LiveObjects | ActionResult> {
  if (release === undefined) return { ok: false, text: 'The Release does not exist any more.' };
  const cluster = clusterName(release);
  if (cluster !== undefined)
    return { ok: false, text: `They are on Cluster ${cluster}, which this page does not read.` };
  const entries = await readInventory(session, release);
  if ('unreadable' in entries)
    return { ok: false, text: `They are not known: ${printable(entries.unreadable)}` };
  const discovery = new Discovery(session.transport);
  const labelSelector = labelSelectorText({ matchLabels: ownerLabels(release) });
  const hidden = new Set<string>();
  const list = async (own: readonly InventoryEntry[]): Promise<LiveObjects['objects']> => {
    const { group = '', kind = '', namespace = '' } = own[0] ?? {};
    const resource = await discovery.resourceFor(group, kind);
    if (resource === undefined) return [];
    const found = await session.client
      .listAll(resource, { namespace, labelSelector, metadataOnly: true })
      .catch(unless(isForbidden));
    // The page says that once already.
    if (found === undefined && kind !== 'Secret') hidden.add(kind);
    const names = new Set(own.map(({ name }) => name));
    return (found?.items ?? [])
      .filter(({ metadata }) => names.has(metadata.name))
      .map(({ metadata: { name, creationTimestamp: createdAt = '' } }) => {
        const words = ['kubectl', 'describe', `${resource.plural}${group && `.${group}`}`, shellWord(name)];
        const command = [...words, ...(namespace === '' ? [] : ['-n', namespace])].join(' ');
        return {
          group,
          kind,
          namespace,
          name: printable(name),
          createdAt,
          command: withFlags(command, session.kubectlFlags),
        };
      });
  };
  const places = Map.groupBy(entries, (entry) => keyString({ ...entry, name: '' }));
  const objects = (await pMap(places.values(), list, { concurrency: AT_ONCE })).flat();
  return {
    objects: objects.slice(0, SHOWN),
    more: Math.max(0, objects.length - SHOWN),
    hidden: [...hidden].sort(),
  };
}
