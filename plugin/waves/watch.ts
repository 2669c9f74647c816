import type { Invocation } from '../cli/command.ts';
import { watchReleases } from '../page/watch.ts';
import { waveLines, wavesPage } from './page.ts';

/** `waves status --watch`: redraws the tables on each change, with the remaining time. */
export async function watchWaves(invocation: Invocation): Promise<number> {
  const { headers, output } = invocation.flags;
  return await watchReleases(invocation, {
    frame: (releases, followed, page) =>
      wavesPage(releases, followed.inventoryOf, { ...page, headers, wide: output === 'wide' }),
    lines: (releases, followed, now) => waveLines(releases, followed.inventoryOf, now),
  });
}
