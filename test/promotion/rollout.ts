// The steps of the controller for one render, in the order of controller/release/rollOut.ts and sync.ts. They leave each decision to the
// engine. A render has one wave and at most one preSync hook. A pin runs no hook, and there is no failure policy.
//
// Example: v2 is checking its signals when v3 is taken and waits for a window. So v2 is stranded, and takes these steps on a status of its
// own, as in controller/release/stranded.ts.
import type { Attempt, HookStatus, Release, ReleaseStatus, Stranded } from '../../api/release.ts';
import type { SyncRequest } from '../../api/syncRequest.ts';
import {
  appliedVersion,
  isAppliedVersion,
  isLastPassed,
  isUnpinned,
  strandedVersion,
} from '../../api/version.ts';
import { signalsVerdict } from '../../controller/release/health/signals.ts';
import type { Hook } from '../../engine/hooks/hook.ts';
import { abandoned, isRunning, joined } from '../../engine/hooks/running.ts';
import { beginSync, type HookRecord, isNewSync } from '../../engine/hooks/sync.ts';
import { policyOf } from '../../engine/objects/policy.ts';
import { defined } from '../../engine/objects/value.ts';
import type { Plan } from '../../engine/plan/plan.ts';
import type { PolicyClosure } from '../../engine/policies/closure.ts';
import { hasPassedBefore } from '../../engine/promotion/withdrawals.ts';
import { isPassingSignals } from '../../engine/signals/state.ts';
import { continueAttempt, startClocks, syncAttempt } from '../../engine/status/attempt.ts';
import { conditionOf } from '../../engine/status/conditions.ts';
import type { Progress, RenderId } from '../../engine/status/progress.ts';
import type { RenderHealth } from '../../engine/status/renderHealth.ts';
import { statusOf } from '../../engine/status/statusOf.ts';
import type { Stop } from '../../engine/status/stop.ts';
import { activeStranded, strandOrResume } from '../../engine/status/stranded.ts';
import { mergeStrandedView, strandedView } from '../../engine/status/strandedView.ts';
import { APPLIED } from '../../engine/status/syncRequests.ts';
import { CLEAR, orClear } from '../../engine/status/update.ts';
import { beginSignals, type SignalCheck, startSignals, type Stored } from './signalSteps.ts';

/** What a reconcile can see and do outside of its Release. Times are in milliseconds since the epoch. */
export interface Surroundings {
  now: Date;
  signals: SignalCheck;
  /** How long the preSync hook takes; 0 if there is none. */
  hookMs: number;
  /** False only to show that a judge notices. */
  waitsForVerdict: boolean;
  closure: () => PolicyClosure | undefined;
  /** Of the version that runs. */
  health: () => RenderHealth | undefined;
  startHook: (renderRef: string) => void;
  apply: (renderRef: string) => void;
  requeueAt: (at: number) => void;
}

/** What the reconcile has found before it comes to the render. */
export type Found = Progress & { render: RenderId };

const PLAN = { waves: [] } as unknown as Plan;
const MIGRATION = { phase: 'preSync', name: 'migrate', namespace: 'shop' } as Hook;

export function waitFor(reason: Stop['reason']): Stop {
  return { reason, message: '', failure: '', stage: undefined, resume: 'event', isNotApplied: false };
}

/** The steps for the wanted render, and for a stranded version while the wanted one waits. */
export function rollOut(stored: Stored, around: Surroundings, found: Found, request?: SyncRequest): Progress {
  stored.write(strandOrResume(stored.release, found.render.renderRef));
  const done = new Rollout(stored, around, found, request).run();
  if (done.stop === undefined || done.applied !== undefined) return done;

  const stranded = activeStranded(stored.release);
  if (stranded !== undefined && done.stop.reason !== 'WaitingForHook')
    continueStranded(viewOf(stored, stranded), around, stranded);
  return { ...done, ...defined({ health: around.health() }), isOfEarlier: true };
}

function continueStranded(
  view: Stored,
  around: Surroundings,
  { renderRef, revision, startedAt }: Stranded,
): void {
  const done = new Rollout(view, around, { render: { renderRef, revision }, revision }, undefined).run();
  const status = statusOf(view.release, done, around.now);
  const hasSucceeded = done.stop === undefined && isLastPassed({ ...view.release, status }, renderRef);
  view.write({
    ...status,
    rollout: { renderRef, startedAt, state: hasSucceeded ? 'Succeeded' : 'Progressing' },
  });
}

