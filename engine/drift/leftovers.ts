import { groupKindOf, type KubeObject } from '../../api/object.ts';
import { hasContainers, listAt, podSpecOf, podSpecPath } from '../objects/podSpec.ts';
import { textAt, valueAt } from '../objects/pointer.ts';
import { isMap, sameJson } from '../objects/value.ts';
import { mayKeepScaling, replaceScaling } from './autoscalers.ts';
import { managedFieldsOf } from './mark.ts';

// The API server derives some fields from others, but only while they are empty. So they outlive the manifest that they came from.

/** Whether the object could keep such a field of an earlier manifest. Pods and Jobs cannot change their ServiceAccount. */
export function mayKeepLeftovers(manifest: KubeObject): boolean {
  if (mayKeepScaling(manifest)) return true;
  if (isNetworkPolicy(manifest)) return listAt(manifest, POLICY_TYPES).length === 0;
  const [group = '', kind = ''] = groupKindOf(manifest).split('/');
  return (
    hasContainers(group, kind) &&
    kind !== 'Pod' &&
    kind !== 'Job' &&
    !podSpecOf(manifest)['serviceAccountName']
  );
}

/** Sets such fields in the manifest as a new object would have them, unless another manager has set them. */
export function replaceLeftovers(manifest: KubeObject, live: KubeObject, manager: string): void {
  if (mayKeepScaling(manifest)) replaceScaling(manifest, live, manager);
  else if (isNetworkPolicy(manifest)) replacePolicyTypes(manifest, live, manager);
  else replaceAccount(manifest, live, manager);
}

const ACCOUNT_FIELDS = ['serviceAccountName', 'serviceAccount'];

/** Each of `serviceAccountName` and its old alias is filled from the other. */
function replaceAccount(manifest: KubeObject, live: KubeObject, manager: string): void {
  const spec = podSpecOf(manifest);
  const wanted = textAt(spec, '/serviceAccount') ?? '';
  if ((podSpecOf(live)['serviceAccountName'] ?? '') === wanted) return;
  const owners = ACCOUNT_FIELDS.flatMap((field) => ownersOf(live, [...podSpecPath(live), field]));
  if (owners.length > 0 && owners.every((owner) => owner === manager))
    for (const field of ACCOUNT_FIELDS) spec[field] = wanted;
}

const POLICY_TYPES = ['spec', 'policyTypes'];

function isNetworkPolicy(object: KubeObject): boolean {
  return groupKindOf(object) === 'networking.k8s.io/NetworkPolicy';
}

/** Otherwise new egress rules would have no effect, and removing them would block all egress. */
function replacePolicyTypes(manifest: KubeObject, live: KubeObject, manager: string): void {
  const { spec } = manifest;
  const wanted = listAt(spec, ['egress']).length > 0 ? ['Ingress', 'Egress'] : ['Ingress'];
  const isLeft = ownersOf(live, POLICY_TYPES).every((owner) => owner === manager);
  if (isMap(spec) && isLeft && !sameJson(listAt(live, POLICY_TYPES), wanted)) spec['policyTypes'] = wanted;
}

function ownersOf(live: KubeObject, path: readonly string[]): (string | undefined)[] {
  return managedFieldsOf(live)
    .filter(({ fieldsV1 }) => valueAt(fieldsV1, `/f:${path.join('/f:')}`) !== undefined)
    .map(({ manager }) => manager);
}

/** Whether a manifest is that of a Service that gets an IP address when it is created. */
export function wantsAddress(manifest: KubeObject): boolean {
  const isService = groupKindOf(manifest) === '/Service';
  return isService && !isHeadless(manifest) && textAt(manifest, '/spec/type') !== 'ExternalName';
}

/** No update gives such a Service an address. */
export function isHeadless(service: KubeObject | undefined): boolean {
  return textAt(service, '/spec/clusterIP') === 'None';
}
