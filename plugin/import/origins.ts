// The files whose values `import` copies, and which so stop deploying (docs/guides/import.md, "What stops deploying").
import { relative } from 'node:path';
import { keyOf, keyString } from '../../api/object.ts';
import { count, firstLines } from '../../api/text.ts';
import { Git } from '../../client/base/git.ts';
import type { Finding } from '../../engine/import/fields.ts';
import { isMadeBy } from '../../engine/import/importAll.ts';
import type { Foreign, Imported } from '../../engine/import/imported.ts';
import { textAt } from '../../engine/objects/pointer.ts';
import { type Definition, type Definitions, inCheckout, unlessNoRepository } from './definitions.ts';
import { folderAt } from './folder/place.ts';
import { markersFor } from './markers.ts';

const COMMITS = 300;
/** Files that the summary names, and that a comment names. */
const LISTED = 40;
const NAMED = 10;

/** Gives each Release and set its origins and its markers, and says if a parent has computed its values. */
export function withOrigins(
  all: readonly Imported[],
  input: readonly Foreign[],
  definitions: Definitions,
): Imported[] {
  const byKey = new Map(input.map((one) => [keyString(keyOf(one.object)), one]));
  const sets = input.filter(({ object }) => object.kind === 'ApplicationSet');
  return all.map((one) => {
    if ((one.release ?? one.made) === undefined || one.made?.kind === 'Cluster') return one;
    const own = sets.find((set) => isMadeBy(one.from, set)) ?? one.from;
    const holders = [own, ...sourcesOf(own, byKey)].map((from) => ({ from, defined: definitions.of(from) }));
    const defined = holders.flatMap((holder) => holder.defined);
    const origins = [...new Set(defined.flatMap(({ files }) => files))];
    const { markers, findings } = markersFor(one, holders, { definitions, input });
    const said = [...findingsOf(holders[0]?.defined ?? [], origins, one), ...findings];
    return { ...one, origins, markers, findings: [...one.findings, ...said] };
  });
}

/** The sources of Flux whose address and version are copied into the Release. */
function sourcesOf({ object }: Foreign, byKey: ReadonlyMap<string, Foreign>): Foreign[] {
  return ['/spec/sourceRef', '/spec/chartRef', '/spec/chart/spec/sourceRef'].flatMap((at) => {
    const [kind = '', name = '', namespace = object.metadata.namespace ?? ''] = [
      'kind',
      'name',
      'namespace',
    ].map((field) => textAt(object, `${at}/${field}`));
    return byKey.get(keyString({ group: 'source.toolkit.fluxcd.io', kind, namespace, name })) ?? [];
  });
}

function findingsOf(own: readonly Definition[], origins: readonly string[], { from }: Imported): Finding[] {
  const build = own.find(({ computedBy }) => computedBy !== undefined)?.computedBy;
  const chart = build?.isChart === true ? inCheckout(build.folder) : undefined;
  // A bot may add a file to a chart each day, which must not change the comment.
  const isInChart = (name: string): boolean =>
    chart !== undefined && (chart === '.' || name.startsWith(`${chart}/`));
  const names = [
    ...new Set(origins.map(inCheckout).map((name) => (isInChart(name) ? (chart ?? name) : name))),
  ];
  const isInTitle = names.length === 1 && from.file !== '' && names[0] === inCheckout(from.file);
  const parent = chart === undefined ? 'a parent kustomization' : `the chart ${chart}`;
  const said: [isSo: boolean, fate: Finding['fate'], why: string][] = [
    [
      build !== undefined,
      'differs',
      `${parent} computes them. They are copied as they are now, so a commit to its files no longer deploys them`,
    ],
    [names.length > 0 && !isInTitle, 'note', `they are copied from ${firstLines(names, NAMED).join(', ')}`],
  ];
  return said.flatMap(([isSo, fate, why]) => (isSo ? { field: 'its values', fate, why } : []));
}

/** The files that stop deploying, the busiest first. */
export async function originLines(all: readonly Imported[], env: NodeJS.ProcessEnv): Promise<string[]> {
  const files = [...new Set(all.flatMap(({ origins = [] }) => origins))];
  const rows: { name: string; commits: number | undefined }[] = [];
  for (const [top, its] of Map.groupBy(files, (file) => folderAt(file).top)) {
    const log = ['log', `-${COMMITS}`, '--format=', '--name-only', '--no-renames', '-z'];
    const changed =
      top === undefined ? undefined : await new Git(top, env).run(log).catch(unlessNoRepository);
    const byPath =
      changed === undefined ? undefined : Map.groupBy(changed.split('\0'), (path) => path.trim());
    for (const file of its) {
      const name = top === undefined ? relative('.', file) : inCheckout(file);
      rows.push({ name, commits: byPath && (byPath.get(name)?.length ?? 0) });
    }
  }
  if (rows.length === 0) return [];
  rows.sort((a, b) => (b.commits ?? 0) - (a.commits ?? 0) || (a.name < b.name ? -1 : 1));
  return [
    `After the handover, ${count(rows.length, 'file')} will stop deploying. Commits among the last ${COMMITS}:`,
    ...firstLines(rows, LISTED, ({ name, commits }) => `${String(commits ?? '?').padStart(3)}  ${name}`).map(
      (line) => `  ${line}`,
    ),
  ];
}
