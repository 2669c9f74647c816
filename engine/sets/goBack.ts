// What `fleet set-version` does to the record of a set (docs/reference/sets.md, "Going back").
//
// An example. The set has the applications cart and search, each in staging and production. Revision r1 is completed. The commit of r2
// changes both, and has reached staging. A user runs `fleet set-version r1 --application cart --expedite`:
//
//            good content   change before       change after
//   cart     r1             Open, wants r2      Stopped, goes back
//   search   r1             Open, wants r2      Open, wants r2
//
// The set then writes the good content into both Releases of cart, and holds r2 of cart until a user resumes it. Had r2 been completed
// already, cart would have no change. It would then get one, which wants r2 and is stopped, and r1 would become its good content again.
import type { Release } from '../../api/release.ts';
import { digestOf, type Revision, revisionNameOf } from '../revisions/revision.ts';
import { applicationsIn } from './applications.ts';
import { earlierContent } from './earlierContent.ts';
import { isOwnAccount } from './firstWave.ts';
import {
  type Change,
  digestsOf,
  goingBack,
  isSameContent,
  type Ledger,
  namesIn,
  reopened,
} from './record.ts';
import { nameOf, type SetFacts } from './situation.ts';

type Past = Pick<SetFacts, 'revisions' | 'fleet' | 'live'>;

/** Enough to tell a common change from one of a single Release. */
const MAX_SIBLINGS = 20;

/** Records that a user has chosen a revision, for all applications or for one. Their changes are stopped. A completed revision becomes the good content. */
export function goBack(
  facts: SetFacts,
  ledger: Ledger,
  { version, application, why }: { version: string; application?: string | undefined; why: string },
): Ledger {
  const revision = facts.revisions.get(version);
  if (revision === undefined) return ledger;
  const isCompleted = facts.fleet?.status?.completedVersions?.includes(version) === true;
  const chosen = contentAt(facts, ledger.good, revision);
  const isSelected = ({ name, kind }: Change): boolean =>
    (application ?? name) === name && kind !== 'Install';
  const whole = wholeApplications(facts, ledger, { isSelected, chosen, isCompleted });
  const good = new Map(ledger.good);
  // An orphan may be generated again.
  const applicationOf = applicationsIn(ledger.good);
  for (const [name, own] of isCompleted ? ledger.good : [])
    if (!facts.latest.releases.has(name) && (application === undefined || application === applicationOf(own)))
      good.set(name, chosen.get(name) ?? own);
  const changes = whole.map((change): Change => {
    if (!isSelected(change)) return change;
    if (!isCompleted && isIn(change, revision.releases)) return reopened(change);
    const goesBack = isCompleted && change.kind === 'Content';
    for (const content of goesBack ? change.wanted.flatMap(([name]) => chosen.get(name) ?? []) : [])
      good.set(nameOf(content), content);
    return { ...reopened(change), state: 'Stopped', why, goesBack };
  });
  const leaving = goingBack({ changes });
  const returning = ledger.returning?.filter((name) => !leaving.has(name));
  // What came before the chosen revision is not on record.
  const waysBack = ledger.waysBack?.filter(
    ([name]) => changedIn(facts, name, [ledger.good, good]).length === 0,
  );
  return { ...ledger, good, changes, returning, waysBack };
}

/**
 * `SetRecord.waysBack` when a rollout has completed. A build for the own accounts does not replace the way back from production's change.
 * @param good the good content from now on
 */
export function waysBackAfter(facts: SetFacts, ledger: Ledger, good: Ledger['good']): Ledger['waysBack'] {
  const { applications, revisions, fleet } = facts;
  const ways = new Map(ledger.waysBack);
  for (const [name, generated] of applications) {
    const changed = changedIn(facts, name, [ledger.good, good]);
    const isOwn = (one: Release): boolean => isOwnAccount(facts, one);
    if (changed.length === 0 || (changed.every(isOwn) && !generated.every(isOwn))) continue;
    const version = fleet?.status?.completedVersions?.find((one) =>
      changed.every((before) => isSameContent(before, revisions.get(one)?.releases.get(nameOf(before)))),
    );
    if (version === undefined) ways.delete(name);
    else ways.set(name, version);
  }
  return [...ways];
}

