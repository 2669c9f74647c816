import { isDeepStrictEqual } from 'node:util';
import { FLEET_ATTEMPT, SYNC } from '../../../../api/annotations.ts';
import type { Fleet, FleetSpec } from '../../../../api/fleet/fleet.ts';
import type { FleetAction, FleetActionSpec } from '../../../../api/fleet/action.ts';
import type { FleetRollout } from '../../../../api/fleet/rollout.ts';
import type { FleetWave } from '../../../../api/fleet/wave.ts';
import { API_VERSION, type ConvoyKind } from '../../../../api/group.ts';
import type { KubeObject } from '../../../../api/object.ts';
import type { Release } from '../../../../api/release.ts';
import { compile } from '../../../../api/validation/ajv.ts';
import { memberOf, type Member } from '../../../../engine/fleet/member.ts';
import type { Memory } from '../../../../engine/fleet/memory.ts';
import type { MemberChange } from '../../../../engine/members/adapter.ts';
import type { Observation, Write } from '../../../../engine/fleet/situation.ts';
import { tick } from '../../../../engine/fleet/tick.ts';
import type { Report } from '../../../../engine/reports/combine.ts';
import { sized } from '../../../support/size.ts';

const SECOND = 1000;
export const MINUTE = 60 * SECOND;
export const HOUR = 60 * MINUTE;
export const START = Date.parse('2026-01-05T08:00:00Z');
/** Pods are asked for their reports at this interval. */
const SAMPLE_MS = 10 * SECOND;
/** Time between two ticks of a running rollout, and of any other. */
const TICK_MS = { running: sized({ short: 10, long: 5 }) * SECOND, other: 30 * SECOND };

const validators = new Map<ConvoyKind, ReturnType<typeof compile>>();

function validatorOf(kind: ConvoyKind): ReturnType<typeof compile> {
  const known = validators.get(kind) ?? compile(kind);
  validators.set(kind, known);
  return known;
}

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
  /** Changes if it is created again. */
  uid?: string;
  /** Whether its Cluster answers. */
  isReachable: boolean;
  /** Undefined if no pod answers. */
  reports: boolean;
  /** All versions that were written to it, with their attempts. */
  history: { version: string; attempt: string | undefined; at: number }[];
}

interface Options {
  spec?: Partial<FleetSpec>;
  version?: string;
  behaviour?: (member: SimulatedMember, version: string, world: World) => Behaviour;
}

/** An API server and the members of a Fleet, with a clock that the test moves. */
export class World {
  readonly members = new Map<string, SimulatedMember>();
  readonly objects = new Map<string, KubeObject>();
  readonly events: string[] = [];
  /** Number of writes so far. */
  writes = 0;
  /** The controller dies after so many writes. */
  maxWrites = Infinity;
  /** Actions of the same second are in no order. */
  areActionsReversed = false;
  /** How far the system time of the controller is ahead. */
  skewMs = 0;
  nowMs = 0;
  answersAgeMs = 0;
  surroundings: Pick<Observation, 'others' | 'unanswered'> = {};
  /** Called before each version that the Fleet writes. */
  onUpdate?: (member: SimulatedMember, version: string) => void;
  /** Called after each tick. */
  onTick?: () => void;
  /** Called when nothing is left to write. */
  onSettled?: () => void;
  runningTickMs = TICK_MS.running;
  behaviour: NonNullable<Options['behaviour']>;
  #memory: Memory = new Map();
  #startedMs = 0;
  #tickedMs = 0;
  #unstoredMs = 0;
  #summarizedMs = 0;
  /** The Releases of the members, which change only if something in them does. */
  readonly #releases = new Map<string, { from: string; release: Release }>();
  #uid = 0;
  #version = 0;

