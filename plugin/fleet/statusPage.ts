import type { FleetRollout, FleetRolloutStatus } from '../../api/fleet/rollout.ts';
import { storeKey } from '../../api/object.ts';
import { count } from '../../api/text.ts';
import { type Signal, signalsOf } from '../../engine/fleet/evidence/signals.ts';
import { field, headline, joinSections, type Page } from '../../client/lines/page.ts';
import { type Column, table } from '../page/table.ts';
import { ago } from '../../client/text/text.ts';
import { type FleetState, MAX_NAMED } from '../../client/fleet/read.ts';
import { fleetCondition } from './table.ts';
import type { Fleet, FleetStatus } from '../../api/fleet/fleet.ts';
import { type Wave, number, isBegun, waveState, soaked } from '../../client/lines/fleetWaves.ts';
import { mixedWarnings } from '../../engine/fleet/warnings.ts';
import { endText } from '../../client/text/wait.ts';
import { listedStateOfFleet } from '../../engine/summary/listedStateOfFleet.ts';
import { versionChange, versionName } from '../../engine/fleet/state/versionName.ts';

/** The page of `fleet status`: what the Fleet does, and how far each wave is. */
export function fleetPage(state: FleetState, page: Page): string[] {
  const { fleet, rollout } = state;
  const { name, namespace = '' } = fleet.metadata;
  const subject = `Fleet ${name} in ${namespace}`;
  const ready = fleetCondition(fleet, 'Ready');
  if (rollout?.status === undefined || ready?.status !== 'True') {
    const why =
      ready === undefined
        ? 'has no status yet: the controller has not seen it'
        : `is not ready: ${ready.message}`;
    return joinSections([
      headline(page, subject, ` ${why}`, 'bad'),
      rollout?.status === undefined ? [] : details(state, rollout, page),
    ]);
  }
  const { tone, text } = verdict(state, rollout, page.now);
  return joinSections([
    [...headline(page, subject, ` ${text}`, tone), ...details(state, rollout, page)],
    waves(rollout, page),
  ]);
}

function verdict(
  { fleet }: FleetState,
  rollout: FleetRollout,
  now: Date,
): { tone: 'good' | 'bad' | 'warn' | 'plain'; text: string } {
  const { spec, status = {} } = rollout;
  const version = versionName(fleet, spec.version);
  const { state, pause, waiting, wave = 0 } = status;
  const { total = 0, updated = total, ready = total, skipped = 0 } = fleet.status?.members ?? {};
  if (listedStateOfFleet(fleet, rollout).state === 'Degraded' && updated === total)
    return {
      tone: 'warn',
      text: `runs ${version}, and ${total - skipped - ready} of ${total} members are not ready`,
    };
  if (state === 'Completed')
    return updated < total
      ? {
          tone: 'warn',
          text: `has completed ${version}, which ${total - updated} of ${total} members do not run`,
        }
      : { tone: 'good', text: `runs ${version}` };
  if (state === 'Paused') return { tone: 'bad', text: `is paused: ${pause?.message ?? ''}` };
  if (state === 'Aborted') return { tone: 'warn', text: `has stopped on the way to ${version}` };
  return {
    tone: 'plain',
    text: `is updating wave ${wave}: ${waiting?.message ?? 'the wave begins'}${endText(waiting, now)}`,
  };
}

/** The first of so many. */
export function named(names: readonly string[], all: number): string {
  const shown = names.slice(0, MAX_NAMED);
  return [...shown, ...(all > shown.length ? [`${all - shown.length} more`] : [])].join(', ');
}

export function leftOutText({ leftOut = [], members }: FleetStatus): string {
  return named(
    leftOut.map(({ member, why }) => `${member} (${why})`),
    members?.skipped ?? 0,
  );
}

export function manualText(names: readonly string[], all: number): string {
  return `${named(names, all)}: in manual mode; an update also applies the changes that they hold back`;
}

function canaryText({ canary }: FleetRolloutStatus): string | undefined {
  if (canary?.skippedBy !== undefined) return `skipped by ${canary.skippedBy}`;
  return canary?.provenBy === undefined
    ? undefined
    : `${canary.provenBy} has held the gate in wave ${canary.wave}`;
}

