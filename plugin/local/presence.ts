import { RESOURCES } from '../../api/group.ts';
import type { Release } from '../../api/release.ts';
import type { Program } from '../../engine/installation/programState.ts';
import { unless, unlessGone, isForbidden } from '../../kube/transport/errors.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { readLiveness } from '../../client/session/controllers.ts';
import { findControllers } from '../../client/session/inventory.ts';
import type { Session } from '../../client/session/session.ts';
import { leaseOf } from '../../client/state/liveness.ts';

/** Whether a controller manages a namespace. */
export type Presence =
  /** @param how how that is known */
  | { is: 'there'; how: string }
  /** One without a Lease has written statuses, and may have ended since. */
  | { is: 'likely'; how: string }
  /** There may still be one without a Lease, or one that the user may not see. */
  | { is: 'unseen' }
  /** One is installed, but has no ready pod and no Lease. */
  | { is: 'down' }
  | { is: 'impossible' };

/** Enough to meet a Release that a controller has reconciled. */
const SOME = 20;

export async function presenceIn(session: Session, namespace: string): Promise<Presence> {
  const [releases, deployments = []] = await Promise.all([
    session.client.list<Release>(RESOURCES.Release, { namespace, limit: SOME }).catch(unlessGone),
    findControllers(session).catch(unless(isForbidden)),
  ]);
  if (releases === undefined) return { is: 'impossible' };
  const manages = (one: Program): boolean => (namespaceOf(one) ?? namespace) === namespace;
  const wanted = deployments.filter((one) => manages(one) && one.spec.replicas !== 0);
  const installed = wanted.find(({ status }) => (status?.availableReplicas ?? 0) > 0)?.metadata;
  if (installed !== undefined)
    return { is: 'there', how: `it is the Deployment ${installed.name} in ${installed.namespace ?? ''}` };
  const reconciled = releases.items.filter(
    ({ status }) => status !== undefined && status.local === undefined,
  );
  const elsewhere = deployments.filter((one) => !manages(one)).map(({ metadata }) => metadata.namespace);
  const usual = ['convoy-system', namespace, ...wanted.flatMap(({ metadata }) => metadata.namespace ?? [])]
    .filter((where) => !elsewhere.includes(where))
    .flatMap((where) => [`${where}/convoy-controller`, `${where}/convoy-controller-0`]);
  const leases = [...new Set([...reconciled.flatMap((release) => leaseOf(release) ?? []), ...usual])];
  const read = await Promise.all(leases.map((id) => readLiveness(session, id, () => undefined)));
  const held = leases.find((_, index) => (read[index]?.validMs ?? 0) > 0);
  if (held !== undefined) return { is: 'there', how: `it holds the Lease ${held}` };
  if (wanted.length > 0) return { is: 'down' };
  const unelected = reconciled.find(({ status }) => status?.lease === '')?.metadata.name;
  return unelected === undefined
    ? { is: 'unseen' }
    : { is: 'likely', how: `one without leader election has written the status of Release ${unelected}` };
}

/** The only namespace that a controller manages. */
function namespaceOf({ spec }: Program): string | undefined {
  const args = spec.template.spec.containers.flatMap((container) => container.args ?? []);
  return /(?:^| )--namespace[= ](\S+)/.exec(args.join(' '))?.[1];
}

/**
 * @param live the Releases that the command is about, as far as they exist
 * @throws CliProblem if the flag `--local` does not fit the namespace
 */
export function requireFitting(
  presence: Presence,
  { namespace, live }: { namespace: string; live: readonly Release[] },
  { local, force }: { local: boolean; force: boolean },
): void {
  if (!local) {
    const isLocal =
      (presence.is === 'unseen' || presence.is === 'down') &&
      live.some(({ status }) => status?.local !== undefined);
    if (presence.is === 'impossible' || isLocal) throw noController(namespace);
  } else if (presence.is === 'there' || (presence.is === 'likely' && !force))
    throw new CliProblem(`--local cannot be used, because a controller manages the namespace ${namespace}`, {
      why: [presence.how],
      hints: [
        'repeat the command without --local',
        ...(presence.is === 'likely' ? ['if that controller has ended: add --force'] : []),
      ],
    });
}

export function noController(namespace: string): CliProblem {
  return new CliProblem(`no controller of Convoy manages the namespace ${namespace}`, {
    hints: [
      'to run it on this machine until the command ends: add --local',
      'to install it in the cluster: kubectl convoy install',
    ],
  });
}
