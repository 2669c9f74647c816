import type { FleetSpec } from '../../../../../api/fleet/fleet.ts';
import type { FleetSignal } from '../../../../../api/fleet/signal.ts';
import { randomFrom } from '../../../../support/random.ts';
import { MINUTE, START } from '../server.ts';
import { Estate, FIRST } from './estate.ts';
import { type Instance, KINDS, type Symptom } from './instance.ts';
import { Judge, SOAK_MS } from './judge.ts';

const BAD = ['1.1.0', '1.1.1'];
const GOOD = '1.2.0';
const LAST = '2.0.0';
const SOAK = `${SOAK_MS / 1000}s`;
/** After the soak of the canary. */
const LATE_MS = 50_000;
const STEPS = 7;

/** A bad version, and users who do what they can. The seed decides everything. */
class Incident {
  readonly steps: string[] = [];
  readonly judge: Judge;
  readonly #estate: Estate;
  readonly #random: () => number;
  #names = 0;

  constructor(seed: number) {
    this.#random = randomFrom(seed);
    const kind = this.#pick(['Release', 'Release', 'Workload', 'Cache'] as const);
    const strategy = this.#pick(['Recreate', 'RollingUpdate', 'StatefulSet'] as const);
    const symptom = this.#pick<Symptom>(['crash', 'errors', kind === 'Cache' ? 'failed' : 'crash']);
    // It shows at once and everywhere, or later and only in the canary.
    const isLate = this.#random() < 0.35;
    const spec = this.#specOf({
      ...KINDS[kind],
      ...(kind === 'Workload' && strategy === 'StatefulSet' && { kind: strategy }),
    });
    const estate = new Estate(spec, {
      ...{ kind, strategy },
      symptomOf: ({ version, startedMs }, { account }) =>
        BAD.includes(version) && (!isLate || (account === 'own' && estate.nowMs - startedMs >= LATE_MS))
          ? symptom
          : undefined,
    });
    if (this.#random() < 0.5) estate.errorsOf = (version) => (version === FIRST ? undefined : 0);
    const names = [
      'own-0',
      ...this.#pick([[], ['own-1'], ['own-1', 'own-2', 'own-3']]),
      'a-0',
      'b-0',
      'bank-0',
    ];
    for (const name of names) estate.addRunning(name, FIRST);
    estate.isStrict = seed % 10 === 0;
    this.#estate = estate;
    this.judge = new Judge(estate, isLate ? [] : BAD);
    const { mode = '', gate, waves } = spec;
    this.steps.push(
      [
        kind,
        strategy,
        symptom,
        isLate && 'late',
        mode,
        JSON.stringify(gate?.signals?.[0]),
        waves?.at(-1)?.approval,
      ]
        .filter(Boolean)
        .join(' '),
    );
  }

  #specOf(members: FleetSpec['members']): FleetSpec {
    return {
      ...{ version: FIRST, members, ownAccounts: ['own'], canary: { soak: SOAK } },
      ...(this.#random() < 0.1 && { mode: 'Expedited' }),
      waves: this.#waves(50, this.#random() < 0.3),
      pace: { maxConcurrent: this.#pick([1, 2, 4]), waveDeadline: '90s' },
      gate: { sampleMaxAge: '10s', signals: [this.#signal('errors')] },
    };
  }

  #waves(percent: number, isApproved: boolean): NonNullable<FleetSpec['waves']> {
    const free = { selector: { matchLabels: { tier: 'free' } }, soak: SOAK };
    return [{ ...free, percent }, free, { soak: SOAK, ...(isApproved && { approval: 'Required' }) }];
  }

  #signal(name: string): FleetSignal {
    const limit = this.#pick([
      { max: 5 },
      { max: 5, onBreach: 'Pause' },
      { tolerance: { floor: 5 } },
    ] as const);
    return { name, member: '…', ...limit };
  }

  play(): void {
    const estate = this.#estate;
    estate.run(10_000);
    if (this.#random() < 0.25) this.#step();
    this.#do('declare', () => estate.edit({ version: this.#pick([...BAD, ...BAD, GOOD]) }));
    for (let step = 0; step < STEPS; step += 1) {
      estate.run(this.#pick([0, 10_000, 10_000, 20_000, 30_000, 40_000, 60_000, 100_000]));
      this.#step();
    }
    this.#runOut();
    estate.maxWrites = Infinity;
    this.#goBack();
    this.#recover();
  }

  #step(): void {
    const all = [...this.#estate.instances.values()];
    // Users mostly touch what has the new version.
    const touched = all.filter(({ version }) => version !== FIRST);
    const instance = this.#pick([...all, ...touched, ...touched]);
    const acts = this.#random() < 0.55 ? this.#onMember(instance) : this.#onFleet();
    const [name, act] = this.#pick(Object.entries(acts));
    this.#do(name, act);
  }

  #do(name: string, act: () => unknown): void {
    const estate = this.#estate;
    act();
    estate.settle();
    this.steps.push(`${estate.nowMs / 1000}s ${name} (${estate.fleet.status?.version} ${estate.state})`);
  }

  #onMember(one: Instance): Record<string, () => unknown> {
    const estate = this.#estate;
    const { kind, strategy } = estate.physics;
    // Without a canary, customers would be the first.
    const mayLeave =
      one.account !== 'own' || estate.members.some((other) => other !== one && other.account === 'own');
    const name = `${this.#pick(['own', 'a', 'bank', 'new', 'bankx'])}-n${(this.#names += 1)}`;
    const acts = {
      pin: () => {
        one.pinned = one.pinned === undefined ? FIRST : undefined;
        if (kind !== 'Release' && one.pinned !== undefined) one.version = FIRST;
      },
      pause: () => (one.isPaused = !one.isPaused),
      scale: () => (one.replicas = 1 - one.replicas),
      ...(kind === 'Release' && { undo: () => (one.undone = one.undone === undefined ? FIRST : undefined) }),
      ...(strategy === 'StatefulSet' && { partition: () => (one.isHeldBack = !one.isHeldBack) }),
      relabel: () => (one.isLabelled = !one.isLabelled || !mayLeave),
      delete: () => mayLeave && estate.instances.delete(one.name),
      'create again': () => estate.create(one.name),
    };
    return {
      ...Object.fromEntries(Object.entries(acts).map(([verb, act]) => [`${verb} ${one.name}`, act])),
      [`create ${name}`]: () => estate.create(name),
      [`label ${name}`]: () => estate.addRunning(name, this.#pick([FIRST, '0.9.0'])),
    };
  }

  #onFleet(): Record<string, () => unknown> {
    const estate = this.#estate;
    const { spec, status } = estate.fleet;
    const version = this.#pick([...BAD, ...BAD, FIRST, GOOD]);
    const at = (ms: number): string => new Date(START + estate.nowMs + ms).toISOString();
    const approve = (): unknown => estate.act('Approve', { wave: 3, version: status?.version ?? '' });
    return {
      set: () => estate.act('SetVersion', { version }),
      hotfix: () => estate.act('SetVersion', { version, expedite: true }),
      declare: () => estate.edit({ version }),
      revert: () => estate.edit({ version: FIRST }),
      ...Object.fromEntries(
        (['Pause', 'Resume', 'Expedite', 'Abort'] as const).map((verb) => [verb, () => estate.act(verb)]),
      ),
      resume: () => estate.act('Resume'),
      approve,
      'skip the canary': () => this.#random() < 0.3 && estate.act('Expedite', { skipCanary: true }),
      freeze: () =>
        estate.edit({ windows: [{ kind: 'Deny', from: at(0), to: at(this.#pick([1, 5]) * MINUTE) }] }),
      'rename the signal': () =>
        estate.edit({ gate: { ...spec.gate, signals: [this.#signal(`errors${this.steps.length}`)] } }),
      'edit the waves': () => estate.edit({ waves: this.#waves(this.#pick([1, 100]), true) }),
      'create the Fleet again': () => {
        this.judge.fleetReplaced();
        estate.createFleet(spec, this.steps.length % 2 === 0);
      },
      restart: () => estate.sleep(0),
      'kill often': () => (estate.maxWrites = 2),
    };
  }

  #pick<T>(items: readonly T[]): T {
    return items[Math.floor(this.#random() * items.length)] as T;
  }

  #runOut(): void {
    const estate = this.#estate;
    estate.run(4 * MINUTE, () => !estate.state.startsWith('Running'));
  }

  /** The command of `fleet why`. Every pod has the old version then, or the status names its member. */
  #goBack(): void {
    const estate = this.#estate;
    const skipCanary = estate.fleet.status?.completedVersions?.includes(FIRST) !== true;
    const wish = { version: FIRST, expedite: true, mayBypass: true, ...(skipCanary && { skipCanary }) };
    this.#do('go back', () => estate.act('SetVersion', wish));
    estate.run(30_000);
    this.#runOut();
    // A Fleet that was created again asks before it lowers a version that it has found.
    if (estate.rollout.status?.pause?.signal === 'Downgrade') {
      this.#do('downgrade', () => estate.act('Resume'));
      estate.run(30_000);
      this.#runOut();
    }
    const said = JSON.stringify([estate.fleet.status, estate.rollout.status]);
    for (const one of estate.members.filter((member) => !member.runsOnly(FIRST))) {
      const isHeld = one.isLeftOut || one.isHeldBack || one.undone !== undefined;
      const waits =
        estate.rollout.status?.waiting?.for === 'Approval' ||
        estate.rollout.status?.waiting?.for === 'Window';
      this.judge.expect(
        waits || (isHeld && said.includes(one.name)),
        `back: ${one.name} runs ${one.pods[0]?.version}`,
      );
    }
  }

  /** When nothing is in the way any more, a good version reaches every pod. */
  #recover(): void {
    const estate = this.#estate;
    for (const one of estate.members)
      Object.assign(one, {
        isPaused: false,
        pinned: undefined,
        undone: undefined,
        isHeldBack: false,
        replicas: 1,
      });
    this.#do('recover', () => estate.edit({ version: LAST, windows: [] }));
    for (let tries = 0; tries < 6 && estate.state !== 'Completed'; tries += 1) {
      if (estate.state === 'Paused') estate.act('Resume');
      estate.act('Approve', { wave: 3, version: LAST });
      estate.run(10_000);
      this.#runOut();
    }
    const isDone = estate.state === 'Completed' && estate.members.every((one) => one.runsOnly(LAST));
    this.judge.expect(
      isDone,
      `recovery: ${estate.state}: ${estate.rollout.status?.conditions?.[0]?.message}`,
    );
  }
}

/** @returns what has gone wrong, and the steps that led there */
export function play(seed: number): { findings: string[]; steps: string[] } {
  const incident = new Incident(seed);
  const { findings } = incident.judge;
  try {
    incident.play();
  } catch (error) {
    findings.push(`error: ${(error as Error).message.slice(0, 300)}`);
  }
  return { findings, steps: incident.steps };
}
