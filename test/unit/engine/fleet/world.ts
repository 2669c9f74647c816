import { FLEET_ATTEMPT, SYNC } from '../../../../api/annotations.ts';
import type { FleetSpec } from '../../../../api/fleet/fleet.ts';
import { API_VERSION } from '../../../../api/group.ts';
import type { Release } from '../../../../api/release.ts';
import { memberOf, type Member } from '../../../../engine/fleet/members/member.ts';
import type { MemberChange } from '../../../../engine/members/adapter.ts';
import type { Report } from '../../../../engine/reports/combine.ts';
import { FleetServer, MINUTE, SECOND, START } from './server.ts';

export { HOUR, MINUTE, START } from './server.ts';

/** Pods are asked for their reports at this interval. */
const SAMPLE_MS = 10 * SECOND;
/** What a member does with a version. */
export interface Behaviour {
  /** Time until all pods run it. */
  updateMs?: number;
  /** What its pods report then. */
  report?: Partial<Report>;
  /** Reason of the condition Applied, if the version cannot be applied. */
  fails?: string;
  healthy?: boolean;
  /** Signals of the Fleet, and the names of those without traffic. */
  values?: Record<string, number>;
  idle?: string[];
}

export interface SimulatedMember {
  name: string;
  account: string;
  usage: number;
  version: string | undefined;
  running: string | undefined;
  attempt: string | undefined;
  writtenAt: number;
  /** The last attempt that failed, and why. Only a new one can succeed. */
  failure: { attempt: string | undefined; reason: string } | undefined;
  isSuspended: boolean;
  /** The version that a pin has taken it back to. */
  pinned?: string | undefined;
  labels?: Record<string, string>;
  /** Without it, a member that joins is a new one. */
  creationTimestamp?: string;
  /** Changes if it is created again. */
  uid?: string;
  /** Whether its Cluster answers. */
  isReachable: boolean;
  /** Undefined if no pod answers. */
  reports: boolean;
  /** All versions that were written to it, with their attempts. */
  history: { version: string; attempt: string | undefined; isForced?: boolean; at: number }[];
}

interface Options {
  spec?: Partial<FleetSpec>;
  version?: string;
  behaviour?: (member: SimulatedMember, version: string, world: World) => Behaviour;
}

/** A Fleet of Releases whose pods report. */
export class World extends FleetServer {
  readonly members = new Map<string, SimulatedMember>();
  /** Called before each version that the Fleet writes. */
  onUpdate?: (member: SimulatedMember, version: string) => void;
  behaviour: NonNullable<Options['behaviour']>;
  /** The Releases of the members, which change only if something in them does. */
  readonly #releases = new Map<string, { from: string; release: Release }>();
  constructor({ spec, version = '1.0.0', behaviour = () => ({}) }: Options = {}) {
    const members = { apiVersion: API_VERSION, kind: 'Release', selector: { matchLabels: { app: 'kura' } } };
    super({ version, members, ...spec });
    this.behaviour = behaviour;
  }

  add(
    account: string,
    { name = `${account}-0`, version, usage = 0 }: { name?: string; version?: string; usage?: number } = {},
  ): SimulatedMember {
    const member: SimulatedMember = {
      ...{ name, account, usage, version, running: version },
      attempt: undefined,
      writtenAt: -24 * 60 * MINUTE,
      failure: undefined,
      isSuspended: false,
      isReachable: true,
      reports: true,
      history: [],
    };
    this.members.set(name, member);
    return member;
  }

  /** Adds one member for each account, the first with the least usage. */
  addAccounts(count: number, version: string): void {
    for (let number = 1; number <= count; number += 1)
      this.add(`a${String(number).padStart(4, '0')}`, { version, usage: number });
  }

  /** A Fleet whose members all run a version that it has completed. */
  static running(
    version: string,
    { own = 1, others = 10, ...options }: Options & { own?: number; others?: number } = {},
  ): World {
    const world = new World({ ...options, version, spec: { ownAccounts: ['own'], ...options.spec } });
    for (let number = 0; number < own; number += 1) world.add('own', { name: `own-${number}`, version });
    world.addAccounts(others, version);
    world.run(MINUTE);
    return world;
  }

  /** The members whose version is not the given one. */
  updated(version: string): string[] {
    return [...this.members.values()].filter((member) => member.version === version).map(({ name }) => name);
  }

  protected updateMember({ name }: Member, { version, attempt }: MemberChange): void {
    const member = this.members.get(name);
    if (member === undefined) return;
    this.onUpdate?.(member, version);
    member.history.push({
      version,
      attempt: attempt?.id,
      ...(attempt?.isForced === true && { isForced: true }),
      at: this.nowMs,
    });
    if (member.version !== version) member.failure = undefined;
    member.version = version;
    member.writtenAt = this.nowMs;
    if (attempt !== undefined) member.attempt = attempt.id;
  }

