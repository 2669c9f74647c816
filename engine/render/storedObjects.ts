import type { KubeObject } from '../../api/object.ts';
import type { StoredRender } from '../../api/storedRender.ts';
import { withoutNulls } from './nulls.ts';

/**
 * The objects of a stored render, for all who show or compare them. The stored text keeps each null of the source, such as that of an
 * empty `annotations:`, because its digest must never change. The objects have none, like those of a new render.
 */
export function objectsOfStored({ text }: StoredRender): KubeObject[] {
  return (JSON.parse(text) as KubeObject[]).map(withoutNulls);
}
