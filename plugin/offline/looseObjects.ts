import { parse } from 'yaml';
import type { KubeObject } from '../../api/object.ts';
import { Problems } from '../../engine/objects/errors.ts';
import { isMap } from '../../engine/objects/value.ts';
import { withoutNulls } from '../../engine/render/nulls.ts';
import { unfold } from '../../engine/render/toObjects.ts';
import { type ParsedPart, parseParts } from '../../engine/yaml/yaml.ts';
import type { TextFile } from '../../engine/source/files.ts';

/** The reason why a document cannot be read. */
interface Unreadable {
  unreadable: string;
}

/** An object that may lack any field. */
type LooseObject = KubeObject | Unreadable;

export function isUnreadable(found: LooseObject): found is Unreadable {
  return !('kind' in found);
}

/**
 * Reads objects that only have to be judged, not applied: they can lack a name, and a document that cannot be read does not affect the
 * others.
 */
export function looseObjects({ path, text }: TextFile): LooseObject[] {
  const found: LooseObject[] = [];
  for (const part of parseParts(text, path)) {
    const values = valuesOf(part);
    if (typeof values === 'string') found.push({ unreadable: values });
    else for (const value of values) found.push(...objectsIn(value));
  }
  return found;
}

/** Returns the values of a part, or why it cannot be read. Duplicate keys are accepted here, as by the API server. */
function valuesOf(part: ParsedPart): unknown[] | string {
  if ('documents' in part) return part.documents.map(({ value }) => value);
  const { where, what, remedy } = part.problem;
  try {
    const value: unknown = parse(part.text, { uniqueKeys: false, logLevel: 'silent', maxAliasCount: 100 });
    return [value];
  } catch {
    return `${where}: ${what}: ${remedy}`;
  }
}

function objectsIn(document: unknown): LooseObject[] {
  return [...unfold(document, '', new Problems(), 0)].map(({ object }) => {
    if (!isMap(object) || typeof object['kind'] !== 'string')
      return { unreadable: 'it has no kind, so it is not an object of Kubernetes' };
    const { apiVersion, kind, metadata } = object;
    const known = isMap(metadata) ? metadata : {};
    const name = known['name'] ?? known['generateName'] ?? '';
    return withoutNulls({
      ...object,
      apiVersion: typeof apiVersion === 'string' ? apiVersion : '',
      kind,
      metadata: { ...known, name: typeof name === 'string' ? name : '' },
    });
  });
}
