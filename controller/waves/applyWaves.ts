import { storeKey } from '../../api/object.ts';
import type { WaveProgress } from '../../api/release.ts';
import { isAppliedVersion } from '../../api/version.ts';
import type { ApplyError } from '../../apply/object/applyError.ts';
import { objectsOfPlan, type PlannedObject, type PlannedWave } from '../../engine/plan/plan.ts';
import type { HealthOf } from '../../engine/status/renderHealth.ts';
import { WaveEntries } from '../../engine/status/waveEntries.ts';
import { ReconcileError, isHold } from '../base/reconcileError.ts';
import { applyFailure, toReconcileError } from '../base/toReconcileError.ts';
import type { CurrentRender, ReleaseRun } from '../run/run.ts';
import { Backends } from './backends.ts';
import { closedGate, type GateInput, holdBefore } from './gate.ts';
import type { Change } from './object.ts';
import { Prerequisites } from './prerequisites.ts';
import { purge } from '../deletion/objects/purge.ts';
import { typesReady } from './waits.ts';
import { WaveApplier, type WaitingObject, type Waits } from './wave.ts';
import { withRestarts } from './restarts.ts';
import { withSettingsFirst } from '../../engine/plan/restarts.ts';

export interface ApplyOptions {
  /** Health for the render; undefined: no wave and no stage waits for health. */
  healthOf: HealthOf | undefined;
  /** Waves of the last reconcile of the same render. */
  before: readonly WaveProgress[];
  /** True if the last reconcile ended because the API server rejected objects temporarily. */
  wasRefused: boolean;
}

/** The wave in which an apply ended early, or before which it waits. */
export interface StoppedAt {
  wave: number;
  reason: ReconcileError['reason'];
}

export interface AppliedWaves {
  /** The objects that now match the render. */
  changes: readonly Change[];
  /** Objects that were applied although a Service that they need has no ready endpoint. */
  withoutBackend: readonly PlannedObject[];
  /** The applied waves; the last one may be incomplete. */
  waves: readonly WaveProgress[];
  /** Why not all waves are applied. */
  stop?: ReconcileError;
  stoppedAt?: StoppedAt;
}

/**
 * Applies the waves of a render in ascending order, each completely before the next one (docs/reference/waves.md, "Waves"). Every step can run
 * twice, and unchanged objects cost no request. It stops
 * - before a wave whose gate is closed,
 * - in a wave if an object cannot be applied, with all errors of its stage,
 * - after a wave in which objects wait for others of the render: everything else of that wave is applied,
 * - at the end if the Namespace of an object is being deleted: all other objects are applied.
 *
 * If it waits for something, that is watched in the background, and the Release is reconciled again when it is ready.
 * @throws errors that say nothing about the Release
 */
export async function applyWaves(
  run: ReleaseRun,
  current: CurrentRender,
  options: ApplyOptions,
): Promise<AppliedWaves> {
  // Without an attempt, this only corrects drift.
  const isUnderWay = run.stored.release.status?.attempt !== undefined;
  const plan = isUnderWay ? withSettingsFirst(await withRestarts(run, current)) : current.plan;
  return await new Application(run, { ...current, plan }, options).applyAll();
}

interface Blocked {
  wave: number;
  by: ReconcileError;
}

/** One application of a render, and what it has done so far. */
class Application {
  readonly #run: ReleaseRun;
  readonly #current: CurrentRender;
  readonly #options: ApplyOptions;
  readonly #entries: WaveEntries;
  readonly #gate: GateInput;
  readonly #waits: Waits;
  readonly #changes: Change[] = [];
  readonly #withoutBackend: PlannedObject[] = [];
  /** Errors of objects whose Namespace is being deleted. */
  readonly #inTerminatingNamespace: ApplyError[] = [];
  /** The waits are watched in the background, which closes them. */
  #isWatching = false;

