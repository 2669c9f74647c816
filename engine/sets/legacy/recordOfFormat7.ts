import { omit } from '../../objects/value.ts';
import { type Change, namesIn, type SetRecord } from '../record.ts';

type Earlier = Change &
  Partial<Record<'held' | 'failed' | 'joined' | 'hasDeferred' | 'isOvertaken' | 'keepsPause', unknown>>;

/** Formats 6 and 7 could hold a part of production. Now all of it is held then, which must move no Release. */
export function fromFormat7(record: SetRecord & { clusters?: string; expeditedBy?: string }): SetRecord {
  const changes = record.changes.map((one: Earlier): Change => {
    const change = omit(one, 'held', 'failed', 'joined', 'hasDeferred', 'isOvertaken', 'keepsPause');
    if (one.held === undefined) return change;
    if (one.goesBack === true) {
      const others = record.changes.filter(({ name, goesBack }) => name === one.name && goesBack !== true);
      return others.length === 0 ? change : { ...change, resumed: others.flatMap(namesIn) };
    }
    // A partial fix or revert was a commit, too.
    const hasNewer = one.hasNewer === true || one.why?.includes(' proves nothing for ') === true;
    return { ...change, hasNewer: hasNewer || undefined, ...(one.keepsPause === true && { isPaused: true }) };
  });
  return { ...omit(record, 'clusters', 'expeditedBy'), changes };
}
