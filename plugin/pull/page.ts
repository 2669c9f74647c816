import { firstLines, count } from '../../api/text.ts';
import type { CommitsDiff } from '../../client/pull/diffCommits.ts';
import { printable } from '../../client/text/text.ts';
import type { Effect } from '../../client/pull/effects.ts';
import { unifiedDiff } from '../../client/lines/diffLines.ts';

/** A heading of our own, and lines that may contain the text of manifests. */
export interface Block {
  heading: string;
  lines: string[];
  isDiff?: boolean;
}

const HEADINGS: Readonly<Record<Effect, string>> = {
  delete: 'Deleted',
  recreate: 'An immutable field changes: the sync fails, unless the update policy is Recreate',
  restart: 'Pods restart',
  change: 'Changed',
  create: 'Created',
};
const NAMED = 10;

export function summaryOf({ base, head, counts, releases, others, problems, doubts }: CommitsDiff): string {
  const range = `from ${base.slice(0, 7)} to ${head.slice(0, 7)}`;
  const all = count(counts.releases, 'Release');
  const more = others.length === 0 ? '' : `, and in ${count(others.length, 'other object')} of Convoy`;
  if (releases.length + others.length > 0) return `Changes in ${releases.length} of ${all} ${range}${more}.`;
  return problems.length + doubts.length === 0
    ? `No change in ${all} ${range}.`
    : `No change was found in ${all} ${range}, but not everything could be compared.`;
}

/** In the order of importance, since the end may be cut. */
export function blocksOf({ releases, others, changes, waves, problems, doubts }: CommitsDiff): Block[] {
  const names = (all: readonly string[]): string => firstLines(all, NAMED).join(', ');
  const failures = [
    ...problems,
    ...releases.flatMap(({ release, error }) =>
      error === undefined ? [] : { where: `Release ${release}`, error },
    ),
  ];
  const ofEffect = (wanted: Effect): Block[] =>
    changes
      .filter(({ effect }) => effect === wanted)
      .map(({ object, releases: its, pair }) => {
        const title = `${object}, in ${its.length === 1 ? 'Release' : `${its.length} Releases:`} ${names(its)}`;
        if (wanted === 'delete') return { heading: HEADINGS[wanted], lines: [title] };
        const diff = unifiedDiff(pair).map(({ sign, text }) => (sign === '@' ? text : sign + text));
        return { heading: HEADINGS[wanted], lines: [`# ${title}`, ...diff], isDiff: true };
      });
  const notes = Map.groupBy(
    [
      ...releases.flatMap(({ release, notes: its }) => its.map((note) => ({ where: release, note }))),
      ...doubts,
    ],
    ({ note }) => note,
  );
  const blocks: Block[] = [
    {
      heading: 'Cannot be rendered',
      lines: failures.flatMap(({ where, error }) => `${where}: ${error}`.split('\n')),
    },
    { heading: HEADINGS.delete, lines: ofEffect('delete').flatMap(({ lines }) => lines) },
    {
      heading: 'Encrypted values change, and may change or delete more than is shown',
      lines: releases.flatMap(({ release, encrypted = [] }) =>
        encrypted.map((text) => `${release}: ${text}`),
      ),
    },
    ...ofEffect('recreate'),
    ...ofEffect('restart'),
    {
      heading: 'Waves',
      lines: waves.map(
        ({ set, number, name, releases: its }) => `${set}, wave ${number} (${name}): ${names(its)}`,
      ),
    },
    {
      heading: 'Releases',
      lines: releases.flatMap(({ release, action, settings }) =>
        action === 'changed' && settings.length === 0
          ? []
          : `${release}: ${action} ${names(settings)}`.trimEnd(),
      ),
    },
    {
      heading: 'Other objects of Convoy',
      lines: others.map(({ object, action, settings }) =>
        `${object}: ${action} ${names(settings)}`.trimEnd(),
      ),
    },
    {
      heading: 'Notes',
      lines: [...notes].flatMap(([note, its]) =>
        `${names(its.map(({ where }) => where))}: ${note}`.split('\n'),
      ),
    },
    ...ofEffect('change'),
    ...ofEffect('create'),
  ];
  return blocks
    .filter(({ lines }) => lines.length > 0)
    .map((block) => ({ ...block, lines: block.lines.map(printable) }));
}
