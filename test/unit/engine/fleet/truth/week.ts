import type { FleetSpec } from '../../../../../api/fleet/fleet.ts';
import { randomFrom } from '../../../../support/random.ts';
import { MINUTE, START } from '../server.ts';
import { Estate, FIRST } from './estate.ts';
import { type Instance, KINDS, type Pod, type Symptom } from './instance.ts';
import { DEADLINE_MS, SOAK_MS, WeekJudge } from './weekJudge.ts';

/**
 * Why a version is abandoned. `customers`: the own account does not show it. `wait`: it shows only while the rollout waits. `waking`: only
 * the member that scales to zero crashes. `unapproved`: it is good, but nobody approves it.
 */
type Fault = 'everywhere' | 'customers' | 'silence' | 'wait' | 'waking' | 'unapproved';
const ALWAYS_SEEN: readonly Fault[] = ['everywhere', 'customers', 'customers', 'silence'];
const OTHERS: readonly Fault[] = ['wait', 'wait', 'waking', 'unapproved', 'unapproved'];

const GOOD = '2.0.0';
const soak = `${SOAK_MS / 1000}s`;
const NORMAL = 1;
/** A rate needs so long to forget errors. */
const RANGE_MS = 60_000;
const on = (env: string) => ({ selector: { matchLabels: { env } }, soak });

const WAVES: readonly NonNullable<FleetSpec['waves']>[] = [
  [{ percent: 20, soak }, { percent: 30, soak }, { soak }],
  [
    { percent: 20, soak },
    { percent: 30, soak },
    { soak, approval: 'Required' },
  ],
  [{ percent: 20, soak, approval: 'Required' }, { percent: 30, soak }, { soak }],
  [on('staging'), { ...on('prod'), approval: 'Required' }, { soak }],
  [{ percent: 20, soak }, { ...on('prod'), percent: 50, approval: 'Required' }, { soak }],
];

/** Several bad versions in a row, and then a good one, on members that scale, wake from zero, fall idle and are created again. Users only approve. */
class Week {
  readonly steps: string[] = [];
  readonly judge: WeekJudge;
  readonly #estate: Estate;
  readonly #random: () => number;
  readonly #faults = new Map<string, Fault>();
  readonly #symptom: Symptom;
  /** When each member last had errors. */
  readonly #errorsAt = new Map<string, number>();
  /** It has no traffic until it gets its first update. */
  #sleeper: string | undefined;
  #failsUntilMs = -Infinity;
  /** The member that scales to zero and back, and when it was last not well. */
  readonly #elastic: { name: string; troubledMs: number };

