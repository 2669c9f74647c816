import { groupKindOf, type KubeObject } from '../../api/object.ts';
import { hasContainers, podSpecOf, podSpecPath } from '../objects/podSpec.ts';
import { textAt, valueAt } from '../objects/pointer.ts';
import { managedFieldsOf } from './mark.ts';

const ACCOUNT_FIELDS = ['serviceAccountName', 'serviceAccount'];

/** Whether a workload could keep the ServiceAccount of an earlier manifest. Pods and Jobs cannot change theirs. */
export function mayKeepAccount(manifest: KubeObject): boolean {
  const [group = '', kind = ''] = groupKindOf(manifest).split('/');
  return (
    hasContainers(group, kind) &&
    kind !== 'Pod' &&
    kind !== 'Job' &&
    !podSpecOf(manifest)['serviceAccountName']
  );
}

/**
 * The API server fills each of `serviceAccountName` and its old alias from the other, so the value outlives the field that a manager
 * has applied. Sets both in the manifest if that manager alone has set another account.
 */
export function replaceAccount(manifest: KubeObject, live: KubeObject, manager: string): void {
  const spec = podSpecOf(manifest);
  const wanted = textAt(spec, '/serviceAccount') ?? '';
  if ((podSpecOf(live)['serviceAccountName'] ?? '') === wanted) return;
  const owners = managedFieldsOf(live).filter(({ fieldsV1 }) =>
    ACCOUNT_FIELDS.some(
      (field) => valueAt(fieldsV1, `/f:${[...podSpecPath(live), field].join('/f:')}`) !== undefined,
    ),
  );
  if (owners.length > 0 && owners.every((owner) => owner.manager === manager))
    for (const field of ACCOUNT_FIELDS) spec[field] = wanted;
}