  protected live(): void {
    for (const member of this.members.values()) {
      const { updateMs = 5 * MINUTE, fails } = this.behaviour(member, member.version ?? '', this);
      const { attempt } = member;
      if (fails !== undefined) member.failure = { attempt, reason: fails };
      else if (member.failure?.attempt !== attempt) member.failure = undefined;
      if (member.pinned !== undefined) member.running = member.pinned;
      else if (this.nowMs - member.writtenAt >= updateMs && member.failure === undefined)
        member.running = member.version;
    }
  }

  protected observeMembers(): Member[] {
    const sampledMs = Math.floor(this.nowMs / SAMPLE_MS) * SAMPLE_MS;
    return [...this.members.values()].map((member) =>
      memberOf(this.#releaseOf(member), this.fleet.spec, {
        skippedBy: undefined,
        hasFailed: false,
        isReachable: member.isReachable,
        ...this.#ownValues(member),
        sample: { report: this.#reportOf(member, sampledMs), seenMs: sampledMs },
      }),
    );
  }

  #ownValues(member: SimulatedMember): Pick<Member, 'values' | 'idle'> {
    const { values = {}, idle = [] } = this.behaviour(member, member.running ?? '', this);
    return { values, idle: new Set(idle) };
  }

  #reportOf(member: SimulatedMember, sampledMs: number): Report {
    const { report } = this.behaviour(member, member.running ?? '', this);
    const none = { stale: true, pods: 1, reporting: 0 };
    if (!member.reports) return none;
    return {
      ready: true,
      serving: true,
      bootstrapInFlight: 0,
      outboxDepth: 0,
      fdWaitTimeouts: 0,
      peerConnectionFailures: 0,
      memoryPressure: 'none',
      ...(member.running !== undefined && { version: member.running }),
      sampledAt: new Date(START + sampledMs).toISOString(),
      stale: false,
      pods: 1,
      reporting: 1,
      ...report,
    };
  }

  /** The Release takes a sync request at once, and applies its version unless that fails. */
  #releaseOf(member: SimulatedMember): Release {
    const {
      name,
      account,
      usage,
      version,
      attempt,
      isSuspended,
      pinned,
      labels,
      uid = `uid-${name}`,
    } = member;
    const fails = member.failure?.attempt === attempt ? member.failure?.reason : undefined;
    const { healthy = true } = this.behaviour(member, member.running ?? '', this);
    const from = JSON.stringify([
      account,
      usage,
      version,
      attempt,
      fails,
      healthy,
      member.writtenAt,
      isSuspended,
      pinned,
      uid,
    ]);
    const known = this.#releases.get(name);
    if (known?.from === from) return known.release;
    const at = new Date(START + member.writtenAt).toISOString();
    const lastTransitionTime = at;
    const condition = { lastTransitionTime, message: '', observedGeneration: 1 };
    const release = {
      apiVersion: API_VERSION,
      kind: 'Release',
      metadata: {
        name,
        namespace: account,
        uid,
        creationTimestamp: member.creationTimestamp,
        generation: 1,
        labels: { app: 'kura', 'convoy.kumodo.io/account': account, ...labels },
        annotations: {
          'convoy.kumodo.io/usage': String(usage),
          ...(attempt !== undefined && { [FLEET_ATTEMPT]: attempt, [SYNC]: JSON.stringify({ id: attempt }) }),
        },
      },
      spec: {
        source: { inline: '' },
        suspend: isSuspended,
        ...(pinned !== undefined && { pin: { history: 1 } }),
        healthAssessment: { report: { podSelector: {}, port: 80 } },
        ...(version !== undefined && { content: { variables: { version } } }),
      },
      status: {
        conditions: [
          {
            ...condition,
            type: 'Applied',
            status: fails === undefined ? 'True' : 'False',
            reason: fails ?? 'Applied',
          },
          {
            ...condition,
            type: 'Healthy',
            status: healthy ? 'True' : 'False',
            reason: healthy ? 'AllHealthy' : 'Degraded',
          },
        ],
        ...(fails === 'RolledBack' && {
          rollout: { state: fails, startedAt: at, renderRef: '', message: '' },
        }),
        ...(attempt !== undefined && {
          sync: { recent: [{ id: attempt, force: false, at, result: fails ?? 'Applied' }] },
        }),
      },
    } as Release;
    this.#releases.set(name, { from, release });
    return release;
  }
}
