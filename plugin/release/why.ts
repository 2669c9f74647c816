import { withSession } from '../../client/session/session.ts';
import { readWhy, type WhyRequest } from '../../client/why/readWhy.ts';
import type { Command, Invocation } from '../cli/command.ts';
import { textOf, warnTo } from '../cli/io.ts';
import { dataText, outputOf } from '../cli/printObjects.ts';
import { whyData, whyPage } from './whyPage.ts';

/** `release why NAME`: shows what a Release is waiting for, including the state of the pods of unhealthy objects. */
export const releaseWhy: Command = async (call) => {
  const { flags, name = '', io, paint, width } = call;
  const output = outputOf(flags, 'table', 'json', 'yaml');
  const report = await withSession(flags, io.env, (session) => readWhy(session, name, whyRequest(call)));
  io.stdout.write(
    output === 'table'
      ? textOf(whyPage(report, { now: io.now(), width, paint }))
      : await dataText(whyData(report), output),
  );
  return 0;
};

export function whyRequest({ flags, io }: Invocation): WhyRequest {
  return { logs: flags.logs, now: () => io.now(), warn: warnTo(io) };
}
