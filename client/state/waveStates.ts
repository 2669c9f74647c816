import { DEFAULT_SYNC_STRATEGY, DEFAULT_SYNC_TIMEOUT } from '../../api/annotations.ts';
import { parsePositiveDuration } from '../../api/duration.ts';
import type { InventoryEntry } from '../../api/inventory.ts';
import type { Release, WaveProgress } from '../../api/release.ts';
import { fallbackVersion, wantedVersion } from '../../api/version.ts';
import {
  type Gate,
  type GateDecision,
  gateOf,
  judgeGate,
  type ObservedObject,
} from '../../engine/waves/gate.ts';
import { ofRecord, waveHealth, waveProgress } from '../../engine/waves/health.ts';
import { releaseCondition, readinessOf } from './readiness.ts';
import { isCausedBy } from '../../engine/summary/reasons.ts';
import { runsLastHealthy } from '../../engine/objects/verdicts.ts';
import { hasGates } from '../../engine/rollout/renders.ts';

/** The progress of a wave. Times are in milliseconds since the epoch. */
export type WavePhase =
  /** Applied, and healthy if health is assessed. */
  | { phase: 'done' }
  /** Applied, but not all objects are healthy. */
  | { phase: 'applied' }
  /** The gate is closed; `failed` if its time limit has passed. */
  | { phase: 'waits' | 'failed'; verdict: ClosedWave }
  /** The gate is open, but the wave is not completely applied. `reason` is the reason of Ready if it explains why. */
  | { phase: 'due'; reason: string | undefined }
  /** An earlier wave is not applied yet. */
  | { phase: 'behind' };

export type ClosedWave = Exclude<GateDecision, { gate: 'open' }>;

/** A wave of the running render of a Release. */
export interface WaveState {
  number: number;
  objects: number;
  applied: number;
  /** Number of objects that are healthy for this render; undefined if unknown. */
  healthy: number | undefined;
  /** Whether all objects are healthy; undefined if health is not assessed, or not yet for each object. */
  health: boolean | undefined;
  /** RFC 3339; undefined if the last reconcile did not apply this wave. */
  startedAt: string | undefined;
  completedAt: string | undefined;
  gate: Gate | undefined;
  /** The wave that must be healthy first; undefined for the first wave. */
  after: number | undefined;
  progress: WavePhase;
}

/**
 * Computes the state of each wave from the status and inventory of a Release, sorted by number. Gates are evaluated by the same
 * code as in the controller (engine/waves).
 * @param entries the complete inventory
 * @returns an empty list if nothing is known about the render; the Ready condition then says why
 */
export function waveStates(release: Release, entries: readonly InventoryEntry[], now: Date): WaveState[] {
  const renderRef = runningRender(release);
  const current = entries.filter((entry) => entry.renderRef === renderRef);
  const waves = wavesOf(isAllHealthy(release) ? current.map(asHealthy) : current);
  if (waves.length === 0) return withoutObjects(release);
  const context: GateContext = {
    renderRef,
    hasGates: hasGates(release),
    statuses: new Map(waveProgress(release.status ?? {}).map((wave) => [wave.number, wave])),
    stoppedBy: stopOf(release),
    isRolledBack: runsLastHealthy(release.status),
    now: now.getTime(),
  };
  return waves.map((wave, index) => waveState(wave, waves[index - 1], context));
}

/** The health in the inventory can be a second older than the status. */
function isAllHealthy(release: Release): boolean {
  return (
    readinessOf(release).status === 'True' && releaseCondition(release, 'Healthy')?.reason === 'AllHealthy'
  );
}

function asHealthy(entry: InventoryEntry): InventoryEntry {
  const since = entry.health?.since ?? new Date(0).toISOString();
  return { ...entry, health: { state: 'Healthy', message: '', since, renderRef: entry.renderRef } };
}

/** The states from the status alone, if the inventory is not written yet or the user may not read it. */
function withoutObjects(release: Release): WaveState[] {
  return waveProgress(release.status ?? {}).map(
    ({ number, resources, applied, healthy, startedAt, completedAt }, index, all) => ({
      number,
      objects: resources,
      applied,
      startedAt,
      completedAt,
      healthy: healthy === true ? resources : undefined,
      health: healthy,
      gate: undefined,
      after: all[index - 1]?.number,
      progress:
        completedAt === undefined
          ? { phase: 'due', reason: stopOf(release) }
          : { phase: healthy !== true ? 'applied' : 'done' },
    }),
  );
}

