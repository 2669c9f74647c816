// One object of a Release as it is on the cluster, read as the person.
import pMap from 'p-map';
import { clusterName } from '../../api/clusterRef.ts';
import {
  byKey,
  keyOf,
  keyString,
  type KubeObject,
  type ObjectKey,
  withoutManagedFields,
} from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { appliedVersion, wantedVersion } from '../../api/version.ts';
import { type Event, EVENTS, podsOf } from '../../apply/live/pods.ts';
import { omit, sameJson } from '../../engine/objects/value.ts';
import { podState } from '../../engine/pods/podState.ts';
import type { Pod } from '../../engine/pods/podStatus.ts';
import { Discovery } from '../../kube/discovery/discovery.ts';
import { isForbidden, unless } from '../../kube/transport/errors.ts';
import { CliProblem } from '../base/problem.ts';
import { StoredRenders, tellingOf, toldObject } from '../history/stored.ts';
import { dataText } from '../lines/data.ts';
import { hidingFor } from '../pods/hiding.ts';
import { readInventory } from '../session/inventory.ts';
import type { Session } from '../session/session.ts';
import { printable, printableLines } from '../text/text.ts';
import { maySeeVersions } from './identity.ts';
import type { ActionResult, Events } from './protocol.ts';
import { Secrecy } from '../compare/secrecy.ts';
import { hookKey } from '../../engine/hooks/chartHook.ts';
import { objectsOfStored } from '../../engine/render/storedObjects.ts';
import { findLive } from '../../kube/find.ts';

const PODS_WITH_EVENTS = 5;
const SHOWN = 30;
const MAX_LISTED = 200;
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

/** @returns a sentence if it is not shown */
async function readObject(session: Session, release: Release, key: ObjectKey): Promise<KubeObject | string> {
  const cluster = clusterName(release);
  if (cluster !== undefined) return `It is on Cluster ${cluster}, which this page does not read.`;
  if (key.group === '' && key.kind === 'Secret') return 'The dashboard never shows a Secret.';
  const entries = await readInventory(session, release);
  if ('unreadable' in entries)
    return `The objects of the Release are not known: ${printable(entries.unreadable)}`;
  const isOwn = [...entries, ...(release.status?.hooks ?? []).map(hookKey)].some(
    (entry) => keyString(entry) === keyString(key),
  );
  const resource = isOwn
    ? await new Discovery(session.transport).resourceFor(key.group, key.kind)
    : undefined;
  if (resource === undefined) return 'The Release does not have this object any more.';
  const object = await findLive(session.client, resource, key).then(
    (live) => live ?? 'It is not applied yet, or was deleted.',
    unless(isForbidden),
  );
  return object ?? `Your view does not include this ${key.kind}.`;
}

/** A field that a version has filled from a Secret may have left the source since, and still be live. */
async function withoutSecrets(
  session: Session,
  release: Release,
  object: KubeObject,
): Promise<{ told: KubeObject; notes: string[] }> {
  const [store, { secrecyFor, notes }] = await Promise.all([
    StoredRenders.of(session, release),
    tellingOf(session, release),
  ]);
  const lastApplied = appliedVersion(release.status);
  const wanted = wantedVersion(release.status);
  const applied = store.held.filter((one) => [lastApplied, wanted].some((its) => its?.renderRef === one));
  const renders = await pMap(applied, (renderRef) => store.read({ renderRef, number: undefined }));
  const secrecy = secrecyFor(...renders);
  const versions = renders.flatMap((one) => byKey(objectsOfStored(one)).get(keyString(keyOf(object))) ?? []);
  const isOthers =
    versions.length > 0 &&
    versions.every((one) => sameJson(toldObject(one, secrecy), toldObject(one, secrecy, { isOthers: true })));
  return { told: toldObject(object, secrecy, { isOthers }), notes };
}

/** Who may read Secrets gets their values hidden, as in a diff. For everybody else, only the Secrets that the object contains are known. */
export async function yamlOf(
  session: Session,
  release: Release | undefined,
  key: ObjectKey | undefined,
): Promise<ActionResult> {
  if (release === undefined || key === undefined) throw new CliProblem('the Release does not exist any more');
  const live = await readObject(session, release, key);
  if (typeof live === 'string') return { ok: false, text: live };
  const { annotations, ...metadata } = withoutManagedFields(live).metadata;
  const object = {
    ...live,
    metadata: { ...metadata, ...(annotations && { annotations: omit(annotations, LAST_APPLIED) }) },
  };
  const hasSecrets = await maySeeVersions(session.client, release.metadata.namespace ?? '');
  const [{ told, notes: said }, hide] = await Promise.all([
    hasSecrets
      ? withoutSecrets(session, release, object)
      : { told: toldObject(object, new Secrecy({ secrets: [], blind: undefined })), notes: [] },
    hidingFor(session, release),
  ]);
  // A value that spans lines is only found before it is written as YAML.
  const hidden: unknown = JSON.parse(JSON.stringify(told), (_, value: unknown) =>
    typeof value === 'string' ? hide(value) : value,
  );
  const notes = said.map((line) => `# ${line}\n`).join('');
  return { ok: true, text: printableLines(notes + (await dataText(hidden, 'yaml'))).join('\n') };
}

/** The latest events of an object and of its worst pods, the newest first. */
export async function eventsOf(
  session: Session,
  release: Release | undefined,
  key: ObjectKey,
): Promise<Events | ActionResult> {
  if (release === undefined) throw new CliProblem('the Release does not exist any more');
  const object = await readObject(session, release, key);
  if (typeof object === 'string') return { ok: false, text: object };
  const { client } = session;
  const [found, hide] = await Promise.all([
    podsOf(client, key).catch(unless(isForbidden)),
    hidingFor(session, release),
  ]);
  const isFine = (pod: Pod): number => Number(podState(pod).severity === 'fine');
  const pods = (found?.pods ?? []).toSorted((a, b) => isFine(a) - isFine(b)).slice(0, PODS_WITH_EVENTS);
  // The events of a cluster-wide object are in `default`.
  const scope = { namespace: key.namespace || 'default', limit: MAX_LISTED };
  const list = async (uid: string | undefined): Promise<Event[]> =>
    (await client.list<Event>(EVENTS, { ...scope, fieldSelector: `involvedObject.uid=${uid ?? ''}` })).items;
  const uids = new Set([object, ...pods].map(({ metadata }) => metadata.uid));
  const lists = await pMap(uids, list).catch(unless(isForbidden));
  if (lists === undefined)
    return { ok: false, text: `Your view does not include the events in ${scope.namespace}.` };
  const events = lists.flat().map((event) => ({
    at: event.series?.lastObservedTime ?? event.lastTimestamp ?? event.metadata.creationTimestamp ?? '',
    about: printable(hide(`${event.involvedObject?.kind ?? ''} ${event.involvedObject?.name ?? ''}`)),
    reason: printable(event.reason ?? ''),
    message: printable(hide(event.message ?? '')),
    count: event.series?.count ?? event.count ?? 1,
    isWarning: event.type === 'Warning',
  }));
  return { events: events.sort((a, b) => Date.parse(b.at) - Date.parse(a.at)).slice(0, SHOWN) };
}
