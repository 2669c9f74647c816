import { storeKey } from '../../api/object.ts';
import type { HookStatus } from '../../api/release.ts';
import { type Hook, hooksOf, isDeletePhase, isRollbackPhase, isSameHook } from '../../engine/hooks/hook.ts';
import { hookProblems } from '../../engine/hooks/problems.ts';
import {
  beginFailure,
  beginSync,
  despiteMissingWorkloads,
  hasPassed,
  isFailing,
  isNewSync,
  nextHook,
  pass,
  skipRemoved,
  uncheckedIn,
  waveFixed,
  withHook,
  type HookRecord,
  type WantedSync,
} from '../../engine/hooks/sync.ts';
import { isUnpinned } from '../../engine/status/attempt.ts';
import { lacksPostInstall, passedFor } from '../../engine/status/chartStatus.ts';
import { isTargetEmpty } from '../../engine/status/installation.ts';
import { Halt, renderFailed } from '../base/halt.ts';
import type { CurrentRender, ReleaseRun } from '../run/run.ts';
import { endHooks } from './hookJob.ts';
import { failureText, HookRunner, objectOf, textOf } from './hookRunner.ts';
import { type PostSyncVerdict, rollsBack } from '../../engine/rollout/rollout.ts';
import { helmPhasesOf, runsToEnd } from '../../engine/objects/helmAnnotations.ts';
import { hookKey } from '../../engine/hooks/chartHook.ts';
import { isGoingBack, runRollbackPhase, withRollbackHooks } from './rollbackHooks.ts';

/** Phases that a sync waits for; syncFailed hooks run beside it. */
export type SyncPhase = 'preSync' | 'postSync';

const STAGES = { preSync: 'PreSync', postSync: 'PostSync' } as const satisfies Record<SyncPhase, string>;

/**
 * The lifecycle hooks of a Release in one reconcile (docs/reference/hooks.md, "Once for each sync"). Nothing blocks here: while a hook runs, the
 * reconcile ends with a Halt, and the Job of the hook triggers the next one.
 *
 * hookRunner.ts runs a hook, and engine/hooks/sync.ts decides. The phases stay in one class, because they all change one record.
 */
export class LifecycleHooks {
  readonly #run: ReleaseRun;
  readonly #current: CurrentRender;
  readonly #runner: HookRunner;
  readonly #wanted: WantedSync;
  #requeueAt = Infinity;
  #hasBegun = false;