function details(state: FleetState, { metadata, spec, status = {} }: FleetRollout, page: Page): string[] {
  const { fleet } = state;
  const behind = leftBehind(state);
  const change = versionChange(fleet, spec.sourceVersion, spec.version);
  const { updated = 0, total = 0 } = fleet.status?.members ?? {};
  const rollout = `(${metadata.name}, attempt ${status.attempt ?? 1})`;
  const only = spec.joining === true ? '; this rollout is for those that joined or returned' : '';
  const { hold, manual = [], members } = fleet.status ?? {};
  const out = leftOutText(fleet.status ?? {});
  const held =
    hold &&
    `the spec declares ${versionName(fleet, hold.declared)}, which is not rolled out until it changes or \`clear-hold\``;
  return [
    ...field(
      page,
      'Version',
      `${change} ${rollout}, on ${number(updated)} of ${number(total)} members${only}`,
    ),
    ...(status.mode === undefined || status.mode === 'Progressive'
      ? []
      : field(page, 'Mode', modeText(status.mode))),
    ...field(page, 'Paused', status.pause && pauseText(status.pause, page.now)),
    ...(status.signals === undefined || status.mode === 'Expedited'
      ? []
      : field(page, 'Gated by', gateText(state))),
    ...accountLines(fleet.status ?? {}, page),
    ...field(page, 'Canary', canaryText(status)),
    ...(out === '' ? [] : field(page, 'Left out', out)),
    ...(manual.length === 0 ? [] : field(page, 'Manual', manualText(manual, members?.manual ?? 0))),
    ...(behind === '' ? [] : field(page, 'Left behind', behind)),
    ...field(page, 'Held', held),
  ];
}

export function leftBehind({ fleet, members }: FleetState): string {
  // The records end with their rollout. The status says whether any exception is left.
  if (fleetCondition(fleet, 'Converged')?.reason === 'Completed' && fleet.status?.exceptions === undefined)
    return '';
  const behind = members.filter(({ state }) => state === 'Failed' || state === 'Unreachable');
  const names = behind.slice(0, MAX_NAMED).map((one) => `${storeKey(one)} (${one.state.toLowerCase()})`);
  return named(names, behind.length);
}

function modeText(mode: 'CanaryFirst' | 'Expedited'): string {
  return mode === 'Expedited' ? 'expedited: all members at once' : 'all members at once after the canary';
}

function pauseText(
  { at, by, member, region, signal }: NonNullable<FleetRolloutStatus['pause']>,
  now: Date,
): string {
  if (by === 'Operator') return `${ago(at, now)} by an operator`;
  const place = region === undefined ? '' : ` (${region})`;
  const who = member === undefined || signal === 'Inconclusive' ? '' : ` of ${member}${place}`;
  return `${ago(at, now)} by the gate${signal === undefined ? '' : `: ${signal}${who}`}`;
}

export type OddAccounts = Pick<FleetStatus, 'missingAccounts' | 'mixedAccounts'>;

export function accountLines(
  { missingAccounts = [], mixedAccounts = [] }: OddAccounts,
  page: Page,
): string[] {
  const missing = `no member has the account ${named(missingAccounts, missingAccounts.length)}: correct spec.ownAccounts`;
  const warnings = [...(missingAccounts.length === 0 ? [] : [missing]), ...mixedWarnings(mixedAccounts)];
  return warnings.flatMap((text) => field(page, 'Warning', text));
}

/** The signals of a Fleet, without the standard ones that no member has. */
export function usedSignals({ spec, status }: Fleet): Signal[] {
  return signalsOf(spec).filter(
    ({ name, isOwn }) => isOwn === true || status?.reported?.includes(name) !== false,
  );
}

function gateText({ fleet, members }: FleetState): string {
  const names = usedSignals(fleet).flatMap(({ name, onBreach }) => (onBreach === 'Observe' ? [] : [name]));
  const gated = names.join(', ') || 'nothing: no member has a signal';
  const exempt = (['Unhealthy', 'Unmeasured'] as const).map(
    (reason) => members.filter((member) => member.exempt === reason).length,
  );
  const [unhealthy = 0, unmeasured = 0] = exempt;
  if (unhealthy + unmeasured === 0) return gated;
  return `${gated}; ${count(unhealthy + unmeasured, 'member')} exempt: ${unhealthy} unhealthy before, ${unmeasured} unmeasured`;
}

function waves({ spec, status = {} }: FleetRollout, page: Page): string[] {
  const countsOf = ({ number: wave }: Wave) => status.waves?.find((counts) => counts.number === wave);
  const columns: Column<Wave>[] = [
    { header: 'WAVE', cell: (wave) => `${wave.number} ${wave.name}` },
    {
      header: 'STATE',
      cell: (wave) => ({
        text: waveState(wave, status),
        tone: wave.number === status.wave && status.state === 'Paused' ? 'bad' : 'plain',
      }),
    },
    { header: 'ACCOUNTS', cell: ({ accounts }) => number(accounts), dropAt: 1 },
    {
      header: 'UPDATED',
      cell: (wave) =>
        `${number(countsOf(wave)?.converged ?? 0)}/${number(countsOf(wave)?.members ?? wave.members)}`,
    },
    {
      header: 'FAILING',
      cell: (wave) => (isBegun(wave, status) ? String(countsOf(wave)?.failing ?? 0) : '-'),
    },
    { header: 'SOAKED', cell: (wave) => soaked(wave, status) },
  ];
  return table(columns, spec.waves, page);
}
