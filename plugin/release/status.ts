import type { Command } from '../cli/command.ts';
import { warnTo } from '../cli/io.ts';
import { textOf } from '../../client/lines/text.ts';
import { isDataOutput, objectText } from '../cli/printObjects.ts';
import { usageProblem } from '../../client/base/problem.ts';
import { asShown } from '../../client/session/controllers.ts';
import { getRelease } from '../../client/session/get.ts';
import { readInventory } from '../../client/session/inventory.ts';
import { withSession } from '../../client/session/session.ts';
import { releasePage } from './statusPage.ts';
import { orOnlyRelease } from './onlyRelease.ts';

/** `release status [NAME]`: the status of a Release on one page. */
export const releaseStatus: Command = orOnlyRelease(async (invocation) => {
  const { flags, name = '', io, paint, width } = invocation;
  const { output } = flags;
  if (flags.watch) {
    if (isDataOutput(output))
      throw usageProblem(`--watch does not support -o ${output}`, 'remove -o or --watch');
    return await (await import('./watchStatus.ts')).watchStatus(invocation);
  }
  const text = await withSession(flags, io.env, async (session) => {
    const stored = await getRelease(session, name);
    const [release] = await asShown(session, [stored] as const, warnTo(io));
    if (isDataOutput(output)) return await objectText(stored, output);
    const inventory = await readInventory(session, release);
    return textOf(releasePage(release, { now: io.now(), width, paint, inventory, wide: output === 'wide' }));
  });
  io.stdout.write(text);
  return 0;
});
