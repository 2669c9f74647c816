import { FLEET_ATTEMPT } from '../../api/annotations.ts';
import type { Fleet } from '../../api/fleet/fleet.ts';
import type { Release } from '../../api/release.ts';
import { omit } from '../objects/value.ts';
import { asGenerated, digestOf, type Revision, revisionNameOf } from '../revisions/revision.ts';
import { applicationsIn } from './applications.ts';
import { firstWaveOf } from './firstWave.ts';
import { goBack } from './goBack.ts';
import { type Change, digestsOf, isSameContent, type Ledger, type SetRecord } from './record.ts';
import { nameOf, outcomeOf, type Scene } from './situation.ts';

/** Fields that are no longer read. */
type Format6 = Partial<Record<'clusters' | 'expeditedBy', string>>;

/** The stored record. A set without one makes it from what exists: its Releases, and a Fleet of format 4. */
export function openLedger(scene: Scene): Ledger {
  const { revisions, fleet, actions = [] } = scene;
  const record = scene.record && omit(scene.record as SetRecord & Format6, 'clusters', 'expeditedBy');
  const good = record && revisions.get(record.good)?.releases;
  // A set whose generators gave nothing so far is still new.
  if (record !== undefined && (good?.size !== 0 || record.changes.length > 0))
    return { ...record, good: good ?? fromReleases(scene).good };
  const seen = actions.flatMap(({ metadata, status }) =>
    status?.result === undefined ? [] : (metadata.uid ?? ''),
  );
  const ledger = { plans: [], newcomers: [], removed: [], seen, ...record, ...fromReleases(scene) };
  const declared = record === undefined ? revisions.get(fleet?.spec.version ?? '') : undefined;
  return fleet === undefined || declared === undefined
    ? ledger
    : fromFleet(scene, { fleet, declared }, ledger);
}

/**
 * If some Releases of an application lack the latest content, a former set may have stopped it, so it is not good anywhere. Each other
 * application is installed.
 */
function fromReleases({ applications, live }: Scene): Pick<Ledger, 'good' | 'changes'> {
  const good = new Map<string, Release>();
  const changes: Change[] = [];
  for (const [name, generated] of applications) {
    const existing = generated.flatMap((wanted) => {
      const release = live.get(nameOf(wanted));
      return release === undefined || digestOf(release) === undefined ? [] : { wanted, release };
    });
    const behind = existing.filter(({ wanted, release }) => !isSameContent(wanted, release));
    for (const { release } of behind.length > 0 ? behind : existing)
      if (outcomeOf(release) === 'ready' && release.spec.pin === undefined)
        good.set(nameOf(release), asGenerated(release));
    if (behind.length === 0)
      changes.push({ name, kind: 'Install', state: 'Open', wanted: digestsOf(generated) });
  }
  return { good, changes };
}

/** In format 4, the last completed revision was good, and all that differed from it was one change. Its rollout continues. */
function fromFleet(
  scene: Scene,
  { fleet, declared }: { fleet: Fleet; declared: Revision },
  empty: Ledger,
): Ledger {
  const { live, revisions } = scene;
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
  const canary = firstWaveOf(scene, written, (one) => isSameContent(one, live.get(nameOf(one))));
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
    : goBack(scene, ledger, { version: hold.version, why: `the Fleet was set to ${hold.version}` });
}