  constructor(seed: number) {
    this.#random = randomFrom(seed);
    const kind = this.#pick(['Release', 'Workload'] as const);
    const strategy = this.#pick(['Recreate', 'RollingUpdate'] as const);
    this.#symptom = this.#pick(['crash', 'errors', 'errors'] as const);
    const limit = this.#pick([
      { max: 5 },
      { max: 5, onBreach: 'Pause' },
      { tolerance: { percent: 20 } },
    ] as const);
    const query = { server: 'main', query: 'q', scope: 'Member', join: { app: 'metadata.name' } } as const;
    const signal = {
      name: 'latency',
      prometheus: { ...query, traffic: { query: 't', atLeast: 1 } },
      ...limit,
    };
    const hasOwn = this.#random() < 0.5;
    const spec: FleetSpec = {
      ...{ version: FIRST, members: KINDS[kind], canary: { soak }, waves: this.#pick(WAVES) },
      ...(hasOwn && { ownAccounts: ['own'] }),
      pace: { waveDeadline: `${DEADLINE_MS / 1000}s` },
      gate: { sampleMaxAge: '10s', signals: [signal] },
    };
    const estate = new Estate(spec, { kind, strategy, symptomOf: (pod, one) => this.#symptomOf(pod, one) });
    this.#estate = estate;
    estate.isStrict = seed % 10 === 0;
    estate.measure = (one) => this.#measure(one);
    const names = ['a-0', 'b-0', 'b-prod', 'c-prod', 'd-0', 'd-1', 'd-2', ...(hasOwn ? ['own-0'] : [])];
    for (const name of names) estate.addRunning(name, FIRST);
    this.#elastic = { name: this.#pick(['a-9', 'b-9', 'd-9']), troubledMs: 0 };
    estate.addRunning(this.#elastic.name, FIRST).replicas = this.#pick([0, 0, 1]);
    estate.addRunning('z-held', FIRST).isHeld = true;
    this.#sleeper = this.#pick([undefined, 'a-0', 'd-0']);
    this.judge = new WeekJudge(estate, spec, this.#elastic.name);
    this.steps.push(
      JSON.stringify([kind, strategy, this.#symptom, limit, hasOwn, this.#sleeper, spec.waves]),
    );
  }

  #symptomOf({ version }: Pod, { account, name }: Instance): Symptom | undefined {
    const fault = this.#faults.get(version);
    if (fault === 'waking') return name === this.#elastic.name ? 'crash' : undefined;
    const shows = {
      everywhere: true,
      customers: account !== 'own',
      silence: false,
      unapproved: false,
      wait: version === this.#estate.fleet.spec.version && this.#estate.nowMs < this.#failsUntilMs,
    };
    return fault !== undefined && shows[fault] ? this.#symptom : undefined;
  }

  #measure(one: Instance): number | 'idle' {
    const { nowMs } = this.#estate;
    const { version } = one.pods[0] ?? one;
    if (one.name === this.#sleeper && version !== FIRST) this.#sleeper = undefined;
    const isSilenced = this.#faults.get(version) === 'silence' && !one.name.endsWith('-0');
    const isStarting = one.pods.some(({ startedMs }) => startedMs === nowMs);
    if (one.name === this.#elastic.name && (isStarting || one.symptoms.length > 0))
      this.#elastic.troubledMs = nowMs;
    if (one.name === this.#sleeper || isSilenced || one.replicas === 0) return 'idle';
    if (one.symptoms.includes('errors')) this.#errorsAt.set(one.name, nowMs);
    const left = 1 - (nowMs - (this.#errorsAt.get(one.name) ?? -Infinity)) / RANGE_MS;
    return NORMAL + 90 * Math.max(left, 0);
  }

  play(): void {
    const estate = this.#estate;
    estate.run(10_000);
    for (let bad = 0, count = this.#pick([0, 1, 2, 3, 3]); bad < count; bad += 1) {
      const version = `1.1.${bad}`;
      const fault = this.#pick([...ALWAYS_SEEN, ...OTHERS]);
      this.#faults.set(version, fault);
      this.#roll(version);
      if (ALWAYS_SEEN.includes(fault))
        this.judge.expect(estate.state === 'Paused', `${fault}: ${version} is ${estate.state}`);
      this.#failsUntilMs = -Infinity;
      if (estate.state === 'Completed' && fault !== 'wait' && fault !== 'unapproved') return;
      if (this.#random() < 0.2 && estate.state === 'Paused') estate.act('Abort');
      this.#createAgain();
    }
    this.#roll(GOOD);
    const said = estate.rollout.status?.conditions?.[0]?.message;
    const isDone = estate.members.every((one) => one.isHeld || one.runsOnly(GOOD));
    this.judge.expect(estate.state === 'Completed' && isDone, `good: ${estate.state}: ${said}`);
    this.#createAgain();
  }

  /** Runs a rollout until it ends or pauses. */
  #roll(version: string): void {
    const estate = this.#estate;
    this.judge.begins(version);
    estate.edit({ version, windows: [] });
    this.#log(`declare ${version}: ${this.#faults.get(version) ?? 'good'}`);
    let freezes = this.#random() < 0.6;
    for (let steps = 0; steps < 200 && estate.state.startsWith('Running'); steps += 1) {
      const { waiting, step } = estate.rollout.status ?? {};
      if (waiting?.for === 'Approval' && this.#faults.get(version) === 'unapproved') break;
      if (waiting?.for === 'Approval' || waiting?.for === 'Window') this.#wait(version, waiting.for);
      else if (freezes && step === 'Soaking') {
        freezes = false;
        estate.edit({
          windows: [{ kind: 'Deny', from: new Date(START).toISOString(), to: '2099-01-01T00:00:00Z' }],
        });
      }
      if (this.#random() < 0.15) this.#scale();
      if (this.#random() < 0.15) this.#sleepOrWake();
      if (estate.state.startsWith('Running')) estate.run(10_000);
    }
    this.#log('end');
  }

  /** The wait ends soon after the fault, or long after it. */
  #wait(version: string, what: 'Approval' | 'Window'): void {
    const estate = this.#estate;
    const lastsMs = this.#faults.get(version) === 'wait' ? this.#pick([20_000, MINUTE, 5 * MINUTE]) : 0;
    this.#failsUntilMs = estate.nowMs + lastsMs;
    this.#log(`wait for ${what}, failing for ${lastsMs / 1000}s`);
    estate.run(lastsMs + this.#pick([0, 10_000, 4 * MINUTE]), () => estate.state === 'Paused');
    if (estate.state === 'Paused') return;
    if (this.#random() < 0.5) this.#sleepOrWake();
    if (what === 'Window') estate.edit({ windows: [] });
    else {
      this.judge.approved();
      estate.act('Approve', { version, wave: this.judge.guarded });
    }
    this.#log('the wait ends');
  }

  /** An autoscaler acts on a member that is at rest. */
  #scale(): void {
    const { members, nowMs } = this.#estate;
    const one = this.#pick(members);
    const isAtRest =
      one.pods.length === one.replicas && one.pods.every(({ readyMs = 0 }) => readyMs <= nowMs);
    if (one.name === this.#elastic.name || !isAtRest || !one.runsOnly(one.version) || one.symptoms.length > 0)
      return;
    one.replicas = one.replicas === 3 ? 2 : one.replicas + 1;
    this.#log(`scale ${one.name} to ${one.replicas}`);
  }

  /** It goes to sleep only after a whole soak in which no rate has shown its errors. */
  #sleepOrWake(): void {
    const { instances, nowMs } = this.#estate;
    const one = instances.get(this.#elastic.name) as Instance;
    const isWell = nowMs - this.#elastic.troubledMs >= RANGE_MS + 2 * SOAK_MS && one.runsOnly(one.version);
    if (one.replicas > 0 && !isWell) return;
    one.replicas = 1 - one.replicas;
    one.live();
    this.#log(`scale ${one.name} to ${one.replicas}`);
  }

  /** The held member is replaced from its manifest, or another one is restored from a backup. */
  #createAgain(): void {
    const estate = this.#estate;
    if (this.#random() < 0.5) return;
    const { name, version, attempt, isHeld } = this.#pick(estate.members);
    const marks = this.#pick([{ isRestored: true }, { isRestored: attempt === undefined, attempt }]);
    const one = estate.create(name, { version, ...(isHeld ? { isHeld } : marks) });
    this.#log(`create ${name} again`);
    estate.run(30_000);
    this.judge.expect(one.version === version, `${isHeld ? 'hold' : 'restore'}: ${name} has ${one.version}`);
  }

  #log(what: string): void {
    const estate = this.#estate;
    estate.settle();
    const versions = estate.members.map(({ name, version }) => `${name}=${version}`).join(' ');
    this.steps.push(`${estate.nowMs / 1000}s ${what} (${estate.state}) ${versions}`);
  }

  #pick<T>(items: readonly T[]): T {
    return items[Math.floor(this.#random() * items.length)] as T;
  }
}

/** @returns what has gone wrong, and the steps that led there */
export function playWeek(seed: number): { findings: string[]; steps: string[] } {
  const week = new Week(seed);
  week.play();
  return { findings: week.judge.findings, steps: week.steps };
}
