import type { KubeObject } from '../../api/object.ts';
import { assess } from '../health/assess.ts';
import { listAt } from '../objects/podSpec.ts';
import { textAt, valueAt } from '../objects/pointer.ts';
import { isMap } from '../objects/value.ts';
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
      heldBy: valueAt(object, '/spec/paused') === true ? 'paused' : undefined,
      isEmpty: wanted === 0,
      pods: all > updated ? 'Old' : undefined,
      isStuck: object.kind === 'StatefulSet' && isCurrent && all > updated && ready < all,
      detail: version === undefined ? withoutTag(members) : message,
      ...{ isAskedForVersion: false, isTaken: true, reports: false, isManual: false, unnamedIn: undefined },
    };
  },
  slotOf: imageSlotOf,
  patch: (object, members, change) => {
    const slot = imageSlotOf(object, members);
    if (slot === undefined)
      return { refused: `${withoutTag(members)}: correct spec.members.container, or the selector` };
    const isChosen = (container: unknown): boolean =>
      textAt(container, '/name') === members.container ||
      (members.sameImage === true && tagOf(textAt(container, '/image') ?? '').prefix === slot.prefix);
    const lists = ['containers', 'initContainers'].flatMap((field) => {
      const chosen = listAt(object, ['spec', 'template', 'spec', field]).filter(isChosen);
      const images = chosen.map((one) => ({
        name: textAt(one, '/name'),
        image: slot.prefix + change.version,
      }));
      return images.length === 0 ? [] : [[field, images] as const];
    });
    return {
      type: 'strategic',
      patch: { metadata: markOf(object, change), spec: { template: { spec: Object.fromEntries(lists) } } },
    };
  },
};

function withoutTag({ container = '' }: MembersSpec): string {
  return `it has no container ${container} with an image tag`;
}

function imageSlotOf(
  object: KubeObject,
  { container }: Pick<MembersSpec, 'container'>,
): VersionSlot | undefined {
  const containers = listAt(object, ['spec', 'template', 'spec', 'containers']);
  const index = containers.findIndex((one) => isMap(one) && one['name'] === container);
  const image = valueAt(containers[index], '/image');
  if (typeof image !== 'string') return undefined;
  return { ...tagOf(image), path: `/spec/template/spec/containers/${index}/image`, below: [] };
}
