// Decides which hooks run in a namespace that is new to a Release (docs/operation/backup.md, "Which hooks run").
import { CHART_HOOK, HOOK, MANAGED_BY_LABEL, PREFIX, RELEASE_LABEL } from '../../api/annotations.ts';
import { FIELD_MANAGER } from '../../api/group.ts';
import { groupKindOf, groupOf, type KubeObject } from '../../api/object.ts';
import type { ReleaseStatus } from '../../api/release.ts';
import { managedFieldsOf } from '../drift/mark.ts';
import { isBuiltInGroup } from '../objects/builtIn.ts';
import { helmPhasesOf, listIn } from '../objects/helmAnnotations.ts';
import { isRestoredByVelero, showsInstallation } from '../objects/installed.ts';
import { listAt, podSpecOf } from '../objects/podSpec.ts';
import { textAt, valueAt } from '../objects/pointer.ts';
import { isMap } from '../objects/value.ts';
import type { Lookup } from './lookups.ts';
import { isConfig, lookupOf } from './output.ts';

export type Arrival = NonNullable<ReleaseStatus['arrival']>['state'];

/** An object of a version that may exist already. */
export interface Sought extends Lookup {
  /** Whether it goes with its installation, unless its kind is cluster-wide. */
  counts: boolean;
  /** The names of its labels. */
  labels: string[];
  /** Set if it is a part. An `optional` one may run or hold data, but says nothing by being absent. */
  part?: 'workload' | 'data' | 'optional' | undefined;
}

/** What a namespace has of the parts of a version. */
export interface Findings {
  /** Those that exist and count. */
  parts: KubeObject[];
  hasAllWorkloads: boolean;
  /** The version has no Secret, ConfigMap or claim. */
  keepsDataElsewhere: boolean;
}

export type Verdict = 'Install' | 'Continue' | 'Upgrade';

/** @param hasVersion whether each part that exists has the version: that of the checkpoint if the Release came with one */
export function verdictOf(
  { parts, hasAllWorkloads, keepsDataElsewhere }: Findings,
  { arrival, hasVersion }: { arrival: Arrival | undefined; hasVersion: boolean },
): Verdict {
  if (keepsDataElsewhere && (arrival === 'Checkpoint' || (arrival === 'Restored' && hasVersion)))
    return 'Continue';
  if (parts.length === 0) return arrival === 'Data' ? 'Upgrade' : 'Install';
  return hasVersion && (arrival === 'Checkpoint' || hasAllWorkloads) ? 'Continue' : 'Upgrade';
}

const CLAIM = 'PersistentVolumeClaim';
const WORKLOADS =
  /^apps\/(?:Deployment|StatefulSet|DaemonSet|ReplicaSet)$|^batch\/CronJob$|^\/ReplicationController$/;

export const isWorkload = ({ group, kind }: { group: string; kind: string }): boolean =>
  WORKLOADS.test(`${group}/${kind}`);

/** The objects that may exist, with the first claim of each template. Hooks that run are left out. */
export function soughtAmong(objects: readonly KubeObject[], namespace: string): Sought[] {
  const all = objects.flatMap((object): Sought[] => {
    const isHook =
      [...helmPhasesOf(object), ...listIn(object, CHART_HOOK), ...listIn(object, HOOK)].length > 0;
    const isData = isConfig(object) || object.kind === CLAIM;
    if (isHook && !isData) return [];
    const lookup = lookupOf(object, namespace);
    const own = { ...lookup, counts: !isHook && showsInstallation(object, lookup.namespace) };
    const part = isHook ? 'optional' : isData ? 'data' : partOf(object);
    return [{ ...own, part, labels: labelsOf(object.metadata.labels) }, ...claimsOf(object, own)];
  });
  const claims = new Set(all.flatMap((one) => (one.kind === CLAIM ? `${one.namespace}/${one.name}` : [])));
  const isNew = ({ namespace: home, name }: Sought): boolean =>
    claims.size < claims.add(`${home}/${name}`).size;
  return [...all, ...objects.flatMap((object) => mountedBy(object, namespace)).filter(isNew)];
}

/** A custom resource may stand for a workload with its claims, such as a database. */
function partOf(object: KubeObject): Sought['part'] {
  if (WORKLOADS.test(groupKindOf(object))) return 'workload';
  if (isBuiltInGroup(groupOf(object.apiVersion))) return object.kind === 'Pod' ? 'optional' : undefined;
  return valueAt(object, '/spec/template/spec/containers') === undefined ? 'optional' : 'workload';
}

