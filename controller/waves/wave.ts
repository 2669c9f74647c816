import { setTimeout as delay } from 'node:timers/promises';
import pLimit, { type LimitFunction } from 'p-limit';
import pMap from 'p-map';
import { describe, keyString, type ObjectKey } from '../../api/object.ts';
import { applyErrorOf } from '../../apply/object/applyError.ts';
import { CONCURRENCY, partition } from '../../apply/cluster/cluster.ts';
import { NotServed } from '../../apply/cluster/errors.ts';
import { isDefinition } from '../../engine/objects/types.ts';
import { isRelease } from '../../engine/plan/deletion.ts';
import {
  isRoleBinding,
  objectsOfWave,
  type PlannedObject,
  type PlannedStage,
  type PlannedWave,
} from '../../engine/plan/plan.ts';
import { awaitedBy, gateOf, isStaged, nameUnhealthy } from '../../engine/waves/gate.ts';
import { inWriteOrder } from '../../engine/waves/writeOrder.ts';
import { unlessAborted, within } from '../../runtime/time/clock.ts';
import { applyFailure } from '../base/toReconcileError.ts';
import { writeInOrder } from '../base/writeInOrder.ts';
import type { CurrentRender, ReleaseRun } from '../run/run.ts';
import type { Backends } from './backends.ts';
import { type GateInput, nextCheckOf } from './gate.ts';
import { ObjectApplier } from './object.ts';
import type { Prerequisites } from './prerequisites.ts';

/**
 * How long to wait for prerequisites after everything else of the wave is applied, before the reconcile ends, in milliseconds. CRDs and
 * Namespaces are ready soon; an APIService takes as long as its backend.
 */
const WAIT_MS = 60_000;
const WAIT_FOR_BACKEND_MS = 10_000;
/** How long only CRDs are applied, in milliseconds: a busy API server takes longer to serve a new CRD. */
const HEAD_START_MS = 5_000;
/** Number of CRDs without instances in the render that are applied in parallel. */
const OTHER_CRDS_AT_ONCE = 2;
/** How long to wait until a CRD is served before the next one is applied, in milliseconds. */
const SERVED_WITHIN_MS = 10_000;
/** How long it may take to find a Service ready, in milliseconds. */
const LOOK_MS = 1_000;
/** The pauses before an object is sent again that admission has rejected, in milliseconds. */
const RETRIES_MS = [50, 200, 750, 2_000];

/** What the objects of a render wait for. */
export interface Waits {
  prerequisites: Prerequisites;
  backends: Backends;
}

/** An object that is not applied yet. */
export interface WaitingObject {
  planned: PlannedObject;
  /** The objects whose health it waits for; undefined if it waits for prerequisites or Services. */
  why?: string;
  /** Services that need a ready endpoint first. */
  services?: readonly ObjectKey[];
  /** The cluster does not serve its type yet. */
  isUnknown?: true;
  /** When to check again even if no watch reports a change, milliseconds since the epoch. */
  dueAt?: number;
}

/**
 * Applies one wave. Stages follow each other; the objects of a stage are applied concurrently. Later stages do not wait for two
 * kinds of objects: CRDs, after their head start, and objects whose CRD, APIService or Namespace is not ready. These are applied as
 * soon as it is.
 */
export class WaveApplier {
  readonly #run: ReleaseRun;
  readonly #current: CurrentRender;
  readonly #gate: GateInput;
  readonly #waits: Waits;
  readonly #stageLimit = pLimit(CONCURRENCY);
  /** A separate limit, so that objects that had to wait do not queue behind the current stage. */
  readonly #followerLimit = pLimit(CONCURRENCY);
  readonly objects: ObjectApplier;
  readonly #waiting = new Map<PlannedObject, WaitingObject>();
  readonly #followers: Promise<void>[] = [];
  readonly #definitions: Promise<void>[] = [];
  readonly #giveUp = new AbortController();
  /** How long objects wait for Services, in milliseconds: until the gate of the wave times out, or else their own sync-timeout. */
  #limitMs: number | undefined;
  /** Objects that were applied although a Service that they need has no ready endpoint. */
  readonly withoutBackend: PlannedObject[] = [];

