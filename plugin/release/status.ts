import type { Command } from '../cli/command.ts';
import { textOf } from '../cli/io.ts';
import { isDataOutput, objectText } from '../cli/printObjects.ts';
import { usageProblem } from '../cli/problem.ts';
import { asShown } from '../session/controllers.ts';
import { getRelease } from '../session/get.ts';
import { readInventory } from '../session/inventory.ts';
import { withSession } from '../session/session.ts';
import { releasePage } from './statusPage.ts';

/** `release status NAME`: the status of a Release on one page. */
export const releaseStatus: Command = async (invocation) => {
  const { flags, name = '', io, paint, width } = invocation;
  const { output } = flags;
  if (flags.watch) {
    if (isDataOutput(output))
      throw usageProblem(`--watch does not support -o ${output}`, 'remove -o or --watch');
    return await (await import('./watchStatus.ts')).watchStatus(invocation);
  }
  const text = await withSession(flags, io.env, async (session) => {
    const stored = await getRelease(session, name);
    const [release] = await asShown(session, [stored] as const, io.stderr);
    if (isDataOutput(output)) return await objectText(stored, output);
    const inventory = await readInventory(session, release);
    return textOf(releasePage(release, { now: io.now(), width, paint, inventory, wide: output === 'wide' }));
  });
  io.stdout.write(text);
  return 0;
};