function claimsOf(set: KubeObject, { namespace, name }: Lookup): Sought[] {
  const start = valueAt(set, '/spec/ordinals/start');
  return listAt(set, ['spec', 'volumeClaimTemplates']).map((template) => ({
    ...{ apiVersion: 'v1', kind: CLAIM, namespace, counts: false, part: 'data' },
    name: `${textAt(template, '/metadata/name') ?? ''}-${name}-${typeof start === 'number' ? start : 0}`,
    labels: labelsOf(valueAt(set, '/spec/selector/matchLabels')),
  }));
}

/** The claims that pods name, such as the `existingClaim` of a chart. They count only after a restore. */
function mountedBy(object: KubeObject, home: string): Sought[] {
  if (partOf(object) !== 'workload') return [];
  const { namespace } = lookupOf(object, home);
  return listAt(podSpecOf(object), ['volumes']).flatMap((volume): Sought[] => {
    const name = textAt(volume, '/persistentVolumeClaim/claimName');
    const claim = { apiVersion: 'v1', kind: CLAIM, namespace, counts: false, labels: [RELEASE_LABEL] };
    return name === undefined ? [] : [{ ...claim, name, part: 'optional' }];
  });
}

function labelsOf(labels: unknown): string[] {
  const names = Object.keys(isMap(labels) ? labels : {});
  const isRendered = names.includes(RELEASE_LABEL);
  return names.filter((name) => !name.startsWith(PREFIX) && !(isRendered && name === MANAGED_BY_LABEL));
}

/** A chart may also have a few objects elsewhere, which say nothing about its own namespace. */
export function partsIn(sought: readonly Sought[], namespace: string): Sought[] {
  const parts = sought.filter(({ part }) => part !== undefined);
  const there = parts.filter((one) => one.namespace === namespace);
  return there.length > 0 ? there : parts;
}

/** @param live those of the parts that exist, with their field managers */
export function findingsOf(
  sought: readonly Sought[],
  live: readonly KubeObject[],
  arrival: Arrival | undefined,
): Findings {
  const existing = sought.flatMap((one) => {
    const found = live.find((object) => isSought(one, object));
    return found === undefined || found.metadata.deletionTimestamp !== undefined ? [] : { one, found };
  });
  // No deletion has left anything in a namespace that has replaced another.
  const isReplaced = arrival === 'Empty';
  const isRestored = isReplaced
    ? existing.some(({ found }) => isFromBackup(found) || valueAt(found, '/spec/dataSource') !== undefined)
    : arrival !== undefined || existing.some(({ found }) => isFromBackup(found));
  const counting = existing.filter(
    ({ one, found }) => isRestored || (isReplaced ? isLabelled(one, found) : isMadeFrom(one, found)),
  );
  const counted = new Set(counting.map(({ one }) => one));
  return {
    parts: counting.map(({ found }) => found),
    hasAllWorkloads: sought.every((one) => one.part !== 'workload' || counted.has(one)),
    keepsDataElsewhere: !sought.some(({ part }) => part === 'data'),
  };
}

export function isSought({ kind, name, namespace }: Lookup, { metadata, ...live }: KubeObject): boolean {
  return kind === live.kind && name === metadata.name && namespace === metadata.namespace;
}

/** Whether a live object was made from the chart, and is no leftover. */
export function isMadeFrom(sought: Sought, live: KubeObject): boolean {
  return sought.counts && isLabelled(sought, live) && showsInstallation(live);
}

/** An object that a user has prepared under the same name has none of the labels. If the render has none, it may hold a password that counts. */
function isLabelled({ labels }: Sought, { metadata: { labels: own = {} } }: KubeObject): boolean {
  return labels.length === 0 || [...labels, RELEASE_LABEL].some((name) => name in own);
}

/** Other tools than Velero leave the labels of a Release on an object that Convoy has never written to. */
function isFromBackup(live: KubeObject): boolean {
  const managers = managedFieldsOf(live).map(({ manager }) => manager);
  const isCopy = live.metadata.labels?.[RELEASE_LABEL] !== undefined && !managers.includes(FIELD_MANAGER);
  return isRestoredByVelero(live) || (isCopy && managers.length > 0);
}
