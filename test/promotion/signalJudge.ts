// Judges the signals of one stage by the answers that Prometheus really had, and by what people did (docs/reference/signals.md, "The
// rules"). It reads the status only to check what that claims.
//
// Example: `signalsFor` is a minute, so a version needs four good answers. It has had two, and then Prometheus is down. If the status
// says that it has passed, or if the next commit starts before the signals are undecided, a rule is broken.
import { hasVersionPassed, wasReverted } from '../../api/version.ts';
import { isHeldBySignals } from '../../engine/signals/state.ts';
import type { Reached } from './coverage.ts';
import type { Reading } from './prometheus.ts';
import type { SimulatedStage } from './stage.ts';
import type { Version } from './version.ts';
import { Violation } from './violation.ts';

/** The check of the version that runs. */
interface Check {
  version: Version;
  /** When a controller first had the chance to see it healthy. */
  since: number | undefined;
  /** The times of the good answers since the last bad one or the last restart. */
  good: number[];
  readings: Set<Reading>;
  hasSeenRestart: boolean;
  /** A pin or a restore has interrupted it, or another version has begun with good reason. */
  isOver: boolean;
}

export class SignalJudge {
  readonly #stage: SimulatedStage;
  readonly #reached: Reached;
  /** The versions that have had enough good answers. */
  readonly #proven = new Set<Version>();
  readonly #accepted = new Set<Version>();
  /** Those of both kinds that the stage has let pass. */
  readonly #passed = new Set<Version>();
  #check: Check | undefined;
  /** A forced sync waits to begin its version. */
  #isForced = false;
  /** Each ends when a version starts. */
  readonly #bypassed = new Set<Version>();
  #hookEnd = -Infinity;

  constructor(stage: SimulatedStage, reached: Reached) {
    this.#stage = stage;
    this.#reached = reached;
  }

  /** Whether the signals no longer hold the version that runs. @throws Violation if the stage says so without a proof */
  letsPass(): boolean {
    const { name, signal, release, runs } = this.#stage;
    if (signal === undefined || runs === undefined) return true;
    const { version } = runs;
    const isPromoted = release.status?.revisions?.some(
      ({ renderRef, state }) => renderRef === version.renderRef && state === 'Passed',
    );
    const isNewTry = wasReverted(release, version.renderRef) && isHeldBySignals(release, version.renderRef);
    if (isNewTry || (!hasVersionPassed(release, version.renderRef) && isPromoted !== true)) return false;

    if (!this.#accepted.has(version) && (version.isHarmful || !this.#proven.has(version)))
      throw new Violation('unproven', `${version.name} has passed ${name} without enough good answers`);
    if (!this.#passed.has(version)) this.#countPass(version);
    this.#passed.add(version);
    return true;
  }

  #countPass(version: Version): void {
    const isProven = this.#proven.has(version);
    this.#reached(isProven ? 'a version passes by its answers' : 'a version passes by acceptance');
    if (isProven && this.#check?.readings.has('NoData') === true)
      this.#reached('a version passes after an outage');
    if (isProven && this.#check?.hasSeenRestart === true) this.#reached('a version passes after a restart');
  }

  asked(reading: Reading, now: number): void {
    const [stage, check] = [this.#stage, this.#check];
    if (check === undefined || stage.signal === undefined) return;
    const { renderRef } = check.version;
    if (
      stage.isPinned ||
      (hasVersionPassed(stage.release, renderRef) && !wasReverted(stage.release, renderRef))
    )
      throw new Violation(
        'askedAtRest',
        `${stage.name} asks about ${check.version.name}, which needs no verdict`,
      );
    check.readings.add(reading);
    if (reading === 'Bad') check.good = [];
    if (reading === 'Bad' && check.version.isHarmful) this.#reached('a harmful version gets a bad answer');
    if (reading === 'NoData' && this.#isUndecided(check, now)) this.#reached('signals stay undecided');

    // An earlier answer still describes the version before.
    const { range, hold } = stage.signal;
    if (reading !== 'Good' || stage.phaseAt(now - range) !== 'Healthy') return;
    check.good.push(now);
    const needed = hold / Math.min(30, hold / 3) + 1;
    if (check.good.length >= needed && now - (check.good[0] ?? now) >= hold) this.#proven.add(check.version);
  }

  /** The first hook or object of another version than the running one. */
  begins(version: Version, now: number): void {
    const [stage, check] = [this.#stage, this.#check];
    if (check === undefined) return;
    if (this.#isUnderWay(check)) {
      if (this.#isForced) this.#reached('a forced sync ends the wait');
      else if (this.#bypassed.has(version)) this.#reached('a bypass ends the wait');
      else if (this.#passed.has(version)) this.#reached('a revert ends the wait');
      else if (check.readings.has('Bad')) this.#reached('a bad answer ends the wait');
      else if (this.#isUndecided(check, now)) this.#reached('undecided signals end the wait');
      else
        throw new Violation(
          'cutShort',
          `${stage.name} begins ${version.name} before ${check.version.name} has finished its signals`,
        );
    }
    check.isOver = true;
  }

  /** A sync request runs the hook of the running version again. A check that has not started waits for that sync. */
  repeatsHook(now: number): void {
    this.#hookEnd = now + this.#stage.hook;
  }

  started(version: Version): void {
    this.#hookEnd = -Infinity;
    this.#isForced = false;
    this.#bypassed.clear();
    this.#check = {
      version,
      since: undefined,
      good: [],
      readings: new Set(),
      hasSeenRestart: false,
      isOver: this.#stage.isPinned,
    };
  }

  reconciled(now: number): void {
    const [stage, check] = [this.#stage, this.#check];
    if (check === undefined || stage.isSuspended) return;
    if (stage.phaseAt(now) === 'Healthy' && now >= this.#hookEnd) check.since ??= now;
    const isLast = !stage.hasLaterStage && !stage.isManual;
    if (
      isLast &&
      this.#isUnderWay(check) &&
      stage.release.status?.nextRevision?.why.includes('verdict') === true
    )
      this.#reached('a commit waits for signals in a last stage');
  }

  accepted(version: Version): void {
    this.#accepted.add(version);
  }

  forced(): void {
    this.#isForced = true;
  }

  bypassed(version: Version): void {
    this.#bypassed.add(version);
  }

  /** By a pin or a restore. */
  interrupted(): void {
    if (this.#check !== undefined) this.#check.isOver = true;
  }

  restarted(): void {
    if (this.#check === undefined) return;
    this.#check.hasSeenRestart ||= this.#check.good.length > 0;
    this.#check.good = [];
  }

  #isUnderWay({ version, since, isOver }: Check): boolean {
    const hasVerdict = this.#proven.has(version) || this.#accepted.has(version);
    return this.#stage.signal !== undefined && since !== undefined && !isOver && !hasVerdict;
  }

  #isUndecided({ since = Infinity, readings }: Check, now: number): boolean {
    const { range = 0, hold = 0 } = this.#stage.signal ?? {};
    return readings.has('NoData') && now >= since + range + 2 * hold;
  }
}
