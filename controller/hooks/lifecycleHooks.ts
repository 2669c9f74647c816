import type { HookStatus } from '../../api/release.ts';
import { type Hook, hooksOf, isDeletePhase, isSameHook } from '../../engine/hooks/hook.ts';
import { hookProblems } from '../../engine/hooks/problems.ts';
import {
  beginFailure,
  beginSync,
  hasPassed,
  type HookRecord,
  isFailing,
  isNewSync,
  nextHook,
  pass,
  skipPending,
  skipRemoved,
  type WantedSync,
  waveFixed,
  withHook,
} from '../../engine/hooks/sync.ts';
import { isUnpinned } from '../../engine/status/attempt.ts';
import { passedFor } from '../../engine/status/chartStatus.ts';
import { Halt } from '../base/halt.ts';
import type { CurrentRender, ReleaseRun } from '../run/run.ts';
import { releaseKey } from '../run/services.ts';
import { endHooks } from './hookJob.ts';
import { failureText, HookRunner, objectOf, textOf } from './hookRunner.ts';
import type { PostSyncVerdict } from '../../engine/rollout/rollout.ts';

const UNTIL_HEALTHY = 'it runs when all objects are healthy';

/** Phases that a sync waits for; syncFailed hooks run beside it. */
export type SyncPhase = 'preSync' | 'postSync';

const STAGES = { preSync: 'PreSync', postSync: 'PostSync' } as const satisfies Record<SyncPhase, string>;

/**
 * The lifecycle hooks of a Release in one reconcile (docs/hooks.md, "Once for each sync"). Nothing blocks here: while a hook runs, the
 * reconcile ends with a Halt, and the Job of the hook triggers the next one.
 */
export class LifecycleHooks {
  readonly #run: ReleaseRun;
  readonly #current: CurrentRender;
  readonly #runner: HookRunner;
  readonly #wanted: WantedSync;
  #lookAt = Infinity;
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
  get lookAt(): number {
    return this.#lookAt;
  }

