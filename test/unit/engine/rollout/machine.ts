import type { HealthState } from '../../../../api/healthRules.ts';
import { asksForTarget, decideRollout } from '../../../../engine/rollout/decide.ts';
import {
  allHealthy,
  rollbackTarget,
  type Rollout,
  type RolloutHealth,
  type DecisionInput,
} from '../../../../engine/rollout/rollout.ts';
import { healthOf, MINUTE, NOW } from './support.ts';
import { type RollbackPolicy } from '../../../../engine/objects/policy.ts';

/** The result of one reconcile, for checking the invariants. */
export interface Step {
  before: Rollout | undefined;
  after: Rollout | undefined;
  lastHealthyBefore: string | undefined;
  /** The render that is applied afterwards. */
  applied: string | undefined;
  /** The health before and after the apply, as used for the decisions. */
  seen: (RolloutHealth | undefined)[];
  isNew: boolean;
  isForced: boolean;
  isPinned: boolean;
  wasPinned: boolean;
  waveFailed: boolean;
}

/** Simulates a Release: its state in the API, the state of the controller, and the cluster. */
export class Machine {
  source = 1;
  rollback: RollbackPolicy | undefined = 'OnReleaseFailure';
  mode: DecisionInput['mode'] = 'Automatic';
  pin: number | undefined;
  isForced = false;
  isAsked = false;
  now = NOW;
  /** The health of the objects of each render after it is applied; Healthy by default. */
  readonly healthOfRender = new Map<number, HealthState>();
  readonly held = new Set<string>();
  waveFails = false;
  /** State that is stored in the API. */
  rollout: Rollout | undefined;
  lastHealthy: string | undefined;
  applied: string | undefined;
  #wasPinned = false;
  #authorised: string | undefined;
  /** State that only the controller process knows. */
  #assessedFor: string | undefined;

  /** Simulates a restart of the controller, which loses its own state. */
  restart(): void {
    this.#assessedFor = undefined;
  }

  reconcile(): Step {
    const renderRef = refOf(this.pin ?? this.source);
    const isPinned = this.pin !== undefined;
    if (this.isAsked || this.isForced) this.#authorised = renderRef;
    const before = this.rollout;
    const lastHealthyBefore = this.lastHealthy;
    const flags = { isForced: this.isForced, wasPinned: this.#wasPinned, isPinned };
    const first = this.#situation(renderRef, flags);
    const { rollout, apply } = this.#decide(first);
    this.rollout = rollout;
    const seen = [first.health];
    let waveFailed = false;
    if (apply.what === 'render') waveFailed = this.#applyRender(renderRef);
    else if (apply.what === 'lastHealthy') this.#apply(this.lastHealthy ?? '');
    if (apply.what !== 'lastHealthy') seen.push(this.#settle(renderRef, isPinned, waveFailed));
    const isNew = before?.renderRef !== renderRef;
    const step = { before, after: this.rollout, lastHealthyBefore, applied: this.applied, seen };
    this.#wasPinned = isPinned;
    [this.isForced, this.isAsked] = [false, false];
    return { ...step, ...flags, isNew, waveFailed };
  }

  #applyRender(renderRef: string): boolean {
    this.#apply(renderRef);
    this.held.add(renderRef);
    return this.waveFails && this.#stateOf(renderRef) !== 'Healthy';
  }

  #apply(renderRef: string): void {
    this.applied = renderRef;
    this.#assessedFor = renderRef;
  }

  /** Decides again after the apply, with the current health and failed waves. */
  #settle(renderRef: string, isPinned: boolean, waveFailed: boolean): RolloutHealth | undefined {
    const flags = { isForced: false, wasPinned: false, isPinned };
    const situation = this.#situation(
      renderRef,
      flags,
      waveFailed ? 'wave 0 did not become healthy' : undefined,
    );
    const { rollout, apply } = this.#decide(situation);
    this.rollout = rollout;
    if (allHealthy(situation.health, renderRef)) this.lastHealthy = renderRef;
    if (apply.what === 'lastHealthy') this.#apply(this.lastHealthy ?? '');
    return situation.health;
  }

  #decide(situation: DecisionInput): ReturnType<typeof decideRollout> {
    if (!asksForTarget(situation)) return decideRollout(situation);
    const found = rollbackTarget(this.lastHealthy, situation.renderRef);
    const isHeld = 'none' in found || this.held.has(found.renderRef);
    return decideRollout({
      ...situation,
      target: isHeld ? found : { none: 'the store does not contain it' },
    });
  }

  #situation(
    renderRef: string,
    flags: Pick<DecisionInput, 'isForced' | 'wasPinned' | 'isPinned'>,
    waveFailure?: string,
  ): DecisionInput {
    return {
      ...flags,
      rollback: this.rollback,
      deadlineMs: 5 * MINUTE,
      mode: this.mode,
      renderRef,
      isAuthorised: this.#authorised === renderRef,
      before: this.rollout,
      lastHealthy: this.lastHealthy,
      health: this.#health(),
      waveFailure,
      target: { none: 'the store was not queried' },
      now: this.now,
    };
  }

  #health(): RolloutHealth | undefined {
    if (this.#assessedFor === undefined) return undefined;
    const state = this.#stateOf(this.#assessedFor);
    if (state === 'Healthy') return healthOf(this.#assessedFor, { healthy: 4 });
    return healthOf(this.#assessedFor, { healthy: 3, [state.toLowerCase()]: 1 });
  }

  #stateOf(renderRef: string): HealthState {
    return this.healthOfRender.get(Number(renderRef.slice('sha256:'.length))) ?? 'Healthy';
  }
}

export function refOf(render: number): string {
  return `sha256:${String(render).padStart(64, '0')}`;
}
