// One stage of a promotion without a cluster. The product chooses the revision, and writes the status. The pods are a model.
import { ACCEPTED } from '../../api/annotations.ts';
import { API_VERSION } from '../../api/group.ts';
import type { Release, ReleaseSpec, ReleaseStatus } from '../../api/release.ts';
import type { ReleaseSignal } from '../../api/releaseSignals.ts';
import type { SyncRequest } from '../../api/syncRequest.ts';
import { defined } from '../../engine/objects/value.ts';
import { closureOf, type PolicyClosure } from '../../engine/policies/closure.ts';
import { type Choice, choose, nextChoiceAt, type Situation } from '../../engine/promotion/choose.ts';
import {
  hasOnlyBegunHooks,
  isHalfway,
  waitsForHook,
  type Windows,
} from '../../engine/promotion/finishing.ts';
import { headRevisionOf } from '../../engine/promotion/seen.ts';
import type { PromotionStage } from '../../engine/promotion/stages.ts';
import { revertedBy } from '../../engine/promotion/withdrawals.ts';
import { type Answer, comparedAnswer, plainAnswer } from '../../engine/signals/answers.ts';
import type { Started } from '../../engine/signals/record.ts';
import { namesRevision } from '../../engine/source/revisions.ts';
import { checkpointOf } from '../../engine/status/checkpoint.ts';
import type { Progress } from '../../engine/status/progress.ts';
import type { RenderHealth } from '../../engine/status/renderHealth.ts';
import { statusOf } from '../../engine/status/statusOf.ts';
import { withRequestTaken } from '../../engine/status/syncRequests.ts';
import { CLEAR } from '../../engine/status/update.ts';
import type { Policy } from './calendar.ts';
import { dateAt, msAt, secondsAt } from './clock.ts';
import { MAX_ERRORS, Prometheus, type Reading } from './prometheus.ts';
import { rollOut, type Surroundings, waitFor } from './rollout.ts';
import { SignalCheck } from './signalSteps.ts';
import { type Commit, POD_START, type Version } from './version.ts';

/** Changes what a stage knows or decides, to show that a judge notices. */
export interface Fault {
  situation?: (situation: Situation) => Situation;
  choice?: (choice: Choice) => Choice;
  closure?: (closureAt: (ms: number) => PolicyClosure | undefined, ms: number) => PolicyClosure | undefined;
  answer?: (answer: Answer) => Answer;
  skipsVerdict?: true;
}

/** Hears what a stage does, at the moment when it does it. */
export interface Witness {
  rendered?: (version: Version) => void;
  startedHook?: (version: Version) => void;
  /** Before `runs` changes. */
  starts?: (version: Version) => void;
  asked?: (reading: Reading) => void;
  wrote?: () => void;
}

/** Times are in seconds. */
interface Settings {
  earlier?: SimulatedStage[];
  soak?: number;
  isManual?: boolean;
  /** The range of its query, and `signalsFor`. */
  signal?: { range: number; hold: number } | undefined;
  /** How long its preSync hook takes. */
  hook?: number;
  policies?: Policy[];
  prometheus?: Prometheus;
  fault?: Fault;
}

/** More reconciles at one time are a loop. */
const MAX_RECONCILES = 20;

export class SimulatedStage {
  readonly name: string;
  readonly earlier: SimulatedStage[];
  readonly soak: number;
  readonly signal: Settings['signal'];
  readonly hook: number;
  readonly policies: Policy[];
  release: Release;
  hasLaterStage = false;
  /** What its pods run, and since when. */
  runs: { version: Version; since: number } | undefined;
  /** When a timer or the end of a hook wakes it. */
  dueAt = Infinity;
  witness: Witness = {};
  /** The last poll of the source. */
  #polled: { commit: Commit; at: number } | undefined;
  readonly #commits: ReadonlyMap<string, Commit>;
  /** By their digests. */
  readonly #renders = new Map<string, Version>();
  readonly #prometheus: Prometheus;
  readonly #signals = new SignalCheck((signal, record, ms) => this.#ask(signal, record, secondsAt(ms)));
  readonly #fault: Fault;
  #pinned: Version | undefined;
  #request: SyncRequest | undefined;