  constructor(run: ReleaseRun, current: CurrentRender, options: ApplyOptions) {
    const { target, watchFault } = run.services;
    this.#run = run;
    this.#current = current;
    this.#options = options;
    this.#entries = new WaveEntries(options.before, options);
    this.#gate = gateInput(run, current, options, this.#entries);
    this.#waits = {
      prerequisites: new Prerequisites(target, needsOf(current)),
      backends: new Backends(target.watcher, watchFault),
    };
  }

  async applyAll(): Promise<AppliedWaves> {
    const blocked = await this.#firstBlocked().finally(() => this.#isWatching || close(this.#waits));
    return {
      changes: this.#changes,
      withoutBackend: this.#withoutBackend,
      waves: this.#entries.entries,
      ...(blocked && { stop: blocked.by, stoppedAt: { wave: blocked.wave, reason: blocked.by.reason } }),
    };
  }

  /** Applies each wave that nothing blocks. */
  async #firstBlocked(): Promise<Blocked | undefined> {
    const { waves } = this.#current.plan;
    for (const [index, wave] of waves.entries()) {
      const [previous, next] = [waves[index - 1], waves[index + 1]];
      const stopError = closedGate(this.#gate, wave, previous) ?? (await this.#complete(wave, next));
      const by = stopError !== undefined || next === undefined ? this.#cause(stopError) : undefined;
      if (by !== undefined) return { wave: wave.number, by };
    }
    return undefined;
  }

  /** Applies and purges one wave. @returns what blocks the next one */
  async #complete(wave: PlannedWave, next: PlannedWave | undefined): Promise<ReconcileError | undefined> {
    try {
      const waiting = await this.#apply(wave);
      if (waiting.length > 0) {
        this.#isWatching = watchInBackground(this.#run, waiting, this.#waits);
        return holdBefore(this.#gate, waitsFor(wave, waiting, this.#waits), { wave, next });
      }
      if (this.#inTerminatingNamespace.length > 0) return undefined;
      const hold = await purge(this.#run, this.#current, next, this.#options.healthOf).catch(asHold);
      if (hold !== undefined) return holdBefore(this.#gate, hold, { wave, next });
      this.#entries.completed(wave, this.#run.services.now());
      return undefined;
    } catch (error) {
      this.#run.signal.throwIfAborted();
      return toReconcileError(error);
    }
  }

  /** Gates and stages would never open for objects whose Namespace is being deleted, so those are the cause then. */
  #cause(stopError: ReconcileError | undefined): ReconcileError | undefined {
    const isInVain = stopError?.stage === undefined || stopError.reason === 'WaveFailed';
    return this.#inTerminatingNamespace.length > 0 && isInVain
      ? applyFailure(this.#inTerminatingNamespace)
      : stopError;
  }

  async #apply(wave: PlannedWave): Promise<WaitingObject[]> {
    this.#entries.started(wave, this.#run.services.now());
    const applier = new WaveApplier(this.#run, this.#current, this.#gate, this.#waits);
    try {
      return await applier.apply(wave);
    } finally {
      this.#entries.applied(applier.objects.changes.length);
      this.#changes.push(...applier.objects.changes);
      this.#withoutBackend.push(...applier.withoutBackend);
      this.#inTerminatingNamespace.push(...applier.objects.inTerminatingNamespace);
    }
  }
}

function asHold(error: unknown): ReconcileError {
  if (!isHold(error)) throw error;
  return error;
}

function gateInput(
  { services, release }: ReleaseRun,
  { rendered, inventory, purpose }: CurrentRender,
  { healthOf }: ApplyOptions,
  entries: WaveEntries,
): GateInput {
  const { renderRef } = rendered;
  const observer = services.observer.of(release);
  const isRollback = purpose === 'Rollback';
  const isSuccessful = isAppliedVersion(release.status, renderRef);
  return {
    healthOf,
    isWatched: (planned) => observer.isWatched(planned),
    wasApplied: (key) =>
      isRollback ||
      isSuccessful ||
      observer.get(key)?.renderRef === renderRef ||
      inventory.get(key)?.health?.renderRef === renderRef,
    startedAt: (wave) => (isRollback ? 0 : entries.startOf(wave)),
    now: () => services.now().getTime(),
  };
}

function needsOf({ plan }: CurrentRender): PlannedObject['needs'] {
  return objectsOfPlan(plan).flatMap(({ needs }) => needs);
}

/** @returns false if there is nothing to watch: the observer reports changes of health anyway */
function watchInBackground(
  { services, release }: ReleaseRun,
  waiting: readonly WaitingObject[],
  waits: Waits,
): boolean {
  const needs = missingOf(waiting, waits);
  const awaited = waiting.flatMap(({ services: backends = [] }) => backends);
  const unknown = waiting.flatMap(({ planned, isUnknown }) => (isUnknown === true ? [planned.object] : []));
  if (needs.length === 0 && awaited.length === 0 && unknown.length === 0) return false;
  services.wakeups.add(storeKey(release), async (signal) => {
    try {
      await waits.prerequisites.usable(needs, signal);
      await waits.backends.ready(awaited, signal);
      if (unknown.length > 0) await typesReady(services.target, unknown, services.watchFault, signal);
    } finally {
      close(waits);
    }
  });
  return true;
}

function waitsFor(wave: PlannedWave, waiting: readonly WaitingObject[], waits: Waits): ReconcileError {
  const reasons = [
    ...waits.prerequisites.explain(missingOf(waiting, waits)),
    ...waiting.flatMap(({ services = [] }) => waits.backends.explain(services)),
    ...waiting.flatMap(({ why }) => why ?? []),
  ];
  const many = waiting.length === 1 ? '1 object waits' : `${waiting.length} objects wait`;
  const failure = `${many}: ${[...new Set(reasons)].join('; ')}`;
  return new ReconcileError(`wave ${wave.number}: ${failure}`, {
    failure,
    reason: 'WaitingForStage',
    resume: 'event',
    dueAt: Math.min(...waiting.map(({ dueAt = Infinity }) => dueAt)),
  });
}

/** What the waiting objects need in order to exist. */
function missingOf(waiting: readonly WaitingObject[], { prerequisites }: Waits): PlannedObject['needs'] {
  return waiting.flatMap(({ planned }) => planned.needs).filter((key) => !prerequisites.isUsable(key));
}

function close({ prerequisites, backends }: Waits): void {
  prerequisites.close();
  backends.close();
}
