import { serveJobs } from '../../runtime/sandbox/serveJobs.ts';
import {
  type ChartStep,
  readStored,
  renderSource,
  runChartStep,
  type SourceWork,
  type StoredWork,
} from './work.ts';
import { type Budget, DEFAULT_BUDGET, withBudget } from '../../source/programs/budget.ts';

/** Ends a running program and removes its files before this process is killed. */
const ended = new AbortController();
process.once('SIGTERM', () => ended.abort());

/** The program of the sandboxes in which sources are rendered and stored renders are read. */
serveJobs(async (work: (SourceWork | StoredWork | ChartStep) & { budget?: Budget }) => {
  if ('stored' in work) return await readStored(work);
  return await withBudget(work.budget ?? DEFAULT_BUDGET, async () =>
    'render' in work ? await renderSource(work, ended.signal) : await runChartStep(work, ended.signal),
  );
});
