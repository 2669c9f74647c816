import { rm } from 'node:fs/promises';
import { isDeepStrictEqual } from 'node:util';
import pLimit from 'p-limit';
import { storeKey } from '../../api/object.ts';
import { firstLines } from '../../api/text.ts';
import { safePath } from '../../engine/source/files.ts';
import { temporaryFolder } from '../../runtime/sandbox/temporary.ts';
import { Secrecy } from '../compare/secrecy.ts';
import { wavesOfSet } from '../sets/waves.ts';
import { changesBetween, dataOfSecrets, type ObjectChange, secretsOf } from './changes.ts';
import { type Checkout, type CheckoutOptions, openCheckout, type Side } from './checkout.ts';
import {
  type Compared,
  compareRelease,
  type DeclarationChange,
  declarationChange,
  type Pair,
  type ReleaseChange,
  type State,
} from './compareRelease.ts';
import { type Declarations, type Declared, declarationsOf } from './declared.ts';
import { EFFECTS } from './effects.ts';
import { Logins } from './logins.ts';
import type { PullContext } from './context.ts';
import { gitFilesOf } from './gitFiles.ts';

/** What a pull request changes (docs/guides/git-hosts.md, "The diff of a pull request"). */
export interface CommitsDiff {
  base: string;
  head: string;
  /** Number of Releases that were found, and of those that had to be rendered. */
  counts: { releases: number; rendered: number };
  releases: ReleaseChange[];
  /** Sets, Fleets, Clusters and rules whose declarations differ. */
  others: (DeclarationChange & { object: string })[];
  /** The most drastic first. One that several Releases have is listed once. */
  changes: (ObjectChange & { releases: string[] })[];
  waves: { set: string; number: number; name: string; releases: string[] }[];
  /** Files, sets and specs that HEAD has broken. */
  problems: { where: string; error: string }[];
  /** Why there may be changes in what is not listed. */
  doubts: { where: string; note: string }[];
}

export type DiffRequest = Omit<CheckoutOptions, 'temporary'> &
  Pick<PullContext, 'namespace' | 'given' | 'clustersIn'> & {
    onProgress: (done: number, all: number) => void;
  };

type Sides = Record<Side, Declarations>;

const AT_ONCE = 4;
const NAMED = 10;

/** Renders only the Releases whose spec or files differ. @throws CliProblem */
export async function diffCommits(request: DiffRequest): Promise<CommitsDiff> {
  let root: Promise<string> | undefined;
  try {
    const checkout = await openCheckout({ ...request, temporary: () => (root ??= temporaryFolder()) });
    const around = { ...request, checkout, logins: new Logins(checkout.git, request.env) };
    const { base, head } = await declarationsOf(around);
    // The Releases of a file, a set or a parent that fails are not deleted.
    const keys = [...new Set([...head.releases.keys(), ...base.releases.keys()])].filter(
      (key) => base.releases.get(key)?.creators.some((creator) => head.failed.has(creator)) !== true,
    );
    const pairs = await Promise.all(keys.sort().map((key) => pairOf(key, { base, head }, around)));
    const affected = pairs.filter((pair) => pair !== undefined);
    let done = 0;
    const compared = await pLimit(AT_ONCE).map(affected, (pair) =>
      compareRelease(pair, head, around).finally(() => request.onProgress((done += 1), affected.length)),
    );
    const { doubts, ...objects } = ofRenders(compared);
    const declarations = ofDeclarations({ base, head }, checkout);
    return {
      base: checkout.base.id,
      head: checkout.head.id,
      counts: { releases: keys.length, rendered: affected.length },
      ...objects,
      ...declarations,
      doubts: [...declarations.doubts, ...doubts],
      waves: wavesOf(affected.flatMap((pair) => (pair.base && pair.head) ?? [])),
    };
  } finally {
    if (root !== undefined) await rm(await root, { recursive: true, force: true });
  }
}

/** @returns undefined if the Release is and reads the same in both commits */
async function pairOf(key: string, sides: Sides, around: PullContext): Promise<Pair | undefined> {
  const [was, would] = [sides.base.releases.get(key), sides.head.releases.get(key)];
  const isSame = !differs(declarationChange(was?.release, would?.release));
  const { source, content } = would?.release.spec ?? {};
  if (isSame && ![source, content?.helm?.valuesSource].some((one) => around.checkout.follows(one)))
    return undefined;
  const stateOf = async (declared: Declared | undefined, side: Side): Promise<State | undefined> =>
    declared && { ...declared, files: await gitFilesOf(declared.release, side, around) };
  const [base, head] = await Promise.all([stateOf(was, 'base'), stateOf(would, 'head')]);
  if (!isSame || !isDeepStrictEqual(base?.files, head?.files)) return { key, base, head };
  // If it is not known what it reads, its own folder counts.
  const folder = `/${safePath(content?.path ?? '') ?? ''}/`.replace('//', '/');
  const isUnverified =
    head?.files instanceof Error && around.checkout.changed.some((path) => `/${path}`.startsWith(folder));
  return isUnverified ? { key, base, head } : undefined;
}

