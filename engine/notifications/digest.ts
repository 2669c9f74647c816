// One message for many Releases that share a cause (docs/reference/policies.md, "Notifications").
//
// Example: Git is down, and 30 Releases fail. The first failure is sent at once. Five minutes later, one message lists the other 29. If Git
// is back by then, that message lists all 30 as recovered.
import type { Message } from '../../api/notifications.ts';
import { count, firstLines } from '../../api/text.ts';
import { isWanted } from './messages.ts';

/** After a message about a shared cause, the next one waits so long (ms). */
export const DIGEST_MS = 5 * 60_000;

/** The text names so many Releases of each list. The fields have all. */
const NAMED = 50;

/** What has happened since the last message: the latest event of each Release, by its key. */
export type News = ReadonlyMap<string, string>;

/** @returns undefined if the receiver wants none of the events */
export function digestMessage(
  { policy, reason }: { policy: string; reason: string },
  news: News,
  receiver: { events?: readonly string[] },
): Message | undefined {
  const releasesWith = (event: string): string[] =>
    isWanted(receiver, { event }) ? [...news].flatMap(([key, its]) => (its === event ? key : [])).sort() : [];
  const [failed, recovered] = [releasesWith('Failed'), releasesWith('Recovered')];
  if (failed.length + recovered.length === 0) return undefined;

  const linesOf = (keys: readonly string[], what: string): string[] =>
    keys.length === 0
      ? []
      : [`${what} (${count(keys.length, 'Release')}): ${firstLines(keys, NAMED).join(', ')}`];
  const text = [
    `ReleasePolicy ${policy}: since the last message about ${reason}`,
    ...linesOf(failed, 'Failed'),
    ...linesOf(recovered, 'Recovered'),
    ...(failed.length > 0 ? ['For the state now:', 'kubectl convoy release get -A'] : []),
  ].join('\n');
  return {
    event: failed.length > 0 ? 'Failed' : 'Recovered',
    text,
    fields: { policy, reason, failed, recovered, text },
  };
}
