import { formatDuration } from '../../api/duration.ts';
import type { Release } from '../../api/release.ts';
import { LONGEST_TIMER_MS } from '../../runtime/time/clock.ts';
import type { Invocation } from '../cli/command.ts';
import { warnTo } from '../cli/io.ts';
import { Bell, interruptible, Live } from '../cli/live.ts';
import { dataText } from '../cli/printObjects.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { patientOf, remedyFor } from '../../engine/summary/remedies.ts';
import { type Followed, followReleases } from '../../client/session/follow.ts';
import { withSession } from '../../client/session/session.ts';
import { ChangeLines } from '../page/watch.ts';
import { readinessOf } from '../../client/state/readiness.ts';
import { type Asked, requestSync, SyncFollower, type SyncState } from '../../client/act/sync.ts';
import { askedData, askedText } from './asked.ts';
import { doneText, syncLines, syncPage, type SyncView, waitsFor } from './syncPage.ts';

const DEFAULT_TIMEOUT_MS = 600_000;
/** How often the elapsed time is redrawn. */
const CLOCK_MS = 1000;

/**
 * `release sync NAME --wait`: requests a sync and waits for its result.
 * @returns 0 when the sync is applied and the Release is ready; 130 after Ctrl-C
 * @throws CliProblem with exit code 1 if the sync failed, 124 if it took longer than --timeout
 */
export async function followSync(invocation: Invocation): Promise<number> {
  const { flags, name = '', io } = invocation;
  return await interruptible(io, (interrupted) =>
    withSession(flags, io.env, async (session) => {
      const asked = await requestSync(session, name, flags);
      if (!isData(invocation)) io.stdout.write(askedText(asked));
      if (asked.release.status?.local !== undefined) {
        const { presenceIn } = await import('../local/presence.ts');
        if ((await presenceIn(session, session.namespace)).is === 'unseen') throw notHandled(asked.release);
      }
      const bell = new Bell();
      const limitMs = flags.timeoutMs ?? DEFAULT_TIMEOUT_MS;
      const timeout = AbortSignal.timeout(Math.min(limitMs, LONGEST_TIMER_MS));
      const signal = AbortSignal.any([interrupted, timeout]);
      const following = new Following(invocation, asked, bell);
      try {
        const scope = { namespace: session.namespace, name };
        return await followReleases(
          session,
          scope,
          { changed: () => bell.ring(), signal, warn: warnTo(io) },
          (followed) => following.run(followed, signal),
        );
      } catch (error) {
        if (error === timeout.reason) throw timeoutProblem(following.release, limitMs);
        if (interrupted.aborted) io.stderr.write('The sync continues without this command.\n');
        throw error;
      }
    }),
  );
}

function notHandled({ metadata: { name, namespace = '' } }: Release): CliProblem {
  return new CliProblem(`no controller runs for ${name} in ${namespace}, so the request stays pending`, {
    hints: [`to handle it now: kubectl convoy apply ${name} -n ${namespace} --local`],
  });
}

function isData({ flags }: Pick<Invocation, 'flags'>): boolean {
  return flags.output === 'json' || flags.output === 'yaml';
}

/** Shows the progress of one sync until it ends. */
class Following {
  readonly #call: Invocation;
  readonly #asked: Asked;
  readonly #bell: Bell;
  readonly #follower: SyncFollower;
  readonly #since: number;
  readonly #lines = new ChangeLines();
  /** The last state that was received. */
  release: Release;

  constructor(call: Invocation, asked: Asked, bell: Bell) {
    this.#call = call;
    this.#asked = asked;
    this.#bell = bell;
    this.#follower = new SyncFollower(asked.request.id, asked.release);
    this.#since = call.io.now().getTime();
    this.release = asked.release;
  }

  async run(followed: Followed, signal: AbortSignal): Promise<number> {
    const live = new Live(this.#call.io);
    try {
      for (;;) {
        const view = this.#look(followed);
        this.#show(view, live);
        if (view.state.phase === 'done') return await this.#done(view, live);
        if (view.state.phase === 'failed') throw failed(view.release, view.state.why);
        await this.#bell.heard(signal, live.isLive ? CLOCK_MS : undefined);
      }
    } finally {
      live.end();
    }
  }

  #look(followed: Followed): SyncView {
    const release = followed.releases()[0];
    const state: SyncState =
      release === undefined
        ? { phase: 'failed', why: 'the Release was deleted' }
        : this.#follower.see(release);
    this.release = release ?? this.release;
    return {
      release: this.release,
      inventory: followed.inventoryOf(this.release),
      state,
      request: { ...this.#asked.request, id: this.#follower.id },
      since: this.#since,
    };
  }

  #show(view: SyncView, live: Live): void {
    const { io, paint } = this.#call;
    const now = io.now();
    if (isData(this.#call)) return;
    if (live.isLive) live.draw(syncPage(view, { now, width: io.stdout.columns ?? Infinity, paint }));
    else io.stdout.write(this.#lines.changed(syncLines(view, now), now));
  }

  async #done(view: SyncView, live: Live): Promise<number> {
    const { io, flags } = this.#call;
    const { output } = flags;
    live.end();
    if (output === 'json' || output === 'yaml') {
      const data = askedData({ ...this.#asked, release: view.release });
      io.stdout.write(await dataText({ ...data, id: this.#follower.id, result: 'Applied' }, output));
    } else {
      io.stdout.write(`Release ${this.release.metadata.name} is synced: ${doneText(view, io.now())}\n`);
    }
    return 0;
  }
}

function failed(release: Release, why: string): CliProblem {
  const { name, namespace = '' } = release.metadata;
  const remedies = why.startsWith('Superseded by')
    ? [`to wait for the new version: kubectl convoy release sync ${name} -n ${namespace} --wait`]
    : remedyFor(reasonOf(why) ?? readinessOf(release).reason, { ...patientOf(release), hooks: [] });
  return new CliProblem(`the sync of ${name} in ${namespace} failed`, {
    why: [why],
    hints: remedies.some((line) => line.includes('release why')) ? remedies : [...remedies, whyHint(release)],
  });
}

/** The outcome of a sync may differ from the Ready condition, for example if the rollout failed but is still progressing. */
function reasonOf(why: string): string | undefined {
  return ['RolloutFailed', 'RolledBack', 'Pinned'].find((reason) => why.startsWith(`${reason}:`));
}

function timeoutProblem(release: Release, limitMs: number): CliProblem {
  const { name, namespace = '' } = release.metadata;
  return new CliProblem(
    `the sync of ${name} in ${namespace} did not finish within ${formatDuration(limitMs)}`,
    {
      why: [waitsFor(release)],
      hints: ['the sync continues: only this command stopped waiting', whyHint(release)],
      exitCode: 124,
    },
  );
}

function whyHint({ metadata }: Release): string {
  return `to see what blocks the Release: kubectl convoy release why ${metadata.name} -n ${metadata.namespace ?? ''}`;
}
