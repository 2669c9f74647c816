// One stage of a promotion without a cluster. The product chooses the revision, and writes the status. The pods are a model.
import { hash } from 'node:crypto';
import { API_VERSION } from '../../api/group.ts';
import type { Release, ReleaseSpec, ReleaseStatus } from '../../api/release.ts';
import type { SyncRequest } from '../../api/syncRequest.ts';
import { type Choice, choose, nextChoiceAt, type Situation } from '../../engine/promotion/choose.ts';
import { headRevisionOf } from '../../engine/promotion/seen.ts';
import type { PromotionStage } from '../../engine/promotion/stages.ts';
import { revertedBy } from '../../engine/promotion/withdrawals.ts';
import { namesRevision } from '../../engine/source/revisions.ts';
import { continueAttempt } from '../../engine/status/attempt.ts';
import { checkpointOf } from '../../engine/status/checkpoint.ts';
import type { Progress } from '../../engine/status/progress.ts';
import type { RenderHealth } from '../../engine/status/renderHealth.ts';
import { statusOf } from '../../engine/status/statusOf.ts';
import { CLEAR, orClear } from '../../engine/status/update.ts';

/** What the files of a commit render. The pods of a bad version never become ready. */
export interface Version {
  name: string;
  isBad: boolean;
  renderRef: string;
}

export interface Commit {
  revision: string;
  version: Version;
}

/** Times are in seconds. */
export const POD_START = 20;

export function versionOf(name: string, isBad = false): Version {
  return { name, isBad, renderRef: `sha256:${hash('sha256', name)}` };
}

export function commitOf(id: string, version: Version): Commit {
  return { revision: `main@sha1:${hash('sha1', id)}`, version };
}

/** Changes what a stage knows or decides, to show that a judge notices. */
export interface Fault {
  situation?: (situation: Situation) => Situation;
  choice?: (choice: Choice) => Choice;
}

interface Settings {
  earlier?: SimulatedStage[];
  soak?: number;
  isManual?: boolean;
  fault?: Fault;
}

const PLAN = { waves: [] } as unknown as NonNullable<Progress['applied']>['plan'];
const dateAt = (seconds: number) => new Date(Date.UTC(2027, 0, 4) + seconds * 1000);

export class SimulatedStage {
  readonly name: string;
  readonly earlier: SimulatedStage[];
  readonly soak: number;
  release: Release;
  hasLaterStage = false;
  /** What its pods run, and since when. */
  runs: { version: Version; since: number } | undefined;
  /** The last poll of the source. */
  #polled: { commit: Commit; at: number } | undefined;
  readonly #commits: ReadonlyMap<string, Commit>;
  readonly #fault: Fault;
  #pinned: Version | undefined;
  #request: SyncRequest | undefined;

