import { KubeError } from '../../kube/transport/errors.ts';
import type { Command, Invocation } from '../cli/command.ts';
import { textOf } from '../cli/io.ts';
import { dataText } from '../cli/printObjects.ts';
import { CliProblem, usageProblem } from '../cli/problem.ts';
import { readLogLines, readPods } from '../pods/readPods.ts';
import { asShown } from '../session/controllers.ts';
import { getRelease } from '../session/get.ts';
import { readInventory } from '../session/inventory.ts';
import { type Session, withSession } from '../session/session.ts';
import { TargetUnreachable, withTarget } from '../session/target.ts';
import { SHOWN_OBJECTS, whyData, whyPage } from './whyPage.ts';
import {
  failing,
  hasEnded,
  hasRun,
  type WhyLogs,
  type WhyObject,
  type WhyReport,
  whyReport,
} from './whyReport.ts';
import { type Hide, hidingFor } from '../pods/hiding.ts';

/** `release why NAME`: shows what a Release is waiting for, including the state of the pods of unhealthy objects. */
export const releaseWhy: Command = async ({ flags, name = '', io, paint, width }) => {
  const { output } = flags;
  if (output === 'name' || output === 'wide')
    throw usageProblem(`invalid value "${output}" for --output`, 'use one of: table, json, yaml');
  const report = await withSession(flags, io.env, (session) => readWhy(session, name, { flags, io }));
  io.stdout.write(
    output === 'table'
      ? textOf(whyPage(report, { now: io.now(), width, paint }))
      : await dataText(whyData(report), output),
  );
  return 0;
};

export async function readWhy(
  session: Session,
  name: string,
  { flags, io }: Pick<Invocation, 'flags' | 'io'>,
): Promise<WhyReport> {
  const [release] = await asShown(session, [await getRelease(session, name)] as const, io.stderr);
  const inventory = await readInventory(session, release);
  const report = whyReport(release, inventory, io.now());
  if (report.objects.length === 0) return report;
  const hide = await hidingFor(session, release);
  return await withTarget({ session, release }, { flags, env: io.env }, (target) =>
    withPods(target, report, { logs: flags.logs, hide }),
  ).catch((error: unknown) => {
    if (!(error instanceof CliProblem || error instanceof KubeError)) throw error;
    return withoutPods(report, error);
  });
}

interface Look {
  logs: boolean;
  hide: Hide;
}

/** Reads pods only for the objects that the page shows, because a Release may have thousands of unhealthy objects. */
export async function withPods(session: Session, report: WhyReport, options: Look): Promise<WhyReport> {
  const shown = await Promise.all(
    report.objects.slice(0, SHOWN_OBJECTS).map((object) => lookInto(session, object, options)),
  );
  return { ...report, objects: [...shown, ...report.objects.slice(SHOWN_OBJECTS)] };
}

/** The report is still useful if you cannot reach the cluster that the pods are on. */
function withoutPods(report: WhyReport, error: CliProblem | KubeError): WhyReport {
  const causes = [error.message, ...(error instanceof CliProblem ? error.why : [])];
  const unreadable =
    error instanceof TargetUnreachable
      ? `${causes.join(': ')} – use --target-context to select a context for it`
      : causes.join(': ');
  return { ...report, objects: report.objects.map((object) => ({ ...object, pods: { unreadable } })) };
}

async function lookInto(session: Session, object: WhyObject, { logs, hide }: Look): Promise<WhyObject> {
  const pods = await readPods(session, object.key);
  if (pods === undefined) return object;
  const found = {
    ...object,
    pods: 'unreadable' in pods ? pods : pods.map((group) => ({ ...group, message: hide(group.message) })),
  };
  const log = logs ? await readLog(session, found, hide) : undefined;
  return log === undefined ? found : { ...found, logs: log };
}

/** Reads the log of one failing container, if it has run. */
async function readLog(
  session: Session,
  { key, pods = [] }: WhyObject,
  hide: Hide,
): Promise<WhyLogs | undefined> {
  const group = 'unreadable' in pods ? undefined : failing(pods);
  const { pod, container } = group ?? {};
  if (group === undefined || pod === undefined || container === undefined || !hasRun(group)) return undefined;
  const at = { namespace: key.namespace, pod, container, previous: hasEnded(group) };
  const lines = await readLogLines(session, at);
  return { pod, container, lines: 'unreadable' in lines ? lines : lines.map(hide) };
}
