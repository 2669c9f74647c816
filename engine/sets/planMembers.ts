// Turns the Releases of a plan into members of the Fleet. A Release that does not exist yet, or no longer, gets a stand-in.
//
// Example: a plan creates store-eu and deletes db-eu. The Fleet sees two members that lack its version. "Updating" the first creates it, and
// "updating" the second marks it, after which the set deletes it.
import { hash } from 'node:crypto';
import { FLEET_ATTEMPT } from '../../api/annotations.ts';
import type { Fleet } from '../../api/fleet/fleet.ts';
import { API_VERSION } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { accountOf, type InSet } from '../fleet/members/member.ts';
import { leavingIn, type Revision, revisionNameOf } from '../revisions/revision.ts';
import { applicationsIn } from './applications.ts';
import { isSameContent } from './content.ts';
import type { Deleted, Plan } from './state.ts';

interface Live {
  fleet: Fleet;
  live: ReadonlyMap<string, Release>;
}

export function updatedBy(
  plan: Plan,
  {
    fleet,
    live,
    content,
    before,
  }: Live & {
    content: Revision['releases'];
    before: { good: Revision['releases']; version: string | undefined };
  },
): [KubeObject, InSet][] {
  const applicationOf = applicationsIn(content);
  const [created, retried, canary] = [new Set(plan.created), new Set(plan.retried), new Set(plan.canary)];
  const versionOf = (release: Release, next: Release): string | undefined => {
    if (isSameContent(release, next)) return plan.version;
    const name =
      (isSameContent(release, before.good.get(release.metadata.name)) ? before.version : undefined) ??
      revisionNameOf(release);
    return name === plan.version ? undefined : name;
  };
  return plan.releases.flatMap((name): [KubeObject, InSet][] => {
    const [release, next] = [live.get(name), content.get(name)];
    if (next === undefined || (release === undefined && !created.has(name))) return [];
    const place = {
      next,
      application: applicationOf(next),
      isFirst: canary.has(accountOf(next, fleet.spec)),
      isRetried: retried.has(name),
      uid: created.has(name) ? uidFor(name) : undefined,
    };
    return [
      release === undefined
        ? [next, { ...place, standIn: 'Waiting' }]
        : [
            release,
            {
              ...place,
              revision: versionOf(release, next),
              isUnproven: !isSameContent(release, before.good.get(name)),
            },
          ],
    ];
  });
}

/** A deletion that begins in a later wave belongs to a rename. It needs no canary of its own: the new Releases prove it. */
export function deletionsBy(plan: Plan, context: Live): [KubeObject, InSet][] {
  const all = plan.deleted.map((one) => deletedBy(plan, one, context));
  const withCanary = new Set(all.flatMap(([, { isFirst, application }]) => (isFirst ? [application] : [])));
  return all.map(([standIn, inSet]) => [
    standIn,
    withCanary.has(inSet.application) ? inSet : { ...inSet, application: undefined },
  ]);
}

/** The Fleet only marks an orphan, and the set deletes it. The soak of the first wave begins when its orphans are gone. */
function deletedBy(
  plan: Plan,
  { name, change, labels }: Deleted,
  { fleet, live }: Live,
): [KubeObject, InSet] {
  const release = live.get(name);
  const attempt = release?.metadata.annotations?.[FLEET_ATTEMPT];
  const metadata = {
    name,
    namespace: fleet.metadata.namespace ?? '',
    labels,
    annotations: { ...(attempt !== undefined && { [FLEET_ATTEMPT]: attempt }) },
  };
  const standIn = { apiVersion: API_VERSION, kind: 'Release', metadata, spec: { source: {} } };
  const isFirst = plan.canary.includes(accountOf(standIn, fleet.spec));
  const isGone = release === undefined || release.metadata.deletionTimestamp !== undefined;
  const isMarked = leavingIn(release) === plan.version;
  const revision = isGone || isMarked ? plan.version : undefined;
  return [
    standIn,
    {
      uid: uidFor(name),
      application: change,
      isFirst,
      revision,
      standIn: isGone || (isMarked && !isFirst) ? 'Done' : 'Waiting',
    },
  ];
}

/** The Fleet knows its members by UID, which a Release lacks before its creation and after its deletion. */
function uidFor(name: string): string {
  return hash('sha256', name).slice(0, 32);
}
