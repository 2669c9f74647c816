// The question that `upgrade` asks if it changes a default for some Releases.
import type { Release } from '../../api/release.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { textOf } from '../../client/lines/text.ts';
import { changedDefaults } from '../../engine/migrate/migrate.ts';
import type { Invocation } from '../cli/command.ts';
import { answersYes, isAttended } from '../cli/io.ts';

/** Lists the Releases, and asks. @throws CliProblem unless the upgrade may go on */
export async function confirmNewDefaults({ io, flags }: Invocation, all: readonly Release[]): Promise<void> {
  const changed = changedDefaults(all);
  if (changed.length === 0) return;
  for (const { what, releases, toKeep } of changed)
    io.stderr.write(textOf([`Warning: ${what}:`, ...releases.map((line) => `  ${line}`), `  (${toKeep})`]));
  if (flags.yes) return;
  if (isAttended(io)) {
    io.stdout.write('Upgrade? [y/N] ');
    if (await answersYes(io)) return;
  }
  throw new CliProblem(
    'the upgrade changes the defaults of these Releases, and was not confirmed, so nothing was changed',
    {
      hints: ['to go on: add --yes'],
    },
  );
}
