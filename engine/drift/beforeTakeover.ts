import { FIELD_MANAGER } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import { isMap, omit } from '../objects/value.ts';
import { type FieldSet, only, union } from './fieldSet.ts';
import { appliedBy, fieldsOf, managedFieldsOf } from './mark.ts';
import { LAST_APPLIED, takenOverAhead } from './takeOver.ts';

const OWN_PREFIX = 'convoy.kumodo.io/';

/**
 * The manifest that would undo the takeover of an object: the live values of the fields that the render sets, or that the takeover removes.
 * @param tested the answer to the dry run of its manifest, if there was one
 */
export function beforeTakeover(
  live: KubeObject,
  manifest: KubeObject,
  tested: KubeObject | undefined,
): KubeObject {
  const { apiVersion, kind } = live;
  const managedFields = takenOverAhead(live, { manager: FIELD_MANAGER, apiVersion }) ?? [
    ...managedFieldsOf(live),
  ];
  const ownIn = (object: KubeObject): FieldSet | undefined => appliedBy(object, FIELD_MANAGER)?.fieldsV1;
  const removed = ownIn({ ...live, metadata: { ...live.metadata, managedFields } }) ?? {};
  const set = (tested && ownIn(tested)) ?? union(fieldsIn(manifest), ofWriters(live));
  const fields = union(set, removed);
  // The API server stores `stringData` as `data`.
  const { 'f:stringData': texts, 'f:data': data = {} } = fields;
  const picked = only(live, texts === undefined ? fields : { ...fields, 'f:data': union(data, texts) });
  const { metadata, status: _, ...rest } = picked as Partial<KubeObject>;
  const { name, namespace } = live.metadata;
  // They say how Convoy treats the object, such as that it is never deleted.
  const policies = Object.entries(manifest.metadata.annotations ?? {}).filter(([key]) =>
    key.startsWith(OWN_PREFIX),
  );
  const annotations = { ...omit(metadata?.annotations ?? {}, LAST_APPLIED), ...Object.fromEntries(policies) };
  return {
    ...rest,
    apiVersion,
    kind,
    metadata: {
      name,
      ...(namespace !== undefined && { namespace }),
      ...(metadata?.labels && { labels: metadata.labels }),
      ...(Object.keys(annotations).length > 0 && { annotations }),
    },
  };
}

/** Without the schema, a list counts as a whole. */
function fieldsIn(value: unknown): FieldSet {
  const fields = Object.entries(isMap(value) ? value : {});
  return Object.fromEntries(fields.map(([name, below]) => [`f:${name}`, fieldsIn(below)]));
}

function ofWriters(live: KubeObject): FieldSet {
  return fieldsOf(managedFieldsOf(live).filter(({ subresource }) => !subresource));
}
