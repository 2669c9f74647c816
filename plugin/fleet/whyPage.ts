import { UNEXPECTED_ERROR } from '../../api/conditions.ts';
import type { FleetRollout, FleetRolloutStatus } from '../../api/fleet/rollout.ts';
import { count } from '../../api/text.ts';
import { type Signal, signalsOf } from '../../engine/fleet/evidence/signals.ts';
import { remedyForError } from '../../engine/summary/remedies.ts';
import { field, headline, type Page, paragraph } from '../page/page.ts';
import { endText, leftBehind, leftOutText } from './statusPage.ts';
import { ageOf } from '../../client/text/text.ts';
import { type FleetState, type Causes, MAX_NAMED } from '../../client/fleet/read.ts';
import { fleetCondition } from './table.ts';

/** The page of `fleet why`: what the Fleet waits for, and the commands that help. */
export function whyPage(state: FleetState & { causes: Causes }, page: Page): string[] {
  const { fleet, rollout } = state;
  const { name, namespace = '' } = fleet.metadata;
  const subject = `Fleet ${name} in ${namespace}`;
  const ready = fleetCondition(fleet, 'Ready');
  const signals = signalsOf(fleet.spec);
  if (ready?.status !== 'True' || rollout?.status === undefined)
    return [
      ...headline(page, subject, ` waits: ${ready?.message ?? 'the controller has not seen it yet'}`, 'bad'),
      ...(ready?.reason === UNEXPECTED_ERROR ? remedyForError() : []).flatMap((line) =>
        paragraph(page, line),
      ),
    ];
  const { state: phase, late = [] } = rollout.status;
  const out = leftOutText(fleet.status ?? {});
  const leftOut = out === '' ? [] : field(page, 'Left out', out);
  const withCause = (member: string, text: string): string[] => [
    ...paragraph(page, text, ''),
    ...(state.causes.get(member) ?? []).flatMap((line) =>
      paragraph(line.startsWith('kubectl') ? { ...page, width: Infinity } : page, line, '  '),
    ),
  ];
  const converged = fleetCondition(fleet, 'Converged');
  if (converged?.reason === 'Diverged')
    return [
      ...headline(page, subject, ` has completed ${rollout.spec.version}, but ${converged.message}`, 'warn'),
      ...leftOut,
    ];
  const isOver = phase !== 'Running' && phase !== 'Paused';
  const { hold } = fleet.status ?? {};
  if (isOver && hold !== undefined)
    return [
      ...headline(page, subject, ` is held at ${hold.version}: ${hold.declared} is not rolled out`, 'warn'),
      ...leftOut,
      ...field(page, 'Then', 'the hold ends when another version is declared'),
      ...field(
        { ...page, width: Infinity },
        'Try again',
        `kubectl convoy fleet clear-hold ${name} -n ${namespace} --reason "…"`,
      ),
    ];
  const behind = leftBehind(state);
  if (isOver)
    return [
      ...headline(
        page,
        subject,
        phase === 'Aborted'
          ? ` is stopped: ${rollout.metadata.name} is Aborted, and its members keep what they have`
          : ` waits for nothing: ${rollout.metadata.name} is ${phase ?? 'not started'}`,
        phase === 'Completed' && behind === '' ? 'good' : 'warn',
      ),
      ...(behind === '' ? [] : field(page, 'Left behind', behind)),
      ...leftOut,
      ...commands(state, rollout, page),
    ];
  return [
    ...verdict(subject, rollout.status, page),
    ...(rollout.status.failing ?? [])
      .slice(0, MAX_NAMED)
      .flatMap((one) => withCause(one.member, failingText(one, signals))),
    ...late.flatMap((one) => withCause(one.member, lateText(one))),
    ...leftOut,
    ...field(page, 'Then', nextText(rollout)),
    ...commands(state, rollout, page),
  ];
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
    ` waits for ${ageOf(waiting?.since, page.now)}: ${waiting?.message ?? `wave ${wave} begins`}${endText(waiting, page.now)}`,
  );
}

type Failing = NonNullable<FleetRolloutStatus['failing']>[number];

export function failingText(
  { member, region, signal, value, baseline, why }: Failing,
  signals: readonly Signal[],
): string {
  const rule = signals.find(({ name }) => name === signal)?.rule;
  const place = region === undefined ? member : `${member} in ${region}`;
  if (why !== undefined) return `${place}: ${why}`;
  if (signal === 'version' && rule === undefined) return `${place}: it does not run the version any more`;
  if (signal === 'healthy' && value === 0 && rule === 'it must be healthy')
    return `${place}: it is not healthy`;
  if (value === undefined)
    return rule === undefined
      ? `${place}: it has not reported in time`
      : `${place}: there is no data for ${signal}`;
  const before = baseline === undefined ? '' : `, was ${baseline} before the update`;
  const shown = Math.abs(value) === Number.MAX_VALUE ? 'is infinite' : value;
  return `${place}: ${signal} ${shown}${before}; ${rule ?? 'it must pass again'}`;
}

export function lateText({
  member,
  region,
  why,
  detail,
}: NonNullable<FleetRolloutStatus['late']>[number]): string {
  return `${region === undefined ? member : `${member} in ${region}`}: ${why}${detail === undefined ? '' : `: ${detail}`}`;
}

export function nextText({ spec, status = {} }: FleetRollout): string {
  const { wave = 0, mode, state } = status;
  if (state === 'Paused') return 'no other member is updated until you resume, and nothing is rolled back';
  const [current, next] = [
    spec.waves[wave],
    spec.waves.find(({ number, members }) => number > wave && members > 0),
  ];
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
  const { name, namespace = '' } = fleet.metadata;
  const { currentVersion } = fleet.status ?? {};
  const command = (verb: string): string => `kubectl convoy fleet ${verb} -n ${namespace} --reason "…"`;
  const wide = { ...page, width: Infinity };
  const back =
    currentVersion === undefined || currentVersion === rollout.spec.version
      ? []
      : field(
          wide,
          rollout.spec.completedBefore ? 'Give up' : 'Go back',
          command(`set-version ${name} ${currentVersion} --expedite`),
        );
  if (rollout.status?.state !== 'Paused') return rollout.status?.state === 'Aborted' ? back : [];
  return [
    ...field(
      wide,
      rollout.status.pause?.signal === 'Downgrade' ? 'Downgrade' : 'Try again',
      command(`resume ${name}`),
    ),
    ...(rollout.spec.completedBefore ? field(wide, 'Update all', command(`expedite ${name}`)) : []),
    ...back,
  ];
}