  /** @param commits all that were ever pushed, by their revisions */
  constructor(name: string, commits: ReadonlyMap<string, Commit>, settings: Settings = {}) {
    const { earlier = [], isManual = false, signal } = settings;
    this.name = name;
    this.earlier = earlier;
    this.soak = settings.soak ?? 0;
    this.signal = signal;
    this.hook = settings.hook ?? 0;
    this.policies = settings.policies ?? [];
    this.#commits = commits;
    this.#prometheus = settings.prometheus ?? new Prometheus();
    this.#fault = settings.fault ?? {};
    for (const stage of earlier) stage.hasLaterStage = true;
    const spec: ReleaseSpec = {
      source: { git: { url: 'https://git.example/shop.git', branch: 'main' } },
      syncPolicy: {
        mode: isManual ? 'Manual' : 'Automatic',
        promoteFrom: earlier.map((stage) => ({ name: stage.name })),
      },
      ...(signal && {
        healthAssessment: { signalsFor: `${signal.hold}s`, signals: [signalOf(signal.range)] },
      }),
    };
    this.release = {
      apiVersion: API_VERSION,
      kind: 'Release',
      metadata: { name, namespace: 'shop', generation: 1 },
      spec,
    };
  }

  get isManual(): boolean {
    return this.release.spec.syncPolicy?.mode === 'Manual';
  }

  get isPinned(): boolean {
    return this.#pinned !== undefined;
  }

  get isSuspended(): boolean {
    return this.release.spec.suspend === true;
  }

  /** The head of the source at the last poll. */
  get head(): Commit | undefined {
    return this.#polled?.commit;
  }

  /** @returns whether the source has moved since the last poll */
  poll(head: Commit, now: number): boolean {
    const hasMoved = this.#polled?.commit !== head;
    this.#polled = { commit: head, at: now };
    return hasMoved;
  }

  request(request: Partial<SyncRequest> & { id: string }): void {
    this.#request = { force: false, supersedes: [], ...request };
  }

  pin(version: Version | undefined): void {
    this.#pinned = version;
    const { pin: _, ...spec } = this.release.spec;
    this.release = {
      ...this.release,
      spec: version ? { ...spec, pin: { renderRef: version.renderRef } } : spec,
    };
  }

  suspend(suspend: boolean): void {
    this.release = { ...this.release, spec: { ...this.release.spec, suspend } };
  }

  accept({ renderRef }: Version): void {
    const annotations = { [ACCEPTED]: JSON.stringify({ renderRef, reason: 'checked by hand' }) };
    this.release = { ...this.release, metadata: { ...this.release.metadata, annotations } };
  }

  /** The next controller has no answers, and reconciles each Release. */
  restart(): void {
    this.#signals.forget();
    this.dueAt = -Infinity;
  }

  /** Only the checkpoint survives. */
  restore(): void {
    const { status } = JSON.parse(checkpointOf(this.release, this.release.status ?? {})) as {
      status: ReleaseStatus;
    };
    this.release = { ...this.release, status };
  }

  phaseAt(now: number): 'Starting' | 'Soaking' | 'Healthy' {
    if (this.runs === undefined || this.runs.version.isBad || now < this.runs.since + POD_START)
      return 'Starting';
    return now < this.runs.since + POD_START + this.soak ? 'Soaking' : 'Healthy';
  }

  write(status: ReleaseStatus): void {
    this.release = { ...this.release, status };
    this.witness.wrote?.();
  }

  /** Reconciles until no further reconcile is due at once. */
  reconcile(now: number): void {
    for (let count = 0; count < MAX_RECONCILES; count++) {
      this.dueAt = Infinity;
      const progress = this.#progress(now);
      this.write(statusOf(this.release, progress, dateAt(now)));
      this.#requeueAt(nextChoiceAt(this.release, progress.choice, msAt(now)) ?? Infinity);
      const hasRequestLeft = this.#request !== undefined && !hasOnlyBegunHooks(this.release);
      if (this.dueAt > now && !hasRequestLeft) return;
    }
    throw new Error(`${this.name} reconciles without end`);
  }

