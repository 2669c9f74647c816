import type { Release } from '../../api/release.ts';
import { asGenerated, digestOf } from '../revisions/revision.ts';
import { type Change, digestsOf, isSameContent, type Ledger } from './record.ts';
import { nameOf, outcomeOf, type SetFacts } from './situation.ts';
import { fromFleet } from './fromFleet.ts';

/** The stored record. A set without one makes it from what exists: its Releases, and its Fleet. */
export function openLedger(facts: SetFacts): Ledger {
  const { revisions, fleet, record, actions = [] } = facts;
  const good = record && revisions.get(record.good)?.releases;
  // A set whose generators gave nothing so far is still new.
  if (record !== undefined && (good?.size !== 0 || record.changes.length > 0))
    return { ...record, good: good ?? fromReleases(facts).good };
  const seen = actions.flatMap(({ metadata, status }) =>
    status?.result === undefined ? [] : (metadata.uid ?? ''),
  );
  const ledger = { plans: [], newcomers: [], removed: [], seen, ...record, ...fromReleases(facts) };
  const declared = record === undefined ? revisions.get(fleet?.spec.version ?? '') : undefined;
  return fleet === undefined || declared === undefined
    ? ledger
    : fromFleet(facts, { fleet, declared }, ledger);
}

/**
 * If some Releases of an application lack the latest content, a former set may have stopped it, so it is not good anywhere. Each other
 * application is installed.
 */
function fromReleases({ applications, live }: SetFacts): Pick<Ledger, 'good' | 'changes'> {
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
