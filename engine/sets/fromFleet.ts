import { FLEET_ATTEMPT } from '../../api/annotations.ts';
import type { Fleet } from '../../api/fleet/fleet.ts';
import type { Release } from '../../api/release.ts';
import { asGenerated, digestOf, type Revision, revisionNameOf } from '../revisions/revision.ts';
import { applicationsIn } from './applications.ts';
import { firstWaveOf } from './firstWave.ts';
import { goBack } from './goBack.ts';
import { type Change, digestsOf, isSameContent, type Ledger } from './record.ts';
import { nameOf, outcomeOf, type SetFacts } from './situation.ts';

/** Without a record, the last completed revision is good, and what differs from it is a change. The rollout of the Fleet continues. */
export function fromFleet(
  facts: SetFacts,
  { fleet, declared }: { fleet: Fleet; declared: Revision },
  empty: Ledger,
): Ledger {
  const { live, revisions } = facts;
  const { currentVersion, completedVersions = [], hold } = fleet.status ?? {};
  const good = new Map(revisions.get(currentVersion ?? '')?.releases);
  for (const [name, release] of live) {
    const isTried =
      release.metadata.annotations?.[FLEET_ATTEMPT] !== undefined &&
      !completedVersions.includes(revisionNameOf(release) ?? '');
    if (!good.has(name) && !isTried && digestOf(release) !== undefined && outcomeOf(release) === 'ready')
      good.set(name, asGenerated(release));
  }
  const { version } = declared;
  const existing = [...declared.releases.values()].filter((wanted) => live.has(nameOf(wanted)));
  const differs = (wanted: Release): boolean =>
    [good, live].some((known) => !isSameContent(wanted, known.get(nameOf(wanted))));
  const written = existing.filter(
    (one) => differs(one) || revisionNameOf(live.get(nameOf(one)) ?? one) === version,
  );
  const canary = firstWaveOf(facts, written, (one) => isSameContent(one, live.get(nameOf(one))));
  const changes = [...Map.groupBy(existing, applicationsIn(declared.releases))]
    .filter(([, own]) => own.some(differs))
    .map(([name, own]): Change => ({
      name,
      kind: 'Content',
      state: 'Open',
      wanted: digestsOf(own),
      plan: version,
      canary,
    }));
  const releases = (written.length > 0 ? written : existing).map(nameOf);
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
  const ledger = { ...empty, good, changes, plans: [plan] };
  return hold === undefined
    ? ledger
    : goBack(facts, ledger, { version: hold.version, why: `the Fleet was set to ${hold.version}` });
}