  constructor({ spec, version = '1.0.0', behaviour = () => ({}) }: Options = {}) {
    this.behaviour = behaviour;
    this.#create({
      apiVersion: API_VERSION,
      kind: 'Fleet',
      metadata: { name: 'kura', namespace: 'fleets', generation: 1 },
      spec: {
        version,
        members: { apiVersion: API_VERSION, kind: 'Release', selector: { matchLabels: { app: 'kura' } } },
        ...spec,
      },
    });
  }

  get fleet(): Fleet {
    return this.#get('Fleet', 'kura') as Fleet;
  }

  get rollouts(): FleetRollout[] {
    return this.list<FleetRollout>('FleetRollout').sort((a, b) => a.spec.number - b.spec.number);
  }

  get rollout(): FleetRollout {
    return this.#get('FleetRollout', this.fleet.status?.rollout ?? '') as FleetRollout;
  }

  get state(): string {
    const name = this.fleet.status?.rollout ?? '';
    const { state, wave, step } = this.rollouts.find(({ metadata }) => metadata.name === name)?.status ?? {};
    return state === 'Running' ? `${state} ${wave ?? ''} ${step ?? ''}` : (state ?? 'none');
  }

  list<T extends KubeObject>(kind: string): T[] {
    return [...this.objects.values()].filter((object) => object.kind === kind) as T[];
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

  edit(spec: Partial<FleetSpec>): void {
    const { fleet } = this;
    const generation = (fleet.metadata.generation ?? 0) + 1;
    this.#store({ ...fleet, metadata: { ...fleet.metadata, generation }, spec: { ...fleet.spec, ...spec } });
  }

  act(verb: FleetActionSpec['verb'], spec: Partial<FleetActionSpec> = {}): string {
    const name = `kura-${verb.toLowerCase()}-${this.#uid}`;
    this.#create({
      apiVersion: API_VERSION,
      kind: 'FleetAction',
      metadata: { name, namespace: 'fleets' },
      spec: { fleet: 'kura', verb, reason: 'test', actor: 'ana', ...spec },
    });
    return name;
  }

  action(name: string): FleetAction {
    return this.#get('FleetAction', name) as FleetAction;
  }

  /** Lets time pass while a controller runs. */
  run(ms: number, until?: () => boolean): void {
    for (const end = this.nowMs + ms; this.nowMs < end;) {
      this.settle();
      if (until?.() === true) return;
      this.nowMs += this.state.startsWith('Running') ? this.runningTickMs : TICK_MS.other;
      this.#live();
    }
    this.settle();
  }

  /** Lets time pass without a controller. */
  sleep(ms: number): void {
    this.nowMs += ms;
    this.#live();
    this.restart();
  }

  /** A new controller, which remembers nothing. */
  restart(): void {
    this.#memory = new Map();
    this.#startedMs = this.nowMs;
    this.#tickedMs = this.nowMs;
    this.#unstoredMs = 0;
  }

  /** Ticks until nothing is left to write. */
  settle(): void {
    for (let round = 0; round < 500; round += 1) if (this.tick() === 0) return this.onSettled?.();
    throw new Error(`the Fleet does not settle: ${JSON.stringify(this.fleet.status)}`);
  }

  /** What a controller sees now. */
  observe(): Observation {
    return {
      fleet: this.fleet,
      rollouts: this.rollouts,
      waves: this.list<FleetWave>('FleetWave'),
      members: this.#observeMembers(),
      actions: this.areActionsReversed
        ? this.list<FleetAction>('FleetAction').reverse()
        : this.list<FleetAction>('FleetAction'),
      memory: this.#memory,
      now: new Date(START + this.nowMs + this.skewMs),
      nowMs: this.nowMs,
      upMs: this.nowMs - this.#startedMs,
      elapsedMs: this.nowMs - this.#tickedMs,
      unstoredMs: this.#unstoredMs,
      sinceSummaryMs: this.nowMs - this.#summarizedMs,
      answersAgeMs: this.answersAgeMs,
      ...this.surroundings,
    };
  }

  /** One tick. @returns the number of writes */
  tick(): number {
    const { writes, memory, unstoredMs } = tick(this.observe());
    this.#memory = memory;
    this.#unstoredMs = unstoredMs;
    this.#tickedMs = this.nowMs;
    const made = writes.slice(0, this.maxWrites);
    for (const write of made) this.#write(write);
    this.writes += made.length;
    if (writes.length > 0 && made.length === this.maxWrites) this.restart();
    this.onTick?.();
    return made.length;
  }

  #write(write: Write): void {
    if (write.do === 'event') this.events.push(`${write.reason} ${write.message}`);
    else if (write.do === 'updateMember') this.#updateMember(write.member, write.change);
    else if (write.do === 'create') this.#create(write.object);
    else if (write.do === 'delete') this.#delete(write.object);
    else {
      if (write.object.kind === 'Fleet') this.#summarizedMs = this.nowMs;
      this.#store(write.object);
    }
  }

  #updateMember({ name }: Member, { version, attempt }: MemberChange): void {
    const member = this.members.get(name);
    if (member === undefined) return;
    this.onUpdate?.(member, version);
    member.history.push({ version, attempt: attempt?.id, at: this.nowMs });
    if (member.version !== version) member.failure = undefined;
    member.version = version;
    member.writtenAt = this.nowMs;
    if (attempt !== undefined) member.attempt = attempt.id;
  }

  /** The members go on by themselves. */
  #live(): void {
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

  #observeMembers(): Member[] {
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
        ...(attempt !== undefined && {
          sync: { recent: [{ id: attempt, force: false, at, result: fails ?? 'Applied' }] },
        }),
      },
    } as Release;
    this.#releases.set(name, { from, release });
    return release;
  }

  #get(kind: string, name: string): KubeObject {
    const object = this.objects.get(`${kind} ${name}`);
    if (object === undefined) throw new Error(`${kind} ${name} does not exist`);
    return object;
  }

  #create(object: KubeObject): void {
    const id = `${object.kind} ${object.metadata.name}`;
    if (this.objects.has(id)) throw new Error(`${id} already exists`);
    this.#uid += 1;
    const creationTimestamp = new Date(START + this.nowMs).toISOString();
    this.#store({
      ...object,
      metadata: { generation: 1, creationTimestamp, ...object.metadata, uid: `uid-${this.#uid}` },
    });
  }

  /** Like the API server, it refuses what was decided from an old version of the object. */
  #store(object: KubeObject): void {
    const id = `${object.kind} ${object.metadata.name}`;
    const stored = this.objects.get(id);
    if (stored !== undefined && stored.metadata.resourceVersion !== object.metadata.resourceVersion)
      throw new Error(`${id} was changed in between`);
    if (isDeepStrictEqual(stored, object)) throw new Error(`${id} was written without a change`);
    const isValid = validatorOf(object.kind as ConvoyKind);
    if (!isValid(object)) throw new Error(`${id} is not valid: ${JSON.stringify(isValid.errors?.[0])}`);
    this.#version += 1;
    const resourceVersion = String(this.#version);
    this.objects.set(id, { ...structuredClone(object), metadata: { ...object.metadata, resourceVersion } });
  }

  #delete({ kind, metadata }: KubeObject): void {
    this.objects.delete(`${kind} ${metadata.name}`);
    for (const [id, object] of this.objects)
      if (object.metadata.ownerReferences?.some(({ uid }) => uid === metadata.uid)) this.objects.delete(id);
  }
}
