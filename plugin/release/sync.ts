import type { Command, Invocation } from '../cli/command.ts';
import { dataText } from '../cli/printObjects.ts';
import { usageProblem } from '../cli/problem.ts';
import { asShown } from '../session/controllers.ts';
import { withSession } from '../session/session.ts';
import { askedData, askedText, requestSync, wishOf } from './requestSync.ts';

/** `release sync NAME`: requests a sync, and with --wait waits for its result. */
export const releaseSync: Command = async (invocation) => {
  const { flags, name = '', io } = invocation;
  rejectConflictingFlags(invocation);
  if (flags.wait) {
    const { followSync } = await import('./followSync.ts');
    return await followSync(invocation);
  }
  const wish = wishOf(flags);
  const asked = await withSession(flags, io.env, async (session) => {
    const made = await requestSync(session, name, wish);
    const [release] = await asShown(session, [made.release] as const, io.stderr);
    return { ...made, release };
  });
  const { output } = flags;
  if (output === 'json' || output === 'yaml') io.stdout.write(await dataText(askedData(asked), output));
  else io.stdout.write(askedText(asked));
  return 0;
};

function rejectConflictingFlags({ flags }: Invocation): void {
  if (flags.timeoutMs !== undefined && !flags.wait)
    throw usageProblem('--timeout requires --wait', 'add --wait');
  if (flags.output === 'name' || flags.output === 'wide')
    throw usageProblem(`invalid value "${flags.output}" for --output`, 'use one of: table, json, yaml');
}
