// Draws a week of dev, staging, and production in two regions, and plays it before the judges.
import { Calendar } from './calendar.ts';
import { dateAt, TICK } from './clock.ts';
import type { Reached } from './coverage.ts';
import { Dice } from './dice.ts';
import { Judge } from './judge.ts';
import { Prometheus } from './prometheus.ts';
import { SignalJudge } from './signalJudge.ts';
import { type Fault, SimulatedStage } from './stage.ts';
import { type Commit, commitOf, POD_START, type Version, versionOf } from './version.ts';
import { WindowJudge } from './windowJudge.ts';

const TICKS = 150;

/** A calm week has only good commits, which come more slowly than pods start. It has signals, but no hooks, windows or outages. */
export type Mood = 'calm' | 'rough';

interface Options {
  fault?: Fault;
  reached?: Reached;
}

/** A stage with the judges that watch only this one. */
interface Watched {
  stage: SimulatedStage;
  signals: SignalJudge;
  windows: WindowJudge;
  /** The versions that it has run. */
  ran: Version[];
}

/** @throws Violation, whose message ends with the story of the week */
export function playWeek(seed: number, mood: Mood, options: Options = {}): void {
  const week = new Week(seed, mood, options);
  try {
    week.play();
  } catch (error) {
    if (error instanceof Error) error.message += `\nin the ${mood} week ${seed}:\n${week.story().join('\n')}`;
    throw error;
  }
}

class Week {
  readonly #lines: { at: number; text: string }[] = [];
  readonly #dice: Dice;
  readonly #mood: Mood;
  /** Its checks are short, so that many versions get as far as the windows of production. */
  readonly #isBrisk: boolean;
  readonly #reached: Reached;
  readonly #judge = new Judge();
  readonly #calendar: Calendar;
  readonly #prometheus = new Prometheus();
  readonly #commits = new Map<string, Commit>();
  readonly #watched: Watched[];
  readonly #due = new Set<SimulatedStage>();
  #branch: Commit[] = [];
  #now = 0;
  /** The time of the tick before. */
  #before = 0;
  /** The controller is down until then. */
  #restartsAt = 0;

  constructor(seed: number, mood: Mood, { fault = {}, reached = () => undefined }: Options) {
    this.#dice = new Dice(seed);
    this.#mood = mood;
    this.#isBrisk = this.#dice.chance(0.5);
    this.#reached = reached;
    this.#calendar = new Calendar(this.#dice, TICKS);
    const dev = this.#drawStage('dev', [], fault);
    const staging = this.#drawStage('staging', [dev], fault);
    const east = this.#drawStage('east', [staging], fault);
    const west = this.#drawStage('west', this.#dice.oneOf([[staging], [staging, east], [east]]), fault);
    this.#watched = [dev, staging, east, west].map((stage) => this.#watch(stage));
  }

  story(): string[] {
    const settings = this.#watched.map(
      ({ stage: { name, earlier, soak, isManual, signal, hook, policies } }) => {
        const [from, windows] = [
          earlier.map((one) => one.name),
          policies.map(({ object }) => object.spec.windows),
        ];
        return `${name}: ${JSON.stringify({ from, soak, isManual, signal, hook, windows })}`;
      },
    );
    const lines = [...this.#lines, { at: this.#now, text: 'the end' }];
    return [...settings, ...lines.map(({ at, text }) => `${dateAt(at).toISOString()}: ${text}`)];
  }

