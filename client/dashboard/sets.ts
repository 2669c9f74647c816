import { SET_LABEL } from '../../api/annotations.ts';
import { SET_REASONS, type SetReason } from '../../api/conditions.ts';
import { storeKey } from '../../api/object.ts';
import { labelValue } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import type { ApplicationRow, ReleaseSet } from '../../api/set.ts';
import { culpritsOf, gridOf, originOf } from '../sets/read.ts';
import { printable } from '../text/text.ts';
import { STATES } from '../../engine/summary/listedState.ts';
import { readyOf } from '../lines/setReady.ts';
import type { ApplicationLine, SetGrid, Sets } from './protocol.ts';
import { listedStateNow } from './rows.ts';
import { adviceFor, waysOut } from '../../engine/sets/waysOut.ts';

const MAX = { rows: 50, columns: 12 };
const ORDER = Object.keys(STATES);

export function setsOf(sets: readonly ReleaseSet[], releases: readonly Release[]): Sets {
  const bySet = Map.groupBy(sets.length === 0 ? [] : releases, ({ metadata }) =>
    storeKey({ ...metadata, name: metadata.labels?.[SET_LABEL] ?? '' }),
  );
  const ownOf = ({ metadata }: ReleaseSet): Release[] =>
    bySet.get(storeKey({ ...metadata, name: labelValue(metadata.name) })) ?? [];
  return { type: 'sets', sets: sets.map((set) => gridFor(set, ownOf(set))) };
}

/** Of a large grid, the rows and columns that need most attention are shown. */
function gridFor(set: ReleaseSet, releases: readonly Release[]): SetGrid {
  const { rows, columns } = gridOf({ set, releases });
  const culprits = culpritsOf(set);
  const needOf = (release: Release): number =>
    culprits.has(release.metadata.name) ? -1 : ORDER.indexOf(listedStateNow(release).state);
  const neediest = <T>(all: readonly T[], most: number, ownOf: (one: T) => Release[]): T[] => {
    const needs = new Map(all.map((one) => [one, Math.min(...ownOf(one).map(needOf))]));
    const chosen = new Set(all.toSorted((a, b) => (needs.get(a) ?? 0) - (needs.get(b) ?? 0)).slice(0, most));
    return all.filter((one) => chosen.has(one));
  };
  const indexes = neediest([...columns.keys()], MAX.columns, (index) =>
    rows.flatMap(({ cells }) => cells[index] ?? []),
  );
  const shown = neediest(rows, MAX.rows, ({ cells }) => cells.flat());
  const { isReady, reason, message } = readyOf(set);
  const [summary = '', ...reasons] = message.split('\n');
  return {
    namespace: set.metadata.namespace ?? '',
    name: set.metadata.name,
    isReady,
    hasFailed: Object.hasOwn(SET_REASONS, reason) && SET_REASONS[reason as SetReason].isFailure,
    summary: printable(summary),
    reasons: reasons.filter((line) => !line.startsWith('kubectl convoy set ')).map(printable),
    applications: (set.status?.applications ?? []).map((row) => applicationLine(set, row)),
    corner: set.spec.generators[0]?.as ?? '',
    columns: indexes.map((index) => printable(columns[index] ?? '')),
    rows: shown.map(({ name, cells }) => ({
      name: printable(name),
      cells: indexes.map((index) =>
        cellOf(
          (cells[index] ?? []).toSorted((a, b) => needOf(a) - needOf(b)),
          culprits,
        ),
      ),
    })),
    more: rows.length - shown.length + columns.length - indexes.length,
  };
}

function applicationLine({ metadata }: ReleaseSet, row: ApplicationRow): ApplicationLine {
  const { name, state, updated, releases, message = '', isHeld = false } = row;
  const { on, back } = waysOut(metadata, row);
  const advice = {
    text: printable(adviceFor(row)),
    commands: [on, ...(back === undefined ? [] : [back])].map(printable),
  };
  return {
    name: printable(name),
    state,
    updated,
    releases,
    message: printable(message),
    ...(isHeld && { advice }),
  };
}

/** The Release that has stopped a rollout has failed, even if it still waits for its own deadline. */
function cellOf(
  releases: readonly Release[],
  culprits: ReadonlySet<string>,
): SetGrid['rows'][number]['cells'][number] {
  const [worst] = releases;
  if (worst === undefined) return null;
  return {
    name: worst.metadata.name,
    state: culprits.has(worst.metadata.name) ? 'Failed' : listedStateNow(worst).state,
    version: printable(originOf(worst)),
    count: releases.length,
  };
}
