import { clusterAt, clusterName } from '../../api/clusterRef.ts';
import { count } from '../../api/text.ts';
import { limitText } from '../../api/duration.ts';
import { stripVTControlCharacters } from 'node:util';
import { strandedVersion } from '../../api/version.ts';
import { defined } from '../../engine/objects/value.ts';
import { describe } from '../../api/object.ts';
import { type PodGroup, podGroupText } from '../../engine/pods/podGroups.ts';
import type { Advice } from '../../engine/summary/advice.ts';
import { STATES } from '../../engine/summary/listedState.ts';
import { field, headline, joinSections, type Page, paragraph, whatToDo } from '../../client/lines/page.ts';
import { remedyFactsOf, remedyFor, remedyForNoStatus } from '../../engine/summary/remedies.ts';
import { reasonOf } from '../../client/state/readiness.ts';
import { span } from '../../client/text/span.ts';
import { ageOf, printable } from '../../client/text/text.ts';
import { durationOf, observedData } from '../waves/page.ts';
import { timeOf } from '../../client/lines/waveTime.ts';
import { hookTable, strandedHookTable } from './hookTable.ts';
import { rolloutFields } from './rolloutFields.ts';
import { rolloutDeadline } from '../../client/lines/deadline.ts';
import {
  isMissing,
  nextStep,
  type WhyGate,
  type WhyObject,
  type WhyReport,
  SHOWN_OBJECTS,
} from '../../client/why/whyReport.ts';
import { isCausedBy } from '../../engine/summary/reasons.ts';
import { gateOutcome } from '../../client/why/limit.ts';
import { guardData, guardFields } from './guardFields.ts';

/** The output of `release why -o json`: like the page, but with all objects and exact times. */
export function whyData(report: WhyReport): Record<string, unknown> {
  const { release, readiness, standing, hooks, waves, gate, objects } = report;
  const { name, namespace } = release.metadata;
  const { status, reason, message, since } = readiness;
  return {
    namespace,
    name,
    ready: { status, reason, message, since },
    standing,
    ...defined({ cluster: clusterAt(release), login: release.status?.source?.login }),
    waves: {
      applied: waves.filter(({ startedAt }) => startedAt !== undefined).length,
      total: waves.length,
    },
    ...(gate === undefined ? {} : { gate: gateData(gate) }),
    ...(hooks.length === 0 ? {} : { hooks }),
    ...guardData(release),
    ...(strandedVersion(release.status) && { stranded: strandedVersion(release.status) }),
    ...(release.status?.unpruned && { unpruned: release.status.unpruned }),
    ...(report.warnings.length > 0 && { warnings: report.warnings }),
    objects: objects.map(objectData),
    remedies: remediesOf(report),
  };
}

function gateData({ wave, after, verdict, limitMs, onFailure }: WhyGate): Record<string, unknown> {
  return {
    wave,
    afterWave: after,
    failed: verdict.gate === 'failed',
    since: timeOf(verdict.since),
    until: timeOf(verdict.until),
    limit: durationOf(limitMs),
    ...(verdict.until === undefined ? {} : { onFailure }),
  };
}

function objectData(object: WhyObject): Record<string, unknown> {
  const { wave, pods, logs } = object;
  return {
    ...observedData(object),
    wave,
    pods,
    logs,
    nextStep: nextStep(object),
  };
}

/** The page of `release why`: what the Release is waiting for, the time limit, the state of the objects, and what to do. */
export function whyPage(report: WhyReport, page: Page): string[] {
  const { objects } = report;
  const more = objects.length - SHOWN_OBJECTS;
  const { login } = report.release.status?.source ?? {};
  return joinSections([
    [...verdict(report, page), ...details(report, page)],
    [
      ...field(page, 'Cluster', clusterName(report.release)),
      ...field(page, 'Login', login && `last fetched with the shared login ${login}`),
      ...rolloutFields(report.release, page),
      ...guardFields(report.release, page),
    ],
    report.warnings.flatMap((warning) =>
      warning.split(' – ').flatMap((line, at) => field(page, at === 0 ? 'Warning' : '', line, 'warn')),
    ),
    gateFacts(report, page),
    hookTable(report.hooks, page),
    strandedHookTable(report.release, page),
    objectsHeading(report),
    ...objects.slice(0, SHOWN_OBJECTS).map((object) => objectSection(object, page)),
    more > 0 ? [`and ${more} more: ${statusCommand(report)}`] : [],
    advice(report, page),
  ]);
}

/** The same state and sentence as on every other page. */
function verdict({ release, readiness, standing: { state, summary } }: WhyReport, page: Page): string[] {
  const { name, namespace = '' } = release.metadata;
  const { reason, since, tone } = readiness;
  const detail = reason === '-' ? '' : ` (${reason}, for ${ageOf(since, page.now)})`;
  return [
    ...headline(page, `Release ${name} in ${namespace}`, `: ${STATES[state].word}${detail}`, tone),
    ...paragraph(page, summary, ''),
  ];
}

/** The message of the Ready condition, unless the rollout or the objects below say the same in more detail. */
function details({ readiness, gate, objects }: WhyReport, page: Page): string[] {
  if (readiness.reason === 'RolledBack' || readiness.message === readiness.summary) return [];
  return gate !== undefined && objects.length > 0 ? [] : paragraph(page, readiness.message);
}

