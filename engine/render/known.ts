import type { ChartOutput } from '../chart/chart.ts';
import type { KnownRenders } from './job.ts';

/** What a command with `--local` has rendered to check its Releases, so that its controller does not repeat that. */
export interface KnownResults {
  /** Only outputs that helm would give again. */
  charts: Map<string, ChartOutput>;
  renders: KnownRenders;
}
