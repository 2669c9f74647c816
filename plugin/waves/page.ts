import { formatDuration, limitText } from '../../api/duration.ts';
import type { Release } from '../../api/release.ts';
import { timestamp } from '../../engine/status/conditions.ts';
import type { Gate, ObservedObject } from '../../engine/waves/gate.ts';
import { headline, joinSections, type Page, paragraph } from '../../client/lines/page.ts';
import type { ProgressLines } from '../page/progress.ts';
import { READY_WORDS } from '../page/readiness.ts';
import { type Cell, type Column, table, type TableOptions } from '../page/table.ts';
import type { InventoryView } from '../../client/session/inventory.ts';
import { readinessOf } from '../../client/state/readiness.ts';
import { currentRender, type WavePhase, type WaveState, waveStates } from '../../client/state/waveStates.ts';
import { span } from '../../client/text/span.ts';
import { ageOf, ago, type Tone } from '../../client/text/text.ts';
import { timeOf } from '../../client/lines/waveTime.ts';

/** One line for each wave, or one for a Release without waves. The text changes only if the state does. */
export function waveLines(
  releases: readonly Release[],
  inventoryOf: (release: Release) => InventoryView,
  now: Date,
): ProgressLines {
  return new Map(releases.flatMap((release) => linesOf(release, inventoryOf(release), now)));
}

function linesOf(release: Release, inventory: InventoryView, now: Date): [string, string][] {
  const { name, namespace = '' } = release.metadata;
  const waves = waveStates(release, 'unreadable' in inventory ? [] : inventory, now);
  if (waves.length > 0)
    return waves.map((wave) => [`${namespace}/${name} wave ${wave.number}`, waveLine(wave)]);
  const { reason, message } = readinessOf(release);
  return [[`${namespace}/${name}`, `no wave applied: ${reason === '-' ? '' : `${reason}: `}${message}`]];
}

/**
 * The state on one line, such as `1 of 2 healthy`, `2 of 2 healthy, done` or `waiting for wave 0 until 2026-03-01T12:00:20Z`.
 */
export function waveLine(wave: WaveState): string {
  const { objects, applied, healthy, startedAt, progress } = wave;
  const state = `${stateText(wave)}${untilText(wave)}`;
  if (startedAt === undefined) return state;
  const counts = healthy === undefined ? `${applied} applied` : `${healthy} of ${objects} healthy`;
  return progress.phase === 'applied' ? counts : `${counts}, ${state}`;
}

function untilText({ progress }: WaveState): string {
  if (progress.phase !== 'waits' || progress.verdict.until === undefined) return '';
  return ` until ${timestamp(new Date(progress.verdict.until))}`;
}

export interface WaveTableOptions extends TableOptions {
  now: Date;
  /** Adds a column with the time of completion. */
  wide?: boolean;
}

/** A table with the progress of each wave and what it is waiting for. */
export function waveTable(waves: readonly WaveState[], options: WaveTableOptions): string[] {
  const { now, wide = false } = options;
  const columns: Column<WaveState>[] = [
    { header: 'WAVE', cell: ({ number }) => String(number) },
    { header: 'OBJECTS', cell: ({ objects }) => String(objects), dropAt: 1 },
    { header: 'APPLIED', cell: appliedCell, dropAt: 2 },
    { header: 'HEALTHY', cell: healthyCell },
    { header: 'STARTED', cell: ({ startedAt }) => ago(startedAt, now), dropAt: 3 },
    ...(wide
      ? [{ header: 'COMPLETED', cell: ({ completedAt }: WaveState) => ago(completedAt, now), dropAt: 1 }]
      : []),
    { header: 'GATE', cell: ({ gate }) => gateText(gate), dropAt: 4 },
    { header: 'STATE', cell: (wave) => ({ text: stateText(wave, now), tone: TONES[wave.progress.phase] }) },
  ];
  return table(columns, waves, options);
}

/** The state of a wave, such as `waiting for wave 1: 2m10s left`. Without `now`, it contains no countdown. */
export function stateText({ progress, after, startedAt }: WaveState, now?: Date): string {
  switch (progress.phase) {
    case 'done':
      return 'done';
    case 'applied':
      return 'applied, not all healthy';
    case 'behind':
      return `pending, after wave ${after ?? '?'}`;
    case 'due':
      if (progress.reason !== undefined) return `stopped: ${progress.reason}`;
      return startedAt === undefined ? 'next' : 'being applied';
    case 'waits':
      return `waiting for wave ${after ?? '?'}${timeLeft(progress.verdict.until, now)}`;
    case 'failed':
      return `failed${timeSince(progress.verdict.until, now)}: wave ${after ?? '?'} is not healthy`;
  }
}

