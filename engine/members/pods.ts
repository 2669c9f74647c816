import { FIELD_MANAGER } from '../../api/group.ts';
import { describe, keyOf, type KubeObject } from '../../api/object.ts';
import type { ReleaseStatus } from '../../api/release.ts';
import { childrenOf, ownersOf } from '../drift/yielded.ts';
import { listAt } from '../objects/podSpec.ts';
import { textAt, valueAt } from '../objects/pointer.ts';
import { keepsPodsRunning } from '../pods/workload.ts';
import type { Replicas } from './adapter.ts';

// Whether the pods of a member run its version (docs/reference/fleet.md, "Members").

/** What a live workload says about its pods. */
export interface WorkloadPods extends Replicas {
  /** Whether all its pods are made from its present template. */
  isUpdated: boolean;
  images: string[];
  /** Whether another manager than Convoy has set a field of its pods. */
  isEdited: boolean;
}

/** A workload of a render. */
export interface RenderedWorkload {
  object: KubeObject;
  /** Undefined until it is applied. */
  live: WorkloadPods | undefined;
  /** Why edits may stay on it: an emergency edit or manual mode, or `ignoreFields`. */
  edits: 'Kept' | 'Ignored' | undefined;
}

export type Doubts = NonNullable<ReleaseStatus['inFleet']>;

/** Also a custom resource that can be scaled. */
export function isWorkload(object: KubeObject): boolean {
  return keepsPodsRunning(object) || typeof valueAt(object, '/spec/replicas') === 'number';
}

/** The numbers of pods of a Deployment, StatefulSet or DaemonSet. */
export function podCountsOf(object: KubeObject): Record<'wanted' | 'all' | 'updated' | 'ready', number> & {
  isCurrent: boolean;
} {
  const count = (field: string): number => Number(valueAt(object, `/status/${field}`) ?? 0);
  const isCurrent = count('observedGeneration') >= (object.metadata.generation ?? 0);
  if (object.kind === 'DaemonSet') {
    const [all, updated] = [count('currentNumberScheduled'), count('updatedNumberScheduled')];
    return { wanted: count('desiredNumberScheduled'), all, updated, ready: count('numberReady'), isCurrent };
  }
  const [all, updated] = [count('replicas'), count('updatedReplicas')];
  const wanted = Number(valueAt(object, '/spec/replicas') ?? 1);
  return { wanted, all, updated, ready: count('readyReplicas'), isCurrent };
}

const UPDATING_KINDS = ['Deployment', 'StatefulSet', 'DaemonSet'];

/** @returns undefined if the live object is no workload */
export function workloadPodsOf(object: KubeObject): WorkloadPods | undefined {
  if (!isWorkload(object)) return undefined;
  const { wanted, all, updated, ready, isCurrent } = podCountsOf(object);
  const isCounted = object.apiVersion === 'apps/v1' && UPDATING_KINDS.includes(object.kind);
  const editors = ['f:spec', 'f:template', 'f:spec'].reduce(
    (sets, step) => childrenOf(sets, (element) => element === step),
    ownersOf(object, FIELD_MANAGER).others,
  );
  // Without pods, none is old, even before its controller has seen the change. A DaemonSet only says in its status how many it wants.
  const isAsleep = wanted === 0 && all === 0 && object.kind !== 'DaemonSet';
  return {
    wanted,
    ready: all > updated && isCounted ? 0 : ready,
    isUpdated: !isCounted || isAsleep || (isCurrent && updated >= wanted && all <= updated),
    images: imagesOf(object),
    isEdited: editors.length > 0,
  };
}

function imagesOf(object: KubeObject): string[] {
  const spec = object.kind === 'Pod' ? ['spec'] : ['spec', 'template', 'spec'];
  return ['initContainers', 'containers']
    .flatMap((field) => listAt(object, [...spec, field]))
    .flatMap((container) => textAt(container, '/image') ?? []);
}

/**
 * What speaks against it that the pods of a Release run its version. The workloads that name the version decide, or else all.
 * @param isNamed whether anything in the render names it
 * @returns undefined if nothing does, and it has no workloads
 */
export function doubtsAbout(
  workloads: readonly RenderedWorkload[],
  { version, isNamed }: { version: string | undefined; isNamed: boolean },
): Doubts | undefined {
  const naming = workloads.filter(({ object }) => names(JSON.stringify(object['spec']), version));
  const total = (field: keyof Replicas): number =>
    workloads.reduce((sum, { live }) => sum + (live?.[field] ?? 0), 0);
  const doubts = {
    ...aboutPods(naming.length > 0 ? naming : workloads, version),
    ...(!isNamed && { isUnnamed: true }),
    ...(workloads.length > 0 && { replicas: { wanted: total('wanted'), ready: total('ready') } }),
  };
  return Object.keys(doubts).length === 0 ? undefined : doubts;
}

const PRERELEASE = '[-.]?(?:rc|RC|alpha|beta|pre|preview)(?![a-zA-Z])';

/** A leading `v` does not matter, and 1.1 is not named by 1.10 or 1.1-rc1. A variant such as 1.1-alpine names it. */
export function names(text: string, version: string | undefined): boolean {
  const plain = version?.replace(/^v(?=\d)/, '').replaceAll(/\W/g, String.raw`\$&`);
  return plain !== undefined && new RegExp(String.raw`(?<!\d\.?)${plain}(?!\.?\d|${PRERELEASE})`).test(text);
}

function aboutPods(workloads: readonly RenderedWorkload[], version: string | undefined): Doubts {
  const said = (pods: Doubts['pods'], what: string, one: RenderedWorkload | undefined): Doubts | undefined =>
    one && pods && { pods, message: `${describe(keyOf(one.object))} ${what}` };
  const running = workloads.filter(({ live }) => live?.wanted !== 0 || !live.isUpdated);
  const replaced = running.find((one) => isReplaced(one, version));
  const old = running.find(({ live }) => live?.isUpdated !== true);
  const edited = running.find(({ live, edits }) => edits === 'Kept' && live?.isEdited === true);
  // Charts put the version into the labels of all their pods, also those of a database.
  const withImage = workloads.filter(({ object }) => imagesOf(object).some((image) => names(image, version)));
  const main = withImage.length > 0 ? withImage : workloads;
  return (
    said('Replaced', 'was edited, and does not have the version', replaced) ??
    said('Old', 'has not updated all its pods', old) ??
    said('Edited', 'was edited', edited) ??
    said('None', 'has no pods', main.some((one) => running.includes(one)) ? undefined : main[0]) ??
    {}
  );
}

/** Admission may rewrite images, so they are compared only after an edit. If they never name the version, any edit may have removed it. */
function isReplaced({ object, live, edits }: RenderedWorkload, version: string | undefined): boolean {
  if (live === undefined || edits === undefined || !live.isEdited) return false;
  const count = (images: readonly string[]): number => images.filter((one) => names(one, version)).length;
  const planned = count(imagesOf(object));
  return planned === 0 ? edits === 'Kept' : count(live.images) < planned;
}
