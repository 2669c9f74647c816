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
  const { version, prefix } = versionAt(object, versionPath);
  let length = 2;
  while (length < parts.length && isMap(valueAt(object, parts.slice(0, length).join('/')))) length += 1;
  return {
    version,
    path: parts.slice(0, length).join('/'),
    below: keysOf(versionPath).slice(length - 1),
    prefix,
  };
}

type Versioned = Pick<VersionSlot, 'version' | 'prefix'>;

/** The text of a field, or its tag if it is an image. No version has a colon, but a digest may follow a bare tag. */
export function versionAt(object: KubeObject, path: string): Versioned {
  const text = textAt(object, path);
  const [, tag] = /^([^:/@]+)@/.exec(text ?? '') ?? [];
  if (tag !== undefined && !isImageField(path) && (/(tag|version)$/i.test(path) || /^v?\d/.test(tag)))
    return { version: tag, prefix: '' };
  const isImage = text !== undefined && (text.includes(':') || (isImageField(path) && /\/|^\D+$/.test(text)));
  return isImage ? tagOf(text) : { version: text, prefix: '' };
}

export function isImageField(path: string): boolean {
  return /image$/i.test(path);
}

/** A digest is dropped with the tag: it would keep the old image running. */
export function tagOf(image: string): Versioned {
  const [name = ''] = image.split('@', 1);
  const colon = name.indexOf(':', name.lastIndexOf('/') + 1);
  return colon < 0
    ? { version: undefined, prefix: `${name}:` }
    : { version: name.slice(colon + 1), prefix: name.slice(0, colon + 1) };
}

/** The metadata of a patch that marks the update, and fails if the object was created again. */
export function markOf({ metadata: { uid } }: KubeObject, { attempt }: MemberChange): object {
  return { uid, ...(attempt !== undefined && { annotations: { [FLEET_ATTEMPT]: attempt.id } }) };
}

export function firstLineOf(message = ''): string {
  return message.split('\n', 1)[0]?.slice(0, 200) ?? '';
}
