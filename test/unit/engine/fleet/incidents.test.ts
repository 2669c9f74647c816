// Random steps of an incident around a bad version. The judge knows only what the members do, not what the Fleet has recorded.
import { expect, test } from 'vitest';
import { promotionOf } from '../../../../engine/fleet/members/promotion.ts';
import { randomFrom } from '../../../support/random.ts';
import { repeats, SEED } from '../../../support/size.ts';
import { type Behaviour, MINUTE, type SimulatedMember, World } from './world.ts';
import type { FleetWave } from '../../../../api/fleet/wave.ts';

const RUNS = repeats({ short: 80, long: 1_000 });
const SOAK_MS = 20_000;
const FIRST = '1.0.0';
const BAD = ['bad-1', 'bad-2'];
const GOOD = '2.0.0';
const NORMAL = { updateMs: 10_000, values: { queue: 12 } };
const FAULTS: readonly Behaviour[] = [
  { values: { queue: 4000 } },
  { values: { queue: Infinity } },
  { values: {} },
  { report: { outboxDepth: 900 } },
  { report: { memoryPressure: 'critical' } },
  { report: { stale: true } },
  { healthy: false },
  { fails: 'WaveFailed' },
  { updateMs: Infinity },
];

class Incident {
  readonly world: World;
  readonly steps: string[] = [];
  readonly #random: () => number;
  /** Since when each member has run the good version without any disturbance. */
  readonly #wellSince = new Map<SimulatedMember, number>();
  /** Versions for which a canary has held, or was skipped. */
  readonly #free = new Set([FIRST]);
  /** Versions that a user has asked for with --skip-canary. */
  readonly #skipped = new Set<string>();

  constructor(seed: number) {
    this.#random = randomFrom(seed);
    const fault = this.#pick(FAULTS);
    const soak = `${SOAK_MS / 1000}s`;
    const budget = this.#pick([0, 0, 1]);
    this.world = World.running(FIRST, {
      own: this.#pick([0, 1, 1, 2]),
      others: 3,
      spec: {
        ...{
          canary: { soak },
          waves: [{ percent: 25, soak }, { soak }],
          pace: { waveDeadline: '50s', maxFailed: budget },
        },
        gate: {
          maxFailing: budget,
          sampleMaxAge: '20s',
          signals: [{ name: 'queue', member: '…', tolerance: { floor: 100 } }],
        },
      },
      behaviour: (_, version) => ({ ...NORMAL, ...(BAD.includes(version) && fault) }),
    });
    this.world.runningTickMs = 10_000;
    this.world.onUpdate = (member, version) => this.#judgeUpdate(member, version);
    this.world.onTick = () => this.#judgeTick();
  }

  disturb(): void {
    const { world } = this;
    world.act('SetVersion', { version: 'bad-1', expedite: this.#random() < 0.5 });
    for (let step = 0; step < 6; step += 1) {
      world.run(this.#pick([0, 10_000, 20_000, 30_000, 60_000]));
      const members = [...world.members.values()];
      // Those that have the new version are the ones that users touch.
      const member = this.#pick([
        ...members,
        ...members.filter(({ version }) => version !== FIRST).flatMap((one) => [one, one]),
      ]);
      const [name, act] = this.#pick(Object.entries(this.#acts(member)));
      this.steps.push(`${world.nowMs / 1000}s ${name} ${member.name}`);
      act();
    }
    world.run(2 * MINUTE, () => !world.state.startsWith('Running'));
  }

  /** Ends the disturbances, and rolls the good version out. */
  recover(): void {
    const { world } = this;
    world.maxWrites = Infinity;
    for (const member of world.members.values())
      Object.assign(member, { isSuspended: false, pinned: undefined, reports: true });
    world.act('SetVersion', { version: GOOD });
    world.settle();
    for (let tries = 0; tries < 10 && world.state !== 'Completed'; tries += 1) {
      // Members that a forced version has silenced can prove nothing.
      const isBlind =
        world.rollout.status?.pause?.signal === 'Inconclusive' &&
        BAD.includes(world.fleet.status?.currentVersion ?? '');
      if (isBlind) {
        this.#skipped.add(GOOD);
        world.act('Expedite', { skipCanary: true });
      } else if (world.state === 'Paused') world.act('Resume');
      world.run(20 * MINUTE, () => !world.state.startsWith('Running'));
    }
    world.run(20_000);
    this.#expect(
      promotionOf(world, GOOD).is === 'passed',
      `${GOOD} does not pass: ${JSON.stringify(world.rollout.status)}`,
    );
  }

