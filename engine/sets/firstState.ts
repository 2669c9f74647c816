// Gives a set with a Fleet its state: the stored one, or a first one that is made from the Releases and the Fleet that exist.
//
// Example: a set is deleted and applied again while web-staging runs v2 and web-prod still runs v1. The earlier set may have stopped v2.
// So v1 is known-good for web-prod, and v2 has to pass a rollout.
import type { Release } from '../../api/release.ts';
import { asGenerated, digestOf } from '../revisions/revision.ts';
import { digestsOf, isSameContent, nameOf } from './content.ts';
import type { SetFacts } from './input.ts';
import { fromFleet } from './fromFleet.ts';
import { stateIn } from './record.ts';
import { outcomeOf } from './releaseHealth.ts';
import type { Change, SetState } from './state.ts';
import { queued } from './transitions.ts';

export function stateOf(facts: SetFacts): SetState {
  const { revisions, fleet, record, actions = [] } = facts;
  if (record !== undefined) {
    const good = revisions.get(record.good)?.releases;
    const state = stateIn(record, good ?? fromReleases(facts).good);
    // A set whose generators gave nothing so far is still new.
    return good?.size === 0 && state.changes.length === 0 ? { ...state, ...fromReleases(facts) } : state;
  }
  const seen = actions
    .filter(({ status }) => status?.result !== undefined)
    .map(({ metadata }) => metadata.uid ?? '');
  const state = { plans: [], newcomers: [], removed: [], seen, ...fromReleases(facts) };
  const declared = revisions.get(fleet?.spec.version ?? '');
  return fleet === undefined || declared === undefined ? state : fromFleet(facts, { fleet, declared }, state);
}

/**
 * If some Releases of an application lack the latest content, a former set may have stopped it, so it is not good anywhere. Each other
 * application is installed.
 */
function fromReleases({ applications, live }: SetFacts): Pick<SetState, 'good' | 'changes'> {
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
    if (behind.length === 0) changes.push(queued({ name, kind: 'Install', wanted: digestsOf(generated) }));
  }
  return { good, changes };
}
