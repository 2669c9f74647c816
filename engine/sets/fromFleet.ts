// Makes the state of a set that has lost its record from its Fleet. The last completed revision is known-good, and what the Fleet's
// declared revision has beyond that is a change.
//
// Example: the Secret with the record is deleted while r2 soaks in staging, and r1 is completed. The new state has r1 as known-good, and a
// plan for r2 with the same first wave. So the rollout continues.
import { FLEET_ATTEMPT } from '../../api/annotations.ts';
import type { Fleet } from '../../api/fleet/fleet.ts';
import type { Release } from '../../api/release.ts';
import { asGenerated, digestOf, type Revision, revisionNameOf } from '../revisions/revision.ts';
import { applicationsIn } from './applications.ts';
import { digestsOf, isSameContent, nameOf } from './content.ts';
import { firstWaveOf } from './firstWave.ts';
import { goBack } from './goBack.ts';
import type { SetFacts } from './input.ts';
import { isReady } from './releaseHealth.ts';
import type { SetState } from './state.ts';
import { planned, queued } from './transitions.ts';

export function fromFleet(
  facts: SetFacts,
  { fleet, declared }: { fleet: Fleet; declared: Revision },
  empty: SetState,
): SetState {
  const { live } = facts;
  const { version } = declared;
  const good = knownGoodContent(facts, fleet);
  const isPending = (wanted: Release): boolean =>
    !isSameContent(wanted, good.get(nameOf(wanted))) || !isSameContent(wanted, live.get(nameOf(wanted)));
  const isUpdated = (wanted: Release): boolean => isSameContent(wanted, live.get(nameOf(wanted)));

  const existing = [...declared.releases.values()].filter((wanted) => live.has(nameOf(wanted)));
  const inRollout = existing.filter(
    (wanted) => isPending(wanted) || revisionNameOf(live.get(nameOf(wanted)) ?? wanted) === version,
  );
  const canary = firstWaveOf(facts, inRollout, isUpdated);
  const changes = [...Map.groupBy(existing, applicationsIn(declared.releases))]
    .filter(([, releases]) => releases.some(isPending))
    .map(([name, releases]) =>
      planned(queued({ name, kind: 'Content', wanted: digestsOf(releases), canary }), version),
    );

  // A Fleet without members would never record that its rollout is over.
  const releases = (inRollout.length > 0 ? inRollout : existing).map(nameOf);
  const plan = {
    version,
    changes: changes.length,
    isGood: false,
    releases,
    created: [],
    retried: [],
    deleted: [],
    canary,
  };
  const state = { ...empty, good, changes, plans: [plan] };
  const { hold } = fleet.status ?? {};
  return hold === undefined
    ? state
    : goBack(facts, state, { version: hold.version, why: `the Fleet was set to ${hold.version}` });
}

/** The last completed revision, and each ready Release that it lacks, unless an unfinished rollout has written that. */
function knownGoodContent({ live, revisions }: SetFacts, { status }: Fleet): Map<string, Release> {
  const { currentVersion, completedVersions = [] } = status ?? {};
  const good = new Map(revisions.get(currentVersion ?? '')?.releases);
  for (const [name, release] of live) {
    const isFromUnfinishedRollout =
      release.metadata.annotations?.[FLEET_ATTEMPT] !== undefined &&
      !completedVersions.includes(revisionNameOf(release) ?? '');
    if (!good.has(name) && !isFromUnfinishedRollout && digestOf(release) !== undefined && isReady(release))
      good.set(name, asGenerated(release));
  }
  return good;
}