  constructor(run: ReleaseRun, current: CurrentRender, gate: GateInput, waits: Waits) {
    this.#run = run;
    this.#current = current;
    this.#gate = gate;
    this.#waits = waits;
    this.objects = new ObjectApplier(run, current, waits.prerequisites, (rule) => this.#isServed(rule));
  }

  /**
   * @returns the objects that still wait
   * @throws ReconcileError with all errors of the stage that failed, after which no other stage is applied, and of instances
   */
  async apply(wave: PlannedWave): Promise<WaitingObject[]> {
    const isGated = this.#gate.healthOf !== undefined && isStaged(wave, this.#current.plan.defaultStrategy);
    this.#limitMs = gateOf(objectsOfWave(wave))?.limitMs;
    const stages = Promise.withResolvers<undefined>();
    if (!isGated) this.#followUp(instancesOf(wave), stages.promise);
    try {
      for (const stage of wave.stages.filter(({ name }) => isGated || name !== 'Instances')) {
        await this.#applyStage(isGated ? await this.#admitted(stage, wave) : stage.objects);
        if (this.#isBlocked(wave)) break;
      }
      stages.resolve(undefined);
      await this.#settle();
      this.#holdUnknown(wave);
    } finally {
      stages.resolve(undefined);
      this.#giveUp.abort();
      await Promise.all(this.#followers);
    }
    this.#run.signal.throwIfAborted();
    const { errors, inTerminatingNamespace } = this.objects;
    if (errors.length > 0) throw applyFailure([...errors, ...inTerminatingNamespace]);
    return [...this.#waiting.values()];
  }

  /** An instance that fails does not stop later stages, since they may contain what it needs, such as its webhook. */
  #isBlocked(wave: PlannedWave): boolean {
    // Going back restores all that it can.
    if (this.#current.purpose !== 'Sync') return false;
    const early = new Set(instancesOf(wave).map(({ key }) => keyString(key)));
    return this.objects.errors.some(({ key }) => !early.has(keyString(key)));
  }

  async #applyStage(objects: readonly PlannedObject[]): Promise<void> {
    const known = objects.filter((planned) => !this.#isUnknown(planned));
    const [now, later] = partition(known, (planned) => this.#isDue(planned));
    this.#followUp(later);
    const [crds, others] = partition(now, ({ object }) => isDefinition(object));
    const served = this.#applyDefinitions(crds);
    this.#definitions.push(served);
    await within(served, HEAD_START_MS);
    const [bindings, rest] = partition(others, ({ key }) => isRoleBinding(key));
    await writeInOrder(
      rest,
      ({ object }) => object,
      (step) => this.#applyTogether(step),
    );
    await this.#applyTogether(bindings);
  }

  /** @returns the objects that have failed, unless the render goes back and restores all that it can */
  async #applyTogether(objects: readonly PlannedObject[]): Promise<PlannedObject[]> {
    const due = objects.filter((planned) => !this.objects.keeps(planned));
    await this.#applyAll(due, this.#stageLimit);
    const failed = new Set(this.objects.errors.map(({ key }) => keyString(key)));
    return this.#current.purpose === 'Sync' ? due.filter(({ key }) => failed.has(keyString(key))) : [];
  }

  /**
   * Rejected objects are sent again after the others, for as long as that gets any of them in.
   * @param before what else they may need
   */
  async #applyAll(
    objects: readonly PlannedObject[],
    limit: LimitFunction,
    before?: Promise<unknown>,
  ): Promise<void> {
    for (let left = objects, inVain = 0; ;) {
      const mayRetry = inVain < RETRIES_MS.length;
      const done = await limit.map(left, (planned) => this.objects.apply(planned, { mayRetry }));
      left = left.filter((_, index) => done[index] === false);
      if (left.length === 0) return;
      if (left.length < done.length) inVain = 0;
      await before;
      await delay(RETRIES_MS[inVain++]);
    }
  }

  /** The objects of a stage that do not wait for the health of earlier ones: those that were applied before, if any is unhealthy. */
  async #admitted(stage: PlannedStage, wave: PlannedWave): Promise<readonly PlannedObject[]> {
    const awaited = awaitedBy(stage.name, wave);
    if (awaited.length === 0) return stage.objects;
    await this.#settle();
    const healthOf = this.#gate.healthOf ?? (() => undefined);
    const unhealthy = awaited.filter(({ key }) => healthOf(key)?.state !== 'Healthy');
    if (unhealthy.length === 0) return stage.objects;
    const [known, fresh] = partition(stage.objects, ({ key }) => this.#gate.wasApplied(key));
    const why = nameUnhealthy(unhealthy.map(({ key }) => ({ key, health: healthOf(key) })));
    const dueAt = nextCheckOf(this.#gate, unhealthy);
    for (const planned of fresh) this.#waiting.set(planned, { planned, why: `until healthy: ${why}`, dueAt });
    return known;
  }

  /** Waits until everything in progress is applied, or has timed out. */
  async #settle(): Promise<void> {
    await Promise.all(this.#definitions);
    if (this.objects.errors.length > 0) return;
    const all = Promise.all(this.#followers);
    await within(all, WAIT_FOR_BACKEND_MS);
    const missing = [...this.#waiting.keys()]
      .flatMap(({ needs }) => needs)
      .filter((key) => !this.#waits.prerequisites.isUsable(key));
    if (missing.some(({ kind }) => kind !== 'APIService')) await within(all, WAIT_MS - WAIT_FOR_BACKEND_MS);
  }

  /** Applies each object as soon as its prerequisites are ready. */
  #followUp(objects: readonly PlannedObject[], stages?: Promise<unknown>): void {
    let before: Promise<unknown> | undefined;
    for (const step of inWriteOrder(objects, ({ object }) => object)) {
      const releases: Promise<void>[] = [];
      for (const planned of step) {
        const following = this.#follow(planned, stages, before);
        this.#followers.push(following);
        if (isRelease(planned.key)) releases.push(following);
      }
      before = Promise.all(releases);
    }
  }

  /** Objects of unknown types wait until the gate times out: an operator that was just applied may install their CRDs. */
  #holdUnknown(wave: PlannedWave): void {
    for (const planned of objectsOfWave(wave).filter((object) => this.#isUnknown(object))) {
      const { key, object } = planned;
      const dueAt = this.#untilOf(planned);
      const why = `${describe(key)}: the cluster has no kind ${object.kind} in ${object.apiVersion} yet`;
      if (this.#gate.now() < dueAt) this.#waiting.set(planned, { planned, why, isUnknown: true, dueAt });
      else this.objects.errors.push(applyErrorOf(key, new NotServed(object)));
    }
  }

  async #isServed(planned: PlannedObject): Promise<boolean> {
    if (planned.backends.length === 0 || this.#gate.now() >= this.#untilOf(planned)) return true;
    return await within(this.#waits.backends.ready(planned.backends, this.#giveUp.signal), LOOK_MS);
  }

  #isUnknown({ key }: PlannedObject): boolean {
    return this.#current.rendered.unknown.has(keyString(key));
  }

  /** When an object stops waiting, in milliseconds since the epoch. */
  #untilOf({ wave, timeoutMs }: PlannedObject): number {
    return this.#gate.startedAt(wave) + (this.#limitMs ?? timeoutMs);
  }

  /** @param before the writes of the Releases that it may wait for */
  async #follow(
    planned: PlannedObject,
    stages: Promise<unknown> | undefined,
    before: Promise<unknown> | undefined,
  ): Promise<void> {
    const { prerequisites, backends } = this.#waits;
    const until = this.#untilOf(planned);
    const services = this.#gate.wasApplied(planned.key) ? [] : planned.backends;
    this.#waiting.set(planned, {
      planned,
      services,
      ...(services.length === 0 ? {} : { dueAt: until }),
    });
    const either = AbortSignal.any([this.#run.signal, this.#giveUp.signal]);
    try {
      if (before !== undefined) await unlessAborted(before, either);
      await prerequisites.usable(planned.needs, either);
      const ready = backends.ready(services, either);
      const isReady = await within(ready, Math.max(0, until - this.#gate.now()));
      if (!isReady && services.length > 0) this.withoutBackend.push(planned);
    } catch (error) {
      if (!either.aborted) this.objects.errors.push(applyErrorOf(planned.key, error));
      return;
    }
    this.#waiting.delete(planned);
    await this.#applyAll([planned], this.#followerLimit, stages);
  }

  /**
   * Applies CRDs. An API server serves new CRDs one after another and rebuilds its OpenAPI document after each, which delays the next
   * one. So CRDs with instances in the render go first, the largest first, each when the one before it is served; the others follow.
   */
  async #applyDefinitions(crds: readonly PlannedObject[]): Promise<void> {
    const { bodies } = this.#current.rendered;
    const size = ({ key }: PlannedObject): number => bodies.get(keyString(key))?.text.length ?? 0;
    const sorted = [...crds].sort((a, b) => size(b) - size(a));
    const [needed, others] = partition(sorted, ({ key }) => this.#waits.prerequisites.isNeeded(key));
    for (const crd of needed) {
      await this.objects.apply(crd);
      if (this.objects.errors.length > 0) return;
      await within(this.#untilServed(crd), SERVED_WITHIN_MS);
    }
    await pMap(others, (crd) => this.objects.apply(crd), { concurrency: OTHER_CRDS_AT_ONCE });
  }

  async #untilServed({ key }: PlannedObject): Promise<void> {
    const either = AbortSignal.any([this.#run.signal, this.#giveUp.signal]);
    await this.#waits.prerequisites.usable([key], either).catch((error: unknown) => {
      if (!either.aborted) this.objects.errors.push(applyErrorOf(key, error));
    });
  }

  #isDue({ key, needs, backends }: PlannedObject): boolean {
    const isAnswered = backends.length === 0 || this.#gate.wasApplied(key);
    return isAnswered && needs.every((need) => this.#waits.prerequisites.isUsable(need));
  }
}

function instancesOf(wave: PlannedWave): PlannedObject[] {
  return wave.stages.filter(({ name }) => name === 'Instances').flatMap(({ objects }) => objects);
}