function gateFacts({ gate, release, waves }: WhyReport, page: Page): string[] {
  if (gate === undefined) return [];
  const { since, until } = gate.verdict;
  const now = page.now.getTime();
  const applied = waves.filter(({ startedAt }) => startedAt !== undefined).length;
  const deadline = until === undefined ? rolloutDeadline(release) : undefined;
  const otherwise = deadline === undefined ? '' : `; otherwise, at the deadline, ${deadline.outcome}`;
  return [
    ...field(page, 'Applied', `${applied} of ${count(waves.length, 'wave')}`),
    ...field(
      page,
      'Waiting',
      `for ${span(now - since)}, ${deadline === undefined ? untilText(gate, now) : 'until the deadline of the rollout'}`,
    ),
    ...field(
      page,
      until === undefined || now < until ? 'Then' : 'Now',
      gateOutcome(gate, release) + otherwise,
    ),
  ];
}

function untilText({ verdict: { until }, limitMs }: WhyGate, now: number): string {
  if (until === undefined || limitMs === undefined) return 'without a time limit of its own';
  const limit = limitText(limitMs);
  return now < until
    ? `${span(until - now)} left of ${limit}`
    : `the limit of ${limit} passed ${span(now - until)} ago`;
}

function objectsHeading({ release, objects, gate, waves }: WhyReport): string[] {
  if (objects.length === 0) return [];
  const total = waves.find(({ number }) => number === gate?.after)?.objects;
  const are = objects.length === 1 ? 'is' : 'are';
  const which =
    gate === undefined || total === undefined
      ? `${count(objects.length, 'object')}${release.status?.running === undefined ? '' : ' of the running version'}`
      : `${objects.length} of ${count(total, 'object')} of wave ${gate.after}`;
  const cluster = clusterName(release);
  if (cluster === undefined) return [`${which} ${are} not healthy:`];
  return [
    `${which} ${are} not healthy.`,
    `Run the commands below with the context of the Cluster ${printable(cluster)}:`,
  ];
}

const INDENT = '  ';
const DEEPER = '      ';

function objectSection(object: WhyObject, page: Page): string[] {
  const { key, health } = object;
  const tone = health?.state === 'Degraded' ? 'bad' : 'warn';
  const state =
    health === undefined
      ? 'not assessed yet'
      : `${health.state} for ${span(page.now.getTime() - health.since)}`;
  return [
    `${page.paint(printable(describe(key)), 'strong')}: ${page.paint(state, tone)}`,
    ...(health === undefined || health.message === '' ? [] : paragraph(page, health.message, INDENT)),
    ...podLines(object, page),
    ...logLines(object, page),
    ...(isMissing(object) ? [] : [`${INDENT}${printable(nextStep(object))}`]),
  ];
}

function podLines({ pods = [] }: WhyObject, page: Page): string[] {
  if ('unreadable' in pods) return paragraph(page, `its pods cannot be read: ${pods.unreadable}`, INDENT);
  return pods.flatMap((group) => [
    ...paragraph(page, podGroupText(group), INDENT),
    ...(saysMore(group) ? paragraph(page, group.message, DEEPER) : []),
  ]);
}

function saysMore({ message, severity }: PodGroup): boolean {
  return message !== '' && severity !== 'fine';
}

function logLines({ logs }: WhyObject, page: Page): string[] {
  if (logs === undefined) return [];
  const { pod, container, lines } = logs;
  if ('unreadable' in lines)
    return paragraph(page, `the log of ${container} in ${pod} cannot be read: ${lines.unreadable}`, INDENT);
  const heading = `last lines of ${container} in ${pod}:`;
  if (lines.every((line) => line === '')) return paragraph(page, `${heading} none`, INDENT);
  return [
    ...paragraph(page, heading, INDENT),
    ...lines.map((line) => `${DEEPER}${page.paint(printable(stripVTControlCharacters(line)), 'dim')}`),
  ];
}

/** Remedies are shown only if the objects above do not already come with a command, or if a rollback has not helped. */
function advice(report: WhyReport, page: Page): string[] {
  const { reason } = report.readiness;
  const isAboutHealth = isCausedBy(reason, 'Gate', 'Health', 'Assessment') || reason === 'WaitingForHook';
  const isExplained = report.objects.length > 0 && isAboutHealth;
  const { goesBackBy, failedJob } = remedyFactsOf(report.release);
  if (isExplained && goesBackBy !== 'Rollback' && failedJob === undefined) return [];
  return whatToDo(page, report.readiness.status, remediesOf(report));
}

/** The remedies of `release status`, without the command `release why` itself. */
function remediesOf({ readiness, release }: WhyReport): Advice {
  if (readiness.reason === '-') return remedyForNoStatus();
  return remedyFor(reasonOf(release), { ...remedyFactsOf(release), isShownByWhy: true });
}

function statusCommand({ release: { metadata } }: WhyReport): string {
  return `kubectl convoy release status ${metadata.name} -n ${metadata.namespace ?? ''} -o wide`;
}