  /** @param commits all that were ever pushed, by their revisions */
  constructor(
    name: string,
    commits: ReadonlyMap<string, Commit>,
    { earlier = [], soak = 0, isManual = false, fault = {} }: Settings = {},
  ) {
    this.name = name;
    this.earlier = earlier;
    this.soak = soak;
    this.#commits = commits;
    this.#fault = fault;
    for (const stage of earlier) stage.hasLaterStage = true;
    const spec: ReleaseSpec = {
      source: { git: { url: 'https://git.example/shop.git', branch: 'main' } },
      syncPolicy: {
        mode: isManual ? 'Manual' : 'Automatic',
        promoteFrom: earlier.map((stage) => ({ name: stage.name })),
      },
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

  /** Reconciles until no further reconcile is due at once. @param onRender hears of each version that is rendered */
  reconcile(now: number, onRender: (version: Version) => void = () => undefined): void {
    for (let isDue = true; isDue;) {
      const healthy = this.phaseAt(now) === 'Healthy' ? this.runs?.version : undefined;
      const health = healthy && this.#health(healthy, now);
      const progress = this.#progress(now, onRender);
      // A version that the source has moved on from gets its verdict in steps of its own.
      if (
        health !== undefined &&
        progress.choice !== undefined &&
        progress.render?.renderRef !== health.renderRef
      ) {
        const passing = {
          health,
          healthy: { renderRef: health.renderRef ?? '', revision: '' },
          ready: 'unchanged',
        } as const;
        this.release = { ...this.release, status: statusOf(this.release, passing, dateAt(now)) };
      }
      this.release = { ...this.release, status: statusOf(this.release, progress, dateAt(now)) };
      isDue = nextChoiceAt(this.release, progress.choice, dateAt(now).getTime()) === dateAt(now).getTime();
    }
  }

  #progress(now: number, onRender: (version: Version) => void): Progress {
    const stages = this.earlier.map(({ name, release }): PromotionStage => ({
      key: `shop/${name}`,
      release,
    }));
    const given = this.#request;
    this.#request = undefined;
    if (this.isSuspended || this.#polled === undefined) return { stages, ...this.#waiting('Suspended', now) };
    if (this.#pinned !== undefined) {
      const { renderRef } = this.#pinned;
      return { stages, pin: { renderRef }, attempt: CLEAR, ...this.#apply(this.#pinned, '', now) };
    }

    const head = headRevisionOf(this.release, this.#polled.commit.revision, dateAt(this.#polled.at));
    const situation = { head, stages, hasLaterStage: this.hasLaterStage };
    let [request, choice] = [given, this.#choose({ ...situation, request: given }, onRender)];
    if (request?.revision !== undefined && !namesRevision(request.revision, choice.taken.revision))
      [request, choice] = [undefined, this.#choose({ ...situation, request: undefined }, onRender)];

    const { revision } = choice.taken;
    const version = this.#versionAt(revision);
    onRender(version);
    const { renderRef } = version;
    const isApplied = this.runs?.version === version;
    const { attempt } = continueAttempt(this.release, {
      renderRef,
      isApplied,
      request,
      now: dateAt(now).toISOString(),
    });
    const found = {
      choice,
      revision,
      render: { renderRef, revision },
      pin: CLEAR,
      attempt: orClear(attempt),
    } as const;
    if (!isApplied && choice.hold !== undefined)
      return { ...found, ...this.#waiting('WaitingForPromotion', now) };
    if (!isApplied && this.isManual && attempt?.request === undefined)
      return { ...found, ...this.#waiting('WaitingForSync', now) };
    return { ...found, requestResult: 'Applied', ...this.#apply(version, revision, now) };
  }

  #choose(given: Situation, onRender: (version: Version) => void): Choice {
    const situation = this.#fault.situation?.(given) ?? given;
    let choice = choose(this.release, situation);
    if (choice.contender !== undefined) {
      const version = this.#versionAt(choice.contender.revision);
      onRender(version);
      const isReverted = revertedBy(this.release, version).length > 0;
      choice = choose(this.release, { ...situation, isReverted });
    }
    return this.#fault.choice?.(choice) ?? choice;
  }

  #versionAt(revision: string): Version {
    const commit = this.#commits.get(revision);
    if (commit === undefined) throw new Error(`${revision} was never pushed`);
    return commit.version;
  }

  #apply(version: Version, revision: string, now: number): Progress {
    const isNew = this.runs?.version !== version;
    if (isNew) this.runs = { version, since: now };
    const render = { renderRef: version.renderRef, revision };
    return {
      render,
      applied: { render, by: isNew ? 'Sync' : 'EarlierReconcile', plan: PLAN },
      health: this.#health(version, now),
      healthy: this.phaseAt(now) === 'Healthy' ? render : CLEAR,
    };
  }

  #waiting(reason: 'Suspended' | 'WaitingForPromotion' | 'WaitingForSync', now: number): Progress {
    const stop = {
      reason,
      message: '',
      failure: '',
      resume: 'event',
      isNotApplied: false,
    } as unknown as Progress['stop'];
    return { stop, ...(this.runs && { health: this.#health(this.runs.version, now), isOfEarlier: true }) };
  }

  #health({ renderRef }: Version, now: number): RenderHealth {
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