  /** @param request id of the sync request that authorizes the render */
  constructor(run: ReleaseRun, current: CurrentRender, request: string | undefined) {
    const { release } = run;
    const { status = {} } = release;
    this.#run = run;
    this.#current = current;
    const hooks = hooksOf(release, current.plan).filter(({ phase }) => !isDeletePhase(phase));
    this.#runner = new HookRunner(run, hooks, current.revision);
    this.#wanted = {
      renderRef: current.rendered.renderRef,
      request,
      lastSuccessful: status.lastSuccessful?.renderRef,
      isUnpinned: isUnpinned(release),
    };
  }

  /** What the status says about hooks. */
  get record(): HookRecord {
    return this.#runner.record;
  }

  /** When to check syncFailed hooks, milliseconds since the epoch; Infinity if watches report their changes. */
  get requeueAt(): number {
    return this.#requeueAt;
  }

  /** Whether the postSync hooks keep the render from counting as healthy. */
  get verdict(): PostSyncVerdict {
    const { spec, status } = this.#run.release;
    const { record: whole, hooks } = this.#runner;
    const { postSync, rollback } = spec.failurePolicy ?? {};
    const isLikeHelm = postSync === undefined && rollsBack(rollback);
    if (
      (postSync !== 'FailRollout' && !isLikeHelm) ||
      status?.lastHealthy?.renderRef === this.#wanted.renderRef
    )
      return undefined;
    const counted = hooks.filter(
      ({ phase, chart }) =>
        phase === 'postSync' &&
        (!isLikeHelm || (chart !== undefined && helmPhasesOf(chart.object).length > 0)),
    );
    if (!this.#hasBegun && isNewSync(whole.sync, this.#wanted))
      return counted.some((hook) => this.#isWanted(hook)) ? 'pending' : undefined;
    const isCounted = (one: HookStatus): boolean =>
      !isLikeHelm || counted.some((hook) => isSameHook(hook, one));
    const record = { ...whole, hooks: whole.hooks.filter(isCounted) };
    const due = nextHook(record, hooks, 'postSync');
    if (due.next === 'failed') return { failed: failureText(due.status) };
    // Hooks are skipped after a failure before them.
    const hasRun = record.hooks.every(({ phase, state }) => phase !== 'postSync' || state !== 'Skipped');
    return hasPassed(record, 'postSync') || (due.next === 'passed' && hasRun) ? undefined : 'pending';
  }

  /** Updates the record of running hooks, whatever this reconcile does next. */
  async observe(): Promise<void> {
    // The hooks of a rollback are created from the render that it applies.
    const isPinned = this.#run.release.spec.pin !== undefined;
    await this.#forgetDeletion();
    await this.#runner.observe(({ phase, uid }) => isPinned || uid !== undefined || !isRollbackPhase(phase));
  }

  /** A `delete --local` that was interrupted is over once the Release is applied again. The next one runs all its hooks. */
  async #forgetDeletion(): Promise<void> {
    const { services, release } = this.#run;
    const { hooks } = this.record;
    if (!hooks.some(({ phase }) => isDeletePhase(phase))) return;
    await endHooks(services, release, hooks, 'the Release is applied again');
    this.#runner.record = { sync: undefined, hooks: [] };
  }

  /** Starts the record of a new sync, or continues that of the last one. @throws Halt `WaitingForHook`, `RenderFailed` */
  async begin({ isForced = false } = {}): Promise<void> {
    const problems = hookProblems(this.#run.release, this.#current.plan);
    if (problems.length > 0) throw renderFailed(problems.join('\n'));
    const { sync, hooks } = this.#runner.record;
    if (!isNewSync(sync, this.#wanted)) {
      this.#runner.record = skipRemoved(this.#runner.record, this.#runner.hooks);
      return;
    }
    const running = hooks.find(isRunningChartHook);
    if (running !== undefined && sync?.ended !== true) throw this.#awaitEnd(running);
    const { services, release, stored } = this.#run;
    if (lacksPostInstall(stored.release.status, this.#current.rendered.chart))
      throw this.#runner.wait(
        'a post-install hook has failed, and runs again with this upgrade',
        [],
        services.now().getTime(),
      );
    const why = `replaced by another sync (render ${this.#wanted.renderRef})`;
    const left = await endHooks(services, release, hooks, why);
    if (left.length > 0 && sync !== undefined) {
      this.#runner.record = { sync: { ...sync, ended: true }, hooks };
      const names = left
        .map((status) => `${status.phase} hook ${status.name} (${objectOf(status)})`)
        .join(', ');
      throw this.#runner.wait(
        `waiting until the previous sync has stopped: ${names} is terminating`,
        left,
        Infinity,
      );
    }
    this.#hasBegun = true;
    const unchecked = uncheckedIn(this.record, this.#wanted.lastSuccessful) ?? this.#uncheckedFallback;
    const wanted = this.#runner.hooks.filter((hook) => this.#isWanted(hook));
    const begun = beginSync(wanted, { ...this.#wanted, unchecked }, this.#runner.now);
    this.#runner.record = despiteMissingWorkloads(begun, this.record, isForced);
  }

  /** Whether the sync has hooks before or after its apply, and none of them has started. */
  get areAllAhead(): boolean {
    const own = this.record.hooks.filter(({ phase }) => phase in STAGES);
    return (
      own.length > 0 && own.every(({ state }) => state === 'Pending') && !hasPassed(this.record, 'preSync')
    );
  }

  /** Whether the sync has a hook that is not the chart's. */
  get hasOwn(): boolean {
    return this.#runner.hooks.some(({ chart }) => chart === undefined);
  }

  /** The version runs already. A sync request still gets the hooks that it asks for. */
  skipAll(): void {
    if (this.#wanted.request !== undefined) return;
    this.#runner.skip(['preSync', 'postSync'], 'this version has run before');
    this.#runner.record = pass(pass(this.record, 'preSync'), 'postSync');
  }

  noteMissingWorkloads(): void {
    const { sync, hooks } = this.record;
    this.#runner.record = { sync: sync && { ...sync, lacksWorkloads: true }, hooks };
  }

  /** The render that a rollback would apply, if its postSync hooks have not passed. A revert to it must run them. */
  get #uncheckedFallback(): string | undefined {
    const { renderRef } = this.#run.release.status?.lastHealthy ?? {};
    return renderRef === this.#wanted.renderRef ? undefined : uncheckedIn(this.record, renderRef);
  }

  /** True if a hook before the apply has not started yet. */
  get isDue(): boolean {
    const { record, hooks } = this.#runner;
    return (['preSync', 'preRollback'] as const).some(
      (phase) => !hasPassed(record, phase) && nextHook(record, hooks, phase).next === 'start',
    );
  }

  /** Whether a Job or Pod of a chart may still change the cluster before the apply. */
  get mayPrepare(): boolean {
    return this.record.hooks.some(
      (one) =>
        (one.phase === 'preSync' || one.phase === 'preRollback') &&
        one.object !== undefined &&
        runsToEnd(hookKey(one)) &&
        one.state !== 'Succeeded',
    );
  }

  /** The hooks before the apply that have not started yet. */
  pendingBefore(): Hook[] {
    const pending = this.record.hooks.filter(
      ({ phase, state }) => phase === 'preSync' && state === 'Pending',
    );
    return this.#runner.hooks.filter((hook) => pending.some((status) => isSameHook(status, hook)));
  }

  /** Runs the hooks before the apply. @throws Halt `WaitingForHook`, `HookFailed` */
  async preSync(): Promise<void> {
    await this.#runPhase('preSync');
    await runRollbackPhase(this.#runner, 'preRollback');
  }

  /**
   * Runs the hooks after everything is applied and pruned. Those of a chart begin when the objects are healthy.
   * @returns false if they wait for that
   * @throws Halt `WaitingForHook`, `HookFailed`
   */
  async postSync(objects: { isHealthy: boolean }): Promise<boolean> {
    const isHealthy = this.#mayFollow(objects);
    if (this.record.hooks.length > 0) this.#runner.record = waveFixed(pass(this.record, 'apply'));
    else if (objects.isHealthy || this.#uncheckedFallback === undefined)
      this.#runner.record = { sync: undefined, hooks: [] };
    const hasBegun = this.record.hooks.some(
      ({ phase, state, object }) => phase === 'postSync' && object !== undefined && state !== 'Pending',
    );
    if (!(await this.#runPhase('postSync', ({ chart }) => chart === undefined || isHealthy || hasBegun)))
      return false;
    if (!(await runRollbackPhase(this.#runner, 'postRollback', isHealthy))) return false;
    if (isFailing(this.record)) return true;
    this.#runner.skip(['syncFailed'], 'the sync did not fail');
    if (objects.isHealthy)
      for (const phase of ['postSync', 'preSync'] as const) await this.#runner.deleteSpent(phase);
    return true;
  }

  /**
   * Why the last sync of the render has not passed its postSync hooks. Starts none.
   * @returns `pending` if one has yet to start
   */
  unfinished(): Halt | 'pending' | undefined {
    const { record, hooks } = this.#runner;
    if (uncheckedIn(record, this.#wanted.renderRef) === undefined) return undefined;
    if (isNewSync(record.sync, this.#wanted) || !hasPassed(record, 'apply')) return 'pending';
    const due = nextHook(record, hooks, 'postSync');
    if (due.next === 'failed') return this.#failureOf('postSync', due.status);
    if (due.next === 'wait') return this.#runner.waitFor(due.status, due.hook);
    return due.next === 'start' ? 'pending' : undefined;
  }

  /** The sync stopped: starts the syncFailed hooks if this is a failure that they are for. */
  async failed({ reason }: Pick<Halt, 'reason'>): Promise<void> {
    if (reason === 'WaitingForWaveHealth') this.#runner.record = waveFixed(this.#runner.record);
    this.#runner.record = beginFailure(this.#runner.record, reason, this.#runner.now);
    await this.continueFailed();
  }

  /** Runs the syncFailed hooks that were started, one after another, whatever happens to the sync meanwhile. */
  async continueFailed(): Promise<void> {
    while (isFailing(this.#runner.record)) {
      const due = nextHook(this.#runner.record, this.#runner.hooks, 'syncFailed');
      if (due.next === 'start') {
        await this.#runner.start(due.status, due.hook);
        continue;
      }
      if (due.next === 'wait')
        this.#requeueAt = Math.min(
          this.#requeueAt,
          this.#runner.waitFor(due.status, due.hook).dueAt ?? Infinity,
        );
      if (due.next === 'failed') this.#runner.skip(['syncFailed'], `${textOf(due.status)} failed`);
      return;
    }
  }

  /** Another render is applied instead of this one. As with Helm, a hook of a chart runs on. */
  async rolledBack(): Promise<void> {
    const why = 'the render was rolled back';
    this.#runner.skip(['preSync', 'postSync'], why);
    const running = this.#runner.record.hooks.filter(
      ({ phase, state }) => phase !== 'syncFailed' && state === 'Running',
    );
    for (const status of running) {
      if (isRunningChartHook(status))
        this.#requeueAt = Math.min(this.#requeueAt, this.#awaitEnd(status).dueAt ?? Infinity);
      else if (!isRollbackPhase(status.phase)) await this.#stop(status, why);
    }
    for (const phase of ['preSync', 'postSync'] as const)
      await this.#besideRollback(`deleting the ${phase} hooks`, () => this.#runner.deleteSpent(phase));
    await this.continueFailed();
    if (!isFailing(this.#runner.record)) this.#runner.skip(['syncFailed'], `${why}, without hooks`);
  }

  /**
   * Runs the hooks that an earlier render has for a rollback to it, and records them beside those of the failed sync.
   * @throws Halt `WaitingForHook`, `HookFailed`
   */
  async rollBackTo(
    { plan, revision }: CurrentRender,
    phase: 'preRollback' | 'postRollback',
    objects = { isHealthy: true },
  ): Promise<void> {
    const { release } = this.#run;
    const hooks = hooksOf(release, plan).filter((hook) => isRollbackPhase(hook.phase));
    const runner = new HookRunner(this.#run, hooks, revision);
    const isOver = release.status?.rollout?.state === 'RolledBack';
    runner.record = isOver ? this.record : withRollbackHooks(this.record, runner, this.#wanted.renderRef);
    try {
      await runner.observe((status) => status.phase === phase && status.uid === undefined);
      await runRollbackPhase(runner, phase, this.#mayFollow(objects));
    } finally {
      this.#runner.record = runner.record;
    }
  }

  #mayFollow({ isHealthy }: { isHealthy: boolean }): boolean {
    return isHealthy || this.#run.release.spec.content?.helm?.postHooksAfter === 'Applied';
  }

  #awaitEnd(status: HookStatus): Halt {
    const hook = this.#runner.hooks.find((one) => isSameHook(one, status));
    const { kind, namespace, name } = hookKey(status);
    const halt = this.#runner.waitFor(status, hook);
    const remedy = `to stop it: kubectl -n ${namespace} delete ${kind.toLowerCase()} ${name}`;
    halt.reword((text) => `waiting until a hook of the previous sync has ended: ${text} – ${remedy}`);
    return halt;
  }

  async #stop(status: HookStatus, why: string): Promise<void> {
    const { services, release } = this.#run;
    await this.#besideRollback(`stopping the ${textOf(status)}`, async () => {
      await endHooks(services, release, [status], why);
      const skipped = { ...status, state: 'Skipped', completedAt: this.#runner.now, message: why } as const;
      this.#runner.record = withHook(this.#runner.record, skipped);
    });
  }

  /** An error must not block the rollback, so the step is then taken by a later reconcile. */
  async #besideRollback(what: string, step: () => Promise<void>): Promise<void> {
    const { services, release, signal } = this.#run;
    try {
      await step();
    } catch (error) {
      signal.throwIfAborted();
      services.log.warn({ release: storeKey(release), err: error }, `${what} failed`);
    }
  }

  /** @returns false if a hook is held back. @throws Halt `WaitingForHook`, `HookFailed` */
  async #runPhase(phase: SyncPhase, mayStart?: (hook: Hook) => boolean): Promise<boolean> {
    const due = await this.#runner.run(phase, mayStart);
    if (due.next === 'failed') throw this.#failureOf(phase, due.status);
    return due.next === 'passed';
  }

  /** The hooks of a chart run once for each install or upgrade. A pin is a rollback, or the install of a rebuilt target. */
  #isWanted({ phase, chart }: Hook): boolean {
    const { spec, status = {} } = this.#run.release;
    if (chart === undefined) return true;
    if (spec.pin !== undefined && isTargetEmpty(status))
      return (
        !isRollbackPhase(phase) &&
        helmPhasesOf(chart.object).includes(phase === 'preSync' ? 'pre-install' : 'post-install')
      );
    if (spec.pin !== undefined) return isRollbackPhase(phase) && isGoingBack(status, this.#wanted.renderRef);
    const render = this.#current.rendered.chart;
    return (
      !isRollbackPhase(phase) &&
      (render === undefined || !passedFor(status, render).some((one) => one === phase))
    );
  }

  get #wayAround(): string {
    const { name, namespace = '' } = this.#run.release.metadata;
    return this.record.sync?.lacksWorkloads === true
      ? `\nworkloads are missing, and the hook may need them. To go on without it: kubectl convoy release sync ${name} -n ${namespace} --force`
      : '';
  }

  #failureOf(phase: SyncPhase, status: HookStatus): Halt {
    this.#runner.skip(['preSync', 'postSync'], `${textOf(status)} failed`);
    const nothing = phase === 'preSync' ? '; nothing was applied' : '';
    const message =
      `${failureText(status)}${nothing} – fix it, then change the source or request a sync: ` +
      `a failed hook is not retried automatically${phase === 'preSync' ? this.#wayAround : ''}`;
    return new Halt(message, { reason: 'HookFailed', stage: STAGES[phase], resume: 'change' });
  }
}

function isRunningChartHook({ state, object, uid }: HookStatus): boolean {
  return state === 'Running' && object !== undefined && uid !== undefined;
}