  /** Whether the postSync hooks keep the render from counting as healthy. */
  get verdict(): PostSyncVerdict {
    const { spec, status } = this.#run.release;
    const { record, hooks } = this.#runner;
    if (
      spec.failurePolicy?.postSync !== 'FailRollout' ||
      status?.lastHealthy?.renderRef === this.#wanted.renderRef
    )
      return undefined;
    if (!this.#hasBegun && isNewSync(record.sync, this.#wanted))
      return hooks.some((hook) => hook.phase === 'postSync' && this.#isWanted(hook)) ? 'pending' : undefined;
    const due = nextHook(record, hooks, 'postSync');
    if (due.next === 'failed') return { failed: failureText(due.status) };
    // Hooks are skipped after a failure before them.
    const hasRun = record.hooks.every(({ phase, state }) => phase !== 'postSync' || state !== 'Skipped');
    return hasPassed(record, 'postSync') || (due.next === 'passed' && hasRun) ? undefined : 'pending';
  }

  /** Updates the record of running hooks, whatever this reconcile does next. */
  async observe(): Promise<void> {
    await this.#runner.observe();
  }

  /** Starts the record of a new sync, or continues that of the last one. @throws Halt `WaitingForHook`, `RenderFailed` */
  async begin(): Promise<void> {
    const problems = hookProblems(this.#run.release, this.#current.plan);
    if (problems.length > 0)
      throw new Halt(problems.join('\n'), { reason: 'RenderFailed', stage: 'Render', resume: 'change' });
    const { sync, hooks } = this.#runner.record;
    if (!isNewSync(sync, this.#wanted)) {
      this.#runner.record = skipRemoved(this.#runner.record, this.#runner.hooks);
      return;
    }
    const { services, release } = this.#run;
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
    this.#runner.record = beginSync(
      this.#runner.hooks.filter((hook) => this.#isWanted(hook)),
      this.#wanted,
      this.#runner.now,
    );
  }

  /** True if a hook of the phase has not started yet. */
  isDue(phase: SyncPhase): boolean {
    return (
      !hasPassed(this.#runner.record, phase) &&
      nextHook(this.#runner.record, this.#runner.hooks, phase).next === 'start'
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
  }

  /**
   * Runs the hooks after everything is applied and pruned. Those of a chart begin when the objects are healthy.
   * @returns false if they wait for that
   * @throws Halt `WaitingForHook`, `HookFailed`
   */
  async postSync({ isHealthy }: { isHealthy: boolean }): Promise<boolean> {
    this.#runner.record = waveFixed(pass(this.#runner.record, 'apply'));
    const hasBegun = this.record.hooks.some(
      ({ phase, state, object }) => phase === 'postSync' && object !== undefined && state !== 'Pending',
    );
    if (!(await this.#runPhase('postSync', ({ chart }) => chart === undefined || isHealthy || hasBegun)))
      return false;
    if (!isFailing(this.#runner.record))
      this.#runner.record = skipPending(this.#runner.record, ['syncFailed'], 'the sync did not fail');
    return true;
  }

  /** The sync stopped: starts the syncFailed hooks if this is a failure that they are for. */
  async failed({ reason }: Halt): Promise<void> {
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
        this.#lookAt = Math.min(this.#lookAt, this.#runner.waitFor(due.status, due.hook).dueAt ?? Infinity);
      if (due.next === 'failed')
        this.#runner.record = skipPending(
          this.#runner.record,
          ['syncFailed'],
          `${textOf(due.status)} failed`,
        );
      return;
    }
  }

  /** Another render is applied instead of this one, without running hooks. */
  async rolledBack(): Promise<void> {
    const why = 'the render was rolled back';
    this.#runner.record = skipPending(this.#runner.record, ['preSync', 'postSync'], why);
    const running = this.#runner.record.hooks.filter(
      ({ phase, state }) => phase !== 'syncFailed' && state === 'Running',
    );
    for (const status of running) await this.#stop(status, why);
    await this.continueFailed();
    if (!isFailing(this.#runner.record))
      this.#runner.record = skipPending(this.#runner.record, ['syncFailed'], `${why}, without hooks`);
  }

  /** Stops a hook. An error must not block the rollback, so the hook is then stopped later. */
  async #stop(status: HookStatus, why: string): Promise<void> {
    const { services, release, signal } = this.#run;
    try {
      await endHooks(services, release, [status], why);
    } catch (error) {
      signal.throwIfAborted();
      services.log.warn(
        { release: releaseKey(release), err: error },
        `stopping the ${textOf(status)} failed`,
      );
      return;
    }
    const skipped = { ...status, state: 'Skipped', completedAt: this.#runner.now, message: why } as const;
    this.#runner.record = withHook(this.#runner.record, skipped);
  }

  /** @returns false if a hook is held back. @throws Halt `WaitingForHook`, `HookFailed` */
  async #runPhase(phase: SyncPhase, mayStart?: (hook: Hook) => boolean): Promise<boolean> {
    const runner = this.#runner;
    const due = await runner.advance(phase, mayStart);
    if (due.next === 'failed') throw this.#failureOf(phase, due.status);
    if (due.next === 'wait') throw runner.waitFor(due.status, due.hook);
    if (due.next === 'start')
      runner.record = withHook(runner.record, { ...due.status, message: UNTIL_HEALTHY });
    return due.next === 'passed';
  }

  /** The hooks of a chart run once for each of its inputs, and never for a render that is pinned. */
  #isWanted({ phase, chart }: Hook): boolean {
    const { release } = this.#run;
    if (chart === undefined) return true;
    if (release.spec.pin !== undefined) return false;
    const input = this.#current.rendered.chart?.input ?? '';
    return !passedFor(release.status ?? {}, input).some((passed) => passed === phase);
  }

  #failureOf(phase: SyncPhase, status: HookStatus): Halt {
    this.#runner.record = skipPending(
      this.#runner.record,
      ['preSync', 'postSync'],
      `${textOf(status)} failed`,
    );
    const nothing = phase === 'preSync' ? '; nothing was applied' : '';
    const message =
      `${failureText(status)}${nothing} – fix it, then change the source or request a sync: ` +
      'a failed hook is not retried automatically';
    return new Halt(message, { reason: 'HookFailed', stage: STAGES[phase], resume: 'change' });
  }
}
