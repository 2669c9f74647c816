// Judges one stage by the calendar, and by what people did (docs/reference/policies.md, "Windows"). It reads the status of the stage only
// to check the claim that a window is closed. The lists of earlier stages are its input, and other judges check those.
//
// Example: the migration of v2 starts at 15:59, and the window closes at 16:00. The objects of v2 must follow when the migration ends.
// Those of v3 must not, unless a person has given v3 a bypass.
import { type Calendar, isOpen } from './calendar.ts';
import type { Reached } from './coverage.ts';
import type { SimulatedStage } from './stage.ts';
import type { Commit, Version } from './version.ts';
import { Violation } from './violation.ts';

export interface Knowledge {
  calendar: Calendar;
  commits: ReadonlyMap<string, Commit>;
  /** Whether the version has ever passed this stage. */
  hasPassed: (version: Version) => boolean;
  reached: Reached;
}

/** A version whose hook has started, and whose objects have not. */
interface Begun {
  version: Version;
  hookEnd: number;
  wasOpen: boolean;
  /** Its objects have to follow. */
  isOwed: boolean;
}

export class WindowJudge {
  readonly #stage: SimulatedStage;
  readonly #knows: Knowledge;
  /** Each ends when a version starts. */
  readonly #bypassed = new Set<Version>();
  /** After an unpin, no commit starts that a force push had removed by then (docs/reference/promotion.md, "The rules"). */
  #removedAtUnpin = new Set<string>();
  #begun: Begun | undefined;
  #wanted: Version | undefined;
  #wasWaiting = false;

  constructor(stage: SimulatedStage, knows: Knowledge) {
    this.#stage = stage;
    this.#knows = knows;
  }

  bypassed(version: Version): void {
    this.#bypassed.add(version);
    if (this.#begun?.version !== version) this.interrupted();
  }

  /** A forced sync stops a running hook. In a closed window, it has to wait instead. */
  forced(now: number): void {
    if (this.#isOpen(now)) this.interrupted();
  }

  /** A person has ended the version that has begun, as by a pin, a suspension or a hotfix. */
  interrupted(): void {
    if (this.#begun !== undefined) this.#begun.isOwed = false;
  }

  unpinned(branch: readonly Commit[]): void {
    const onBranch = new Set(branch.map(({ revision }) => revision));
    this.#removedAtUnpin = new Set(this.#knows.commits.keys()).difference(onBranch);
  }

  rendered(version: Version): void {
    this.#wanted = version;
  }

  startedHook(version: Version, now: number): void {
    this.#begins(version, now);
    this.#begun = { version, hookEnd: now + this.#stage.hook, wasOpen: this.#isOpen(now), isOwed: true };
  }

  started(version: Version, now: number): void {
    if (this.#begun?.version !== version || this.#stage.isPinned) this.#begins(version, now);
    else if (this.#begun.wasOpen && !this.#isOpen(now)) this.#knows.reached('a window closes during a hook');
    this.#begun = undefined;
    this.#bypassed.clear();
    this.#removedAtUnpin.clear();
  }

  /** Call it at each tick of a running controller, whether or not that has reconciled the stage. */
  observe(now: number): void {
    const { name, release } = this.#stage;
    this.#wasWaiting = release.status?.window !== undefined;
    if (this.#wasWaiting && this.#isOpen(now))
      throw new Violation('overslept', `${name} waits for a window that is open`);
    if (this.#wasWaiting) this.#countWait(now);

    const begun = this.#begun;
    if (begun?.isOwed !== true) return;
    // A revision that stops counting in an earlier stage must not go on, and a revert to what runs needs no start.
    const isTakenBack = !this.#promotable().includes(begun.version) && this.#stage.earlier.length > 0;
    if (isTakenBack || (now >= begun.hookEnd && this.#wanted === this.#stage.runs?.version))
      begun.isOwed = false;
    if (!begun.isOwed || now < begun.hookEnd) return;
    if (this.#wasWaiting)
      throw new Violation(
        'halfway',
        `${name} has run the hook of ${begun.version.name}, and now waits for a window`,
      );
  }

  #begins(version: Version, now: number): void {
    const [stage, { hasPassed, reached }] = [this.#stage, this.#knows];
    if (this.#isOpen(now)) {
      if (this.#wasWaiting && !stage.isPinned) this.#requireNewest(version);
    } else if (stage.isPinned) reached('a pin passes a closed window');
    else if (hasPassed(version)) reached('a return passes a closed window');
    else if (this.#bypassed.has(version)) reached('a bypass passes a closed window');
    else throw new Violation('closed', `${stage.name} begins ${version.name} in a closed window`);
  }

  #requireNewest(version: Version): void {
    const { name, earlier, head, isManual, runs } = this.#stage;
    this.#knows.reached('a window opens for a waiting version');
    if (isManual || this.#bypassed.has(version)) return;
    const [newest, second] = earlier.length === 0 ? [head?.version] : this.#promotable(this.#removedAtUnpin);
    if (version !== newest)
      throw new Violation(
        'stale',
        `${name} begins ${version.name} when its window opens, and not ${newest?.name}`,
      );
    if (second !== undefined && second !== newest && second !== runs?.version)
      this.#knows.reached('a window opens for several passed revisions');
  }

  /** The versions of the revisions that count in all earlier stages, newest first. */
  #promotable(except: ReadonlySet<string> = new Set()): Version[] {
    const [first = [], ...others] = this.#stage.earlier.map(({ release }) =>
      (release.status?.revisions ?? []).flatMap(({ revision, state }) =>
        state === 'Passed' ? revision : [],
      ),
    );
    return first
      .filter((revision) => !except.has(revision) && others.every((passed) => passed.includes(revision)))
      .flatMap((revision) => this.#knows.commits.get(revision)?.version ?? []);
  }

  #countWait(now: number): void {
    const { calendar, reached } = this.#knows;
    for (const policy of this.#stage.policies.filter((one) => !isOpen(one, now))) {
      if (policy === calendar.freeze) reached('a version waits for a freeze');
      else if (now >= calendar.changeAt)
        reached(`a version waits for a schedule after the ${calendar.season} change`);
    }
  }

  #isOpen(now: number): boolean {
    return this.#stage.policies.every((policy) => isOpen(policy, now));
  }
}
