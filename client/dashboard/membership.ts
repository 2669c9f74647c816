import type { Fleet } from '../../api/fleet/fleet.ts';
import { RESOURCES } from '../../api/group.ts';
import { groupOf } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { signalsOf } from '../../engine/fleet/evidence/signals.ts';
import { RELEASE_MEMBERS } from '../../engine/members/release.ts';
import { selects } from '../../engine/mutations/target.ts';
import type { FleetState } from '../fleet/read.ts';
import { failingText } from '../lines/fleetWhy.ts';
import { printable } from '../text/text.ts';
import type { Membership } from './protocol.ts';
import type { Watched } from './watched.ts';

export function isOfReleases({ spec: { members } }: Fleet): boolean {
  const { kind, group } = RESOURCES.Release;
  return members.kind === kind && groupOf(members.apiVersion) === group;
}

/** The Fleet of a Release, among those that the page may see. */
export function membershipOf(watched: Watched, release: Release): Membership | undefined {
  const { uid, namespace, labels = {} } = release.metadata;
  for (const [{ metadata, spec }] of watched.fleets().filter(([fleet]) => isOfReleases(fleet))) {
    if (!selects(spec.members.selector, labels)) continue;
    const { state } = watched.fleet(metadata.namespace ?? '', metadata.name) ?? {};
    const member = state?.members.find((one) => one.uid === uid);
    // The labels of namespaces are not watched, so only a rollout says that another namespace is selected.
    const isOwn = spec.members.namespaceSelector === undefined && metadata.namespace === namespace;
    if (state !== undefined && (isOwn || member !== undefined)) return describedIn(state, release, member);
  }
  return undefined;
}

function describedIn(
  { fleet, rollout }: FleetState,
  release: Release,
  member: FleetState['members'][number] | undefined,
): Membership {
  const { metadata, status = {} } = release;
  const { running, isAskedForVersion } = RELEASE_MEMBERS.read(release, fleet.spec.members);
  const version = (isAskedForVersion ? status.report?.version : undefined) ?? running;
  const signals = signalsOf(fleet.spec);
  const values: Record<string, unknown> = { ...status.report, ...status.report?.fields };
  const { failing = [], state } = rollout?.status ?? {};
  const own = failing.filter((one) => one.member === `${metadata.namespace ?? ''}/${metadata.name}`);
  return {
    namespace: fleet.metadata.namespace ?? '',
    name: fleet.metadata.name,
    ...(version !== undefined && { running: printable(version) }),
    ...(fleet.spec.members.releaseSet !== undefined && { set: fleet.spec.members.releaseSet }),
    wanted: fleet.status?.version ?? '',
    ...(member !== undefined && { place: printable(`wave ${member.wave}, account ${member.account}`) }),
    signals: signals.flatMap(({ name }) =>
      Object.hasOwn(values, name) ? printable(`${name} ${String(values[name])}`) : [],
    ),
    failing:
      state === 'Running' || state === 'Paused' ? own.map((one) => printable(failingText(one, signals))) : [],
  };
}
