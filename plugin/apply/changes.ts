// What `apply` says that it is about to do.
import { describe } from '../../api/object.ts';
import { count } from '../../api/text.ts';
import type { ObjectChange } from '../../client/diff/changes.ts';
import { printable } from '../../client/text/text.ts';

/** What cannot be undone comes last, where a long list ends. */
const LISTED = ['create', 'change', 'unknown', 'leave', 'take over', 'prune'] as const;

export function changeLines(changes: readonly ObjectChange[]): string[] {
  const listed = LISTED.flatMap((verb) => changes.filter(({ action }) => action === verb));
  const width = listed.reduce((most, { action }) => Math.max(most, action.length), 'create'.length);
  const lines = listed.map(
    ({ action, key, remark }) =>
      `  ${action.padEnd(width)} ${printable(describe(key) + (remark === undefined ? '' : ` (${remark})`))}`,
  );
  const unchanged = changes.length - listed.length;
  return [...lines, ...(unchanged === 0 ? [] : [`  ${count(unchanged, 'object')} unchanged`])];
}
