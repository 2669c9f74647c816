import { randomUUID } from 'node:crypto';
import { hostname } from 'node:os';
import type { ControllerShard } from '../engine/shards/shard.ts';
import type { KubeClient } from '../kube/client.ts';
import { Election } from '../kube/lease/election.ts';
import { LeaseClient } from '../kube/lease/leaseClient.ts';
import { type Fence, fenceOf, NO_FENCE, type Term } from '../kube/lease/term.ts';
import type { Log } from '../runtime/program/log.ts';
import type { Metrics } from './base/metrics.ts';
import type { Controller } from './controller.ts';
import type { ElectionFlags } from './options.ts';

/** Each shard has its own Lease. */
function leaseName({ index, count }: ControllerShard): string {
  return count === 1 ? 'convoy-controller' : `convoy-controller-${index}`;
}

/** The Lease that this process competes for, as `namespace/name`; empty if leader election is off. */
export function leaseOf({ election, shard }: Pick<LeadershipOptions, 'election' | 'shard'>): string {
  return election === undefined ? '' : `${election.namespace}/${leaseName(shard)}`;
}

interface LeadershipOptions {
  /** Uses its own connections, so that slow requests of Releases cannot delay the renewal of the Lease. */
  client: KubeClient;
  election: ElectionFlags | undefined;
  shard: ControllerShard;
  /** Called for each term, since the in-memory state is stale after another replica has led. */
  createController: (fence: Fence) => Controller;
  metrics: Metrics;
  log: Log;
}

/** Runs a controller while this process is the leader, or all the time if leader election is off. */
export class Leadership {
  readonly #options: LeadershipOptions;
  readonly #election: Election | undefined;
  #controller: Controller | undefined;

  constructor(options: LeadershipOptions) {
    const { client, election, shard, log } = options;
    this.#options = options;
    options.metrics.shards.set(shard.count);
    if (election === undefined) return;
    const { namespace, times } = election;
    const name = leaseName(shard);
    const identity = `${hostname()}_${randomUUID()}`;
    this.#election = new Election({
      lease: new LeaseClient(client, { namespace, name }),
      identity,
      times,
      now: () => new Date(),
      onFault: (error) =>
        log.warn({ lease: `${namespace}/${name}`, err: error }, 'leader election: a request failed'),
      onHolder: (holder) => log.info({ holder, own: holder === identity }, 'leader changed'),
    });
  }

  /** Why this process is not ready; undefined if it reconciles, or is a standby that follows the leader. */
  get notReady(): string | undefined {
    if (this.#controller === undefined)
      return this.#election?.isFollowing === true ? undefined : 'the leader is not known yet';
    return this.#controller.ready ? undefined : 'the first list of Releases is not complete yet';
  }

  /** Runs until the signal aborts. @throws Error if a controller does not stop at the end of its term */
  async run(signal: AbortSignal): Promise<void> {
    if (this.#election === undefined) await this.#control(NO_FENCE, signal);
    else await this.#election.run((term) => this.#lead(term, signal), signal);
  }

  async #lead(term: Term, signal: AbortSignal): Promise<void> {
    const { log } = this.#options;
    log.info('this process leads');
    await this.#control(fenceOf(term), AbortSignal.any([signal, term.signal]));
    if (term.isOver) log.warn({ err: term.signal.reason as unknown }, 'this process leads no longer');
  }

  async #control(fence: Fence, signal: AbortSignal): Promise<void> {
    const { createController, metrics } = this.#options;
    this.#controller = createController(fence);
    metrics.leader.set(1);
    await this.#controller.run(signal);
    this.#controller = undefined;
    metrics.leader.set(0);
    metrics.releases.set(0);
  }
}
