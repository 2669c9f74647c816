import type { Command } from '../cli/command.ts';
import { warnTo } from '../cli/io.ts';
import { outputOf } from '../cli/printObjects.ts';
import { dataText } from '../../client/lines/data.ts';
import { usageProblem } from '../../client/base/problem.ts';
import { asShown } from '../../client/session/controllers.ts';
import { whileConnected } from '../cli/connected.ts';
import { askSync } from './askSync.ts';
import { askedData } from './asked.ts';
import { askedText } from '../../client/lines/asked.ts';
import { orOnlyRelease } from './onlyRelease.ts';

/** `release sync [NAME]`: requests a sync, and with --wait waits for its result. */
export const releaseSync: Command = orOnlyRelease(async (invocation) => {
  const { flags, io } = invocation;
  if (flags.timeoutMs !== undefined && !flags.wait)
    throw usageProblem('--timeout requires --wait', 'add --wait');
  const output = outputOf(flags, 'table', 'json', 'yaml');
  if (flags.wait) {
    const { followSync } = await import('./followSync.ts');
    return await followSync(invocation);
  }
  return await whileConnected(invocation, async (session, interrupted) => {
    const made = await askSync(invocation, session, interrupted);
    const [release] = await asShown(session, [made.release] as const, warnTo(io));
    const asked = { ...made, release };
    io.stdout.write(output === 'table' ? askedText(asked) : await dataText(askedData(asked), output));
    return 0;
  });
}, beginsWithSecret);

function beginsWithSecret([first = '']: readonly string[]): boolean {
  return /^secrets?\//i.test(first);
}
