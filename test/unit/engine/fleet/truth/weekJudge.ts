// Judges a week by what has happened to the pods over time, and by what users have decided.
import type { FleetSpec } from '../../../../../api/fleet/fleet.ts';
import { type Estate, FIRST } from './estate.ts';
import type { Instance } from './instance.ts';

export const SOAK_MS = 30_000;
export const DEADLINE_MS = 180_000;
/** The time between two ticks. */
const TICK_MS = 10_000;

/** What the judge knows of one version. */
interface Journey {
  version: string;
  /** The accounts that have got it, in their order, and when. */
  reached: Map<string, number>;
  /** The accounts that earlier versions had broken when it began. */
  broken: Set<string>;
  isApproved: boolean;
}

export class WeekJudge {
  /** What went wrong, each with its rule before a colon. */
  readonly findings: string[] = [];
  readonly #estate: Estate;
  /** The number of the wave that needs an approval; -1 if none does. */
  readonly guarded: number;
  /** Accounts that have got a version that never completed before its approval. */
  readonly #unguarded = new Set<string>();
  #journey: Journey = { version: FIRST, reached: new Map(), broken: new Set(), isApproved: false };
  /** The canary of the version before, unless that has completed. */
  #canary: string | undefined;
  /** The last write of this moment to an account that is neither the canary nor broken. */
  #overtaking: string | undefined;
  /** Since when an updated member fails without a break, and when one last did, while the rollout waited. */
  #fault: { sinceMs: number | undefined; lastMs: number } = { sinceMs: undefined, lastMs: -Infinity };

  constructor(estate: Estate, { waves = [] }: FleetSpec) {
    this.#estate = estate;
    this.guarded = waves.findIndex(({ approval }) => approval !== undefined) + 1 || -1;
    estate.onUpdate = (instance, version) => this.#judgeWrite(instance, version);
    estate.onSettled = () => this.#watch();
  }

  expect(holds: boolean, what: string): void {
    if (!holds) this.findings.push(`${what}, at ${this.#estate.nowMs / 1000}s`);
  }

  /** A user wants another version. */
  begins(version: string): void {
    const { members, state } = this.#estate;
    const { reached } = this.#journey;
    const isOver = state === 'Completed';
    if (isOver) this.#unguarded.clear();
    this.#canary = isOver ? undefined : (this.#firstOf(reached) ?? this.#canary);
    const broken = new Set(members.filter(({ symptoms }) => symptoms.length > 0).map((one) => one.account));
    this.#journey = { version, reached: new Map(), broken: isOver ? new Set() : broken, isApproved: false };
    this.#fault = { sinceMs: undefined, lastMs: -Infinity };
  }

  approved(): void {
    this.#journey.isApproved = true;
  }

  /** The accounts that got a version before a soak could have ended. */
  #firstOf(reached: Journey['reached']): string | undefined {
    const [firstMs] = reached.values();
    const first = [...reached].filter(([, atMs]) => atMs - (firstMs ?? 0) < SOAK_MS).map(([name]) => name);
    return firstMs === undefined ? undefined : first.toSorted().join();
  }

  /** Members that are written at the same moment are in no order. */
  #judgeOrder(): void {
    const { reached, broken, isApproved } = this.#journey;
    const waiting = this.#estate.members.find(
      ({ account, symptoms }) =>
        broken.has(account) &&
        !reached.has(account) &&
        symptoms.length > 0 &&
        (isApproved || this.#unguarded.has(account)),
    );
    if (this.#overtaking !== undefined)
      this.expect(waiting === undefined, `broken: ${this.#overtaking} before ${waiting?.name}`);
    this.#overtaking = undefined;
  }

  #watch(): void {
    this.#judgeOrder();
    const { members, nowMs, rollouts, state } = this.#estate;
    const { version } = this.#journey;
    const waitsFor = rollouts.at(-1)?.status?.waiting?.for;
    const isWaiting = waitsFor === 'Approval' || waitsFor === 'Window';
    const fails = members.some((one) => !one.isHeld && one.runsOnly(version) && one.symptoms.length > 0);
    const sinceMs = fails && isWaiting ? (this.#fault.sinceMs ?? nowMs) : undefined;
    this.#fault = { sinceMs, lastMs: sinceMs === undefined ? this.#fault.lastMs : nowMs };
    if (nowMs - (sinceMs ?? nowMs) > DEADLINE_MS + 3 * TICK_MS)
      this.expect(state === 'Paused', `dead: ${version} fails during a wait, and nothing pauses`);
  }

  #judgeWrite(instance: Instance, version: string): void {
    const { nowMs, fleet } = this.#estate;
    const { reached, broken, isApproved } = this.#journey;
    const { account, name } = instance;
    const what = `${name} gets ${version}`;
    this.expect(!instance.isHeld, `hold: ${what}`);
    this.expect(version === this.#journey.version, `downgrade: ${what}`);
    if (!reached.has(account)) reached.set(account, nowMs);
    const isCanary = this.#firstOf(reached)?.split(',').includes(account) === true;
    if (isCanary && this.#canary !== undefined)
      this.expect(this.#canary.split(',').includes(account), `canary: ${what}, but it was ${this.#canary}`);
    if (!broken.has(account))
      this.expect(nowMs - this.#fault.lastMs >= SOAK_MS, `soak: ${what} right after a failure`);
    if (!isCanary && !broken.has(account) && !instance.attempt?.startsWith(`${fleet.status?.rollout}/`))
      this.#overtaking = what;
    const isSelected = fleet.spec.waves?.[this.guarded - 1]?.selector !== undefined;
    if (isSelected && name.endsWith('-prod') && account !== 'own')
      this.expect(isApproved, `approval: ${what} without one`);
    if (isApproved) this.#unguarded.delete(account);
    else this.#unguarded.add(account);
  }
}
