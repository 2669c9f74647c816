import { isDeepStrictEqual } from 'node:util';
import type { Fleet, FleetSpec } from '../../../../api/fleet/fleet.ts';
import type { FleetAction, FleetActionSpec } from '../../../../api/fleet/action.ts';
import type { FleetRollout } from '../../../../api/fleet/rollout.ts';
import type { FleetWave } from '../../../../api/fleet/wave.ts';
import { API_VERSION, type ConvoyKind } from '../../../../api/group.ts';
import type { KubeObject } from '../../../../api/object.ts';
import { type Validator, validatorOf } from '../../../../api/validation/ajv.ts';
import type { Member } from '../../../../engine/fleet/members/member.ts';
import type { Memory } from '../../../../engine/fleet/evidence/memory.ts';
import type { MemberChange } from '../../../../engine/members/adapter.ts';
import { currentRollout, type Observation, type Write } from '../../../../engine/fleet/state/input.ts';
import { tick } from '../../../../engine/fleet/tick.ts';
import { sized } from '../../../support/size.ts';
import { FLEET_CHECKPOINT } from '../../../../api/annotations.ts';
import { nextCheckpoint, rebuiltStatus } from '../../../../engine/fleet/state/checkpoint.ts';

export const SECOND = 1000;
export const MINUTE = 60 * SECOND;
export const HOUR = 60 * MINUTE;
export const START = Date.parse('2026-01-05T08:00:00Z');
/** Time between two ticks of a running rollout, and of any other. */
const TICK_MS = { running: sized({ short: 10, long: 5 }) * SECOND, other: 30 * SECOND };

const validators = new Map<ConvoyKind, Validator>();

/** An API server with one Fleet, and its controller, with a clock that the test moves. */
export abstract class FleetServer {
  readonly objects = new Map<string, KubeObject>();
  readonly events: string[] = [];
  /** Number of writes so far. */
  writes = 0;
  /** The controller dies after so many writes. */
  maxWrites = Infinity;
  /** Whether each written object is checked against its schema, which takes half of the time. */
  isStrict = true;
  /** Actions of the same second are in no order. */
  areActionsReversed = false;
  /** How far the system time of the controller is ahead. */
  skewMs = 0;
  nowMs = 0;
  answersAgeMs = 0;
  surroundings: Pick<Observation, 'others' | 'unanswered' | 'ofSet'> = {};
  /** Called after each tick. */
  onTick?: () => void;
  /** Called when nothing is left to write. */
  onSettled?: () => void;
  runningTickMs = TICK_MS.running;
  #memory: Memory = new Map();
  #startedMs = 0;
  #tickedMs = 0;
  #unstoredMs = 0;
  #summarizedMs = 0;
  #uid = 0;
  #former: (FleetRollout | FleetAction)[] = [];
  #version = 0;

  constructor(spec: FleetSpec) {
    this.createFleet(spec);
  }

  protected abstract observeMembers(): Member[];
  protected abstract updateMember(member: Member, change: MemberChange): void;
  protected replacePods?(member: Member): void;
  /** The members go on by themselves. */
  protected abstract live(): void;

  /** Deletes the one before. @param orphans whether its records stay, as with `--cascade=orphan` */
  createFleet(spec: FleetSpec, orphans = false): void {
    this.#former = orphans
      ? [...this.#former, ...this.rollouts, ...this.list<FleetAction>('FleetAction')]
      : [];
    this.objects.clear();
    this.restart();
    const metadata = { name: 'kura', namespace: 'fleets' };
    this.#create({ apiVersion: API_VERSION, kind: 'Fleet', metadata, spec });
  }

  /** From a backup with its status. @param withRecords whether they come back too, without an owner */
  restoreFleet(withRecords: boolean): void {
    const { spec, status = {} } = this.fleet;
    this.createFleet(spec, withRecords);
    const restored: Fleet = { ...this.fleet, status };
    this.#store(restored);
  }

  restoreWithoutStatus(): void {
    const {
      spec,
      metadata: { annotations = {} },
    } = this.fleet;
    this.createFleet(spec, true);
    this.#store({ ...this.fleet, metadata: { ...this.fleet.metadata, annotations } });
  }

  /** What the controller does before a tick. @returns whether it has written */
  syncCheckpoint(): boolean {
    const { fleet } = this;
    const status = rebuiltStatus(fleet);
    const text = nextCheckpoint(fleet, currentRollout(this));
    if (status !== undefined) this.#store({ ...fleet, status });
    else if (text !== undefined)
      this.#store({ ...fleet, metadata: { ...fleet.metadata, annotations: { [FLEET_CHECKPOINT]: text } } });
    return (status ?? text) !== undefined;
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

  edit(spec: Partial<FleetSpec>): void {
    const { fleet } = this;
    const generation = (fleet.metadata.generation ?? 0) + 1;
    const time = new Date(START + this.nowMs).toISOString();
    const managedFields = [{ manager: 'git', time, fieldsV1: { 'f:spec': { 'f:version': {} } } }];
    this.#store({
      ...fleet,
      metadata: { ...fleet.metadata, generation, managedFields },
      spec: { ...fleet.spec, ...spec },
    });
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
      this.live();
    }
    this.settle();
  }

  /** Lets time pass without a controller. */
  sleep(ms: number): void {
    this.nowMs += ms;
    this.live();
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
      members: this.observeMembers(),
      actions: this.areActionsReversed
        ? this.list<FleetAction>('FleetAction').reverse()
        : this.list<FleetAction>('FleetAction'),
      former: this.#former,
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
    for (const write of writes) if (write.do === 'replacePods') this.replacePods?.(write.member);
    const made = writes.filter((write) => write.do !== 'replacePods').slice(0, this.maxWrites);
    for (const write of made) this.#write(write);
    this.writes += made.length;
    if (made.length > 0 && made.length === this.maxWrites) this.restart();
    this.onTick?.();
    return made.length;
  }

  #write(write: Exclude<Write, { do: 'replacePods' }>): void {
    if (write.do === 'event') this.events.push(`${write.reason} ${write.message}`);
    else if (write.do === 'updateMember') this.updateMember(write.member, write.change);
    else if (write.do === 'create') this.#create(write.object);
    else if (write.do === 'delete') this.#delete(write.object);
    else {
      if (write.object.kind === 'Fleet') this.#summarizedMs = this.nowMs;
      this.#store(write.object);
    }
  }

  #get(kind: string, name: string): KubeObject {
    const object = this.objects.get(`${kind} ${name}`);
    if (object === undefined) throw new Error(`${kind} ${name} does not exist`);
    return object;
  }

  #create(object: KubeObject): void {
    const id = `${object.kind} ${object.metadata.name}`;
    const isLeft = this.#former.some(({ kind, metadata }) => `${kind} ${metadata.name}` === id);
    if (this.objects.has(id) || isLeft) throw new Error(`${id} already exists`);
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
    const [error] = this.isStrict
      ? validators.getOrInsertComputed(object.kind as ConvoyKind, validatorOf)(object)
      : [];
    if (error !== undefined) throw new Error(`${id} is not valid: ${JSON.stringify(error)}`);
    this.#version += 1;
    const resourceVersion = String(this.#version);
    this.objects.set(id, {
      ...(this.isStrict ? structuredClone(object) : object),
      metadata: { ...object.metadata, resourceVersion },
    });
  }

  #delete({ kind, metadata }: KubeObject): void {
    this.objects.delete(`${kind} ${metadata.name}`);
    for (const [id, object] of this.objects)
      if (object.metadata.ownerReferences?.some(({ uid }) => uid === metadata.uid)) this.objects.delete(id);
  }
}
