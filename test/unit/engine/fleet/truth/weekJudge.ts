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
  /** The accounts that have waited for the approval, since a version last completed. */
  readonly #behind = new Set<string>();
  /** The name of the member that wakes from zero. */
  readonly #elastic: string;
  #journey: Journey = { version: FIRST, reached: new Map(), broken: new Set(), isApproved: false };
  /** The canary of the version before, unless that has completed. */
  #canary: string | undefined;
  /** The members that were written at this moment, if they are neither in the canary nor broken. */
  readonly #overtaking: Instance[] = [];
  #wasCompleted = true;
  /** Since when an updated member fails without a break, and when one last did, while the rollout waited. */
  #fault: { sinceMs: number | undefined; lastMs: number } = { sinceMs: undefined, lastMs: -Infinity };

  constructor(estate: Estate, { waves = [] }: FleetSpec, elastic: string) {
    this.#estate = estate;
    this.#elastic = elastic;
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
    if (isOver) this.#behind.clear();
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

  /** Members that are written at the same moment are in no order. Only accounts that are alike change places. */
  #judgeOrder(): void {
    const { reached, broken } = this.#journey;
    // Convoy counts pods, so it cannot tell one that crashes from one that starts.
    const waiting = this.#estate.members.filter(
      ({ account, symptoms }) => broken.has(account) && !reached.has(account) && symptoms.includes('errors'),
    );
    for (const one of this.#overtaking.splice(0)) {
      const passed = waiting.find(({ account }) => this.#groupOf(account) === this.#groupOf(one.account));
      this.expect(passed === undefined, `broken: ${one.name} before ${passed?.name}`);
    }
  }

  /** The side of the approval, and the labels that selectors see. */
  #groupOf(account: string): string {
    const { fleet, members } = this.#estate;
    const hasSelectors = fleet.spec.waves?.some(({ selector }) => selector !== undefined) === true;
    const its = members.filter((one) => hasSelectors && one.account === account);
    const labels = new Set(its.map(({ name }) => name.endsWith('-prod')));
    return [this.#behind.has(account), labels.has(true), labels.has(false)].join();
  }

  /** Nothing goes on while the member that has woken up with the version is down. */
  #expectAwake(what: string): void {
    const { instances, nowMs } = this.#estate;
    const one = instances.get(this.#elastic);
    const [pod] = one?.pods ?? [];
    const hasWoken = pod?.readyMs !== undefined && pod.version === this.#journey.version;
    const isDown =
      hasWoken && nowMs - pod.startedMs >= 2 * TICK_MS && one?.symptoms.includes('crash') === true;
    this.expect(!isDown, `waking: ${what} while ${this.#elastic} is down`);
  }

  #watch(): void {
    this.#judgeOrder();
    const { members, nowMs, rollouts, state } = this.#estate;
    const { version, reached } = this.#journey;
    const waitsFor = rollouts.at(-1)?.status?.waiting?.for;
    if (waitsFor === 'Approval' && rollouts.at(-1)?.spec.version === version)
      for (const { account } of members) if (!reached.has(account)) this.#behind.add(account);
    if (state === 'Completed' && !this.#wasCompleted) this.#expectAwake(`${version} completes`);
    this.#wasCompleted = state === 'Completed';
    const isWaiting = waitsFor === 'Approval' || waitsFor === 'Window';
    // A member that wakes up has ten minutes to start, in which it only holds the next wave.
    const awake = members.filter(
      ({ name, pods }) => name !== this.#elastic || pods[0]?.readyMs === undefined,
    );
    const fails = awake.some((one) => !one.isHeld && one.runsOnly(version) && one.symptoms.length > 0);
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
    if (!reached.has(account)) {
      this.#expectAwake(what);
      reached.set(account, nowMs);
    }
    const isCanary = this.#firstOf(reached)?.split(',').includes(account) === true;
    if (isCanary && this.#canary !== undefined)
      this.expect(this.#canary.split(',').includes(account), `canary: ${what}, but it was ${this.#canary}`);
    this.expect(nowMs - this.#fault.lastMs >= SOAK_MS, `soak: ${what} right after a failure`);
    if (!isCanary && !broken.has(account) && !instance.attempt?.startsWith(`${fleet.status?.rollout}/`))
      this.#overtaking.push(instance);
    if (this.#behind.has(account) || this.#isGuarded(instance))
      this.expect(isApproved, `approval: ${what} without one`);
  }

  /** Whether the spec alone puts the member behind the approval, also if the Fleet never asks for it. */
  #isGuarded({ account, name }: Instance): boolean {
    const { fleet, members } = this.#estate;
    const wave = fleet.spec.waves?.[this.guarded - 1];
    if (wave === undefined || account === 'own') return false;
    if (wave.selector !== undefined) return name.endsWith('-prod');
    // Whichever accounts the waves before it take, they leave the last one.
    return this.guarded === 1 || members.every((one) => one.isHeld || this.#journey.reached.has(one.account));
  }
}
