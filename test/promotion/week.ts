// Draws a week of dev, staging, and production in two regions, and plays it before the judge.
import { randomFrom } from '../support/random.ts';
import { Judge } from './judge.ts';
import {
  type Commit,
  commitOf,
  type Fault,
  POD_START,
  SimulatedStage,
  type Version,
  versionOf,
} from './stage.ts';

const TICK = 10;
const TICKS = 150;

/** A calm week has only good commits, which come more slowly than pods start. */
export type Mood = 'calm' | 'rough';

/** @throws Violation, whose cause is the story of the week. @returns how many versions production has started */
export function playWeek(seed: number, mood: Mood, fault: Fault = {}): number {
  const week = new Week(seed, mood, fault);
  try {
    return week.play();
  } catch (error) {
    if (error instanceof Error) error.message += `\nin the ${mood} week ${seed}:\n${week.story.join('\n')}`;
    throw error;
  }
}

class Week {
  readonly story: string[] = [];
  readonly #random: () => number;
  readonly #mood: Mood;
  readonly #judge = new Judge();
  readonly #commits = new Map<string, Commit>();
  readonly #stages: SimulatedStage[];
  /** The versions that each stage has run. */
  readonly #ran = new Map<SimulatedStage, Version[]>();
  readonly #due = new Set<SimulatedStage>();
  #branch: Commit[] = [];
  #now = 0;
  /** The controller is down until then. */
  #restartsAt = 0;

  constructor(seed: number, mood: Mood, fault: Fault) {
    this.#random = randomFrom(seed);
    this.#mood = mood;
    const stage = (name: string, earlier: SimulatedStage[]) => {
      const isManual = mood === 'rough' && earlier.length > 0 && this.#random() < 0.35;
      const soak = this.#oneOf([0, 10, 30, 60, 150]);
      this.story.push(`${name} soaks for ${soak}s${isManual ? ', and is manual' : ''}`);
      return new SimulatedStage(name, this.#commits, { earlier, soak, isManual, fault });
    };
    const dev = stage('dev', []);
    const staging = stage('staging', [dev]);
    const east = stage('east', [staging]);
    this.#stages = [dev, staging, east, stage('west', this.#oneOf([[staging], [staging, east], [east]]))];
  }

  play(): number {
    const pace = this.#oneOf(this.#mood === 'calm' ? [3, 4, 7] : [1, 2, 4, 10, 20]);
    const intervals = this.#stages.map((_, index) =>
      index === 0 && this.#mood === 'calm' ? 1 : this.#oneOf([1, 2, 6]),
    );
    // Each stage may have to finish one version before it begins the next one.
    const limit = this.#stages.reduce((sum, { soak }) => sum + 2 * (soak + POD_START + pace * TICK), 0);
    this.#push(versionOf('first'));
    for (let tick = 0; tick < TICKS; tick++) {
      this.#now = tick * TICK;
      if (this.#mood === 'calm' && tick > 0 && tick % pace === 0) this.#push(versionOf(`v${tick}`));
      if (this.#mood === 'rough') {
        if (this.#random() * pace < 1) this.#commit(tick);
        if (this.#random() < 0.2) this.#act(this.#oneOf(this.#stages));
      }
      if (this.#now < this.#restartsAt) continue;
      for (const [index, stage] of this.#stages.entries())
        this.#turn(stage, tick % (intervals[index] ?? 1) === 0);
      if (this.#mood === 'calm')
        for (const stage of this.#stages) this.#judge.requireProgress(stage, this.#now, limit);
    }
    return this.#stages.slice(2).reduce((sum, stage) => sum + (this.#ran.get(stage)?.length ?? 0), 0);
  }

  /** A stage is reconciled if its source, its pods, its spec or an earlier stage has changed. */
  #turn(stage: SimulatedStage, polls: boolean): void {
    const now = this.#now;
    const hasMoved = polls && stage.poll(this.#head, now);
    const hasNewHealth = now === this.#restartsAt || stage.phaseAt(now) !== stage.phaseAt(now - TICK);
    if (!this.#due.delete(stage) && !hasMoved && !hasNewHealth) return;

    const [before, revisions] = [stage.runs, JSON.stringify(stage.release.status?.revisions)];
    this.#judge.observe(stage, now);
    stage.reconcile(now, (version) => {
      if (version !== stage.runs?.version) this.#judge.returnedTo(stage, version);
    });
    if (stage.runs !== undefined && stage.runs !== before) {
      const { version } = stage.runs;
      this.#tell(`${stage.name} starts ${version.name}`);
      if (stage.isPinned) this.#judge.returnedTo(stage, version);
      this.#judge.started(stage, version);
      this.#ran.getOrInsert(stage, []).push(version);
    }
    if (JSON.stringify(stage.release.status?.revisions) !== revisions)
      for (const later of this.#stages) if (later.earlier.includes(stage)) this.#due.add(later);
  }

  #commit(tick: number): void {
    const kind = this.#oneOf([
      'good',
      'good',
      'good',
      'good',
      'bad',
      'other',
      'revert',
      'force',
      'reset',
    ] as const);
    if (kind === 'force' || kind === 'reset')
      this.#branch = this.#branch.slice(0, Math.max(1, this.#branch.length - this.#oneOf([1, 2])));
    switch (kind) {
      case 'good':
      case 'bad':
      case 'force':
        this.#push(versionOf(`v${tick}${kind === 'bad' ? '-bad' : ''}`, kind === 'bad'));
        break;
      case 'other':
        this.#push(this.#head.version);
        break;
      case 'revert':
        this.#push(this.#oneOf(this.#branch.slice(-4)).version);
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

  #act(stage: SimulatedStage): void {
    const kinds = [
      'approve',
      'approve',
      'approve',
      'name',
      'name',
      'force',
      'rollBack',
      'suspend',
      'restart',
      'restore',
    ] as const;
    const isHeld = (stage.isPinned || stage.isSuspended) && this.#random() < 0.6;
    const kind = isHeld ? 'release' : this.#oneOf(kinds);
    const id = String(this.#now);
    this.#tell(`${kind} in ${stage.name}`);
    this.#due.add(stage);
    switch (kind) {
      case 'approve':
      case 'force':
        stage.poll(this.#head, this.#now);
        stage.request({ id, force: kind === 'force' });
        break;
      case 'name':
        stage.request({ id, revision: this.#oneOf([...this.#commits.keys()].slice(-6)) });
        break;
      case 'rollBack':
        stage.pin(this.#oneOf<Version | undefined>(this.#ran.get(stage)?.slice(-3) ?? [undefined]));
        break;
      case 'suspend':
        stage.suspend(true);
        break;
      case 'release':
        stage.poll(this.#head, this.#now);
        stage.suspend(false);
        stage.pin(undefined);
        break;
      case 'restart':
        this.#restartsAt = this.#now + this.#oneOf([1, 3, 9]) * TICK;
        for (const one of this.#stages) one.poll(this.#head, this.#now);
        break;
      case 'restore':
        stage.poll(this.#head, this.#now);
        this.#judge.restored(stage);
        stage.restore();
        break;
    }
  }

  get #head(): Commit {
    return this.#oneOf(this.#branch.slice(-1));
  }

  #oneOf<Item>(items: readonly Item[]): Item {
    return items[items.length === 1 ? 0 : Math.floor(this.#random() * items.length)] as Item;
  }

  #tell(text: string): void {
    this.story.push(`${this.#now}s: ${text}`);
  }
}
