import type { Release } from '../../api/release.ts';
import type { ApplicationRow, ReleaseSet } from '../../api/set.ts';
import { count } from '../../api/text.ts';
import type { SetPlan } from '../../client/sets/plan.ts';
import { type Grid, gridOf, type SetState, originOf } from '../../client/sets/read.ts';
import { readinessOf } from '../../client/state/readiness.ts';
import { ageOf } from '../../client/text/text.ts';
import { field, headline, joinSections, type Page, paragraph, section } from '../../client/lines/page.ts';
import { setWhyCommand } from '../../engine/summary/advice.ts';
import { type Cell, type Column, table, listTable } from '../page/table.ts';
import { readyOf } from '../../client/state/setReady.ts';
import { culpritsOf, stateOfSet } from '../../client/state/states.ts';
import { STATES } from '../../engine/summary/listedState.ts';
import type { PullRequestRow } from '../../api/pullRequests.ts';
import { originIn } from '../../engine/revisions/revision.ts';

/** More columns than this do not fit a terminal. */
const MAX_COLUMNS = 8;

export const setTable = listTable<ReleaseSet>((wide, now) => {
  const columns: Column<ReleaseSet>[] = [
    { header: 'NAME', cell: ({ metadata }) => metadata.name },
    {
      header: 'READY',
      cell: ({ status }) => `${status?.releases?.ready ?? 0}/${status?.releases?.total ?? 0}`,
    },
    {
      header: 'REASON',
      cell: (set) => ({ text: readyOf(set).reason, tone: readyOf(set).isReady ? 'good' : 'warn' }),
    },
    { header: 'REVISION', cell: ({ status }) => originIn(status?.revision ?? '-'), shrinkTo: 8, dropAt: 1 },
    { header: 'AGE', cell: ({ metadata }) => ageOf(metadata.creationTimestamp, now) },
  ];
  const message: Column<ReleaseSet> = {
    header: 'MESSAGE',
    cell: (set) => readyOf(set).message.split('\n')[0] ?? '',
    shrinkTo: 20,
  };
  return [...columns, ...(wide ? [message] : [])];
});

/** @param verb the command that shows it, which it does not recommend again */
export function verdict({ set, ofFleet }: SetState, page: Page, verb: 'status' | 'why'): string[] {
  const { name, namespace = '' } = set.metadata;
  const { isReady, reason, message } = readyOf(set);
  const { state, summary } = stateOfSet(set, ofFleet);
  return [
    ...headline(
      page,
      `ReleaseSet ${name} in ${namespace}`,
      `: ${isReady ? 'ready' : 'not ready'} (${reason})`,
      isReady ? 'good' : 'warn',
    ),
    ...(isReady ? [] : paragraph(page, `${STATES[state].word}: ${summary}`)),
    ...paragraph(
      page,
      message
        .split('\n')
        .filter((line) => verb !== 'why' || line !== setWhyCommand(set))
        .join('\n'),
    ),
  ];
}

const TONES = { Proven: 'good', RollingOut: 'warn', Waiting: 'warn', Failed: 'bad', Stopped: 'bad' } as const;

const APPLICATIONS: Column<ApplicationRow>[] = [
  { header: 'APPLICATION', cell: ({ name }) => name, shrinkTo: 20 },
  { header: 'STATE', cell: ({ state }) => ({ text: state, tone: TONES[state] }) },
  { header: 'UPDATED', cell: ({ updated, releases }) => `${updated}/${releases}` },
  { header: 'MESSAGE', cell: ({ message = '' }) => message, shrinkTo: 20 },
];

const PREVIEW_TONES = { Ready: 'good', Progressing: 'warn', Queued: 'warn', Failed: 'bad' } as const;

const PULL_REQUESTS: Column<PullRequestRow>[] = [
  { header: 'PULL REQUEST', cell: ({ number, title }) => `#${number} ${title}`, shrinkTo: 16 },
  { header: 'AUTHOR', cell: ({ author }) => author, shrinkTo: 8, dropAt: 1 },
  { header: 'COMMIT', cell: ({ commit }) => commit.slice(0, 7) },
  { header: 'PREVIEW', cell: ({ state }) => ({ text: state, tone: PREVIEW_TONES[state] }) },
  {
    header: 'ADDRESS OR MESSAGE',
    cell: ({ state, message, url = message }) => (state === 'Ready' ? url : message),
    shrinkTo: 40,
  },
];

