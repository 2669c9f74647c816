import type { HistoryEntry, Release } from '../../api/release.ts';
import { appliedVersion, lastPassed, unfinishedVersions } from '../../api/version.ts';
import { fieldChanges } from '../../client/compare/compare.ts';
import type { HistoryDiff } from '../../client/history/renders.ts';
import { type Column, table, type TableOptions } from '../page/table.ts';
import { ago, shortDigest } from '../../client/text/text.ts';
import { type CommitFacts, commitFactsOf } from '../../engine/source/revisions.ts';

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
      cell: ({ signer = '-', unverified }) => {
        const who = wide ? signer : signer.replace(/, [^,]*$/, '');
        return unverified === undefined ? who : `not verified: ${unverified.join(', ')}; source: ${who}`;
      },
      shrinkTo: 12,
      dropAt: 2,
    });
  const commitOf = ({ revision }: HistoryEntry): Partial<CommitFacts> =>
    commitFactsOf(release.status, revision);
  if (entries.some((entry) => commitOf(entry).subject !== undefined))
    columns.push(
      { header: 'AUTHOR', cell: (entry) => commitOf(entry).author ?? '-', shrinkTo: 8, dropAt: 2 },
      { header: 'SUBJECT', cell: (entry) => commitOf(entry).subject ?? '-', shrinkTo: 20 },
    );
  return entries.length === 0 ? [] : table(columns, entries, options);
}

/** The output of `release history -o json`: like the table, but with exact times and full digests. */
export function historyData(release: Release): unknown {
  const { name, namespace } = release.metadata;
  const entries = release.status?.history ?? [];
  return {
    namespace,
    name,
    items: entries.map((entry) => ({
      ...entry,
      ...commitFactsOf(release.status, entry.revision),
      now: rolesOf(entry, release),
    })),
  };
}

/** If the same render was applied several times, only its newest entry shows the roles. */
function rolesOf({ number, renderRef }: HistoryEntry, release: Release): Role[] {
  const { history = [], rollout, pin } = release.status ?? {};
  const applied = appliedVersion(release.status);
  const unfinished = unfinishedVersions(release.status);
  const newest = history.find((entry) => entry.renderRef === renderRef);
  if (newest?.number !== number) return [];
  const outcome =
    rollout?.renderRef === renderRef
      ? rollout.state
      : unfinished.find((one) => one.renderRef === renderRef && one.after === number)?.outcome;
  const ended = { RolledBack: 'rolled back', Failed: 'failed' } as const;
  const end = outcome === 'RolledBack' || outcome === 'Failed' ? ended[outcome] : undefined;
  return [
    ...(applied?.renderRef === renderRef ? (['applied'] as const) : []),
    ...(pin?.renderRef === renderRef ? (['pinned'] as const) : []),
    ...(lastPassed(release)?.renderRef === renderRef ? (['last healthy'] as const) : []),
    ...(end === undefined ? [] : [end]),
  ];
}
