import type { KubeObject } from '../../api/object.ts';
import type { Paint } from '../../client/lines/text.ts';
import { cut, printable, textWidth, type Tone } from '../../client/text/text.ts';

export interface Cell {
  text: string;
  tone?: Tone;
}

export interface Column<T> {
  header: string;
  cell: (item: T) => Cell | string;
  /** The column may be cut to this width if the lines are too long. */
  shrinkTo?: number;
  /** If cutting is not enough, whole columns are dropped, the one with the lowest number first. */
  dropAt?: number;
}

export interface TableOptions {
  paint: Paint;
  headers?: boolean;
  /** Columns of the terminal; Infinity if the output is not a terminal. */
  width?: number;
}

/** Options for the table of a `get` command. */
export interface ListTableOptions extends Required<TableOptions> {
  now: Date;
  wide: boolean;
  /** Whether the objects are from several namespaces. */
  allNamespaces: boolean;
}

/** Formats the table of a `get` command. */
export type ListTable<T> = (items: readonly T[], options: ListTableOptions) => string[];

/** A table for `get`, which begins with the namespace if the objects are from several. */
export function listTable<T extends KubeObject>(
  columnsOf: (wide: boolean, now: Date) => Column<T>[],
): ListTable<T> {
  const namespace: Column<T> = { header: 'NAMESPACE', cell: ({ metadata }) => metadata.namespace ?? '' };
  return (items, { wide, now, allNamespaces, ...options }) =>
    table([...(allNamespaces ? [namespace] : []), ...columnsOf(wide, now)], items, options);
}

const GAP = 3;

/** Aligns rows in columns like kubectl does. On a terminal, no line is longer than the terminal is wide. */
export function table<T>(
  columns: readonly Column<T>[],
  items: readonly T[],
  options: TableOptions,
): string[] {
  const { paint, headers = true, width = Infinity } = options;
  const all = columns.map((column) => layOut(column, items, headers));
  const fitted = fit(all, width);
  const lines = items.map((_, row) => line(fitted, (column) => column.cells[row], paint));
  if (!headers) return lines;
  return [line(fitted, ({ header }) => ({ text: header, tone: 'dim' }), paint), ...lines];
}

interface Laid {
  header: string;
  cells: Cell[];
  width: number;
  shrinkTo: number | undefined;
  dropAt: number | undefined;
}

function layOut<T>(
  { header, cell, shrinkTo, dropAt }: Column<T>,
  items: readonly T[],
  headers: boolean,
): Laid {
  const cells = items.map((item) => {
    const found = cell(item);
    return typeof found === 'string' ? { text: printable(found) } : { ...found, text: printable(found.text) };
  });
  // Math.max(...widths) would overflow the stack for a list of a hundred thousand rows.
  const width = cells.reduce(
    (widest, { text }) => Math.max(widest, textWidth(text)),
    headers ? header.length : 0,
  );
  return { header, cells, width, shrinkTo, dropAt };
}

function fit(columns: Laid[], width: number): Laid[] {
  const excess = total(columns) - width;
  if (excess <= 0) return columns;
  const shrunk = shrink(columns, excess);
  if (total(shrunk) <= width) return shrunk;
  const next = columns.filter(({ dropAt }) => dropAt !== undefined).sort(byDrop)[0];
  if (next !== undefined)
    return fit(
      columns.filter((column) => column !== next),
      width,
    );
  return cutLast(shrunk, width);
}

function shrink(columns: Laid[], excess: number): Laid[] {
  let left = excess;
  return columns.map((column) => {
    const give = Math.max(
      0,
      Math.min(left, column.width - Math.max(column.shrinkTo ?? column.width, column.header.length)),
    );
    left -= give;
    return { ...column, width: column.width - give };
  });
}

/** Cuts the lines at the edge of the terminal if no column can shrink or be dropped. */
function cutLast(columns: Laid[], width: number): Laid[] {
  let freeWidth = width;
  return columns.flatMap((column) => {
    if (freeWidth <= 0) return [];
    const taken = Math.min(column.width, freeWidth);
    freeWidth -= taken + GAP;
    return [{ ...column, width: taken }];
  });
}

function byDrop(a: Laid, b: Laid): number {
  return (a.dropAt ?? 0) - (b.dropAt ?? 0);
}

function total(columns: readonly Laid[]): number {
  return columns.reduce((sum, { width }) => sum + width, GAP * (columns.length - 1));
}

function line(columns: readonly Laid[], cellOf: (column: Laid) => Cell | undefined, paint: Paint): string {
  const last = columns.length - 1;
  return columns
    .map((column, index) => {
      const { text, tone = 'plain' } = cellOf(column) ?? { text: '' };
      const fitting = cut(text, column.width);
      const spaces = index === last ? '' : ' '.repeat(column.width - textWidth(fitting) + GAP);
      return (tone === 'plain' || fitting === '' ? fitting : paint(fitting, tone)) + spaces;
    })
    .join('')
    .trimEnd();
}
