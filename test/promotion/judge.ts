// Judges a week of promotions by what ran where, and by what people did. It reads no status.
import type { SimulatedStage } from './stage.ts';
import { POD_START, type Version } from './version.ts';
import { Violation } from './violation.ts';

/** One time that a stage has started a version. */
interface Try {
  version: Version;
  isByPin: boolean;
  hasPassed: boolean;
  isWithdrawn: boolean;
  /** The stage may have forgotten or withdrawn it, so a return to it need not count as a revert. */
  isInDoubt: boolean;
}

interface Track {
  tries: Try[];
  passed: Set<Version>;
  withdrawn: Set<Version>;
  /** The first position in the history of the branch that can be what the stage runs. */
  position: number;
  /** The version of the revision that a person has last asked for by name. */
  named?: Version;
}

export class Judge {
  /** The version of each head that the branch has had. */
  readonly #heads: { version: Version; at: number }[] = [];
  readonly #tracks = new Map<SimulatedStage, Track>();

  pushed(version: Version, at: number): void {
    this.#heads.push({ version, at });
  }

  /** Lets a version count that has been healthy for long enough. Call it only if its signals do not hold it. */
  observe(stage: SimulatedStage, now: number): void {
    const { runs } = stage;
    const track = this.#trackOf(stage);
    const current = track.tries.at(-1);
    if (runs === undefined || runs.version.isBad || now < runs.since + POD_START + stage.soak) return;
    track.passed.add(runs.version);
    if (current !== undefined) current.hasPassed = true;
    // A person or a new commit has made the stage run a withdrawn version again, and it has passed.
    const isOfSource = current?.isByPin === false || !stage.isPinned;
    if (isOfSource && current?.isWithdrawn === false) track.withdrawn.delete(runs.version);
  }

  hasPassed(stage: SimulatedStage, version: Version): boolean {
    return this.#trackOf(stage).passed.has(version);
  }

  started(stage: SimulatedStage, version: Version): void {
    const track = this.#trackOf(stage);
    const before = track.tries.at(-1);
    track.tries.push({
      version,
      isByPin: stage.isPinned,
      hasPassed: false,
      isWithdrawn: false,
      isInDoubt: false,
    });
    if (stage.isPinned) return;
    const what = `${stage.name} has started ${version.name}`;
    for (const earlier of stagesBefore(stage)) {
      const { passed, withdrawn } = this.#trackOf(earlier);
      if (!passed.has(version))
        throw new Violation('untested', `${what}, which has not passed ${earlier.name}`);
      if (withdrawn.has(version))
        throw new Violation('withdrawn', `${what}, which was withdrawn in ${earlier.name}`);
    }
    // A person may name any revision that is not older than the one that runs, which after a rollback is the pinned one.
    const isNamedAfterPin = track.named === version && before?.isByPin === true;
    const oldest = isNamedAfterPin
      ? this.#heads.findIndex((head) => head.version === before.version)
      : track.position;
    const position = this.#heads.findIndex((head, index) => index >= oldest && head.version === version);
    if (position < 0)
      throw new Violation('stepBack', `${what}, which the branch has not had since its last version`);
    track.position = position;
  }

  /** A person has gone back to this version, or the stage has rendered a commit that does. */
  returnedTo(stage: SimulatedStage, version: Version): void {
    const { tries, withdrawn } = this.#trackOf(stage);
    const index = tries.findLastIndex((one) => one.version === version && !one.isByPin);
    const target = tries[index];
    const isCertain = target?.hasPassed === true && !target.isInDoubt;
    if (!stage.isPinned && !tries.some((one) => one.version === version && one.hasPassed)) return;

    // If it is not certain which try the stage has returned to, it may withdraw all others.
    const later = tries.slice(isCertain ? index + 1 : 0).filter((one) => one.version !== version);
    const affected = [...this.#tracks].filter(
      ([other]) => other === stage || stagesBefore(other).includes(stage),
    );
    for (const one of affected.flatMap(([, track]) => track.tries))
      one.isInDoubt ||= later.some((other) => other.version === one.version);
    if (!isCertain) return;

    // If an earlier commit has the same version, what runs does not tell whether a stage has started that one or the withdrawn one.
    const earlier = new Set(tries.slice(0, index).map((one) => one.version));
    for (const one of later.filter((other) => !other.isByPin && !earlier.has(other.version))) {
      withdrawn.add(one.version);
      one.isWithdrawn = true;
    }
  }

  named(stage: SimulatedStage, version: Version): void {
    this.#trackOf(stage).named = version;
  }

  /** A force push has removed a revert before it began. The version that still runs is the head again, and may pass again. */
  wantedAgain(stage: SimulatedStage): void {
    const current = this.#trackOf(stage).tries.at(-1);
    if (current?.isWithdrawn === true) Object.assign(current, { isWithdrawn: false, isInDoubt: true });
  }

  /** A backup has no list of revisions. */
  restored(stage: SimulatedStage): void {
    for (const one of this.#trackOf(stage).tries) one.isInDoubt = true;
  }

  /** @param limit how long a commit may take to reach the stage, itself or as part of a later one */
  requireProgress(stage: SimulatedStage, now: number, limit: number): void {
    const next = this.#heads[this.#trackOf(stage).position + 1];
    if (next !== undefined && now - next.at > limit)
      throw new Violation(
        'starved',
        `${stage.name} has got nothing from ${next.version.name} on for ${limit}s`,
      );
  }

  #trackOf(stage: SimulatedStage): Track {
    return this.#tracks.getOrInsertComputed(stage, () => ({
      tries: [],
      passed: new Set(),
      withdrawn: new Set(),
      position: 0,
    }));
  }
}

function stagesBefore({ earlier }: SimulatedStage): SimulatedStage[] {
  return earlier.flatMap((stage) => [stage, ...stagesBefore(stage)]);
}
