import type { KubeObject } from '../../api/object.ts';
import { sameJson, omit } from '../objects/value.ts';

/** Compares two states of an object, ignoring the status and the metadata that changes with every write. */
export function sameContent(a: KubeObject, b: KubeObject): boolean {
  return sameJson(contentOf(a), contentOf(b));
}

function contentOf({ metadata, ...others }: KubeObject): Record<string, unknown> {
  return {
    ...omit(others, 'status'),
    metadata: omit(metadata, 'managedFields', 'resourceVersion', 'generation'),
  };
}
