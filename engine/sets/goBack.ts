import type { Release } from '../../api/release.ts';
import { digestOf, type Revision, revisionNameOf } from '../revisions/revision.ts';
import { applicationsIn } from './applications.ts';
import { earlierContent } from './earlierContent.ts';
import { type Change, digestsOf, isSameContent, type Ledger, reopened } from './record.ts';
import { nameOf, type Scene } from './situation.ts';

type Past = Pick<Scene, 'revisions' | 'fleet' | 'live'>;

/** Enough to tell a common change from one of a single Release. */
const MAX_SIBLINGS = 20;

/**
 * Records that a user has chosen a revision, for all applications or for one (docs/reference/sets.md, "Going back"). What they have left
 * is stopped. A completed revision becomes the good content.
 */
export function goBack(
  scene: Scene,
  ledger: Ledger,
  { version, application, why }: { version: string; application?: string | undefined; why: string },
): Ledger {
  const revision = scene.revisions.get(version);
  if (revision === undefined) return ledger;
  const isCompleted = scene.fleet?.status?.completedVersions?.includes(version) === true;
  const chosen = contentAt(scene, ledger.good, revision);
  const changing = new Set(
    ledger.changes.flatMap(({ kind, wanted }) => (kind === 'Deletion' ? [] : wanted.map(([name]) => name))),
  );
  const settled = [...scene.applications]
    .filter(([, generated]) => !generated.some((one) => changing.has(nameOf(one))))
    .map(([name, generated]): Change => {
      const wanted = digestsOf(generated.flatMap((one) => ledger.good.get(nameOf(one)) ?? []));
      return { name, kind: 'Content', state: 'Open', wanted };
    });
  const isMeant = ({ name, kind }: Change): boolean => (application ?? name) === name && kind !== 'Install';
  const good = new Map(ledger.good);
  // An orphan may be generated again.
  const applicationOf = applicationsIn(ledger.good);
  for (const [name, own] of isCompleted ? ledger.good : [])
    if (!scene.latest.releases.has(name) && (application === undefined || application === applicationOf(own)))
      good.set(name, chosen.get(name) ?? own);
  const changes = [...ledger.changes, ...settled.filter((one) => isMeant(one) && !isIn(one, chosen))].map(
    (change): Change => {
      if (!isMeant(change)) return change;
      if (!isCompleted && isIn(change, revision.releases)) return reopened(change);
      const goesBack = isCompleted && change.kind === 'Content';
      for (const content of goesBack ? change.wanted.flatMap(([name]) => chosen.get(name) ?? []) : [])
        good.set(nameOf(content), content);
      return { ...reopened(change), state: 'Stopped', why, goesBack };
    },
  );
  return { ...ledger, good, changes };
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
        releases.get(name) ?? ofAdded(past, name, { siblings, good, then: releases }) ?? good.get(name);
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
    then,
  }: { siblings: readonly string[]; good: Revision['releases']; then: Revision['releases'] },
): Release | undefined {
  if (siblings.length === 0) return undefined;
  const completed = (fleet?.status?.completedVersions ?? [])
    .toReversed()
    .flatMap((one) => revisions.get(one)?.releases ?? []);
  const same = [...completed, good].find(
    (known) => known.has(name) && siblings.every((other) => isSameContent(known.get(other), then.get(other))),
  );
  if (same !== undefined) return same.get(name);
  const release = live.get(name);
  const now = good.has(name) ? good : revisions.get((release && revisionNameOf(release)) ?? '')?.releases;
  const own = now?.get(name);
  const earlier = now && own && earlierContent(own, siblings, { now, then });
  // Content that was never good does not become so by going back.
  return earlier === own ? undefined : earlier;
}
