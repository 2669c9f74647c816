import type { Release } from '../../api/release.ts';
import type { Invocation } from '../cli/command.ts';
import { warnTo } from '../cli/io.ts';
import { Bell, interruptible, Live } from '../cli/live.ts';
import type { Page } from './page.ts';
import { printable } from '../../client/text/text.ts';
import { type Followed, followReleases } from '../../client/session/follow.ts';
import { getRelease } from '../../client/session/get.ts';
import { withSession } from '../../client/session/session.ts';

/** The two formats of a command with `--watch`. */
export interface WatchView {
  /** The page that is redrawn on a terminal. */
  frame(releases: readonly Release[], followed: Followed, page: Page): string[];
  /** State as lines for output that is not a terminal: only changed lines are printed. */
  lines(releases: readonly Release[], followed: Followed, now: Date): ProgressLines;
}

/** How often countdowns are redrawn. */
const COUNTDOWN_MS = 1000;

/**
 * Implements `--watch`: shows one or several Releases until the user interrupts it or the named Release is deleted.
 * @returns the exit code
 */
export async function watchReleases(invocation: Invocation, view: WatchView): Promise<number> {
  const { flags, name, io } = invocation;
  return await interruptible(io, (signal) =>
    withSession(flags, io.env, async (session) => {
      if (name !== undefined) await getRelease(session, name);
      const bell = new Bell();
      const scope = { namespace: flags.allNamespaces ? undefined : session.namespace, name };
      return await followReleases(
        session,
        scope,
        { changed: () => bell.ring(), signal, warn: warnTo(io) },
        (followed) => show(followed, view, { ...invocation, bell, signal }),
      );
    }),
  );
}

interface Showing extends Invocation {
  bell: Bell;
  signal: AbortSignal;
}

async function show(followed: Followed, view: WatchView, showing: Showing): Promise<number> {
  const { io, paint, bell, signal, name } = showing;
  const live = new Live(io);
  const lines = new ChangeLines();
  try {
    for (;;) {
      const releases = followed.releases();
      const now = io.now();
      const page = { now, width: io.stdout.columns ?? Infinity, paint };
      if (!live.isLive) io.stdout.write(lines.changed(view.lines(releases, followed, now), now));
      else if (releases.length > 0) live.draw(view.frame(releases, followed, page));
      else live.draw([name === undefined ? 'No Releases found.' : `Release ${name} was deleted.`]);
      if (name !== undefined && releases.length === 0) return 0;
      await bell.heard(signal, live.isLive ? COUNTDOWN_MS : undefined);
    }
  } finally {
    live.end();
  }
}

/** Lines by their subject, such as `wave 1`. */
export type ProgressLines = ReadonlyMap<string, string>;

/** Prints a line each time a state changes, for output that is not a terminal. */
export class ChangeLines {
  #before: ProgressLines = new Map();

  /** @returns the lines that have changed since the last call, with a timestamp; subjects that no longer exist are `gone` */
  changed(now: ProgressLines, at: Date): string {
    const before = this.#before;
    this.#before = now;
    const time = at.toISOString().replace(/\.\d+Z$/, 'Z');
    const lines = [...now].filter(([about, text]) => before.get(about) !== text);
    const gone = [...before.keys()]
      .filter((about) => !now.has(about))
      .map((about) => [about, 'gone'] as const);
    return [...lines, ...gone].map(([about, text]) => `${time} ${printable(`${about}: ${text}`)}\n`).join('');
  }
}