  #drawStage(name: string, earlier: SimulatedStage[], fault: Fault): SimulatedStage {
    const [dice, { schedules, freeze }] = [this.#dice, this.#calendar];
    const [isRough, isProduction] = [this.#mood === 'rough', name === 'east' || name === 'west'];
    const signal = this.#isBrisk
      ? { range: dice.oneOf([0, 20]), hold: 30 }
      : { range: dice.oneOf([0, 20, 60]), hold: dice.oneOf([30, 30, 60, 120]) };
    return new SimulatedStage(name, this.#commits, {
      earlier,
      soak: dice.oneOf(this.#isBrisk ? [0, 10] : [0, 10, 30, 60, 150]),
      isManual: isRough && earlier.length > 0 && dice.chance(0.35),
      signal: dice.chance(0.4) ? signal : undefined,
      hook: isRough ? dice.oneOf([0, 0, 20, 50]) : 0,
      policies: [
        ...schedules.filter(() => isRough && dice.chance(isProduction ? 0.35 : 0.12)),
        ...(isRough && dice.chance(0.4) ? [freeze] : []),
      ],
      prometheus: this.#prometheus,
      fault,
    });
  }

  /** Lets the judges hear what the stage does. */
  #watch(stage: SimulatedStage): Watched {
    const [judge, reached] = [this.#judge, this.#reached];
    const signals = new SignalJudge(stage, reached);
    const hasPassed = (version: Version) => judge.hasPassed(stage, version);
    const windows = new WindowJudge(stage, {
      calendar: this.#calendar,
      commits: this.#commits,
      hasPassed,
      reached,
    });
    const ran: Version[] = [];
    stage.witness = {
      rendered: (version) => {
        if (version !== stage.runs?.version) judge.returnedTo(stage, version);
        else if (version === stage.head?.version) judge.wantedAgain(stage);
        windows.rendered(version);
      },
      startedHook: (version) => {
        this.#tell(`${stage.name} starts the hook of ${version.name}`);
        if (version === stage.runs?.version) {
          signals.repeatsHook(this.#now);
          return;
        }
        signals.begins(version, this.#now);
        windows.startedHook(version, this.#now);
      },
      starts: (version) => {
        this.#tell(`${stage.name} starts ${version.name}`);
        if (stage.isPinned) judge.returnedTo(stage, version);
        judge.started(stage, version);
        signals.begins(version, this.#now);
        signals.started(version);
        windows.started(version, this.#now);
        ran.push(version);
        if (stage.name === 'east' || stage.name === 'west') reached('production starts a version');
      },
      asked: (reading) => {
        this.#tell(`${stage.name} gets the answer ${reading}`);
        signals.asked(reading, this.#now);
      },
      wrote: () => {
        if (stage.signal !== undefined && signals.letsPass()) judge.observe(stage, this.#now);
      },
    };
    return { stage, signals, windows, ran };
  }

  play(): void {
    const [dice, isCalm] = [this.#dice, this.#mood === 'calm'];
    const pace = dice.oneOf(isCalm ? [3, 4, 7] : [1, 2, 4, 10, 20]);
    const intervals = this.#watched.map((_, index) => (index === 0 && isCalm ? 1 : dice.oneOf([1, 2, 6])));
    // Each stage may have to finish one version before it begins the next one.
    const limit = this.#watched.reduce((sum, { stage: { soak, signal } }) => {
      const checks = soak + (signal === undefined ? 0 : signal.range + signal.hold);
      return sum + 2 * (checks + POD_START + pace * TICK);
    }, 0);
    const ticks = isCalm ? Array.from({ length: TICKS }, (_, tick) => tick * TICK) : this.#calendar.ticks;
    for (const [tick, now] of ticks.entries()) {
      [this.#before, this.#now] = [this.#now, now];
      if (tick === 0 || (isCalm && tick % pace === 0)) this.#push(versionOf(`v${tick}`));
      else if (!isCalm) {
        if (dice.chance(1 / pace)) this.#commit(tick);
        if (dice.chance(0.25)) this.#act(dice.oneOf(this.#watched));
        if (dice.chance(0.03)) this.#troublePrometheus();
      }
      if (now < this.#restartsAt) continue;
      for (const [index, watched] of this.#watched.entries()) {
        this.#turn(watched, tick % (intervals[index] ?? 1) === 0);
        watched.windows.observe(now);
      }
      if (isCalm) for (const { stage } of this.#watched) this.#judge.requireProgress(stage, now, limit);
    }
  }

  /** A stage is reconciled if a timer is due, or if its source, its pods, its spec or an earlier stage has changed. */
  #turn({ stage, signals }: Watched, polls: boolean): void {
    const now = this.#now;
    const hasMoved = polls && stage.poll(this.#head, now);
    const hasNewHealth = stage.phaseAt(now) !== stage.phaseAt(this.#before);
    if (!this.#due.delete(stage) && !hasMoved && !hasNewHealth && now < stage.dueAt) return;

    const { revisions } = stage.release.status ?? {};
    if (signals.letsPass()) this.#judge.observe(stage, now);
    stage.reconcile(now);
    signals.reconciled(now);
    if (!stage.hasLaterStage || JSON.stringify(stage.release.status?.revisions) === JSON.stringify(revisions))
      return;
    for (const { stage: later } of this.#watched) if (later.earlier.includes(stage)) this.#due.add(later);
  }

  #troublePrometheus(): void {
    const trouble = this.#dice.oneOf(['Down', 'Down', 'Empty', 'NaN', 'Spike'] as const);
    const seconds = this.#dice.oneOf(trouble === 'Spike' ? [10, 30] : [20, 60, 200, 400]);
    this.#tell(`Prometheus is ${trouble} for ${seconds}s`);
    this.#prometheus.suffer(trouble, this.#now + seconds);
  }

  #commit(tick: number): void {
    const kind = this.#dice.oneOf([
      'good',
      'good',
      'good',
      'good',
      'bad',
      'harmful',
      'other',
      'revert',
      'force',
      'reset',
    ] as const);
    if (kind === 'force' || kind === 'reset')
      this.#branch = this.#branch.slice(0, Math.max(1, this.#branch.length - this.#dice.oneOf([1, 2])));
    switch (kind) {
      case 'good':
      case 'bad':
      case 'force':
        this.#push(versionOf(`v${tick}${kind === 'bad' ? '-bad' : ''}`, kind === 'bad'));
        break;
      case 'harmful':
        this.#push(versionOf(`v${tick}-harmful`, false, true));
        break;
      case 'other':
        this.#push(this.#head.version);
        break;
      case 'revert':
        this.#push(this.#dice.oneOf(this.#branch.slice(-4)).version);
        break;
      case 'reset':
        this.#tell(`the branch is reset to ${this.#head.version.name}`);
        this.#judge.pushed(this.#head.version, this.#now);
        break;
    }
  }

  #push(version: Version): void {
    const commit = commitOf(String(this.#commits.size), version);
    this.#commits.set(commit.revision, commit);
    this.#branch.push(commit);
    this.#judge.pushed(version, this.#now);
    this.#tell(`${commit.revision.slice(10, 17)} with ${version.name} is pushed`);
  }

  #act({ stage, signals, windows, ran }: Watched): void {
    const kinds = [
      'approve',
      'approve',
      'approve',
      'name',
      'name',
      'force',
      'bypass',
      'bypass',
      'accept',
      'rollBack',
      'suspend',
      'restart',
      'restore',
    ] as const;
    const isHeld = (stage.isPinned || stage.isSuspended) && this.#dice.chance(0.6);
    const kind = isHeld ? 'release' : this.#dice.oneOf(kinds);
    const id = String(this.#now);
    this.#tell(`${kind} in ${stage.name}`);
    this.#due.add(stage);
    switch (kind) {
      case 'approve':
      case 'force':
        stage.poll(this.#head, this.#now);
        stage.request({ id, force: kind === 'force' });
        if (kind === 'approve') break;
        signals.forced();
        windows.forced(this.#now);
        break;
      case 'name': {
        const { revision, version } = this.#dice.oneOf([...this.#commits.values()].slice(-6));
        stage.request({ id, revision });
        this.#judge.named(stage, version);
        break;
      }
      case 'bypass': {
        const { revision, version } = this.#dice.oneOf([
          this.#head,
          this.#dice.oneOf([...this.#commits.values()].slice(-4)),
        ]);
        this.#tell(`the bypass names ${revision.slice(10, 17)}`);
        stage.poll(this.#head, this.#now);
        stage.request({ id, revision, bypass: 'a hotfix' });
        windows.bypassed(version);
        signals.bypassed(version);
        this.#judge.named(stage, version);
        break;
      }
      case 'accept':
        if (stage.runs === undefined) break;
        stage.accept(stage.runs.version);
        signals.accepted(stage.runs.version);
        break;
      case 'rollBack':
        stage.pin(this.#dice.oneOf<Version | undefined>(ran.slice(-3)));
        signals.interrupted();
        windows.interrupted();
        break;
      case 'suspend':
        stage.suspend(true);
        windows.interrupted();
        break;
      case 'release':
        stage.poll(this.#head, this.#now);
        stage.suspend(false);
        if (stage.isPinned) windows.unpinned(this.#branch);
        stage.pin(undefined);
        break;
      case 'restart':
        this.#restartsAt = this.#now + this.#dice.oneOf([1, 3, 9]) * TICK;
        for (const one of this.#watched) {
          one.stage.poll(this.#head, this.#now);
          one.stage.restart();
          one.signals.restarted();
        }
        break;
      case 'restore':
        stage.poll(this.#head, this.#now);
        this.#judge.restored(stage);
        signals.interrupted();
        windows.interrupted();
        stage.restore();
        break;
    }
  }

  get #head(): Commit {
    return this.#branch.at(-1) as Commit;
  }

  #tell(text: string): void {
    this.#lines.push({ at: this.#now, text });
  }
}
