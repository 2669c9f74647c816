import type { Release } from '../../api/release.ts';
import type { Invocation } from '../cli/command.ts';
import { whileConnected } from '../cli/connected.ts';
import { warnTo } from '../cli/io.ts';
import type { Page } from '../../client/lines/page.ts';
import { type Followed, followReleases } from '../../client/session/follow.ts';
import { getRelease } from '../../client/session/get.ts';
import { showProgress, type ProgressLines } from './progress.ts';

/** The two formats of a command with `--watch`. */
export interface WatchView {
  /** The page that is redrawn on a terminal. */
  frame(releases: readonly Release[], followed: Followed, page: Page): string[];
  /** State as lines for output that is not a terminal: only changed lines are printed. */
  lines(releases: readonly Release[], followed: Followed, now: Date): ProgressLines;
}

/**
 * Implements `--watch`: shows one or several Releases until the user interrupts it or the named Release is deleted.
 * @returns the exit code
 */
export async function watchReleases(invocation: Invocation, view: WatchView): Promise<number> {
  const { flags, name, io } = invocation;
  return await whileConnected(invocation, async (session, signal) => {
    if (name !== undefined) await getRelease(session, name);
    const scope = { namespace: flags.allNamespaces ? undefined : session.namespace, name };
    const nothing = name === undefined ? 'No Releases found.' : `Release ${name} was deleted.`;
    await followReleases(session, scope, { signal, warn: warnTo(io) }, (followed) =>
      showProgress(invocation, {
        changed: followed.changed,
        look: () => followed.releases(),
        frame: (releases, page) => (releases.length > 0 ? view.frame(releases, followed, page) : [nothing]),
        lines: (releases, now) => view.lines(releases, followed, now),
        isOver: (releases) => name !== undefined && releases.length === 0,
      }),
    );
    return 0;
  });
}