function differs({ action, settings }: DeclarationChange): boolean {
  return action !== 'changed' || settings.length > 0;
}

function ofDeclarations(
  { base, head }: Sides,
  checkout: Checkout,
): Pick<CommitsDiff, 'others' | 'problems' | 'doubts'> {
  const problems = Array.from(head.problems, ([where, error]) => ({ where, error }));
  const isOld = ({ where, error }: (typeof problems)[number]): boolean => base.problems.get(where) === error;
  const sources = Array.from(head.releases.values(), ({ release }) => release.spec.source);
  const isFollowed = sources.some(checkout.follows) || !sources.some(({ git }) => git !== undefined);
  const names = [...new Set([...head.others.keys(), ...(problems.every(isOld) ? base.others.keys() : [])])];
  const unused = checkout.changed.filter(
    (path) => checkout.mentioning.head.has(path) && !head.used.has(path) && !head.problems.has(path),
  );
  return {
    others: names
      .map((object) => ({ object, ...declarationChange(base.others.get(object), head.others.get(object)) }))
      .filter(differs),
    problems: problems.filter((one) => !isOld(one)),
    doubts: [
      ...problems.filter(isOld).map(({ where, error }) => ({
        where,
        note: `not compared, since the base has the same fault: ${error}`,
      })),
      ...unused.map((where) => ({
        where,
        note: 'not compared, since no Release renders this patch or template: name the Release that does with -f',
      })),
      ...(isFollowed
        ? []
        : [
            {
              where: 'all Releases',
              note: `none follows ${checkout.branch ?? 'a branch'} of this repository: check --base and --repo`,
            },
          ]),
    ],
  };
}

function ofRenders(compared: readonly Compared[]): Pick<CommitsDiff, 'releases' | 'changes' | 'doubts'> {
  // A parent has the values of the Secrets of its Releases.
  const listed = compared.flatMap(({ before, after }) => secretsOf(before, after));
  const secrecy = new Secrecy({ secrets: [], listed, blind: undefined });
  const all = compared.flatMap(({ before, after }) => [before, after].flatMap(dataOfSecrets));
  const inReleases = new Secrecy({
    secrets: [],
    listed: [...listed, ...all.map(([, value]) => value)],
    blind: undefined,
  });
  // YAML reads a password that begins with a star as the name of an anchor.
  const say = (text: string): string => secrecy.say(text.replaceAll(/(?<=unknown anchor) '[^']*'/g, ''));
  const results = compared.map(({ change: { error, notes, ...change }, before, after }) => ({
    change: { ...change, notes: notes.map(say), ...(error !== undefined && { error: say(error) }) },
    objects: changesBetween(before, after, ({ kind }) =>
      kind === 'Release' || kind === 'ReleaseSet' ? inReleases : secrecy,
    ),
  }));
  const isListed = ({ change, objects }: (typeof results)[number]): boolean =>
    objects.length > 0 ||
    differs(change) ||
    (change.error ?? change.encrypted ?? change.isUnknown) !== undefined;
  return {
    releases: results.filter(isListed).map(({ change }) => change),
    changes: folded(
      results.flatMap(({ change, objects }) =>
        objects.map((one) => ({ ...one, releases: [change.release] })),
      ),
    ),
    doubts: results
      .filter((one) => !isListed(one))
      .flatMap(({ change }) => change.notes.map((note) => ({ where: change.release, note }))),
  };
}

function folded(all: CommitsDiff['changes']): CommitsDiff['changes'] {
  // The same object in another namespace, or on another cluster.
  const groups = Map.groupBy(all, ({ effect, object, fields }) =>
    JSON.stringify([effect, object.split(' in ')[0], effect === 'delete' ? [] : fields]),
  );
  return [...groups.values()]
    .flatMap((alike) => {
      const namespaces = [...new Set(alike.flatMap(({ object }) => object.split(' in ').slice(1)))];
      return alike.slice(0, 1).map((first) => ({
        ...first,
        object: first.object.replace(/(?<= in ).*/, () => firstLines(namespaces, NAMED).join(', ')),
        releases: alike.flatMap(({ releases }) => releases),
      }));
    })
    .sort((a, b) => EFFECTS.indexOf(a.effect) - EFFECTS.indexOf(b.effect));
}

function wavesOf(changed: readonly Declared[]): CommitsDiff['waves'] {
  return [...Map.groupBy(changed, ({ set }) => set)].flatMap(([set, members]) => {
    const releases = members.map(({ release }) => release);
    return set === undefined
      ? []
      : wavesOfSet(set, releases, storeKey).map((wave) => ({ set: storeKey(set), ...wave }));
  });
}
