// Gives the latest expansion of a set, and its known-good content, the name of a revision.
import { originIn, type Revision, revisionOf } from '../revisions/revision.ts';
import { hasSameContents, isSameContent, nameOf } from './content.ts';
import type { Latest, SetFacts } from './input.ts';
import { firstOrigin } from './plan.ts';
import type { SetState } from './state.ts';

/** The digest of thousands of Releases takes long, and a set with a conflict does not store its revision. */
const unstored = new WeakMap<Latest, { origin: string; revision: Revision }>();

/** The latest expansion as a revision. Until it is stored, it is named after the first Release that it changes. */
export function latestRevision(facts: SetFacts): Revision {
  const { latest, members } = facts;
  const stored = storedWith(facts, latest.releases);
  if (stored !== undefined) return stored;
  const changed = members.find((member) => !isSameContent(member, latest.releases.get(nameOf(member))));
  const origin = latest.origins.get(changed?.metadata.name ?? '') ?? firstOrigin(facts);
  const known = unstored.get(latest);
  const revision = known?.origin === origin ? known.revision : revisionOf(latest.releases, origin);
  unstored.set(latest, { origin, revision });
  return revision;
}

export function goodRevision(facts: SetFacts, { good }: SetState, generated: Revision): Revision {
  const same = storedWith(facts, good) ?? (hasSameContents(good, generated.releases) ? generated : undefined);
  return (
    same ?? revisionOf(good, originOfGood(facts) ?? (good.size === 0 ? originIn(generated.version) : 'found'))
  );
}

/** Known-good content is named after the last commit that has added to it. */
function originOfGood({ rollout, record }: SetFacts): string | undefined {
  const version = rollout?.status?.state === 'Completed' ? rollout.spec.version : record?.good;
  return version === undefined ? undefined : originIn(version);
}

/** Commands name the latest revision, so it keeps its name if another one gets the same contents. */
function storedWith({ set, revisions }: SetFacts, content: Revision['releases']): Revision | undefined {
  const all = [revisions.get(set.status?.generated ?? '') ?? [], ...revisions.values()].flat();
  return all.find(({ releases }) => hasSameContents(releases, content));
}
