import { limitText } from '../../api/duration.ts';
import type { Release } from '../../api/release.ts';
import {
  type ClusterVerdict,
  type ClusterWavePlace,
  judgeClusterWave,
  newRenderOf,
  readWaveStrategy,
  standingOf,
} from '../../engine/waves/clusterWave.ts';
import { readyCell } from '../page/readiness.ts';
import { type Cell, type Column, table, type TableOptions } from '../page/table.ts';
import { readinessOf } from '../../client/state/readiness.ts';
import { span } from '../../client/text/span.ts';
import { durationOf, timeOf } from '../waves/page.ts';

/** A Release in the output of `cluster waves -o json`: like the table, but with exact times. */
export function clusterWavesData({ release, place, verdict }: RankedRelease): Record<string, unknown> {
  const { namespace, name } = release.metadata;
  const { status, reason } = readinessOf(release);
  const { wave, strategy, limitMs } = place;
  const row = { namespace, name, wave, strategy, limit: durationOf(limitMs), ready: { status, reason } };
  if (verdict.gate === 'open') return { ...row, waitsFor: [] };
  return {
    ...row,
    failed: verdict.gate === 'failed',
    since: timeOf(verdict.since),
    until: timeOf(verdict.until),
    waitsFor: verdict.failing.map((other) => ({ name: other.name, wave: other.wave, why: other.why })),
  };
}

/** A Release with its place among the Releases of the same cluster. */
export interface RankedRelease {
  release: Release;
  place: ClusterWavePlace;
  verdict: ClusterVerdict;
}

/** Sorts the Releases of one cluster by wave and finds for each one which others block it. */
export function rankReleases(releases: readonly Release[], now: Date): RankedRelease[] {
  const standings = releases.flatMap((release) => standingOf(release) ?? []);
  return releases
    .map((release): RankedRelease => {
      const place = { ...readWaveStrategy(release), ...newRenderOf(release.spec, release.status ?? {}) };
      return { release, place, verdict: judgeClusterWave(place, standings, now.getTime()) };
    })
    .sort((a, b) => a.place.wave - b.place.wave || (nameOf(a) < nameOf(b) ? -1 : 1));
}

/** The table of `cluster waves`: one row for each Release. */
export function clusterWavesTable(
  ranked: readonly RankedRelease[],
  options: TableOptions & { now: Date },
): string[] {
  const columns: Column<RankedRelease>[] = [
    { header: 'WAVE', cell: ({ place }) => String(place.wave) },
    { header: 'RELEASE', cell: nameOf },
    { header: 'READY', cell: ({ release }) => readyCell(readinessOf(release)) },
    { header: 'REASON', cell: ({ release }) => readinessOf(release).reason, dropAt: 2 },
    { header: 'NEEDS', cell: ({ place }) => needsText(place), dropAt: 1 },
    { header: 'WAITS FOR', cell: (row) => waitsCell(row, options.now), shrinkTo: 14 },
  ];
  return table(columns, ranked, options);
}

function nameOf({ release }: RankedRelease): string {
  return release.metadata.name;
}

/** What a Release requires of lower waves, such as `healthy within 5m`. */
function needsText({ strategy, limitMs }: ClusterWavePlace): string {
  const what = strategy === 'waitForApplied' ? 'applied' : 'healthy';
  return limitMs === undefined ? what : `${what} within ${limitText(limitMs)}`;
}

function waitsCell({ verdict }: RankedRelease, now: Date): Cell {
  if (verdict.gate === 'open') return { text: '-' };
  const { until, failing, gate } = verdict;
  const names = failing.map(({ name }) => name).join(', ');
  if (until === undefined) return { text: names, tone: 'warn' };
  if (gate === 'failed')
    return { text: `${names}: limit passed ${span(now.getTime() - until)} ago`, tone: 'bad' };
  return { text: `${names}: ${span(until - now.getTime())} left`, tone: 'warn' };
}
