import type { Command, Invocation } from '../cli/command.ts';
import { withErrorExitCode } from '../../client/base/explain.ts';
import { warnTo } from '../cli/io.ts';
import { textOf } from '../../client/lines/text.ts';
import { outputOf } from '../cli/printObjects.ts';
import { dataText } from '../../client/lines/data.ts';
import { usageProblem } from '../../client/base/problem.ts';
import { getRelease } from '../../client/session/get.ts';
import { withSession } from '../../client/session/session.ts';
import { historyData, historyTable } from './pages.ts';
import { asShown } from '../../client/session/controllers.ts';
import { printable } from '../../client/text/text.ts';
import { readinessOf } from '../../client/state/readiness.ts';
import { orOnlyRelease } from '../release/onlyRelease.ts';

/** `release history [NAME] [show N | diff N M]`: lists the stored renders of a Release, shows one, or compares two. */
export const releaseHistory: Command = orOnlyRelease(async (invocation) => {
  const [word, first, second, ...more] = invocation.words;
  if (invocation.flags.showValues && word !== 'show')
    throw usageProblem('--show-values needs a version', 'add: show NUMBER');
  if (word === undefined) return await list(invocation);
  if (word === 'show' && first !== undefined && second === undefined) {
    const { showRender, showValues } = await import('./renders.ts');
    return await (invocation.flags.showValues ? showValues : showRender)(invocation, first);
  }
  if (word === 'diff' && first !== undefined && second !== undefined && more.length === 0) {
    const { diffRenders } = await import('./renders.ts');
    return await diffRenders(invocation, first, second).catch(withErrorExitCode);
  }
  const { name = '', words } = invocation;
  throw usageProblem(
    `unexpected arguments ${JSON.stringify(words.join(' '))} for release history ${name}`,
    `use: kubectl convoy release history ${name} [show N | diff N M]`,
  );
}, beginsWithWord);

async function list({ flags, io, name = '', paint, width }: Invocation): Promise<number> {
  const { headers } = flags;
  const output = outputOf(flags, 'table', 'wide', 'json', 'yaml');
  const release = await withSession(flags, io.env, (session) => getRelease(session, name));
  if (output === 'json' || output === 'yaml') {
    io.stdout.write(await dataText(historyData(release), output));
    return 0;
  }
  if (release.status?.local !== undefined) {
    const [shown] = await withSession(flags, io.env, (session) =>
      asShown(session, [release] as const, warnTo(io)),
    );
    io.stderr.write(`Now: ${printable(readinessOf(shown).summary)}\n`);
  }
  const wide = output === 'wide';
  const lines = historyTable(release, { now: io.now(), paint, width, headers, wide });
  if (lines.length > 0) io.stdout.write(textOf(lines));
  else io.stderr.write(`Release ${name} has no history: no version was completely applied yet.\n`);
  return 0;
}

/** A Release may be named show or diff, so the arguments after it decide. */
function beginsWithWord(args: readonly string[]): boolean {
  const [first, second = ''] = args;
  if (['show', 'diff'].includes(second)) return false;
  return (first === 'show' && args.length === 2) || (first === 'diff' && args.length === 3);
}
