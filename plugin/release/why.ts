import { withSession } from '../../client/session/session.ts';
import { readWhy, type WhyRequest } from '../../client/why/readWhy.ts';
import type { Command, Invocation } from '../cli/command.ts';
import { warnTo } from '../cli/io.ts';
import { outputOf } from '../cli/printObjects.ts';
import { printResult } from '../page/print.ts';
import { whyData, whyPage } from './whyPage.ts';
import { orOnlyRelease } from './onlyRelease.ts';

/** `release why [NAME]`: shows what a Release is waiting for, including the state of the pods of unhealthy objects. */
export const releaseWhy: Command = orOnlyRelease(async (call) => {
  const { flags, name = '', io } = call;
  outputOf(flags, 'table', 'json', 'yaml');
  const report = await withSession(flags, io.env, (session) => readWhy(session, name, whyRequest(call)));
  await printResult(call, whyData(report), (page) => whyPage(report, page));
  return 0;
});

export function whyRequest({ flags, io }: Invocation): WhyRequest {
  return { logs: flags.logs, now: () => io.now(), warn: warnTo(io) };
}
