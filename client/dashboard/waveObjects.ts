import { clusterName } from '../../api/clusterRef.ts';
import type { InventoryEntry } from '../../api/inventory.ts';
import { keyString, type ObjectKey } from '../../api/object.ts';
import { ownerLabels } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import { count } from '../../api/text.ts';
import { imagesIn } from '../../engine/objects/images.ts';
import { podsOf } from '../../apply/live/pods.ts';
import { podState } from '../../engine/pods/podState.ts';
import { hasPods, labelSelectorText, workloadOf } from '../../kube/find.ts';
import { ApiError, isForbidden, unless } from '../../kube/transport/errors.ts';
import pMap from 'p-map';
import type { Session } from '../session/session.ts';
import { runningRender, observedOf, type WaveState } from '../state/waveStates.ts';
import { printable } from '../text/text.ts';
import type { Pods, WaveObject } from './protocol.ts';
import { type Hide, hidingFor } from '../pods/hiding.ts';

/** Objects of each wave, and pods of each object, that are sent. */
const SHOWN = 50;
const MAX_LISTED = 500;
const AT_ONCE = 4;

const ORDER: readonly WaveObject['state'][] = ['Degraded', 'Progressing', 'Unknown'];

/** Reads what the picture of the waves needs. @returns the first objects of a wave */
export async function readWaveObjects(
  session: Session,
  release: Release,
  entries: readonly InventoryEntry[],
  hide: Hide,
): Promise<(wave: WaveState) => WaveObject[]> {
  const renderRef = runningRender(release);
  const current = entries.filter((entry) => entry.renderRef === renderRef);
  const isLocal = release.spec.clusterRef === undefined;
  const images = isLocal ? await readImages(session, release, current) : new Map<string, string[]>();
  const byWave = Map.groupBy(current, ({ wave }) => wave);
  const rank = ({ state, hasPods }: WaveObject): number =>
    ORDER.includes(state) ? ORDER.indexOf(state) : hasPods ? 3 : 4;
  return ({ number, progress: { phase }, healthy }) =>
    (byWave.get(number) ?? [])
      .map((entry): WaveObject => {
        const { key, health } = observedOf(entry, renderRef);
        // The health in the inventory can be a second older than the status.
        const done = healthy === undefined ? 'Applied' : 'Healthy';
        const state = phase === 'done' ? done : (health?.state ?? 'Pending');
        const message = state === health?.state ? printable(health.message) : '';
        return {
          ...key,
          state,
          message,
          images: images.get(keyString(key))?.map(hide) ?? [],
          hasPods: hasPods(key),
        };
      })
      .sort((a, b) => rank(a) - rank(b))
      .slice(0, SHOWN);
}

/** One list for each kind of workload in each namespace. Without the right, the objects are shown without images. */
async function readImages(
  { client }: Session,
  release: Release,
  entries: readonly InventoryEntry[],
): Promise<Map<string, string[]>> {
  const labelSelector = labelSelectorText({ matchLabels: ownerLabels(release) });
  const places = new Map(entries.map((entry) => [keyString({ ...entry, name: '' }), entry]));
  const lists = await pMap(
    places.values(),
    async (entry) => {
      const resource = workloadOf(entry);
      if (resource === undefined) return [];
      const scope = { namespace: entry.namespace, labelSelector, limit: MAX_LISTED };
      const { items = [] } = (await client.list(resource, scope).catch(unless(isForbidden))) ?? {};
      return items.map(
        (item) => [keyString({ ...entry, name: item.metadata.name }), imagesOf(item)] as const,
      );
    },
    { concurrency: AT_ONCE },
  );
  return new Map(lists.flat());
}

function imagesOf(object: unknown): string[] {
  return [...new Set(imagesIn(object).values())].map(printable);
}

const SEVERITIES = ['failing', 'starting', 'fine'];

/** The pods of an object that is opened on the page. */
export async function podLines(
  session: Session,
  release: Release | undefined,
  key: ObjectKey,
): Promise<Pods> {
  if (release === undefined) return { unreadable: 'the Release does not exist any more' };
  const cluster = clusterName(release);
  if (cluster !== undefined)
    return { unreadable: `they are on Cluster ${cluster}, which this page does not read` };
  try {
    const hide = await hidingFor(session, release);
    const pods = ((await podsOf(session.client, key))?.pods ?? []).map((pod) => {
      const { severity, reason, restarts } = podState(pod, Date.now());
      const state = printable(restarts === 0 ? reason : `${reason}, ${count(restarts, 'restart')}`);
      return { name: pod.metadata.name, severity, state, images: imagesOf(pod).map(hide) };
    });
    pods.sort((a, b) => SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity));
    return { pods: pods.slice(0, SHOWN), more: Math.max(0, pods.length - SHOWN) };
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return { unreadable: printable(error.serverMessage) };
  }
}
