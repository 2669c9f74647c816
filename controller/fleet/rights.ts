import type { Fleet } from '../../api/fleet/fleet.ts';
import { DEFAULTS } from '../../api/limits.ts';
import { areReleases } from '../../api/fleet/memberKind.ts';
import type { KubeClient } from '../../kube/client.ts';
import { adviceOnRights } from '../../kube/refusal.ts';
import type { ApiResource } from '../../kube/resource.ts';
import { hasRight } from '../../kube/reviews.ts';
import { isForbidden } from '../../kube/transport/errors.ts';

/** What the ServiceAccount of a Fleet may do with its members. */
export interface Rights {
  /** The right that it needs and lacks, and how to grant it. */
  missing: string | undefined;
  mayWatch: boolean;
}

/** How long an answer counts (ms). Whoever is told to grant a right waits for the effect. */
const VALID_MS = { granted: 600_000, missing: 5_000 };

/** Knows which Fleets may have their members. */
export class FleetRights {
  readonly #clientOf: (fleet: Fleet) => KubeClient;
  /** Answers by UID and generation of the Fleet. */
  readonly #answers = new Map<string, { rights: Rights; untilMs: number }>();

  /** @param clientOf returns a client that acts as the ServiceAccount of the Fleet */
  constructor(clientOf: (fleet: Fleet) => KubeClient) {
    this.#clientOf = clientOf;
  }

  /**
   * Releases in the namespace of the Fleet need no review: the API server judges each write.
   * @throws ApiError, ConnectionError if the rights are not known now
   */
  async of(fleet: Fleet, resource: ApiResource): Promise<Rights> {
    const { metadata, spec } = fleet;
    if (areReleases(spec.members) && !isWide(fleet, resource)) return { missing: undefined, mayWatch: false };
    const id = `${metadata.uid ?? ''} ${metadata.generation ?? 0}`;
    const known = this.#answers.get(id);
    const nowMs = performance.now();
    if (known !== undefined && nowMs < known.untilMs) return known.rights;
    const rights = await rightsOf(this.#clientOf(fleet), fleet, resource);
    for (const [old, { untilMs }] of this.#answers) if (untilMs < nowMs) this.#answers.delete(old);
    const isComplete = rights.missing === undefined && (rights.mayWatch || areReleases(spec.members));
    this.#answers.set(id, { rights, untilMs: nowMs + (isComplete ? VALID_MS.granted : VALID_MS.missing) });
    return rights;
  }
}

function isWide({ spec }: Fleet, { namespaced }: ApiResource): boolean {
  return !namespaced || spec.members.namespaceSelector !== undefined;
}

async function rightsOf(client: KubeClient, fleet: Fleet, resource: ApiResource): Promise<Rights> {
  const { group, plural } = resource;
  const namespace = isWide(fleet, resource) ? {} : { namespace: fleet.metadata.namespace };
  const may = (verb: string): Promise<boolean> =>
    hasRight(client, { verb, group, resource: plural, ...namespace });
  try {
    for (const verb of ['list', 'patch'])
      if (!(await may(verb))) return { missing: missingText(fleet, resource, verb), mayWatch: false };
    return { missing: undefined, mayWatch: !areReleases(fleet.spec.members) && (await may('watch')) };
  } catch (error) {
    if (!isForbidden(error)) throw error;
    return { missing: `${error.message} – ${adviceOnRights(error)}`, mayWatch: false };
  }
}

function missingText(fleet: Fleet, resource: ApiResource, verb: string): string {
  const start = `the ServiceAccount of the Fleet may not ${verb}`;
  return areReleases(fleet.spec.members)
    ? `${start} Releases in all namespaces, which spec.members.namespaceSelector needs: grant it with a ClusterRoleBinding`
    : `${start} ${resource.plural}${isWide(fleet, resource) ? ' in the whole cluster' : ''}: ${grantAdvice(fleet, resource)}`;
}

/** How to grant the rights for members that are not Releases. */
export function grantAdvice(fleet: Fleet, resource: ApiResource): string {
  const { namespace = '' } = fleet.metadata;
  const { serviceAccountName: account = DEFAULTS.serviceAccountName } = fleet.spec;
  const name = [resource.plural, resource.group].filter((part) => part !== '').join('.');
  const role = `convoy-members-${name}`;
  const install = `kubectl convoy install --members ${name} --team ${namespace}`;
  const wide = isWide(fleet, resource);
  if (!wide && account === DEFAULTS.serviceAccountName) return install;
  const binding = wide ? 'clusterrolebinding' : `rolebinding -n ${namespace}`;
  return `${install} && kubectl create ${binding} ${role}-${namespace}-${account} --clusterrole ${role} --serviceaccount ${namespace}:${account}`;
}
