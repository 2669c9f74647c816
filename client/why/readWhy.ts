import { isOwnedByAnother } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import { redactionForPod } from '../../apply/live/podSecrets.ts';
import { leftNamespaceText } from '../../engine/status/warnings.ts';
import { NAMESPACES } from '../../kube/resource.ts';
import { isForbidden, isNotFound, KubeError, unless, unlessGone } from '../../kube/transport/errors.ts';
import { CliProblem, type Warn } from '../base/problem.ts';
import { readLogLines, readPods } from '../pods/readPods.ts';
import { asShown } from '../session/controllers.ts';
import { getRelease } from '../session/get.ts';
import { readInventory } from '../session/inventory.ts';
import type { Session } from '../session/session.ts';
import { TargetUnreachable, withTarget } from '../session/target.ts';
import {
  failing,
  hasEnded,
  hasRun,
  type WhyLogs,
  type WhyObject,
  type WhyReport,
  whyReport,
  SHOWN_OBJECTS,
} from './whyReport.ts';
import { type Hide, hidingFor } from '../pods/hiding.ts';
import { SET_LABEL } from '../../api/annotations.ts';
import { RESOURCES } from '../../api/group.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { statesBeside } from '../state/states.ts';

export interface WhyRequest {
  /** Also read the log of a failing container. */
  logs: boolean;
  now: () => Date;
  warn: Warn;
}

/** What a Release is waiting for, with the state of the pods of unhealthy objects. */
export async function readWhy(
  session: Session,
  name: string,
  { logs, now, warn }: WhyRequest,
): Promise<WhyReport> {
  const stored = await getRelease(session, name);
  const [[release], inventory, warnings, sets] = await Promise.all([
    asShown(session, [stored] as const, warn),
    readInventory(session, stored),
    warningsOf(session, stored),
    setsOf(session, stored),
  ]);
  const report = { ...whyReport(release, inventory, now()), standing: statesBeside(sets)(release), warnings };
  if (report.objects.length === 0) return report;
  const hide = await hidingFor(session, release);
  return await withTarget(session, release, (target) => withPods(target, report, { logs, hide })).catch(
    (error: unknown) => {
      if (!(error instanceof CliProblem || error instanceof KubeError)) throw error;
      return withoutPods(report, error);
    },
  );
}

/** The set that has generated it, if you may read that. */
async function setsOf({ client, namespace }: Session, { metadata }: Release): Promise<ReleaseSet[]> {
  const name = metadata.labels?.[SET_LABEL];
  if (name === undefined) return [];
  const set = await client
    .get<ReleaseSet>(RESOURCES.ReleaseSet, { namespace, name })
    .catch(unless(isNotFound, isForbidden));
  return set === undefined ? [] : [set];
}

/** See `WhyReport.warnings`. */
export async function warningsOf(session: Session, release: Release): Promise<string[]> {
  const { leftData } = release.status ?? {};
  return [
    ...(await leftNamespaces(session, release)),
    ...(leftData === undefined ? [] : await (await import('./leftData.ts')).leftDataLines(session, leftData)),
  ];
}

/** No watch tells the controller when a Namespace that it has left is deleted or adopted. If you may not read one, it is named all the same. */
async function leftNamespaces(session: Session, release: Release): Promise<string[]> {
  const { leftNamespaces: left = [] } = release.status ?? {};
  if (left.length === 0) return [];
  const existing = await withTarget(session, release, async ({ client }) => {
    const live = await Promise.all(
      left.map(({ name }) => client.get(NAMESPACES, { name }).catch(unlessGone)),
    );
    const uids = live
      .filter((one) => one !== undefined)
      .filter((one) => one.metadata.deletionTimestamp === undefined && !isOwnedByAnother(one, release))
      .map(({ metadata }) => metadata.uid);
    return left.filter(({ uid }) => uids.includes(uid));
  }).catch((error: unknown) => {
    if (!(error instanceof CliProblem || error instanceof KubeError)) throw error;
    return left;
  });
  return existing.map(leftNamespaceText);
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
  if ('unreadable' in pods) return { ...object, pods };
  const worst = failing(pods);
  // A container that has run may quote any Secret that its pod reads.
  const ofPod =
    worst !== undefined && hasRun(worst)
      ? await redactionForPod(session.client, { namespace: object.key.namespace, name: worst.pod })
      : undefined;
  const hideAll: Hide = (text) => ofPod?.applyToLog(hide(text)) ?? hide(text);
  const found = { ...object, pods: pods.map((group) => ({ ...group, message: hideAll(group.message) })) };
  const log = logs ? await readLog(session, found, hideAll) : undefined;
  return log === undefined ? found : { ...found, logs: log };
}

/** Reads the log of one failing container, if it has run. */
export async function readLog(
  session: Session,
  { key, pods = [] }: Pick<WhyObject, 'key' | 'pods'>,
  hide: Hide,
): Promise<WhyLogs | undefined> {
  const group = 'unreadable' in pods ? undefined : failing(pods);
  const { pod, container } = group ?? {};
  if (group === undefined || pod === undefined || container === undefined || !hasRun(group)) return undefined;
  const at = { namespace: key.namespace, pod, container, previous: hasEnded(group) };
  const lines = await readLogLines(session, at);
  return { pod, container, lines: 'unreadable' in lines ? lines : lines.map(hide) };
}
