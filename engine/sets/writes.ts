import { SET_UNVERIFIED } from '../../api/annotations.ts';
import type { Release } from '../../api/release.ts';
import { withSync } from '../members/set.ts';
import { digestOf, isEdited, type Revision, revisionNameOf, written } from '../revisions/revision.ts';
import { installedFirst } from './arrivals.ts';
import { withLiveCommits } from './lostCommits.ts';
import { isActive } from '../fleet/state/situation.ts';
import { goingBack, isHeld, isSameContent, type Ledger } from './record.ts';
import { isLeftOut, nameOf, type SetFacts } from './situation.ts';
import { closureAt } from '../time/windows.ts';
import { policyOf } from '../objects/policy.ts';
import { onlyGainsPins } from './firstPins.ts';

// What the set writes itself, beside its Fleet. None of it needs a proof: it is good content, or content that the Release has had, or the
// first wave of an install.

interface Sources {
  generated: Revision;
  good: Revision;
}

export function directWrites(facts: SetFacts, ledger: Ledger, sources: Sources): Release[] {
  const { live, latest, fleet, isFrozen = false } = facts;
  const leaving = goingBack(ledger);
  const installing = new Set(
    ledger.changes.flatMap((one) =>
      one.kind === 'Install' && !isHeld(one) ? installedFirst(facts, one).map(nameOf) : [],
    ),
  );
  const returning = new Set(closureFor(facts, ledger) === undefined ? ledger.returning : ledger.bypassing);
  const { hold } = fleet?.status ?? {};
  const isFleetGoingBack =
    hold !== undefined && (facts.rollout?.status?.state === undefined || isActive(facts.rollout));

  const writeFor = (name: string): Release[] => {
    const [release, wanted, good] = [live.get(name), latest.releases.get(name), ledger.good.get(name)];
    const give = (content: Release | undefined): Release[] => given(facts, sources, { release, content });
    if (release?.metadata.deletionTimestamp !== undefined) return [];
    const takes = (content: Release | undefined): boolean =>
      content !== undefined &&
      release !== undefined &&
      !isLeftOut(release) &&
      !isSameContent(release, content);
    if (leaving.has(name) && !isFleetGoingBack && takes(good)) return give(good);
    if (isFrozen || wanted === undefined) return [];
    if (returning.has(name) && !isFleetGoingBack && takes(good)) return give(good);
    if (installing.has(name) && (release === undefined || takes(wanted))) return give(wanted);
    if (release === undefined)
      return give((leaving.has(name) ? undefined : storedFor(facts, facts.deleted?.get(name), good)) ?? good);
    return digestOf(release) === undefined && takes(good) ? give(good) : corrected(facts, release, good);
  };
  return [...new Set([...latest.releases.keys(), ...leaving])].flatMap(writeFor);
}

/** The closed window that keeps Releases from returning to their good content. */
export function closureFor(
  { spec, now }: SetFacts,
  { returning = [] }: Pick<Ledger, 'returning'>,
): ReturnType<typeof closureAt> {
  return returning.length === 0 ? undefined : closureAt(spec.windows, now.getTime());
}

/** The Release with a content, under the name of a revision that has it. In manual mode, it needs a request, as from the Fleet. */
function given(
  { revisions, latest, now }: SetFacts,
  { generated, good }: Sources,
  { release, content }: Record<'release' | 'content', Release | undefined>,
): Release[] {
  if (content === undefined) return [];
  const name = nameOf(content);
  const from =
    [generated, good, ...revisions.values()].find(({ releases }) =>
      isSameContent(releases.get(name), content),
    ) ?? good;
  const next = written(release, from.releases.get(name) ?? content, from.version);
  return [
    policyOf(next).isManual && !onlyGainsPins(latest, release, content)
      ? withSync({ ...release, ...next }, { id: `set-${now.getTime()}`, isForced: false })
      : next,
  ];
}

/** The content that a Release has, without the edits of others. */
function storedFor(
  { revisions, latest }: SetFacts,
  release: Release | undefined,
  good: Release | undefined,
): Release | undefined {
  if (release === undefined) return undefined;
  const name = nameOf(release);
  const own = revisions.get(revisionNameOf(release) ?? '')?.releases.get(name);
  return [own, good, latest.releases.get(name)].find((one) => isSameContent(one, release));
}

/** Undoes an edit by hand with what the member has, whatever the set wants now. */
export function corrected(facts: SetFacts, member: Release, good?: Release): Release[] {
  const same = [facts.latest.releases.get(nameOf(member))].find((wanted) => isSameContent(wanted, member));
  const stored = storedFor(facts, member, good);
  const own = stored && withLatestTrust(withLiveCommits(stored, member, same), same);
  if (own === undefined || member.metadata.deletionTimestamp !== undefined) return [];
  return isEdited(member, own) ? [written(member, own, revisionNameOf(member) ?? '')] : [];
}

/** A generator can gain or lose its `verify` without changing what it generates. */
function withLatestTrust(stored: Release, same: Release | undefined): Release {
  const { metadata } = stored;
  const latest = same?.metadata.annotations?.[SET_UNVERIFIED];
  if (latest === undefined || latest === metadata.annotations?.[SET_UNVERIFIED]) return stored;
  return {
    ...stored,
    metadata: { ...metadata, annotations: { ...metadata.annotations, [SET_UNVERIFIED]: latest } },
  };
}