  #acts(member: SimulatedMember): Record<string, () => unknown> {
    const { world } = this;
    const version = this.#pick([...BAD, ...BAD, FIRST, GOOD]);
    const isLast = world.members.size <= 2;
    return {
      [`set ${version}`]: () => world.act('SetVersion', { version }),
      [`hotfix ${version}`]: () => world.act('SetVersion', { version, expedite: true }),
      [`declare ${version}`]: () => world.edit({ version }),
      ...Object.fromEntries(
        (['Pause', 'Resume', 'Expedite', 'Abort'] as const).map((verb) => [verb, () => world.act(verb)]),
      ),
      'skip the canary': () => {
        if (this.#random() < 0.7) return;
        world.settle();
        this.#skipped.add(world.rollout.spec.version);
        world.act('Expedite', { skipCanary: true, rollout: world.rollout.metadata.name });
      },
      pin: () => (member.pinned = member.pinned === undefined ? FIRST : undefined),
      suspend: () => (member.isSuspended = !member.isSuspended),
      silence: () => (member.reports = !member.reports),
      delete: () => isLast || world.members.delete(member.name),
      'apply again': () =>
        Object.assign(world.add(member.account, { name: member.name, version: FIRST }), {
          uid: `again-${this.steps.length}`,
        }),
      'new member': () =>
        world.add(this.#pick([member.account, 'new']), { name: `new-${this.steps.length}`, version: FIRST }),
      restart: () => world.sleep(this.#pick([0, 90_000])),
      'kill often': () => (world.maxWrites = 2),
    };
  }

  /** Outside the first wave that has members, a version needs a member that has run it well for a whole soak. */
  #judgeUpdate(member: SimulatedMember, version: string): void {
    if (this.#free.has(version) || this.#skipped.has(version)) return;
    const { world } = this;
    const waves = world
      .list<FleetWave>('FleetWave')
      .filter(({ metadata }) => metadata.name.startsWith(`${world.rollout.metadata.name}-`));
    const recorded = waves.flatMap(({ metadata, spec }) =>
      spec.members.flatMap(({ name, uid, attempt }) => {
        const now = world.members.get(name);
        const exists = now !== undefined && (now.uid ?? `uid-${name}`) === uid;
        return exists
          ? [{ wave: Number(metadata.name.split('-')[2]), isTried: attempt !== undefined, now }]
          : [];
      }),
    );
    const wave = recorded.find(({ now }) => now === member)?.wave ?? Infinity;
    const earlier = recorded.find((other) => other.wave < wave && other.isTried);
    const isBack = recorded.every(({ now }) => now !== member) || member.history.at(-1)?.version === version;
    this.#expect(
      earlier === undefined && !(isBack && member.version !== version),
      `${member.name} gets ${version} without evidence`,
    );
  }

  #judgeTick(): void {
    const { world } = this;
    const members = [...world.members.values()];
    for (const member of members) {
      const isWell =
        member.running === GOOD && member.reports && !member.isSuspended && member.pinned === undefined;
      const since = isWell ? (this.#wellSince.get(member) ?? world.nowMs) : undefined;
      if (since === undefined) this.#wellSince.delete(member);
      else this.#wellSince.set(member, since);
      if (since !== undefined && world.nowMs - since >= SOAK_MS) this.#free.add(GOOD);
    }
    const completed = BAD.filter(
      (version) => world.fleet.status?.completedVersions?.includes(version) === true,
    );
    this.#expect(
      completed.length === 0 || completed.some((version) => this.#skipped.has(version)),
      `${completed.join()} has completed`,
    );
    // Both have the same fault, which is normal once a user has pushed one of them through.
    if (completed.length > 0) for (const version of BAD) this.#free.add(version);
  }

  /** Only between ticks: a change of a member reaches the status with the next one. */
  judgeGate(): void {
    const active = [...this.world.members.values()].filter(
      ({ isSuspended, pinned }) => !isSuspended && pinned === undefined,
    );
    for (const version of [FIRST, ...BAD, GOOD]) {
      const isRunning = active.length > 0 && active.every(({ running }) => running === version);
      this.#expect(
        isRunning || promotionOf(this.world, version).is !== 'passed',
        `the gate passes ${version}, which is not running`,
      );
    }
  }

  #expect(holds: boolean, what: string): void {
    if (!holds) throw new Error(`at ${this.world.nowMs / 1000}s, ${what}; after ${this.steps.join(', ')}`);
  }

  #pick<T>(items: readonly T[]): T {
    return items[Math.floor(this.#random() * items.length)] as T;
  }
}

function failuresOf(seeds: readonly number[]): string[] {
  return seeds.flatMap((seed) => {
    try {
      const incident = new Incident(seed);
      incident.world.onSettled = () => incident.judgeGate();
      incident.disturb();
      incident.recover();
      return [];
    } catch (error) {
      return [`CONVOY_TEST_SEED=${seed}: ${(error as Error).message}`];
    }
  });
}

test.each([
  ['A member that was created during the last wave gets the version when the rollout completes', 1869828398],
  ['A controller that has just started counts a member that was resumed', 1869828943],
  ['An expedited fix reaches members that a forced version has silenced', 1869824887],
])('%s', (_, seed) => {
  expect(failuresOf([seed])).toEqual([]);
});

test(
  `In ${RUNS} incidents, no version passes the canary without evidence, and a good one completes afterwards`,
  { timeout: 3_600_000 },
  () => {
    const failures = failuresOf(Array.from({ length: RUNS }, (_, run) => SEED + run));
    expect(failures.slice(0, 5), `${failures.length} runs fail`).toEqual([]);
  },
);
