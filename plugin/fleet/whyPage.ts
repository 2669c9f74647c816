import { UNEXPECTED_ERROR } from '../../api/conditions.ts';
import type { FleetRollout, FleetRolloutStatus } from '../../api/fleet/rollout.ts';
import { signalsOf } from '../../engine/fleet/evidence/signals.ts';
import { remedyForError } from '../../engine/summary/remedies.ts';
import { field, headline, type Page, paragraph } from '../../client/lines/page.ts';
import { endText, leftBehind, leftOutText } from './statusPage.ts';
import { ageOf } from '../../client/text/text.ts';
import { type FleetState, type Causes, MAX_NAMED } from '../../client/fleet/read.ts';
import { fleetCondition } from './table.ts';
import { failingText, lateText, nextText } from '../../client/lines/fleetWhy.ts';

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