/** The render that is applied or being applied. */
export function currentRender(release: Release): string | undefined {
  const { status } = release;
  return (runsLastHealthy(status) ? fallbackVersion(status) : wantedVersion(status))?.renderRef;
}

/** The render whose objects are on the cluster: an earlier one while the current one waits or is rejected. */
export function runningRender(release: Release): string | undefined {
  return release.status?.running?.renderRef ?? currentRender(release);
}

/** Converts an inventory entry to the input of engine/waves. Health that was assessed for another render is ignored. */
export function observedOf(entry: InventoryEntry, renderRef: string | undefined): ObservedObject {
  const { group, kind, namespace, name, health, purged } = entry;
  const key = { group, kind, namespace, name };
  // Objects that were deleted on purpose after they were healthy still count as healthy (docs/reference/waves.md, "Jobs").
  if (purged === true) return { key, health: { state: 'Healthy', message: '', since: 0 } };
  if (health === undefined || health.renderRef !== renderRef) return { key, health: undefined };
  return { key, health: ofRecord(health) };
}

interface Wave {
  number: number;
  entries: InventoryEntry[];
}

interface GateContext {
  renderRef: string | undefined;
  hasGates: boolean;
  statuses: ReadonlyMap<number, WaveProgress>;
  stoppedBy: string | undefined;
  /** A rollback applies all objects in one step, without gates. */
  isRolledBack: boolean;
  now: number;
}

function wavesOf(entries: readonly InventoryEntry[]): Wave[] {
  const byNumber = Map.groupBy(entries, ({ wave }) => wave);
  return [...byNumber].sort(([a], [b]) => a - b).map(([number, own]) => ({ number, entries: own }));
}

function waveState(wave: Wave, previous: Wave | undefined, context: GateContext): WaveState {
  const { number, entries } = wave;
  const objects = entries.map((entry) => observedOf(entry, context.renderRef));
  const status = context.statuses.get(number);
  const health = waveHealth(objects);
  const hasGate = context.hasGates && !context.isRolledBack && previous !== undefined;
  const gate = hasGate ? gateOf(entries.map(gatePart)) : undefined;
  return {
    number,
    objects: entries.length,
    applied: status?.applied ?? objects.filter((object) => object.health !== undefined).length,
    healthy: objects.filter((object) => object.health?.state === 'Healthy').length,
    health,
    startedAt: status?.startedAt,
    completedAt: status?.completedAt,
    gate,
    after: previous?.number,
    progress: progressOf({ objects, status, health, gate }, previous, context),
  };
}

function gatePart({ strategy = DEFAULT_SYNC_STRATEGY, timeout }: InventoryEntry) {
  return { strategy, timeoutMs: parsePositiveDuration(timeout ?? DEFAULT_SYNC_TIMEOUT) ?? 0 };
}

function progressOf(
  wave: {
    objects: readonly ObservedObject[];
    status: WaveProgress | undefined;
    health: boolean | undefined;
    gate: Gate | undefined;
  },
  previous: Wave | undefined,
  context: GateContext,
): WavePhase {
  const { renderRef, statuses, stoppedBy, now } = context;
  const progress: WavePhase = { phase: wave.health !== true ? 'applied' : 'done' };
  if (context.isRolledBack) return progress;
  const before = previous === undefined ? undefined : statuses.get(previous.number);
  if (previous !== undefined && before === undefined) return { phase: 'behind' };
  const verdict = judgeGate(wave.gate, appliedWave(previous, before, renderRef), {
    wasOpen: wave.objects.some(({ health }) => health !== undefined),
    now,
  });
  if (verdict.gate !== 'open') return { phase: verdict.gate === 'failed' ? 'failed' : 'waits', verdict };
  if (wave.status?.completedAt === undefined) return { phase: 'due', reason: stoppedBy };
  return progress;
}

function appliedWave(
  wave: Wave | undefined,
  status: WaveProgress | undefined,
  renderRef: string | undefined,
): Parameters<typeof judgeGate>[1] {
  if (wave === undefined || status === undefined) return undefined;
  return {
    number: wave.number,
    startedAt: Date.parse(status.startedAt),
    objects: wave.entries.map((entry) => observedOf(entry, renderRef)),
  };
}

/** The reason of Ready, unless the gate or the health of the objects already explains it. */
function stopOf(release: Release): string | undefined {
  const { status, reason } = readinessOf(release);
  return status === 'False' && !isCausedBy(reason, 'Gate', 'Health') ? reason : undefined;
}
