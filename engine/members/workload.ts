import type { KubeObject } from '../../api/object.ts';
import { assess } from '../health/assess.ts';
import { listAt } from '../objects/podSpec.ts';
import { textAt, valueAt } from '../objects/pointer.ts';
import type { MemberAdapter, MembersSpec, VersionSlot } from './adapter.ts';
import { markOf, tagOf } from './field.ts';
import { podCountsOf } from './pods.ts';

/** A Deployment, StatefulSet or DaemonSet. Its version is the image tag of one container. */
export const WORKLOAD_MEMBERS: MemberAdapter = {
  read: (object, members) => {
    const { state, message } = assess(object, new Date(0));
    const { version } = imageSlotOf(object, members) ?? {};
    const { wanted, all, updated, ready, isCurrent } = podCountsOf(object);
    const isFailed = state === 'Degraded';
    return {
      version,
      // With the strategy OnDelete or a partition, a healthy workload may still have pods of the version before.
      running: state === 'Healthy' && updated >= wanted ? version : undefined,
      failure: isFailed ? { reason: 'Degraded', message, mayPass: true, mayBeOld: true } : undefined,
      isHealthy: state === 'Unknown' ? undefined : state === 'Healthy',
      isDegraded: isFailed,
      degradesInMs: state === 'Progressing' ? degradesInMs(object) : undefined,
      replicas: { wanted, ready: all > updated ? 0 : ready },
      heldBy: valueAt(object, '/spec/paused') === true ? 'paused' : undefined,
      isEmpty: wanted === 0,
      pods: all > updated ? 'Old' : undefined,
      isStuck: object.kind === 'StatefulSet' && isCurrent && all > updated && ready < all,
      detail: version === undefined ? withoutTag(members) : message,
      isAskedForVersion: false,
      isTaken: true,
      reports: false,
      isManual: false,
      unnamedIn: undefined,
    };
  },
  slotOf: imageSlotOf,
  patch: (object, members, change) => {
    const slot = imageSlotOf(object, members);
    if (slot === undefined)
      return { refused: `${withoutTag(members)}: correct spec.members.container, or the selector` };
    const lists = [...Map.groupBy(containersFor(object, members, slot), ({ field }) => field)].map(
      ([field, chosen]) =>
        [field, chosen.map(({ name }) => ({ name, image: slot.prefix + change.version }))] as const,
    );
    return {
      type: 'strategic',
      patch: { metadata: markOf(object, change), spec: { template: { spec: Object.fromEntries(lists) } } },
    };
  },
};

const END_OF_TIME = new Date(8.64e15);

/** A member is read only when it changes, so the Fleet measures the time of an outage itself. */
function degradesInMs(object: KubeObject): number | undefined {
  if (assess(object, END_OF_TIME).state !== 'Degraded') return undefined;
  return 1000 * Number(valueAt(object, '/spec/progressDeadlineSeconds') ?? 600);
}

function withoutTag({ container = '' }: MembersSpec): string {
  return `it has no container ${container} with an image tag`;
}

type Place = Pick<MembersSpec, 'container' | 'sameImage'>;

function imageSlotOf(object: KubeObject, place: Place): VersionSlot | undefined {
  const main = containersIn(object).find(
    ({ field, name }) => field === 'containers' && name === place.container,
  );
  if (main?.image === undefined) return undefined;
  const slot = { ...tagOf(main.image), path: main.path, below: [] };
  const others = containersFor(object, place, slot).flatMap(({ path }) => (path === main.path ? [] : path));
  return others.length === 0 ? slot : { ...slot, others };
}

interface Container {
  field: string;
  name: string | undefined;
  image: string | undefined;
  /** Of its image. */
  path: string;
}

function containersIn(object: KubeObject): Container[] {
  return ['containers', 'initContainers'].flatMap((field) =>
    listAt(object, ['spec', 'template', 'spec', field]).map((one, index) => ({
      field,
      name: textAt(one, '/name'),
      image: textAt(one, '/image'),
      path: `/spec/template/spec/${field}/${index}/image`,
    })),
  );
}

/** Those that get the version. */
function containersFor(
  object: KubeObject,
  { container, sameImage = false }: Place,
  { prefix }: VersionSlot,
): Container[] {
  return containersIn(object).filter(
    ({ name, image = '' }) => name === container || (sameImage && tagOf(image).prefix === prefix),
  );
}
