import type { Invocation } from '../cli/command.ts';
import { watchReleases } from '../page/watch.ts';
import { waveLines } from '../waves/page.ts';
import { releasePage } from './statusPage.ts';
import { rolloutTold, waitsFor } from './syncPage.ts';
import { storeKey } from '../../api/object.ts';

/** `release status NAME --watch`: redraws the page on each change. */
export async function watchStatus(invocation: Invocation): Promise<number> {
  const { output } = invocation.flags;
  return await watchReleases(invocation, {
    frame: (releases, followed, page) =>
      releases.flatMap((release) =>
        releasePage(release, { ...page, inventory: followed.inventoryOf(release), wide: output === 'wide' }),
      ),
    lines: (releases, followed, now) =>
      new Map([
        ...waveLines(releases, followed.inventoryOf, now),
        ...releases.flatMap((release) =>
          rolloutTold(release).map(([about, text]) => [`${storeKey(release)} ${about}`, text] as const),
        ),
        // Must come after the waves: it replaces their line for a Release without waves, which has the same key.
        ...releases.map((release) => [storeKey(release), waitsFor(release)] as const),
      ]),
  });
}
