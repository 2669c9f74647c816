// The one check of the version of the CRDs.
import { FORMAT, FORMAT_OF_CRD } from '../../api/format.ts';
import { GROUP, RESOURCES } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import { valueAt } from '../objects/pointer.ts';

export const CRD_OF_RELEASES = `${RESOURCES.Release.plural}.${GROUP}`;

/** For formats 2 to 7, a field of the status of Releases that their CRD was the first to have. */
const FIRST_FIELDS = ['attempt', 'lease', 'contentType', 'removedReleases', 'graces', 'overlaps'];

/** @returns undefined if the CRD of Releases is not among them */
export function storedFormatOf(crds: Iterable<KubeObject>): number | undefined {
  const crd = [...crds].find(({ metadata }) => metadata.name === CRD_OF_RELEASES);
  if (crd === undefined) return undefined;
  const fields = '/spec/versions/0/schema/openAPIV3Schema/properties/status/properties';
  const has = (name: string): boolean => valueAt(crd, `${fields}/${name}`) !== undefined;
  // An annotation may outlive its schema, if an earlier Convoy is installed again.
  return has('format')
    ? Number(crd.metadata.annotations?.[FORMAT_OF_CRD] ?? FORMAT)
    : FIRST_FIELDS.findLastIndex(has) + 2;
}

/** Older CRDs drop or reject fields. @returns undefined if they are not older */
export function whyOutdated(crd: KubeObject): string | undefined {
  const format = storedFormatOf([crd]) ?? FORMAT;
  return format < FORMAT
    ? `the CRDs of the cluster are of format ${format}, and this Convoy needs format ${FORMAT}`
    : undefined;
}