/** The page of `set status`: its state, and each Release in a grid of the first two generators. */
export function setPage(state: SetState, page: Page): string[] {
  const { set, releases } = state;
  const { name, namespace = '' } = set.metadata;
  const { revision = '-', orphaned, applications = [], pullRequests = [] } = set.status ?? {};
  const { columns, rows } = gridOf({ set, releases });
  const culprits = culpritsOf(set);
  const cellOf = (own: readonly Release[]): Cell | string => {
    const culprit = own.find(({ metadata }) => culprits.has(metadata.name));
    if (culprit !== undefined) {
      const [wanted, running] = [originOf(culprit, 'wanted'), originOf(culprit)];
      return { text: `FAILED ${wanted}${running === wanted ? '' : `, runs ${running}`}`, tone: 'bad' };
    }
    const worst = own.find((one) => readinessOf(one).status !== 'True') ?? own[0];
    if (worst === undefined) return '-';
    const { reason, tone } = readinessOf(worst);
    return { text: `${reason} ${originOf(worst)}${own.length > 1 ? ` (${own.length})` : ''}`, tone };
  };
  const cells: Column<Grid['rows'][number]>[] =
    columns.length > MAX_COLUMNS
      ? [{ header: `${columns.length} ELEMENTS`, cell: (row) => cellOf(row.cells.flat()) }]
      : columns.map((header, index) => ({
          header: header || 'STATE',
          cell: (row) => cellOf(row.cells[index] ?? []),
          shrinkTo: 10,
        }));
  return joinSections([
    verdict(state, page, 'status'),
    [
      ...field(page, 'Revision', originIn(revision)),
      ...field(
        page,
        'Rollout',
        set.spec.fleet === undefined
          ? 'all at once'
          : `in waves: kubectl convoy fleet status ${name} -n ${namespace}`,
      ),
      ...field(page, 'Orphaned', orphaned?.join(', ')),
      ...field(page, 'Deleting', 'deleting the set leaves its Releases'),
    ],
    applications.length === 0 ? [] : table(APPLICATIONS, applications, page),
    pullRequests.length === 0 ? [] : table(PULL_REQUESTS, pullRequests, page),
    rows.length === 0
      ? []
      : table(
          [{ header: set.spec.generators[0]?.as.toUpperCase() ?? '', cell: (row) => row.name }, ...cells],
          rows,
          page,
        ),
  ]);
}

export function setPlanPage(
  { created, changed, unchanged, pruned, left, conflicts, waves, isDisposable, pullRequests = [] }: SetPlan,
  page: Page,
): string[] {
  const names = (heading: string, all: readonly string[]): string[] =>
    section(
      page,
      heading,
      all.flatMap((name) => paragraph(page, name)),
    );
  const inWaves = new Set(waves.flatMap((wave) => wave.created));
  const how = isDisposable ? 'with their data and Namespaces' : 'within spec.prune.max';
  return joinSections([
    names(
      'Pull requests',
      pullRequests.map(({ number, title, commit, state, message }) => {
        const why = state === 'Queued' || state === 'Failed' ? `: ${message}` : '';
        return `#${number} ${title} (${commit.slice(0, 7)})${why}`;
      }),
    ),
    names('Conflicts, with which nothing is written', conflicts),
    names(
      'Created',
      created.filter((name) => !inWaves.has(name)),
    ),
    ...(waves.length === 0
      ? [names('Changed', changed), names(`Deleted afterwards, ${how}`, pruned)]
      : waves.flatMap(({ number, name, ...wave }) => [
          names(`Created in wave ${number} (${name})`, wave.created),
          names(`Changed in wave ${number} (${name})`, wave.releases),
          names(`Deleted in wave ${number} (${name}), ${how}`, wave.pruned),
        ])),
    names('No longer generated, and left', left),
    [
      `${created.length} to create, ${changed.length} to change, ${pruned.length} to delete; ${count(unchanged, 'Release')} unchanged`,
    ],
  ]);
}
