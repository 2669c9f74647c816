// A Release reads its ConfigMaps itself until its set has a Fleet. Pinning what it reads anyway changes
// nothing in it, so that needs no rollout.
import type { Release } from '../../api/release.ts';
import { digestOf } from '../revisions/revision.ts';
import { isSameContent, nameOf } from './content.ts';
import type { Latest, SetInput } from './input.ts';
import type { SetState } from './state.ts';

/** A change that has begun without pins ends without them. Otherwise they would count as a commit. */
export function withoutLatePins({ latest, record }: SetInput): Latest {
  const wanted = new Map(record?.changes.flatMap((one) => (one.lacksConfigMap === true ? [] : one.wanted)));
  const begun = [...(latest.unpinned ?? [])].filter(([name, one]) => wanted.get(name) === digestOf(one));
  return begun.length === 0 ? latest : { ...latest, releases: new Map([...latest.releases, ...begun]) };
}

export function onlyGainsPins(
  { releases, unpinned }: Latest,
  from: Release | undefined,
  to: Release,
): boolean {
  const name = nameOf(to);
  return (
    isSameContent(from, unpinned?.get(name)) &&
    isSameContent(to, releases.get(name)) &&
    !isSameContent(from, to)
  );
}

/** Good content is good with its pins too. The set writes it like a revert. */
export function withFirstPins({ latest }: SetInput, state: SetState): SetState {
  const pinned = [...latest.releases].filter(([name, one]) =>
    onlyGainsPins(latest, state.good.get(name), one),
  );
  if (pinned.length === 0) return state;
  const returning = [...(state.returning ?? []), ...pinned.map(([name]) => name)];
  return { ...state, good: new Map([...state.good, ...pinned]), returning };
}
