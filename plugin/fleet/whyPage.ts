import { UNEXPECTED_ERROR } from '../../api/conditions.ts';
import type { FleetRollout, FleetRolloutStatus } from '../../api/fleet/rollout.ts';
import type { Release } from '../../api/release.ts';
import { type Signal, signalsOf } from '../../engine/fleet/signals.ts';
import { remedyForError } from '../../engine/summary/remedies.ts';
import { count, field, headline, joinSections, type Page, paragraph } from '../page/page.ts';
import { readinessOf } from '../state/readiness.ts';
import { ageOf } from '../text/text.ts';
import type { FleetState } from './read.ts';
import { conditionOf } from './table.ts';

/** Members that are named; the others are counted. */
export const MAX_NAMED = 5;

/** The page of `fleet why`: what the Fleet waits for, and the commands that help. */
export function whyPage(state: FleetState, late: readonly Release[], page: Page): string[] {
  const { fleet, rollout } = state;
  const { name, namespace = '' } = fleet.metadata;
  const subject = `Fleet ${name} in ${namespace}`;
  const ready = conditionOf(fleet, 'Ready');
  const signals = signalsOf(fleet.spec);
  if (ready?.status !== 'True' || rollout?.status === undefined)
    return [
      ...headline(page, subject, ` waits: ${ready?.message ?? 'the controller has not seen it yet'}`, 'bad'),
      ...(ready?.reason === UNEXPECTED_ERROR ? remedyForError() : []).flatMap((line) =>
        paragraph(page, line),
      ),
    ];
  const { state: phase } = rollout.status;
  if (phase !== 'Running' && phase !== 'Paused')
    return headline(
      page,
      subject,
      ` waits for nothing: ${rollout.metadata.name} is ${phase ?? 'not started'}`,
      'good',
    );
  return joinSections([
    [
      ...verdict(subject, rollout.status, page),
      ...(rollout.status.failing ?? [])
        .slice(0, MAX_NAMED)
        .flatMap((one) => paragraph(page, failingText(one, signals), '')),
      ...late.flatMap((release) => paragraph(page, lateText(release, rollout, page), '')),
      ...field(page, 'Then', nextText(rollout)),
      ...commands(state, rollout, page),
    ],
  ]);
}

function verdict(
  subject: string,
  { state, pause, waiting, wave = 0 }: FleetRolloutStatus,
  page: Page,
): string[] {
  if (state === 'Paused')
    return [
      ...headline(
        page,
        subject,
        ` waits for a decision: wave ${pause?.wave ?? wave} is paused for ${ageOf(pause?.at, page.now)}`,
        'bad',
      ),
      ...paragraph(page, pause?.message ?? '', ''),
    ];
  return headline(
    page,
    subject,
    ` waits for ${ageOf(waiting?.since, page.now)}: ${waiting?.message ?? `wave ${wave} begins`}`,
  );
}

type Failing = NonNullable<FleetRolloutStatus['failing']>[number];

export function failingText(
  { member, region, signal, value, baseline }: Failing,
  signals: readonly Signal[],
): string {
  const rule = signals.find(({ name }) => name === signal)?.rule;
  const place = region === undefined ? member : `${member} in ${region}`;
  if (value === undefined)
    return rule === undefined
      ? `${place}: it has not reported in time`
      : `${place}: there is no data for ${signal}`;
  const before = baseline === undefined ? '' : `, was ${baseline} before the update`;
  return `${place}: ${signal} ${value}${before}; ${rule ?? 'it must pass again'}`;
}

function lateText(release: Release, { spec }: FleetRollout, { now }: Page): string {
  const { namespace = '', name, labels = {} } = release.metadata;
  const region = labels['topology.kubernetes.io/region'];
  const place = region === undefined ? `${namespace}/${name}` : `${namespace}/${name} in ${region}`;
  const { message, since } = readinessOf(release);
  const time = since === undefined ? '' : ` for ${ageOf(since, now)}`;
  return `${place}: does not run ${spec.version} yet${time}: ${message}`;
}

export function nextText({ spec, status = {} }: FleetRollout): string {
  const { wave = 0, mode, state } = status;
  if (state === 'Paused') return 'no other member is updated until you resume, and nothing is rolled back';
  const [current, next] = [spec.waves[wave], spec.waves[wave + 1]];
  if (mode === 'Expedited') return 'the rollout is complete when all members run the version and are ready';
  if (next === undefined || current === undefined)
    return `the rollout is complete when wave ${wave} has held for ${current?.soak ?? '0s'}`;
  const rest =
    mode === 'CanaryFirst'
      ? 'all other members start'
      : `wave ${next.number} (${count(next.members, 'member')}) starts`;
  return `${rest} when wave ${wave} has held for ${current.soak}`;
}

function commands({ fleet }: FleetState, rollout: FleetRollout, page: Page): string[] {
  if (rollout.status?.state !== 'Paused') return [];
  const { name, namespace = '' } = fleet.metadata;
  const { currentVersion } = fleet.status ?? {};
  const command = (verb: string): string => `kubectl convoy fleet ${verb} -n ${namespace} --reason "…"`;
  const wide = { ...page, width: Infinity };
  return [
    ...field(wide, 'Try again', command(`resume ${name}`)),
    ...(currentVersion === undefined || currentVersion === rollout.spec.version
      ? []
      : field(wide, 'Go back', command(`set-version ${name} ${currentVersion} --expedite`))),
  ];
}
