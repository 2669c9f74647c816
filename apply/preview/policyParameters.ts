import { groupOf, type KubeObject } from '../../api/object.ts';
import type { V1ParamKind, V1ValidatingAdmissionPolicyBindingSpec, Wire } from '../../api/wire.ts';
import { selects } from '../../engine/mutations/target.ts';
import { ADMISSION } from '../../engine/plan/existence.ts';
import type { PlannedObject } from '../../engine/plan/plan.ts';
import { builtIn } from '../../kube/resource.ts';
import { isForbidden, isNotFound, unless } from '../../kube/transport/errors.ts';
import type { TargetCluster } from '../cluster/cluster.ts';

const BY_POLICY = /ValidatingAdmissionPolicy '([^']+)' with binding '([^']+)'/;
const POLICIES = builtIn(ADMISSION, 'ValidatingAdmissionPolicy', 'validatingadmissionpolicies', false);
const BINDINGS = builtIn(
  ADMISSION,
  'ValidatingAdmissionPolicyBinding',
  'validatingadmissionpolicybindings',
  false,
);

interface PolicyOrBinding extends KubeObject {
  spec: Wire<V1ValidatingAdmissionPolicyBindingSpec> & { paramKind?: Required<Wire<V1ParamKind>> };
}

/**
 * The objects of the render that are parameters of the admission policy that has rejected an object.
 * There are none if the Release may not read the policy, so that the refusal stands.
 * @throws ApiError, ConnectionError
 */
export async function parametersFor(
  { client }: TargetCluster,
  { refusal, refused }: { refusal: string; refused: PlannedObject },
  render: readonly PlannedObject[],
  signal: AbortSignal,
): Promise<PlannedObject[]> {
  const [, policyName, bindingName] = BY_POLICY.exec(refusal) ?? [];
  if (policyName === undefined || bindingName === undefined) return [];
  const [policy, binding] = await Promise.all(
    [
      client.get<PolicyOrBinding>(POLICIES, { name: policyName }, { signal }),
      client.get<PolicyOrBinding>(BINDINGS, { name: bindingName }, { signal }),
    ].map((reading) => reading.catch(unless(isForbidden, isNotFound))),
  );
  const [type, reference] = [policy?.spec.paramKind, binding?.spec.paramRef];
  if (type === undefined || reference === undefined) return [];
  const { name, namespace = refused.key.namespace, selector = {} } = reference;
  return render.filter(
    (one) =>
      one.key.kind === type.kind &&
      one.key.group === groupOf(type.apiVersion) &&
      [namespace, ''].includes(one.key.namespace) &&
      (name === undefined ? selects(selector, one.object.metadata.labels ?? {}) : one.key.name === name),
  );
}
