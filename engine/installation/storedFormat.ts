// The format of what an installation stores (docs/operation/compatibility.md, "Stored data").
import { GROUP, RESOURCES } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import { valueAt } from '../objects/pointer.ts';

/** For each format after the first, a field of the status of Releases that its CRD was the first to have. */
const FIRST_FIELDS = ['attempt', 'lease', 'contentType', 'removedReleases', 'graces', 'overlaps', 'leftData'];

/** @returns undefined if the CRD of Releases is not among them */
export function storedFormatOf(crds: Iterable<KubeObject>): number | undefined {
  const crd = [...crds].find(({ metadata }) => metadata.name === `${RESOURCES.Release.plural}.${GROUP}`);
  const fields = '/spec/versions/0/schema/openAPIV3Schema/properties/status/properties';
  return crd && FIRST_FIELDS.findLastIndex((name) => valueAt(crd, `${fields}/${name}`) !== undefined) + 2;
}
