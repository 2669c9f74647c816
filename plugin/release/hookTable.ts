import type { HookStatus, Release } from '../../api/release.ts';
import { strandedVersion } from '../../api/version.ts';
import type { Page } from '../../client/lines/page.ts';
import { type Column, table } from '../page/table.ts';
import { span } from '../../client/text/span.ts';
import { ago, shortDigest, type Tone } from '../../client/text/text.ts';

const TONES: Readonly<Record<HookStatus['state'], Tone>> = {
  Pending: 'dim',
  Running: 'warn',
  Succeeded: 'good',
  Failed: 'bad',
  Skipped: 'dim',
};

/**
 * One row for each hook of the last sync.
 * @returns no lines if there are no hooks
 */
export function hookTable(hooks: readonly HookStatus[], page: Page): string[] {
  if (hooks.length === 0) return [];
  const columns: Column<HookStatus>[] = [
    { header: 'HOOK', cell: ({ name, object }) => (object === undefined ? name : `${object.kind} ${name}`) },
    { header: 'PHASE', cell: ({ phase }) => phase },
    {
      header: 'STATE',
      cell: ({ state, runsOn }) => ({
        text: runsOn === true ? `${state}, runs on` : state,
        tone: TONES[state],
      }),
    },
    { header: 'STARTED', cell: ({ startedAt }) => ago(startedAt, page.now), dropAt: 1 },
    { header: 'TOOK', cell: tookText, dropAt: 2 },
    { header: 'JOB', cell: ({ job = '-' }) => job, shrinkTo: 12, dropAt: 4 },
    { header: 'MESSAGE', cell: ({ message = '' }) => message, shrinkTo: 16, dropAt: 3 },
  ];
  return table(columns, hooks, page);
}

/** The hooks of the version that runs while the next one cannot start. */
export function strandedHookTable({ status }: Release, page: Page): string[] {
  const { hooks = [], renderRef = '' } = strandedVersion(status) ?? {};
  if (hooks.length === 0) return [];
  return [`Hooks of the version before (${shortDigest(renderRef)}):`, ...hookTable(hooks, page)];
}

function tookText({ startedAt, completedAt }: HookStatus): string {
  if (startedAt === undefined || completedAt === undefined) return '-';
  return span(Date.parse(completedAt) - Date.parse(startedAt));
}