/** The Releases of an application whose good content changes, as they were. */
function changedIn(
  { applications }: SetFacts,
  application: string,
  [before, after]: readonly [Ledger['good'], Ledger['good']],
): Release[] {
  const all = (applications.get(application) ?? []).flatMap((one) => before.get(nameOf(one)) ?? []);
  return all.filter((one) => !isSameContent(one, after.get(nameOf(one))));
}

/**
 * The changes, widened to all Releases of the applications that the user has selected. One without any gets a change if the revision has other content
 * for it, or if it has yet to return.
 */
function wholeApplications(
  { applications }: SetFacts,
  { changes, good, returning }: Ledger,
  {
    isSelected,
    chosen,
    isCompleted,
  }: { isSelected: (change: Change) => boolean; chosen: Revision['releases']; isCompleted: boolean },
): Change[] {
  const contents = changes.filter(({ kind }) => kind !== 'Deletion');
  const [changing, onWayBack] = [new Set(contents.flatMap(namesIn)), new Set(returning)];
  const ofUnchanging = [...applications].flatMap(([name, generated]): Change[] => {
    const others = generated.map(nameOf).filter((one) => !changing.has(one));
    const wanted = digestsOf(others.flatMap((one) => good.get(one) ?? []));
    const change: Change = { name, kind: 'Content', state: 'Open', wanted };
    const isPartlyChanging = others.length < generated.length;
    const needsChange = isPartlyChanging || others.some((one) => onWayBack.has(one)) || !isIn(change, chosen);
    return wanted.length > 0 && isSelected(change) && needsChange ? [change] : [];
  });
  const all = [...changes, ...ofUnchanging];
  // An application goes back as a whole, so its changes become one.
  const isMerged = (change: Change): boolean =>
    isCompleted && isSelected(change) && change.kind === 'Content';
  const merged = Map.groupBy(all.filter(isMerged), ({ name }) => name)
    .values()
    .flatMap(([first, ...others]) =>
      first === undefined ? [] : [{ ...first, wanted: [first, ...others].flatMap(({ wanted }) => wanted) }],
    );
  return [...all.filter((change) => !isMerged(change)), ...merged];
}

/** Whether a revision has the change. It may lack Releases that were added to it since. */
export function isIn({ kind, wanted }: Change, releases: Revision['releases']): boolean {
  const known = wanted.filter(([name]) => releases.has(name));
  if (kind === 'Deletion') return known.length < wanted.length;
  return known.length > 0 && known.every(([name, digest]) => digestOf(releases.get(name)) === digest);
}

/** The content that a revision gives each Release, also those that were added since. One of a later application keeps its good content. */
export function contentAt(
  past: Past,
  good: Revision['releases'],
  { releases }: Revision,
): Revision['releases'] {
  const all = new Map([...past.live, ...good]);
  const content = new Map<string, Release>();
  for (const alike of Map.groupBy(all.values(), applicationsIn(all)).values()) {
    const names = alike.map(nameOf);
    const siblings = names.filter((name) => releases.has(name)).slice(0, MAX_SIBLINGS);
    for (const name of names) {
      const found =
        releases.get(name) ?? ofAdded(past, name, { siblings, good, chosen: releases }) ?? good.get(name);
      if (found !== undefined) content.set(name, found);
    }
  }
  return content;
}

/** What the Release had while its siblings had their earlier content, or else what it would have had. */
function ofAdded(
  { revisions, fleet, live }: Past,
  name: string,
  {
    siblings,
    good,
    chosen,
  }: { siblings: readonly string[]; good: Revision['releases']; chosen: Revision['releases'] },
): Release | undefined {
  if (siblings.length === 0) return undefined;
  const completed = (fleet?.status?.completedVersions ?? [])
    .toReversed()
    .flatMap((one) => revisions.get(one)?.releases ?? []);
  const same = [...completed, good].find(
    (known) =>
      known.has(name) && siblings.every((other) => isSameContent(known.get(other), chosen.get(other))),
  );
  if (same !== undefined) return same.get(name);
  const release = live.get(name);
  const now = good.has(name) ? good : revisions.get((release && revisionNameOf(release)) ?? '')?.releases;
  const own = now?.get(name);
  const earlier = now && own && earlierContent(own, siblings, { now, then: chosen });
  // Content that was never good does not become so by going back.
  return earlier === own ? undefined : earlier;
}
