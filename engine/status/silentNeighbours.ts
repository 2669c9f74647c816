import type { ObjectKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { sameJson } from '../objects/value.ts';
import { originOf } from '../source/place.ts';
import { conditionOf } from './conditions.ts';

// A Release that does not render its source cannot say which objects it wants (docs/reference/deletion.md, "Moving objects to another Release").

/** Releases that are rendered ahead for one deletion. */
const MAX_RENDERED = 20;

const BEFORE_OBJECTS: ReadonlySet<string | undefined> = new Set(['Source', 'Render', 'Order']);

export interface SilentNeighbours {
  /** Suspended or pinned ones, whose sources are worth a render. */
  held: Release[];
  /** Those to which the same change may have moved objects. What they want is unknown, unless that render succeeds. */
  suspected: Release[];
}

/** Whether an object only stores data. Unlike a workload or a route, it does no harm if it is pruned late. */
export function isStorage({ group, kind }: ObjectKey): boolean {
  return group === '' && ['PersistentVolumeClaim', 'PersistentVolume', 'Namespace'].includes(kind);
}

/** @param leaving the objects with data that the Release is about to delete */
export function silentNeighboursOf(
  release: Release,
  others: readonly Release[],
  leaving: readonly ObjectKey[],
): SilentNeighbours {
  const silent = others.filter(
    (other) =>
      other.metadata.namespace === release.metadata.namespace &&
      other.spec.clusterRef?.name === release.spec.clusterRef?.name &&
      (isHeld(other) || BEFORE_OBJECTS.has(other.status?.lastAttempted?.failure?.stage)),
  );
  const origins = originsOf(release);
  const near = silent.filter((other) => originsOf(other).some((origin) => origins.includes(origin)));
  const suspected = near.filter((other) => !readsSameFiles(other, release));
  const far = silent.filter(({ spec }) => spec.source.inline !== undefined || leaving.some(isStorage));
  const held = [...new Set([...suspected, ...near, ...far])].filter(isHeld).slice(0, MAX_RENDERED);
  return { held, suspected };
}

function originsOf({ spec: { source, content } }: Release): string[] {
  return [source, content?.helm?.valuesSource].flatMap((one) => (one && originOf(one)) ?? []);
}

/** The status also knows of a paused Cluster. */
function isHeld({ spec, status }: Release): boolean {
  const { reason } = conditionOf(status?.conditions, 'Ready') ?? {};
  return spec.suspend === true || spec.pin !== undefined || reason === 'Suspended';
}

/** Instances of one application lose an object together. */
function readsSameFiles(one: Release, other: Release): boolean {
  const filesOf = ({ spec: { source, content } }: Release): unknown[] => [
    source.configMap?.key,
    content?.path,
    content?.include,
    content?.exclude,
    content?.helm?.valuesFiles,
  ];
  return sameJson(filesOf(one), filesOf(other));
}
