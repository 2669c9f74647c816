// The output of `release stages`: a table of the stages, a table of their revisions, and the commands that approve.
import { joinSections, type Page } from '../../client/lines/page.ts';
import { ageOf, type Tone } from '../../client/text/text.ts';
import { revisionWord } from '../../engine/source/revisions.ts';
import { isQueued } from '../../engine/summary/reasons.ts';
import type { ProgressLines } from '../page/progress.ts';
import { type Cell, type Column, table } from '../page/table.ts';
import type { RevisionRow, ShownState, StageRow, StagesReport } from '../../client/stages/report.ts';

const TONES: Readonly<Record<ShownState, Tone>> = {
  Waiting: 'warn',
  Pending: 'warn',
  Checking: 'warn',
  Passed: 'good',
  Failed: 'bad',
  Unhealthy: 'bad',
  Withdrawn: 'bad',
};

const PROBLEMS = { missing: 'does not exist', unreadable: 'not readable' } as const;

export function stagesPage({ stages, revisions }: StagesReport, page: Page): string[] {
  const approvals = stages.flatMap(({ approve }) => (approve === undefined ? [] : `To approve: ${approve}`));
  return joinSections([
    table(stageColumns(page.now), stages, page),
    revisions.length === 0 ? [] : table(revisionColumns(stages, page.now), revisions, page),
    approvals,
  ]);
}

/** For `--watch` without a terminal, which prints the lines that have changed. */
export function stageLines({ stages }: StagesReport): ProgressLines {
  return new Map(
    stages.map((row) => {
      const { stage, problem, runs, next, waitsFor = '', approve } = row;
      if (problem !== undefined) return [stage, PROBLEMS[problem]];
      const waiting = next === undefined ? '' : `; ${wordOf(next)} waits: ${waitsFor}`;
      const command = approve === undefined ? '' : `: ${approve}`;
      return [
        stage,
        `runs ${runs === undefined ? 'nothing' : wordOf(runs)} (${stateCell(row).text})${waiting}${command}`,
      ];
    }),
  );
}

function stageColumns(now: Date): Column<StageRow>[] {
  return [
    { header: 'STAGE', cell: ({ stage }) => stage },
    { header: 'RUNS', cell: ({ runs }) => wordOf(runs) },
    { header: 'STATE', cell: stateCell },
    { header: 'NEXT', cell: ({ next }) => wordOf(next) },
    { header: 'BEHIND', cell: ({ behindSince }) => ageOf(behindSince, now), dropAt: 1 },
    { header: 'WHY IT WAITS', cell: ({ waitsFor = '-' }) => waitsFor, shrinkTo: 20 },
  ];
}

/** The reason of Ready is added unless the other columns say the same. */
function stateCell({ problem, state, reason = '-' }: StageRow): Cell {
  if (problem !== undefined) return { text: PROBLEMS[problem], tone: 'warn' };
  if (state === undefined) return { text: reason };
  const isTold = reason === 'Applied' || reason === '-' || isQueued(reason);
  return { text: isTold ? state : `${state}, ${reason}`, tone: TONES[state] };
}

function revisionColumns(stages: readonly StageRow[], now: Date): Column<RevisionRow>[] {
  const read = stages.flatMap(({ stage, problem }) => (problem === undefined ? stage : []));
  const ofStages = read.map((stage): Column<RevisionRow> => ({
    header: headerOf(stage, read),
    cell: ({ states: { [stage]: state } }) =>
      state === undefined ? '-' : { text: state, tone: TONES[state] },
  }));
  return [
    { header: 'REVISION', cell: ({ revision }) => wordOf(revision) },
    { header: 'AGE', cell: ({ seenAt }) => ageOf(seenAt, now) },
    ...ofStages,
    { header: 'AUTHOR', cell: ({ author = '-' }) => author, shrinkTo: 10, dropAt: 1 },
    { header: 'SUBJECT', cell: ({ subject = '-' }) => subject, shrinkTo: 16 },
  ];
}

/** The namespace or the name of a stage, whichever tells it from the others. */
function headerOf(stage: string, all: readonly string[]): string {
  const partOf = (key: string, index: number): string => key.split('/')[index] ?? '';
  const index = [1, 0].find((one) => new Set(all.map((key) => partOf(key, one))).size === all.length);
  return (index === undefined ? stage : partOf(stage, index)).toUpperCase();
}

function wordOf(revision: string | undefined): string {
  return revision === undefined ? '-' : revisionWord(revision);
}
