// What `apply` says that it is about to do.
import { describe } from '../../api/object.ts';
import { count } from '../../api/text.ts';
import { CliProblem } from '../../client/base/problem.ts';
import type { ObjectChange } from '../../client/diff/changes.ts';
import { printable } from '../../client/text/text.ts';
import { mayHoldData } from '../../engine/plan/deletion.ts';
import type { Invocation } from '../cli/command.ts';
import { firstLine } from '../cli/io.ts';
import { textOf } from '../../client/lines/text.ts';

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

/** In a terminal, asks before objects with data are pruned. @throws CliProblem if the answer is no */
export async function confirmPrunes(
  { io, flags }: Invocation,
  changes: readonly ObjectChange[],
): Promise<void> {
  const withData = changes.filter(({ key, mayGo = false }) => mayGo && mayHoldData(key));
  // Some CI systems give their jobs a terminal at which nobody sits.
  if (
    withData.length === 0 ||
    flags.yes ||
    !io.stdout.isTTY ||
    io.hasKeyboard?.() !== true ||
    (io.env['CI'] ?? '') !== ''
  )
    return;
  io.stdout.write(
    textOf([
      `This prunes ${count(withData.length, 'object')} that may hold data:`,
      ...withData.map(({ key }) => `  ${printable(describe(key))}`),
    ]),
  );
  io.stdout.write('Continue? [y/N] ');
  if (!/^y(?:es)?$/i.test((await firstLine(io.stdin)).trim()))
    throw new CliProblem('nothing was changed', { hints: ['answer y, or add --yes'] });
}