function viewOf(stored: Stored, known: Stranded): Stored {
  const current = () => strandedVersion(stored.release.status) ?? known;
  return {
    get release(): Release {
      return { ...stored.release, status: strandedView(stored.release, current()) };
    },
    write: (next: ReleaseStatus) =>
      stored.write(mergeStrandedView(stored.release.status ?? {}, current(), next)),
  };
}

class Rollout {
  readonly #stored: Stored;
  readonly #around: Surroundings;
  /** As it was before these steps. */
  readonly #release: Release;
  readonly #found: Found;
  readonly #renderRef: string;
  readonly #isPin: boolean;
  readonly #isStranded: boolean;
  readonly #isApplied: boolean;
  readonly #continued: Attempt | undefined;
  #attempt: Attempt | undefined;
  #hooks: HookRecord;

  constructor(stored: Stored, around: Surroundings, found: Found, request: SyncRequest | undefined) {
    const [{ release }, { renderRef }] = [stored, found.render];
    [this.#stored, this.#around, this.#release, this.#renderRef] = [stored, around, release, renderRef];
    this.#isPin = release.spec.pin !== undefined;
    this.#isStranded = strandedVersion(release.status)?.renderRef === renderRef;
    this.#isApplied = isAppliedVersion(release.status, renderRef);
    const { attempt, sync } = continueAttempt(release, { ...this.#input, request });
    this.#continued = this.#attempt = attempt;
    this.#found = { ...found, sync: orClear(sync) };
    this.#hooks = { sync: release.status?.hookSync, hooks: this.#observed(release.status?.hooks) };
  }

  run(): Progress {
    const { signals, now, requeueAt } = this.#around;
    requeueAt(signals.judge(this.#stored, this.#renderRef, now.getTime()));
    const needsRequest =
      policyOf(this.#release).isManual && !this.#isPin && this.#attempt?.request === undefined;
    const done = needsRequest ? this.#inspect() : this.#sync();
    return { ...this.#progress, ...done };
  }

  get #input() {
    return { renderRef: this.#renderRef, isApplied: this.#isApplied, now: this.#around.now.toISOString() };
  }

  get #progress(): Progress {
    return { ...this.#found, attempt: orClear(this.#attempt), hooks: this.#hooks };
  }

  #inspect(): Progress {
    if (this.#isApplied) return this.#assess('EarlierReconcile');
    return {
      stop: waitFor(this.#found.choice?.hold === undefined ? 'WaitingForSync' : 'WaitingForPromotion'),
    };
  }

  #sync(): Progress {
    const stop = this.#openAttempt() ?? this.#passGuards() ?? this.#waitForStages() ?? this.#runHook();
    if (stop !== undefined) return { stop };

    const { now, apply } = this.#around;
    if (this.#attempt !== undefined && this.#attempt.waves === undefined) {
      this.#attempt = startClocks({ ...this.#attempt, dryRunPassed: true }, PLAN, now);
      const begun = this.#isPin ? {} : beginSignals(this.#stored.release, this.#renderRef, now.getTime());
      this.#stored.write(
        statusOf(this.#stored.release, { ...this.#progress, ...begun, ready: 'unchanged' }, now),
      );
    }
    apply(this.#renderRef);
    return { ...this.#assess('Sync'), requestResult: APPLIED };
  }

  #openAttempt(): Stop | undefined {
    const stop = this.#beginHooks();
    if (stop === undefined) this.#attempt = syncAttempt(this.#release, this.#attempt, this.#input);
    return stop;
  }

  /** A running hook of another sync may finish, unless this one is forced. */
  #beginHooks(): Stop | undefined {
    if (this.#isPin) this.#hooks = abandoned(this.#hooks);
    const wanted = {
      renderRef: this.#renderRef,
      request: this.#attempt?.request?.id,
      appliedRef: appliedVersion(this.#release.status)?.renderRef,
      isUnpinned: isUnpinned(this.#release),
    };
    if (this.#around.hookMs === 0 || this.#isPin || this.#isStranded || !isNewSync(this.#hooks.sync, wanted))
      return undefined;

    const atWork = this.#hooks.hooks.filter(isRunning);
    if (atWork.length === 0 || this.#attempt?.request?.force === true) {
      this.#hooks = beginSync([MIGRATION], wanted, this.#input.now);
      return undefined;
    }
    const shared = joined(this.#hooks, wanted, atWork);
    this.#hooks = shared ?? (wanted.isUnpinned ? abandoned(this.#hooks) : this.#hooks);
    return shared === undefined ? waitFor('WaitingForHook') : undefined;
  }

  /** As controller/release/steps/guards.ts. */
  #passGuards(): Stop | undefined {
    const attempt = this.#attempt;
    if (attempt === undefined || this.#isPin) return undefined;
    const hasBegun =
      attempt.waves !== undefined ||
      this.#isApplied ||
      this.#hooks.hooks.some(({ startedAt }) => startedAt !== undefined);
    if (hasBegun || hasPassedBefore(this.#release, { renderRef: this.#renderRef })) return undefined;
    return attempt.isBypassing === true
      ? undefined
      : (this.#closedWindow() ?? this.#unfinishedSignals(attempt));
  }

  #closedWindow(): Stop | undefined {
    const closure = this.#around.closure();
    if (closure === undefined) return undefined;
    this.#around.requeueAt(closure.until ?? Infinity);
    return { ...waitFor('WaitingForWindow'), window: defined({ policy: closure.policy }) };
  }

  #unfinishedSignals({ request }: Attempt): Stop | undefined {
    const release = this.#release;
    const running = appliedVersion(release.status);
    if (running === undefined || request?.force === true || !this.#around.waitsForVerdict) return undefined;
    const isUnderWay = activeStranded(release)?.renderRef === running.renderRef;
    const isHealthy = conditionOf(release.status?.conditions, 'Healthy')?.status === 'True';
    const hasStarted = release.status?.signals?.since !== undefined;
    const waits = isUnderWay && isHealthy && hasStarted && isPassingSignals(release, running.renderRef);
    return waits ? waitFor('WaitingForVerdict') : undefined;
  }

  #waitForStages(): Stop | undefined {
    const isHeld = !this.#isApplied && this.#found.choice?.hold !== undefined;
    return isHeld ? waitFor('WaitingForPromotion') : undefined;
  }

  #runHook(): Stop | undefined {
    if (this.#isPin) return undefined;
    const [hook] = this.#hooks.hooks;
    const stop = hook?.state === 'Running' ? waitFor('WaitingForHook') : this.#endStranded();
    if (stop !== undefined || hook?.state !== 'Pending') return stop;

    const started = { ...hook, state: 'Running', uid: 'job', startedAt: this.#input.now } as const;
    this.#hooks = { ...this.#hooks, hooks: this.#observed([started]) };
    this.#around.startHook(this.#renderRef);
    return waitFor('WaitingForHook');
  }

  /** Takes a last look at a stranded version, which may pass now. */
  #endStranded(): Stop | undefined {
    const stranded = strandedVersion(this.#stored.release.status);
    if (stranded === undefined || this.#isStranded) return undefined;
    const [view, health] = [viewOf(this.#stored, stranded), this.#around.health()];
    const { renderRef, revision } = stranded;
    if (health?.reason === 'AllHealthy' && !isLastPassed(view.release, renderRef)) {
      const passing = { health, healthy: { renderRef, revision }, ready: 'unchanged' } as const;
      view.write(statusOf(view.release, passing, this.#around.now));
    }
    const waits = this.#observed(stranded.hooks).some(isRunning) && this.#attempt?.request?.force !== true;
    return waits ? waitFor('WaitingForHook') : undefined;
  }

  /** The end of a Job wakes its Release. */
  #observed(hooks: readonly HookStatus[] = []): HookStatus[] {
    const { now, hookMs, requeueAt } = this.#around;
    return hooks.map((hook) => {
      if (!isRunning(hook)) return hook;
      const end = Date.parse(hook.startedAt ?? '') + hookMs;
      if (end <= now.getTime()) return { ...hook, state: 'Succeeded' };
      requeueAt(end);
      return hook;
    });
  }

  #assess(by: 'Sync' | 'EarlierReconcile'): Progress {
    const [{ release }, { render }, { now, requeueAt }] = [this.#stored, this.#found, this.#around];
    const health = this.#around.health();
    const isHealthy = health?.reason === 'AllHealthy';
    const passes = isHealthy && signalsVerdict(release, render.renderRef, this.#continued) === undefined;
    const signals =
      isHealthy && !this.#isPin ? startSignals(release, render.renderRef, now.getTime()) : undefined;
    if (signals !== undefined) requeueAt(now.getTime());
    return {
      applied: { render, by, plan: PLAN },
      healthy: passes ? render : CLEAR,
      ...defined({ health, signals }),
    };
  }
}
