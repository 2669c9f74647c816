import type { Cluster } from '../../api/cluster.ts';
import { API_VERSION } from '../../api/group.ts';
import { type KubeObject, storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { RenderError } from '../../engine/objects/errors.ts';
import { objectsOfFile } from '../../engine/render/toObjects.ts';
import { ExpansionError } from '../../engine/sets/template.ts';
import { manifestText } from '../../engine/source/encoding.ts';
import type { SourceFile } from '../../engine/source/files.ts';
import type { Side } from './checkout.ts';
import { madeBy } from './parents.ts';
import { releasesOf } from './sets.ts';
import type { Surroundings } from './surroundings.ts';

export interface Declared {
  release: Release;
  set?: ReleaseSet;
  /** The sets and parents that it comes from, such as `Release apps/all`. */
  makers: readonly string[];
}

export interface Declarations {
  /** By `namespace/name`, with its file or parent if several have that name. */
  releases: Map<string, Declared>;
  /** Why a file or a set gives no Releases, by its path or `namespace/name`. */
  problems: Map<string, string>;
  /** The makers whose Releases are not known. */
  failed: Set<string>;
}

interface Found {
  object: KubeObject;
  file: string;
}

/** What comes of an object. */
type Outcome =
  | { declared: Declared; file: string }
  /** A file whose objects only count as a parent renders them. */
  | { rendered: string }
  | { failed: string; problem?: readonly [where: string, why: string] };

interface Walk extends Surroundings {
  side: Side;
  clusters: readonly Cluster[];
}

/** Parents of parents. */
const MAX_DEPTH = 8;

/** The Releases in the files of a commit, and those that its sets, charts and overlays make. */
export async function declaredIn(side: Side, around: Surroundings): Promise<Declarations> {
  const { checkout, namespace, given } = around;
  const paths = [...checkout.mentioning[side]];
  const problems = new Map<string, string>();
  const found = (await checkout[side].tree.readWithPointers(paths))
    .flatMap((file) => objectsIn(file, problems))
    .concat(given.map((object) => ({ object, file: '-f' })))
    .filter(({ object }) => object.apiVersion === API_VERSION)
    .map(({ object, file }) => ({ file, object: inNamespace(object, namespace) }));
  const clusters = found.flatMap(({ object }) => (object.kind === 'Cluster' ? (object as Cluster) : []));
  const outcomes = withoutRendered(
    await Promise.all(
      found.map(async (one) => ({
        ...one,
        outcomes: await outcomesOf(one, [], { ...around, side, clusters }),
      })),
    ),
  );
  const failures = outcomes.filter((one) => 'failed' in one);
  for (const { problem } of failures) if (problem !== undefined) problems.set(...problem);
  const releases = Map.groupBy(
    outcomes.filter((one) => 'declared' in one),
    ({ declared }) => storeKey(declared.release),
  )
    .entries()
    .flatMap(([key, alike]) =>
      alike.map(({ declared, file }) => [alike.length === 1 ? key : `${key} of ${file}`, declared] as const),
    );
  return { releases: new Map(releases), problems, failed: new Set(failures.map(({ failed }) => failed)) };
}

function inNamespace(object: KubeObject, namespace: string): KubeObject {
  return { ...object, metadata: { namespace, ...object.metadata } };
}

/** Leaves out the objects of files that another object renders. Of two that render each other, one stays. */
function withoutRendered(all: readonly (Found & { outcomes: Outcome[] })[]): Outcome[] {
  const readers = Map.groupBy(
    all.flatMap((reader) => reader.outcomes.flatMap((one) => ('rendered' in one ? { ...one, reader } : []))),
    ({ rendered }) => rendered,
  );
  const kept = new Set(all);
  for (const one of all)
    if (readers.get(one.file)?.some(({ reader }) => reader !== one && kept.has(reader))) kept.delete(one);
  return [...kept].flatMap(({ outcomes }) => outcomes);
}

async function outcomesOf(
  { object, file, set }: Found & Pick<Declared, 'set'>,
  makers: readonly string[],
  walk: Walk,
): Promise<Outcome[]> {
  const name = `${object.kind} ${storeKey(object)}`;
  if (object.apiVersion !== API_VERSION || makers.includes(name) || makers.length > MAX_DEPTH) return [];
  const below = async (made: readonly Parameters<typeof outcomesOf>[0][]): Promise<Outcome[]> =>
    (await Promise.all(made.map((one) => outcomesOf(one, [...makers, name], walk)))).flat();
  if (object.kind === 'ReleaseSet') {
    try {
      const releases = await releasesOf(object as ReleaseSet, walk, walk);
      return await below(releases.map((one) => ({ object: one, file, set: object as ReleaseSet })));
    } catch (error) {
      if (!(error instanceof ExpansionError)) throw error;
      return [{ failed: name, problem: [storeKey(object), error.message] }];
    }
  }
  const release = object as Release;
  // One without a source is a patch.
  if (
    object.kind !== 'Release' ||
    (release.spec as Partial<Release['spec']> | undefined)?.source === undefined
  )
    return [];
  const own = { declared: { release, makers, ...(set && { set }) }, file };
  const made = await madeBy(release, walk.side, walk);
  if (made instanceof Error) return [own, { failed: name }];
  const children = await below(made.objects.map((one) => ({ object: one, file: name })));
  return [own, ...made.files.map((rendered) => ({ rendered })), ...children];
}

function objectsIn({ path, content }: SourceFile, problems: Map<string, string>): Found[] {
  const text = manifestText(content);
  // The templates of a chart are no YAML.
  if (path.endsWith('.tpl') || (/(?:^|\/)templates\//.test(path) && text.includes('{{'))) return [];
  try {
    return objectsOfFile({ path, text }).map(({ object }) => ({ object, file: path }));
  } catch (error) {
    if (!(error instanceof RenderError)) throw error;
    problems.set(path, error.message);
    return [];
  }
}
