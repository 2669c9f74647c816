// Says what content an earlier revision of a set has for each Release, also for a Release that was added after it.
//
// Example: r1 has web-eu at commit a. Then the cluster us is added, and r2 moves web-eu and web-us to commit b. Going back to r1 gives
// web-us the content that it had while web-eu was at a. If it never had any, it gets its present content with commit a.
import type { Release } from '../../api/release.ts';
import { type Revision, revisionNameOf } from '../revisions/revision.ts';
import { applicationsIn } from './applications.ts';
import { isSameContent, nameOf } from './content.ts';
import { earlierContent } from './earlierContent.ts';
import type { SetFacts } from './input.ts';

type Past = Pick<SetFacts, 'revisions' | 'fleet' | 'live'>;

/** Enough to tell a common change from one of a single Release. */
const MAX_SIBLINGS = 20;

/** A Release of an application that the revision lacks keeps its known-good content. */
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
        releases.get(name) ??
        contentOfAdded(past, name, { siblings, good, chosen: releases }) ??
        good.get(name);
      if (found !== undefined) content.set(name, found);
    }
  }
  return content;
}

/** What the Release had while its siblings had their earlier content, or else what it would have had. */
function contentOfAdded(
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
    .flatMap((version) => revisions.get(version)?.releases ?? []);
  const hasSiblingsAsChosen = (content: Revision['releases']): boolean =>
    siblings.every((sibling) => isSameContent(content.get(sibling), chosen.get(sibling)));
  const hadThen = [...completed, good]
    .find((content) => content.has(name) && hasSiblingsAsChosen(content))
    ?.get(name);
  if (hadThen !== undefined) return hadThen;

  const release = live.get(name);
  const now = good.has(name) ? good : revisions.get((release && revisionNameOf(release)) ?? '')?.releases;
  const present = now?.get(name);
  if (now === undefined || present === undefined) return undefined;
  const wouldHaveHad = earlierContent(present, siblings, { now, then: chosen });
  // Content that was never known-good does not become so by going back.
  return wouldHaveHad === present ? undefined : wouldHaveHad;
}
