// What `fleet why` says about a rollout that has ended, and the commands that lead on or back.
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import { field, headline, type Page, paragraph } from '../../client/lines/page.ts';
import { leftBehind } from './statusPage.ts';
import type { FleetState } from '../../client/fleet/read.ts';
import { fleetCondition } from './table.ts';
import { count, shellWord } from '../../api/text.ts';
import { isLater } from '../../engine/fleet/state/versions.ts';
import { storeKey } from '../../api/object.ts';
import { isOutage } from '../../engine/fleet/state/outage.ts';
import { versionName } from '../../engine/fleet/state/versionName.ts';

export function ending(
  subject: string,
  state: FleetState,
  { metadata, spec, status }: FleetRollout,
  page: Page,
): string[] {
  const { hold } = state.fleet.status ?? {};
  if (status?.state === 'Aborted')
    return headline(
      page,
      subject,
      ` is stopped: ${metadata.name} is Aborted, and its members keep what they have`,
      'warn',
    );
  const down = downIn(state);
  if (down > 0)
    return [
      ...headline(
        page,
        subject,
        ` has completed ${versionName(state.fleet, spec.version)}, but ${count(down, 'member')} ${down === 1 ? 'is' : 'are'} not ready`,
        'bad',
      ),
      ...paragraph(page, fleetCondition(state.fleet, 'Converged')?.message ?? '', ''),
    ];
  if (hold !== undefined && !isAhead(hold))
    return headline(
      page,
      subject,
      ` is held at ${versionName(state.fleet, hold.version)}: ${versionName(state.fleet, hold.declared)} is not rolled out`,
      'warn',
    );
  const isClear = status?.state === 'Completed' && leftBehind(state) === '';
  return headline(
    page,
    subject,
    ` waits for nothing: ${metadata.name} is ${status?.state ?? 'not started'}`,
    isClear ? 'good' : 'warn',
  );
}

function downIn({ fleet }: FleetState): number {
  const { total = 0, skipped = 0, ready = 0 } = fleet.status?.members ?? {};
  // A member without a health check is never counted as ready.
  return fleet.status?.exceptions?.includes('NotReady') === true ? total - skipped - ready : 0;
}

/** `set-version` has moved on from the spec, so that the end of the hold would be a downgrade. */
function isAhead({ version, declared }: Record<'version' | 'declared', string>): boolean {
  return isLater(version, declared);
}

export function holdLines(state: FleetState, page: Page): string[] {
  const { hold } = state.fleet.status ?? {};
  if (hold === undefined) return [];
  if (isAhead(hold) || state.rollout?.status?.state === 'Aborted')
    return field(page, 'Held', `the spec declares ${hold.declared}, which is not rolled out`);
  return [
    ...field(page, 'Then', 'the hold ends when another version is declared'),
    ...command(state, page, 'Try again', `clear-hold ${state.fleet.metadata.name}`),
  ];
}

function command({ fleet }: FleetState, page: Page, label: string, verb: string): string[] {
  const text = `kubectl convoy fleet ${verb} -n ${fleet.metadata.namespace ?? ''} --reason "…"`;
  return field({ ...page, width: Infinity }, label, text);
}

export function commands(state: FleetState, { spec, status = {} }: FleetRollout, page: Page): string[] {
  const { name } = state.fleet.metadata;
  const { currentVersion, completedVersions = [] } = state.fleet.status ?? {};
  const set = (label: string, version: string | undefined): string[] =>
    version === undefined || version === spec.version
      ? []
      : command(state, page, label, `set-version ${name} ${shellWord(version)} --expedite`);
  const isDowngrade = status.pause?.signal === 'Downgrade';
  const back = set(spec.completedBefore ? 'Give up' : 'Go back', currentVersion);
  const later = state.members.find((one) => storeKey(one) === status.pause?.member)?.from;
  const keep =
    isDowngrade && later !== undefined
      ? command(state, page, 'Keep', `set-version ${name} ${shellWord(later)}`)
      : [];
  if (status.state === 'Completed') {
    // The version before may be the bad one that this rollout has left.
    const before = completedVersions.find((one) => one !== spec.version && !isLater(one, spec.version));
    return downIn(state) > 0 && !spec.completedBefore ? set('Go back', before) : [];
  }
  // The page of its set has the commands for each held application.
  const isOfSet = state.fleet.metadata.ownerReferences?.some(({ kind }) => kind === 'ReleaseSet') === true;
  if (isOutage(status.pause) || (isOfSet && status.state === 'Aborted')) return [];
  if (status.state === 'Aborted')
    return [...command(state, page, 'Go on', `set-version ${name} ${shellWord(spec.version)}`), ...back];
  if (status.state !== 'Paused') return [];
  return [
    ...command(state, page, isDowngrade ? 'Downgrade' : 'Try again', `resume ${name}`),
    ...keep,
    ...(spec.completedBefore ? command(state, page, 'Update all', `expedite ${name}`) : []),
    ...(isDowngrade && currentVersion === later ? [] : back),
  ];
}
