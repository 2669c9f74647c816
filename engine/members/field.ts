import { FLEET_ATTEMPT } from '../../api/annotations.ts';
import { FLEET_DEFAULTS } from '../../api/limits.ts';
import type { KubeObject } from '../../api/object.ts';
import { keysOf, textAt, valueAt } from '../objects/pointer.ts';
import { isMap } from '../objects/value.ts';
import type { MemberChange, MembersSpec, VersionSlot } from './adapter.ts';

/** The slot of a member that has its version at `versionPath`. */
export function fieldSlotOf(
  object: KubeObject,
  { versionPath = FLEET_DEFAULTS.versionPath }: Pick<MembersSpec, 'versionPath'>,
): VersionSlot {
  const parts = versionPath.split('/');
  let length = 2;
  while (length < parts.length && isMap(valueAt(object, parts.slice(0, length).join('/')))) length += 1;
  return {
    version: textAt(object, versionPath),
    path: parts.slice(0, length).join('/'),
    below: keysOf(versionPath).slice(length - 1),
    prefix: '',
  };
}

/** The metadata of a patch that marks the update, and fails if the object was created again. */
export function markOf({ metadata: { uid } }: KubeObject, { attempt }: MemberChange): object {
  return { uid, ...(attempt !== undefined && { annotations: { [FLEET_ATTEMPT]: attempt.id } }) };
}

export function firstLineOf(message = ''): string {
  return message.split('\n', 1)[0]?.slice(0, 200) ?? '';
}
