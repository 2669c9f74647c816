// Orders the writes of several Releases, so that each is written after those that it waits for (docs/reference/waves.md, "Dependencies").
//
// Example: a parent changes its children `db` and `shop`, and `shop` depends on `db`. If `shop` were written first, it would see the old
// status of `db`, which is ready, and would not wait. So `db` is in the first step, and `shop` in the second.
import { API_VERSION } from '../../api/group.ts';
import { DEFAULTS } from '../../api/limits.ts';
import { type KubeObject, storeKey } from '../../api/object.ts';
import { textAt, valueAt } from '../objects/pointer.ts';

/** Limits the work for a long chain, whose rest is written together. */
const MAX_STEPS = 128;

interface Place {
  key: string;
  cluster: string;
  wave: number;
  /** Its dependencies and its earlier stages. */
  dependsOn: string[];
}

/** Divides objects into steps that are written one after the other. Objects other than Releases are in the first step. */
export function inWriteOrder<T>(all: readonly T[], objectOf: (one: T) => KubeObject | undefined): T[][] {
  const steps: T[][] = [];
  let rest = all.map((one) => ({ one, place: placeIn(objectOf(one)) }));
  while (steps.length < MAX_STEPS) {
    const due = dueAmong(rest.flatMap(({ place }) => place ?? []));
    const { now = [], later } = Object.groupBy(rest, ({ place }) =>
      place && !due.has(place) ? 'later' : 'now',
    );
    if (later === undefined) break;
    steps.push(now.map(({ one }) => one));
    rest = later;
  }
  return [...steps, rest.map(({ one }) => one)];
}

/** Finds the Releases that wait for any of these objects. */
export function waitingFor(
  objects: readonly (KubeObject | undefined)[],
): (object: KubeObject | undefined) => boolean {
  const { hasHigherWave, dependsOnAny } = relationsTo(objects.flatMap((object) => placeIn(object) ?? []));
  return (object) => {
    const place = placeIn(object);
    return place !== undefined && (hasHigherWave(place) || dependsOnAny(place));
  };
}

function relationsTo(
  places: readonly Place[],
): Record<'hasHigherWave' | 'dependsOnAny', (place: Place) => boolean> {
  const keys = new Set(places.map(({ key }) => key));
  const lowest = new Map<string, number>();
  for (const { cluster, wave } of places) lowest.set(cluster, Math.min(wave, lowest.get(cluster) ?? wave));
  return {
    hasHigherWave: ({ cluster, wave }) => wave > (lowest.get(cluster) ?? wave),
    dependsOnAny: ({ dependsOn }) => dependsOn.some((key) => keys.has(key)),
  };
}

function dueAmong(places: readonly Place[]): Set<Place> {
  const { hasHigherWave, dependsOnAny } = relationsTo(places);
  const first = places.filter((place) => !hasHigherWave(place));
  const free = first.filter((place) => !dependsOnAny(place));
  // Releases that wait for each other report that themselves.
  return new Set(free.length > 0 ? free : first);
}

/** No API server has validated the object yet. */
function placeIn(object: KubeObject | undefined): Place | undefined {
  if (object?.kind !== 'Release' || object.apiVersion !== API_VERSION) return undefined;
  const { namespace = '' } = object.metadata;
  const wave = valueAt(object, '/spec/syncPolicy/waveStrategy/wave');
  return {
    key: storeKey(object),
    cluster: [
      namespace,
      textAt(object, '/spec/clusterRef/namespace') ?? namespace,
      textAt(object, '/spec/clusterRef/name'),
    ].join('/'),
    wave: typeof wave === 'number' ? wave : DEFAULTS.clusterWave,
    dependsOn: ['dependsOn', 'promoteFrom']
      .flatMap((field) => valueAt(object, `/spec/syncPolicy/${field}`) ?? [])
      .map((one) =>
        storeKey({ namespace: textAt(one, '/namespace') ?? namespace, name: textAt(one, '/name') ?? '' }),
      ),
  };
}
