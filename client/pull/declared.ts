import { posix } from 'node:path';
import type { Cluster } from '../../api/cluster.ts';
import { API_VERSION, RESOURCES } from '../../api/group.ts';
import { type KubeObject, storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { reviewSchema } from '../../engine/admission/review.ts';
import { RenderError } from '../../engine/objects/errors.ts';
import { KUSTOMIZATION_NAMES } from '../../engine/render/kustomization.ts';
import { objectsOfFile } from '../../engine/render/toObjects.ts';
import { ExpansionError } from '../../engine/sets/errors.ts';
import { manifestText } from '../../engine/source/encoding.ts';
import type { SourceFile } from '../../engine/source/files.ts';
import type { Side } from './checkout.ts';
import { madeBy } from './parents.ts';
import { releasesOf } from './sets.ts';
import type { PullContext } from './context.ts';
import { policyOf } from '../../engine/objects/policy.ts';

export interface Declared {
  release: Release;
  set?: ReleaseSet;
  /** The file, the sets and the parents that it comes from, such as `Release apps/all`, and its own key. */
  creators: readonly string[];
}

export interface Declarations {
  /** By `namespace/name`, with its file or parent if several have that name. */
  releases: Map<string, Declared>;
  /** The other objects of Convoy, by kind and key. */
  others: Map<string, KubeObject>;
  /** Why a file, a set or a spec gives no Releases, by its path or `namespace/name`. */
  problems: Map<string, string>;
  /** The creators whose Releases are not known. */
  failed: Set<string>;
  /** The files that declare an object, or that a Release reads. */
  used: Set<string>;
}

interface Found {
  object: KubeObject;
  file: string;
}

interface Files extends Pick<Declarations, 'problems'> {
  found: Found[];
}

/** What comes of an object. */
type Outcome =
  | { declared: Declared; file: string }
  /** A file whose objects only count as a parent renders them. */
  | { rendered: string }
  /** A file that a Release reads, and whether it deletes what the file no longer gives it. */
  | { read: string; isPruned: boolean }
  | { other: KubeObject }
  | { failed: string; problem?: readonly [where: string, why: string] };

type Walked = Found & { outcomes: Outcome[] };

interface Walk extends PullContext {
  side: Side;
  clusters: readonly Cluster[];
}

/** Parents of parents. */
const MAX_DEPTH = 8;

/** The Releases in the files of each commit, and those that its sets, charts and overlays make. */
export async function declarationsOf(around: PullContext): Promise<Record<Side, Declarations>> {
  const [before, after] = await Promise.all([filesOf('base', around), filesOf('head', around)]);
  const [base, head] = await Promise.all([
    walked(before, { ...around, side: 'base' }),
    walked(after, { ...around, side: 'head' }),
  ]);
  const used = (all: readonly Walked[]): Set<string> =>
    new Set([
      ...all.flatMap(({ file, outcomes }) => (outcomes.length > 0 ? file : [])),
      ...readsOf(all).map(({ read }) => read),
    ]);
  const [was, would] = [declaredIn(base, before), declaredIn(head, after)];
  // A parent that fails deletes nothing.
  const isBroken = [...would.failed].some((creator) => !was.failed.has(creator));
  return {
    base: { ...was, used: used(base) },
    head: { ...(isBroken ? would : declaredIn(withoutDropped(head, base), after)), used: used(head) },
  };
}

function readsOf(all: readonly Walked[]): Extract<Outcome, { read: string }>[] {
  return all.flatMap(({ outcomes }) => outcomes.filter((one) => 'read' in one));
}

/** Leaves out the objects of files that stay, but that their parent no longer reads: it deletes them. */
function withoutDropped(head: readonly Walked[], base: readonly Walked[]): Walked[] {
  const dropped = new Set(readsOf(base).flatMap(({ read, isPruned }) => (isPruned ? read : [])));
  for (const { read } of readsOf(head)) dropped.delete(read);
  return head.filter(({ file }) => !dropped.has(file));
}

async function filesOf(side: Side, { checkout, namespace, given }: PullContext): Promise<Files> {
  const problems = new Map<string, string>();
  const found = (await checkout[side].tree.readWithPointers([...checkout.mentioning[side]]))
    .flatMap((file) => objectsIn(file, problems))
    .concat(given.map((object) => ({ object, file: '-f' })))
    .filter(({ object }) => object.apiVersion === API_VERSION)
    .map(({ object, file }) => ({
      file,
      object: { ...object, metadata: { namespace, ...object.metadata } },
    }));
  return { found, problems };
}

async function walked({ found }: Files, given: Omit<Walk, 'clusters'>): Promise<Walked[]> {
  const clusters = found.flatMap(({ object }) => (object.kind === 'Cluster' ? (object as Cluster) : []));
  const walk = { ...given, clusters };
  return await Promise.all(
    found.map(async (one) => ({ ...one, outcomes: await outcomesOf(one, [one.file], walk) })),
  );
}

function declaredIn(all: readonly Walked[], files: Files): Omit<Declarations, 'used'> {
  const problems = new Map(files.problems);
  const outcomes = withoutRendered(all);
  const failures = outcomes.filter((one) => 'failed' in one);
  const failed = new Set([...problems.keys(), ...failures.map((one) => one.failed)]);
  const others = outcomes.flatMap((one) => ('other' in one ? [[nameOf(one.other), one.other] as const] : []));
  for (const { problem } of failures) if (problem !== undefined) problems.set(...problem);
  const releases = Map.groupBy(
    outcomes.filter((one) => 'declared' in one),
    ({ declared }) => storeKey(declared.release),
  )
    .entries()
    .flatMap(([key, alike]) =>
      alike.map(({ declared, file }) => [alike.length === 1 ? key : `${key} of ${file}`, declared] as const),
    );
  return { releases: new Map(releases), others: new Map(others), problems, failed };
}

export function nameOf(object: KubeObject): string {
  return `${object.kind} ${storeKey(object)}`;
}

/** Leaves out the objects of files that another object renders. Of two that render each other, one stays. */
function withoutRendered(all: readonly Walked[]): Outcome[] {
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
  creators: readonly string[],
  walk: Walk,
): Promise<Outcome[]> {
  const [name, key] = [nameOf(object), storeKey(object)];
  if (creators.includes(name) || creators.length > MAX_DEPTH) return [];
  const below = async (made: readonly Parameters<typeof outcomesOf>[0][]): Promise<Outcome[]> => {
    return (await Promise.all(made.map((one) => outcomesOf(one, [...creators, name], walk)))).flat();
  };
  if (object.kind === 'ReleaseSet') {
    try {
      const releases = await releasesOf(object as ReleaseSet, walk, walk);
      const own = await below(releases.map((one) => ({ object: one, file, set: object as ReleaseSet })));
      return [{ other: object }, ...own];
    } catch (error) {
      if (!(error instanceof ExpansionError)) throw error;
      return [{ other: object }, { failed: name, problem: [key, error.message] }];
    }
  }
  if (object.kind !== 'Release' && Object.hasOwn(RESOURCES, object.kind)) return [{ other: object }];
  const { problems } = await reviewSchema(object);
  if (problems.length > 0)
    return (await isPatch(file, walk))
      ? []
      : [{ failed: key, problem: [`${name} in ${file}`, problems.join('\n')] }];
  const release = object as Release;
  const own = { declared: { release, creators: [...creators, key], ...(set && { set }) }, file };
  const made = await madeBy(release, walk.side, walk);
  if (made instanceof Error) return [own, { failed: name }];
  const isPruned = policyOf(release).prunes;
  const reads = made.files.map((read) => ({ read, isPruned }));
  if (made.objects === undefined) return [own, ...reads];
  const children = made.objects.filter(({ apiVersion }) => apiVersion === API_VERSION);
  const theirs = await below(children.map((one) => ({ object: one, file: name })));
  return [own, ...reads, ...made.files.map((rendered) => ({ rendered })), ...theirs];
}

/** Whether a kustomization beside or above the file may patch with it. */
async function isPatch(file: string, { checkout, side }: Walk): Promise<boolean> {
  const { tree, has } = checkout[side];
  const near = ['..', '../..'].flatMap((up) => KUSTOMIZATION_NAMES.map((name) => posix.join(file, up, name)));
  return (await tree.readWithPointers(near.filter(has)))
    .map(({ content }) => manifestText(content))
    .some((text) => text.slice(`${text}patch`.indexOf('patch')).includes(posix.basename(file)));
}

function objectsIn({ path, content }: SourceFile, problems: Map<string, string>): Found[] {
  const text = manifestText(content);
  // The templates of a chart are no YAML.
  if (
    !text.includes(API_VERSION) ||
    path.endsWith('.tpl') ||
    (/(?:^|\/)templates\//.test(path) && text.includes('{{'))
  )
    return [];
  try {
    return objectsOfFile({ path, text }).map(({ object }) => ({ object, file: path }));
  } catch (error) {
    if (!(error instanceof RenderError)) throw error;
    problems.set(path, error.message);
    return [];
  }
}