/** What a wave requires of the previous one, such as `healthy within 5m`. */
function gateText(gate: Gate | undefined): string {
  if (gate === undefined) return '-';
  return gate.limitMs === undefined ? 'healthy' : `healthy within ${limitText(gate.limitMs)}`;
}

function timeLeft(until: number | undefined, now: Date | undefined): string {
  return until === undefined || now === undefined ? '' : `: ${span(until - now.getTime())} left`;
}

function timeSince(until: number | undefined, now: Date | undefined): string {
  return until === undefined || now === undefined ? '' : ` ${span(now.getTime() - until)} ago`;
}

const TONES: Readonly<Record<WavePhase['phase'], Tone>> = {
  done: 'good',
  applied: 'warn',
  waits: 'warn',
  failed: 'bad',
  due: 'warn',
  behind: 'dim',
};

function appliedCell({ applied, objects }: WaveState): Cell {
  return { text: String(applied), tone: applied < objects ? 'warn' : 'plain' };
}

function healthyCell({ healthy, objects, health }: WaveState): Cell {
  if (healthy === undefined)
    return { text: health === false ? 'no' : '-', tone: health === false ? 'warn' : 'plain' };
  return { text: `${healthy}/${objects}`, tone: healthy < objects ? 'warn' : 'good' };
}

/** A Release in the output of `waves status -o json`, with exact times and the objects that block each wave. */
export function wavesData(release: Release, inventory: InventoryView, now: Date): Record<string, unknown> {
  const { name, namespace } = release.metadata;
  const { status, reason, message, since } = readinessOf(release);
  const waves = waveStates(release, 'unreadable' in inventory ? [] : inventory, now);
  return {
    namespace,
    name,
    renderRef: currentRender(release),
    ready: { status, reason, message, since },
    waves: waves.map(waveData),
    ...('unreadable' in inventory ? { unreadable: inventory.unreadable } : {}),
  };
}

function waveData(wave: WaveState): Record<string, unknown> {
  const { number, objects, applied, healthy, health, startedAt, completedAt, gate, after, progress } = wave;
  return {
    number,
    objects,
    applied,
    healthyObjects: healthy,
    healthy: health,
    startedAt,
    completedAt,
    ...(gate === undefined ? {} : { gate: { afterWave: after, limit: durationOf(gate.limitMs) } }),
    state: progress.phase,
    ...progressData(progress),
  };
}

function progressData(progress: WavePhase): Record<string, unknown> {
  if (progress.phase === 'due') return { reason: progress.reason };
  if (progress.phase !== 'waits' && progress.phase !== 'failed') return {};
  const { since, until, unhealthy } = progress.verdict;
  return { since: timeOf(since), until: timeOf(until), unhealthy: unhealthy.map(observedData) };
}

/** The key of an object, with its health if it was assessed for this render. */
export function observedData({ key, health }: ObservedObject): Record<string, unknown> {
  if (health === undefined) return { ...key };
  return { ...key, state: health.state, message: health.message, since: timeOf(health.since) };
}

export function durationOf(ms: number | undefined): string | undefined {
  return ms === undefined ? undefined : formatDuration(ms);
}

export interface WavesPageOptions extends Page {
  headers: boolean;
  wide: boolean;
}

/** The page of `waves status`: the state and the waves of each Release. */
export function wavesPage(
  releases: readonly Release[],
  inventoryOf: (release: Release) => InventoryView,
  options: WavesPageOptions,
): string[] {
  return joinSections(releases.map((release) => wavesSection(release, inventoryOf(release), options)));
}

/** One Release: a headline with a table of its waves, or with the reason why there are none. */
function wavesSection(release: Release, inventory: InventoryView, options: WavesPageOptions): string[] {
  const { name, namespace = '' } = release.metadata;
  const { status, reason, message, since, tone } = readinessOf(release);
  const subject = `Release ${name} in ${namespace}`;
  const waves = waveStates(release, 'unreadable' in inventory ? [] : inventory, options.now);
  if (waves.length === 0) {
    const why = reason === '-' ? message : `${reason}: ${message}`;
    return headline(options, subject, `: no wave applied: ${why}`, status === 'True' ? 'plain' : tone);
  }
  const detail = reason === '-' ? ` (${message})` : ` (${reason}, for ${ageOf(since, options.now)})`;
  return [
    ...headline(options, subject, `: ${READY_WORDS[status]}${detail}`, tone),
    ...waveTable(waves, options),
    ...('unreadable' in inventory
      ? paragraph(options, `cannot read gates and objects: ${inventory.unreadable}`)
      : []),
  ];
}
