import { describe } from '../../api/object.ts';
import type { HistoryEntry, Release } from '../../api/release.ts';
import { count } from '../../api/text.ts';
import { fieldChanges } from '../../client/compare/compare.ts';
import type { HistoryDiff } from '../../client/history/renders.ts';
import { diffLines } from '../page/diffLines.ts';
import { headline, joinSections, type Page } from '../page/page.ts';
import { type Column, table, type TableOptions } from '../page/table.ts';
import { ago, printable, shortDigest, wrap, type Tone } from '../../client/text/text.ts';
import type { Named, RenderedDiff } from '../../client/history/stored.ts';

const TONES: Readonly<Record<RenderedDiff['action'], Tone>> = {
  added: 'good',
  removed: 'bad',
  changed: 'warn',
  unchanged: 'plain',
};

/** The page of `release history diff`: each object that differs, then a summary. */
export function historyDiffPage({ before, after, objects, notes }: HistoryDiff, page: Page): string[] {
  const names = { before: nameOf(before), after: nameOf(after) };
  const shown = objects.filter(({ action }) => action !== 'unchanged');
  return joinSections([
    ...shown.map((object) => [
      ...headline(page, describe(object.key), `: ${object.action}`, TONES[object.action]),
      ...diffLines(object, names, page),
    ]),
    notes.flatMap((note) => wrap(`note: ${printable(note)}`, page.width)),
    [closing(objects, names)],
  ]);
}

function closing(objects: readonly RenderedDiff[], { before, after }: Record<'before' | 'after', string>) {
  const counts = (['added', 'removed', 'changed'] as const).flatMap((action) => {
    const number = objects.filter((object) => object.action === action).length;
    return number === 0 ? [] : [`${number} ${action}`];
  });
  const same = objects.filter(({ action }) => action === 'unchanged').length;
  if (counts.length === 0) return `no difference between ${before} and ${after}: ${count(same, 'object')}`;
  return `${counts.join(', ')} from ${before} to ${after}; ${count(same, 'object')} unchanged`;
}

/** A name such as `history 3 (sha256:9f2b5c0de1a4)`. */
function nameOf({ renderRef, number }: Named): string {
  const digest = shortDigest(renderRef);
  return number === undefined ? digest : `history ${number} (${digest})`;
}

/** The output of `release history diff -o json`. */
export function historyDiffData({ before, after, objects, notes }: HistoryDiff): unknown {
  const items = objects.filter(({ action }) => action !== 'unchanged');
  return {
    before,
    after,
    differs: items.length > 0,
    items: items.map(({ key, action, ...pair }) => ({
      object: key,
      action,
      changes: fieldChanges(pair.before, pair.after),
    })),
    unchanged: objects.length - items.length,
    notes,
  };
}

/** What a render currently is for its Release. */
type Role = 'applied' | 'pinned' | 'last healthy' | 'failed' | 'rolled back';

/**
 * The table of `release history`, newest first.
 * @returns no lines if there is no history
 */
export function historyTable(
  release: Release,
  { now, wide, ...options }: TableOptions & { now: Date; wide: boolean },
): string[] {
  const entries = release.status?.history ?? [];
  const digest = wide ? (text: string) => text : shortDigest;
  const columns: Column<HistoryEntry>[] = [
    { header: 'NUMBER', cell: ({ number }) => String(number) },
    { header: 'RENDER', cell: ({ renderRef }) => digest(renderRef) },
    {
      header: 'REVISION',
      cell: ({ revision, command }) => (wide ? undefined : command?.input) ?? digest(revision),
      shrinkTo: 12,
      dropAt: 1,
    },
    { header: 'APPLIED', cell: ({ appliedAt }) => ago(appliedAt, now) },
    { header: 'BY', cell: ({ by, command }) => by ?? command?.by ?? '-', shrinkTo: 8, dropAt: 2 },
    { header: 'NOW', cell: (entry) => rolesOf(entry, release).join(', ') },
  ];
  if (entries.some(({ signer }) => signer !== undefined))
    columns.splice(-1, 0, {
      header: 'SIGNER',
      cell: ({ signer = '-' }) => (wide ? signer : signer.replace(/, [^,]*$/, '')),
      shrinkTo: 12,
      dropAt: 2,
    });
  return entries.length === 0 ? [] : table(columns, entries, options);
}

/** The output of `release history -o json`: like the table, but with exact times and full digests. */
export function historyData(release: Release): unknown {
  const { name, namespace } = release.metadata;
  const entries = release.status?.history ?? [];
  return { namespace, name, items: entries.map((entry) => ({ ...entry, now: rolesOf(entry, release) })) };
}

/** If the same render was applied several times, only its newest entry shows the roles. */
function rolesOf({ number, renderRef }: HistoryEntry, { status = {} }: Release): Role[] {
  const { history = [], lastSuccessful, lastHealthy, rollout, pin, unfinished = [] } = status;
  const newest = history.find((entry) => entry.renderRef === renderRef);
  if (newest?.number !== number) return [];
  const outcome =
    rollout?.renderRef === renderRef
      ? rollout.state
      : unfinished.find((one) => one.renderRef === renderRef && one.after === number)?.outcome;
  const ended = { RolledBack: 'rolled back', Failed: 'failed' } as const;
  const end = outcome === 'RolledBack' || outcome === 'Failed' ? ended[outcome] : undefined;
  return [
    ...(lastSuccessful?.renderRef === renderRef ? (['applied'] as const) : []),
    ...(pin?.renderRef === renderRef ? (['pinned'] as const) : []),
    ...(lastHealthy?.renderRef === renderRef ? (['last healthy'] as const) : []),
    ...(end === undefined ? [] : [end]),
  ];
}
