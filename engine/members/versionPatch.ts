import type { KubeObject } from '../../api/object.ts';
import { defined } from '../objects/value.ts';
import type { MembersSpec, VersionSlot } from './adapter.ts';
import { adapterOf } from './adapters.ts';
import { isOfKind } from '../../api/fleet/memberKind.ts';

/** The part of `spec.members` that says where members have their version. */
export type VersionPlace = Pick<
  MembersSpec,
  'apiVersion' | 'kind' | 'versionPath' | 'observedVersionPath' | 'container' | 'sameImage'
>;

/** The slot of an object that is written, and the version that it had before. */
export type Slots = Readonly<Record<string, VersionSlot & { before: string | undefined }>>;

export function versionPlaceOf(members: MembersSpec): VersionPlace {
  const { apiVersion, kind, versionPath, observedVersionPath, container, sameImage } = members;
  return defined({ apiVersion, kind, versionPath, observedVersionPath, container, sameImage });
}

export function placeKey({ versionPath = '', container = '', sameImage = false }: VersionPlace): string {
  return `${container} ${versionPath} ${sameImage}`;
}

/** Longer texts are no versions and no names of images. */
const MAX_TEXT = 512;

/** Finds the versions of an object for all Fleets of its kind, so that the object itself need not be kept. */
export function slotsOf(
  places: readonly VersionPlace[],
  object: KubeObject,
  old: KubeObject | undefined,
): Slots {
  return Object.fromEntries(
    places.flatMap((place) => {
      const { slotOf } = adapterOf(place);
      const slot = isOfKind(place, object) ? slotOf(object, place) : undefined;
      const before = slot && old && slotOf(old, place)?.version;
      const isShort = [slot?.version, slot?.prefix, before].every((text = '') => text.length <= MAX_TEXT);
      return slot !== undefined && isShort ? [[placeKey(place), { ...slot, before }]] : [];
    }),
  );
}
