// Decides about Releases and Fleets that have a name which a set wants, and that are not of this set.
//
// Example: the set generates web-eu, which somebody has made by hand. That is a conflict, and the set writes nothing at all. If the template
// has the adoption policy `Always`, the Release joins the set instead.
import { ADOPTION_POLICY, SET_LABEL } from '../../api/annotations.ts';
import { labelValue } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import { isOfSet } from '../revisions/revision.ts';
import { isOwnFleet, type SetFacts, type SetInput } from './input.ts';

export function conflictsOf({ set, latest, releases, fleet }: SetInput): string[] {
  const conflicts = [...latest.releases].flatMap(([name, wanted]) => {
    const live = releases.get(name);
    if (live === undefined || isOfSet(live, set.metadata.name)) return [];
    const other = live.metadata.labels?.[SET_LABEL];
    if (other !== undefined)
      return `Release ${name} belongs to the set ${other}: rename it in one of them, or remove its label ${SET_LABEL}`;
    if (wanted.metadata.annotations?.[ADOPTION_POLICY] === 'Always') return [];
    return `Release ${name} exists and is not of this set: to take it over, give the template the annotation ${ADOPTION_POLICY}: Always`;
  });
  const isForeign = set.spec.fleet !== undefined && fleet !== undefined && !isOwnFleet(fleet, set);
  return isForeign
    ? [...conflicts, `Fleet ${set.metadata.name} exists and is not of this set: delete it, or rename the set`]
    : conflicts;
}

/** The existing Releases that join the set, with its label. They get their content later, like any other. */
export function adoptedReleases({ set, latest, live, releases, isFrozen = false }: SetFacts): Release[] {
  const joining = isFrozen ? [] : [...latest.releases.keys()].filter((name) => !live.has(name));
  return joining.flatMap((name) => {
    const release = releases.get(name);
    if (release === undefined) return [];
    const labels = { ...release.metadata.labels, [SET_LABEL]: labelValue(set.metadata.name) };
    return { ...release, metadata: { ...release.metadata, labels } };
  });
}
