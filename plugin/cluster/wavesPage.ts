import { limitText } from '../../api/duration.ts';
import type { ClusterWavePlace } from '../../engine/waves/clusterWave.ts';
import { readyCell } from '../page/readiness.ts';
import { type Cell, type Column, table, type TableOptions } from '../page/table.ts';
import { readinessOf } from '../../client/state/readiness.ts';
import { span } from '../../client/text/span.ts';
import { durationOf } from '../waves/page.ts';
import { timeOf } from '../../client/lines/waveTime.ts';
import { type RankedRelease, rankedName } from '../../client/lines/clusterWaves.ts';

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

/** The table of `cluster waves`: one row for each Release. */
export function clusterWavesTable(
  ranked: readonly RankedRelease[],
  options: TableOptions & { now: Date },
): string[] {
  const columns: Column<RankedRelease>[] = [
    { header: 'WAVE', cell: ({ place }) => String(place.wave) },
    { header: 'RELEASE', cell: rankedName },
    { header: 'READY', cell: ({ release }) => readyCell(readinessOf(release)) },
    { header: 'REASON', cell: ({ release }) => readinessOf(release).reason, dropAt: 2 },
    { header: 'NEEDS', cell: ({ place }) => needsText(place), dropAt: 1 },
    { header: 'WAITS FOR', cell: (row) => waitsCell(row, options.now), shrinkTo: 14 },
  ];
  return table(columns, ranked, options);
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
