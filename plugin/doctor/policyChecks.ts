// Finds ReleasePolicies that hold versions forever, or do not do what they say.
//
// Example: the only Allow window of a policy has ended, so its Releases wait forever. That is a warning, since a person may have meant it.
// An invalid policy is an error. The checks of the controller find a missing CRD and missing rights to read policies.
import { storeKey } from '../../api/object.ts';
import type { ReleasePolicy } from '../../api/releasePolicy.ts';
import { count } from '../../api/text.ts';
import { policyProblems } from '../../engine/admission/policyProblems.ts';
import { selectsRelease } from '../../engine/policies/select.ts';
import { closureAt } from '../../engine/time/windows.ts';
import type { Facts } from './facts.ts';
import { type Check, error, type Finding, warning } from './finding.ts';

export const POLICY_CHECKS: Readonly<Record<string, Check>> = {
  'policies can open': (facts) => facts.policies.flatMap((policy) => neverOpen(policy, facts)),

  'policies select Releases': (facts) => facts.policies.flatMap((policy) => misdirected(policy, facts)),

  'receivers of policies': ({ policies, unusableSecrets }) =>
    policies.flatMap((policy) => {
      const { namespace = '' } = policy.metadata;
      return unusableSecrets
        .filter((one) => one.policy === storeKey(policy))
        .flatMap(({ name, lacks }) =>
          warning(
            `${named(policy)} cannot notify a receiver`,
            lacks === 'Secret'
              ? [`kubectl -n ${namespace} create secret generic ${name} --from-literal=url=URL`]
              : [`kubectl -n ${namespace} patch secret ${name} -p '{"stringData": {"url": "URL"}}'`],
            `the Secret ${name} in ${namespace} ${lacks === 'Secret' ? 'does not exist' : 'has no key url'}`,
          ),
        );
    }),
};

function neverOpen(policy: ReleasePolicy, { now }: Facts): Finding[] {
  const problems = policyProblems(policy);
  if (problems.length > 0)
    return error(
      `${named(policy)} is invalid, so its Releases start no new version`,
      [editCommand(policy)],
      problems.join('\n'),
    );
  const closure = closureAt(policy.spec.windows, now.getTime());
  if (closure === undefined || closure.until !== undefined) return [];
  return warning(
    `${named(policy)} is closed, and no opening is in sight`,
    ['change its windows, or delete it:', editCommand(policy)],
    `${closure.why}, so its Releases start no new version`,
  );
}

function misdirected(policy: ReleasePolicy, facts: Facts): Finding[] {
  const { namespace = '' } = policy.metadata;
  const homes = homesOf(facts);
  const others = (policy.spec.namespaces ?? []).filter((entry) => entry !== namespace);
  // Without the namespace of the controller, nobody can tell what `namespaces` selects.
  if (policy.spec.namespaces !== undefined && homes.length === 0) return [];
  if (others.length > 0 && !homes.includes(namespace))
    return warning(
      `${named(policy)} does not apply to ${others.join(', ')}`,
      [`create it in ${homes[0] ?? ''}, or remove spec.namespaces:`, editCommand(policy)],
      `spec.namespaces counts only in the namespace of the controller, so it selects only Releases in ${namespace}`,
    );
  const home = homes.includes(namespace) ? namespace : undefined;
  if (facts.unread.includes('Releases') || facts.releases.some((one) => selectsRelease(policy, one, home)))
    return [];
  const { selector: _, ...rest } = policy.spec;
  const { length } = facts.releases.filter((one) => selectsRelease({ ...policy, spec: rest }, one, home));
  const where = home === undefined ? namespace : (policy.spec.namespaces ?? [namespace]).join(', ');
  return warning(
    `${named(policy)} selects no Release`,
    ['correct spec.selector or spec.namespaces, or delete it:', editCommand(policy)],
    length === 0
      ? `there is no Release in ${where}`
      : `its selector does not match the labels of ${count(length, 'Release')} in ${where}`,
  );
}

/** A controller that runs outside of the cluster has only its Lease there. */
function homesOf({ controllers, leases }: Facts): string[] {
  return controllers.length > 0
    ? controllers.map(({ namespace }) => namespace)
    : leases.flatMap(({ metadata }) => metadata.namespace ?? []);
}

function named({ metadata: { name, namespace = '' } }: ReleasePolicy): string {
  return `ReleasePolicy ${name} in ${namespace}`;
}

function editCommand({ metadata: { name, namespace = '' } }: ReleasePolicy): string {
  return `kubectl -n ${namespace} edit releasepolicy ${name}`;
}
