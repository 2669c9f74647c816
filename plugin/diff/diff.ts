import { count } from '../../api/text.ts';
import type { Command, Invocation } from '../cli/command.ts';
import { withErrorExitCode } from '../../client/base/explain.ts';
import { CliProblem, usageProblem } from '../../client/base/problem.ts';
import { type MissingRight, rightText } from '../../client/session/inventory.ts';
import { withSession } from '../../client/session/session.ts';
import { diffRelease } from '../../client/diff/diffRelease.ts';
import { printResult } from '../page/print.ts';
import { diffInput } from './input.ts';
import { Progress } from './progress.ts';
import { diffData, diffPage } from './page.ts';
import { differs, type DiffReport, isUnverified } from '../../client/diff/report.ts';
import { Discovery } from '../../kube/discovery/discovery.ts';
import { serverVersion } from '../../kube/serverVersion.ts';

/** `release diff NAME`: shows what a sync would change. Exits with 1 if it would change anything, like kubectl diff, and with 2 after an error. */
export const releaseDiff: Command = (call) => diff(call).catch(withErrorExitCode);

async function diff(invocation: Invocation): Promise<number> {
  const { flags, name = '', io } = invocation;
  refuseConflictingFlags(invocation);
  const progress = new Progress(io);
  const report = await withSession(flags, io.env, async (session) => {
    const discovery = new Discovery(session.transport);
    // A read that fails is reported by the step that needs it.
    void Promise.allSettled([discovery.all(), serverVersion(session.transport)]);
    const input = await diffInput(session, name, flags, io);
    return await diffRelease(session, input, progress.show, discovery).finally(() => progress.end());
  });
  await printResult(invocation, diffData(report), (page) => diffPage(report, page));
  if (isUnverified(report)) throw unverifiedProblem(report);
  return differs(report) ? 1 : 0;
}

function refuseConflictingFlags({ flags }: Invocation): void {
  if (flags.live && flags.filenames.length > 0)
    throw usageProblem('--live and -f cannot be used together', 'remove one of them');
  if (flags.to !== undefined && (flags.live || flags.filenames.length > 0))
    throw usageProblem(
      `--to and ${flags.live ? '--live' : '-f'} cannot be used together`,
      'remove one of them',
    );
  if (flags.output === 'name' || flags.output === 'wide')
    throw usageProblem(`--output ${flags.output}`, 'it takes table, json, yaml');
}

export function unverifiedProblem({ objects, gaps, missing }: DiffReport): CliProblem {
  const refused = objects.filter(({ action }) => action === 'refused').length;
  const unknown = objects.filter(({ action }) => action === 'unknown').length;
  const why = [
    ...(refused === 0 ? [] : [`${count(refused, 'object')} would be rejected: the reasons are above`]),
    ...(unknown === 0 ? [] : [`it is unknown what a sync would do with ${count(unknown, 'object')}`]),
    ...rightsText(missing),
    ...gaps,
  ];
  return new CliProblem(refused > 0 ? 'a sync would fail' : 'the diff is incomplete', {
    why,
    hints: hintsFor(refused, missing),
    exitCode: 2,
  });
}

function hintsFor(refused: number, missing: readonly MissingRight[]): string[] {
  return [
    ...(refused === 0 ? [] : ['correct the rejected objects: until then, a sync applies nothing']),
    ...(missing.length === 0
      ? []
      : ['ask for these rights: a dry run changes nothing, but still needs get, patch and create']),
  ];
}

function rightsText(missing: readonly MissingRight[]): string[] {
  const texts = [...new Set(missing.map(rightText))].sort();
  return texts.map((text) => `you may not ${text}`);
}
