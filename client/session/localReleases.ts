import type { Release } from '../../api/release.ts';
import { versionReflector } from '../../kube/watch/versionWatch.ts';
import { withoutController } from '../state/liveness.ts';
import type { HealthNow, TypeScope } from './healthNow.ts';
import type { Session } from './session.ts';
import { pause, systemClock } from '../../runtime/time/clock.ts';

/** Changes of objects come in groups (ms). */
const SETTLE_MS = 300;

interface KnownRelease {
  release: Release;
  shown: Release | undefined;
  /** Set while an assessment is due or running. */
  assessing: Promise<void> | undefined;
  isOutdated: boolean;
}

/** For commands that keep running: assesses Releases of commands with `--local` whenever they or their objects change. */
export class LocalReleases {
  readonly #session: Session;
  readonly #options: { changed: () => void; signal: AbortSignal };
  /** By UID. */
  readonly #known = new Map<string | undefined, KnownRelease>();
  readonly #watches = new Map<string, Promise<void>>();
  #health: Promise<HealthNow> | undefined;

  constructor(session: Session, options: { changed: () => void; signal: AbortSignal }) {
    this.#session = session;
    this.#options = options;
  }

  /** Until the assessment of a changed Release is there, that of the one before. */
  shown(release: Release): Release {
    return this.#follow(release).shown ?? withoutController(release, 'its health is being assessed');
  }

  /** Waits until `shown` knows the Release. */
  async learn(release: Release): Promise<void> {
    await this.#follow(release).assessing;
  }

  /** Resolves after the signal has aborted. */
  async ended(): Promise<void> {
    await Promise.all([...this.#known.values()].flatMap(({ assessing }) => assessing ?? []));
    await Promise.all(this.#watches.values());
  }

  #follow(release: Release): KnownRelease {
    const before = this.#known.get(release.metadata.uid);
    if (before?.release === release) return before;
    const known = before ?? { release, shown: undefined, assessing: undefined, isOutdated: false };
    known.release = release;
    this.#known.set(release.metadata.uid, known);
    this.#refresh(known);
    return known;
  }

  #refresh(known: KnownRelease): void {
    known.isOutdated = true;
    known.assessing ??= this.#assess(known).finally(() => {
      known.assessing = undefined;
      if (known.isOutdated && !this.#options.signal.aborted) this.#refresh(known);
    });
  }

  async #assess(known: KnownRelease): Promise<void> {
    this.#health ??= import('./healthNow.ts').then((module) => new module.HealthNow(this.#session));
    if (known.shown !== undefined) await pause(systemClock, SETTLE_MS, this.#options.signal);
    if (this.#options.signal.aborted) return;
    known.isOutdated = false;
    const { shown, places } = await (await this.#health).of(known.release);
    known.shown = shown;
    for (const place of places) this.#watch(known, place);
    this.#options.changed();
  }

  #watch(known: KnownRelease, { type, scope }: TypeScope): void {
    const id = JSON.stringify([known.release.metadata.uid, type.group, type.kind, scope]);
    if (this.#watches.has(id)) return;
    const refresh = (): void => this.#refresh(known);
    // What cannot be watched is read again at each attempt.
    const objects = versionReflector(this.#session.client, type, scope, { onFault: refresh });
    objects.onChange(refresh);
    this.#watches.set(id, objects.run(this.#options.signal));
  }
}