  #requeueAt(ms: number): void {
    this.dueAt = Math.min(this.dueAt, secondsAt(ms));
  }

  #progress(now: number): Progress {
    const stages = this.earlier.map(({ name, release }): PromotionStage => ({
      key: `shop/${name}`,
      release,
    }));
    const windows = this.#windows(now);
    const waits = this.#request !== undefined && waitsForHook(this.release, this.#request, windows);
    const given = waits ? undefined : this.#request;
    if (!waits) this.#request = undefined;
    if (this.isSuspended || this.#polled === undefined)
      return {
        stages,
        stop: waitFor('Suspended'),
        ...defined({ health: this.#health(now) }),
        isOfEarlier: true,
      };
    if (this.#pinned !== undefined) {
      const { renderRef } = this.#pinned;
      this.#renders.set(renderRef, this.#pinned);
      return rollOut(this, this.#around(now), {
        stages,
        pin: { renderRef },
        render: { renderRef, revision: '' },
      });
    }

    const head = headRevisionOf(this.release, this.#polled.commit.revision, dateAt(this.#polled.at));
    const { request, choice } = this.#takeRequest(given, now, (one) => {
      const hasWindows = isHalfway(this.release) && windows !== 'None';
      return this.#choose({ head, stages, hasLaterStage: this.hasLaterStage, hasWindows, request: one });
    });
    const { revision } = choice.taken;
    const render = { renderRef: this.#render(revision).renderRef, revision };
    return rollOut(this, this.#around(now), { choice, revision, render, pin: CLEAR }, request);
  }

  /** A request that names a revision is only taken if the choice has it, as in controller/release/start/begin.ts. */
  #takeRequest(
    request: SyncRequest | undefined,
    now: number,
    chooseFor: (request: SyncRequest | undefined) => Choice,
  ): { request: SyncRequest | undefined; choice: Choice } {
    if (request === undefined) return { request, choice: chooseFor(undefined) };
    const take = () => this.write(withRequestTaken(this.release, request, dateAt(now).toISOString()));
    const { revision: asked } = request;
    if (asked === undefined) take();
    const choice = chooseFor(request);
    if (asked === undefined) return { request, choice };

    if (![choice.taken, choice.next].some((one) => one !== undefined && namesRevision(asked, one.revision)))
      return { request: undefined, choice: chooseFor(undefined) };
    take();
    return { request, choice };
  }

  #choose(given: Situation): Choice {
    const situation = this.#fault.situation?.(given) ?? given;
    let choice = choose(this.release, situation);
    if (choice.contender !== undefined) {
      const isReverted = revertedBy(this.release, this.#render(choice.contender.revision)).length > 0;
      choice = choose(this.release, { ...situation, isReverted });
    }
    return this.#fault.choice?.(choice) ?? choice;
  }

  #render(revision: string): Version {
    const { version } = this.#commits.get(revision) ?? {};
    if (version === undefined) throw new Error(`${revision} was never pushed`);
    this.#renders.set(version.renderRef, version);
    this.witness.rendered?.(version);
    return version;
  }

  #around(now: number): Surroundings {
    const rendered = (renderRef: string) => this.#renders.get(renderRef) as Version;
    return {
      now: dateAt(now),
      signals: this.#signals,
      hookMs: this.hook * 1000,
      waitsForVerdict: this.#fault.skipsVerdict !== true,
      closure: () => this.#closure(now),
      health: () => this.#health(now),
      startHook: (renderRef) => this.witness.startedHook?.(rendered(renderRef)),
      apply: (renderRef) => this.#apply(rendered(renderRef), now),
      requeueAt: (ms) => this.#requeueAt(ms),
    };
  }

  #apply(version: Version, now: number): void {
    if (this.runs?.version === version) return;
    this.witness.starts?.(version);
    this.runs = { version, since: now };
    this.#prometheus.scrape(this.name, version, now);
  }

  #closure(now: number): PolicyClosure | undefined {
    const objects = this.policies.map(({ object }) => object);
    const closureAt = (ms: number) => closureOf(objects, ms);
    return this.#fault.closure === undefined
      ? closureAt(msAt(now))
      : this.#fault.closure(closureAt, msAt(now));
  }

  #windows(now: number): Windows {
    if (this.policies.length === 0) return 'None';
    return hasOnlyBegunHooks(this.release) && this.#closure(now) !== undefined ? 'Closed' : 'Open';
  }

  #ask(signal: ReleaseSignal, { baselineAt }: Started, now: number): Answer {
    const range = this.signal?.range ?? 0;
    const { result, reading } = this.#prometheus.query(this.name, range, now);
    this.witness.asked?.(reading);
    const baseline = () => this.#prometheus.queryPast(this.name, range, secondsAt(Date.parse(baselineAt)));
    const answer: Answer =
      result === undefined
        ? { is: 'Missing', why: 'the server is down' }
        : (plainAnswer(signal, result) ?? comparedAnswer(signal, result, baseline()));
    return this.#fault.answer?.(answer) ?? answer;
  }

  #health(now: number): RenderHealth | undefined {
    if (this.runs === undefined) return undefined;
    const { renderRef } = this.runs.version;
    const phase = this.phaseAt(now);
    const healthy = Number(phase === 'Healthy');
    return {
      renderRef,
      reason: phase === 'Healthy' ? 'AllHealthy' : 'Progressing',
      counts: { healthy, progressing: 1 - healthy, degraded: 0, unknown: 0 },
      unstable: Number(phase === 'Soaking'),
      missing: 0,
      unhealthy: '',
      message: '',
    };
  }
}

function signalOf(range: number): ReleaseSignal {
  const query = range === 0 ? 'error_ratio' : `sum(rate(errors_total[${range}s]))`;
  return { name: 'errors', max: MAX_ERRORS, prometheus: { server: 'main', query } };
}
