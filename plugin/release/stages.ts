import { usageProblem } from '../../client/base/problem.ts';
import { withSession } from '../../client/session/session.ts';
import { followStages, readStages } from '../../client/stages/read.ts';
import { stagesReport } from '../../client/stages/report.ts';
import type { Command, Invocation } from '../cli/command.ts';
import { whileConnected } from '../cli/connected.ts';
import { warnTo } from '../cli/io.ts';
import { outputOf } from '../cli/printObjects.ts';
import { printResult } from '../page/print.ts';
import { showProgress } from '../page/progress.ts';
import { orOnlyRelease } from './onlyRelease.ts';
import { stageLines, stagesPage } from './stagesPage.ts';
/** `release stages [NAME]`: shows which revision runs and waits in a Release and in the stages before it. */
export const releaseStages: Command = orOnlyRelease(async (call) => {
  const { flags, name = '', io } = call;
  const output = outputOf(flags, 'table', 'json', 'yaml');
  if (flags.watch) {
    if (output !== 'table')
      throw usageProblem(`--watch does not support -o ${output}`, 'remove -o or --watch');
    return await watchStages(call, name);
  }
  const report = stagesReport(await withSession(flags, io.env, (session) => readStages(session, name)));
  await printResult(call, report, (page) => stagesPage(report, page));
  return 0;
});

async function watchStages(call: Invocation, name: string): Promise<number> {
  return await whileConnected(call, async (session, signal) => {
    await followStages(session, name, { signal, warn: warnTo(call.io) }, (look, changed) =>
      showProgress(call, {
        changed,
        look: async () => stagesReport(await look()),
        frame: stagesPage,
        lines: stageLines,
        isOver: ({ stages }) => stages.at(-1)?.problem === 'missing',
      }),
    );
    return 0;
  });
}
