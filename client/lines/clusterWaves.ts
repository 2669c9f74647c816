// The Releases of a cluster in the order of their waves.
import type { Release } from '../../api/release.ts';
import { appliedVersion } from '../../api/version.ts';
import {
  type ClusterVerdict,
  type ClusterWavePlace,
  judgeClusterWave,
  newRenderOf,
  readWaveStrategy,
  clusterWaveStatusOf,
} from '../../engine/waves/clusterWave.ts';

/** A Release with its place among the Releases of the same cluster. */
export interface RankedRelease {
  release: Release;
  place: ClusterWavePlace;
  verdict: ClusterVerdict;
}

/** Sorts the Releases of one cluster by wave and finds for each one which others block it. */
export function rankReleases(releases: readonly Release[], now: Date): RankedRelease[] {
  const waveStatuses = releases.flatMap((release) => clusterWaveStatusOf(release) ?? []);
  return releases
    .map((release): RankedRelease => {
      const { attempt, inputs } = release.status ?? {};
      const render = newRenderOf(release.spec, { attempt, inputs, applied: appliedVersion(release.status) });
      const place = { ...readWaveStrategy(release), ...render };
      return { release, place, verdict: judgeClusterWave(place, waveStatuses, now.getTime()) };
    })
    .sort((a, b) => a.place.wave - b.place.wave || (rankedName(a) < rankedName(b) ? -1 : 1));
}

export function rankedName({ release }: RankedRelease): string {
  return release.metadata.name;
}
