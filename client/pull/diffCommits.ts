import { rm } from 'node:fs/promises';
import { isDeepStrictEqual } from 'node:util';
import pLimit from 'p-limit';
import { storeKey } from '../../api/object.ts';
import { placeOf } from '../../engine/fleet/members/member.ts';
import { planWaves } from '../../engine/fleet/members/waves.ts';
import { EFFECTS } from './effects.ts';
import { safePath } from '../../engine/source/files.ts';
import { temporaryFolder } from '../../runtime/sandbox/temporary.ts';
import { fieldChanges } from '../compare/compare.ts';
import { changesBetween, type ObjectChange } from './changes.ts';
import { type CheckoutOptions, openCheckout, type Side } from './checkout.ts';
import { type Declarations, type Declared, declaredIn } from './declared.ts';
import { Logins } from './logins.ts';
import { asResult, gitFilesOf, type GitFiles, renderAlone, type Rendered } from './render.ts';
import type { Surroundings } from './surroundings.ts';

export interface ReleaseChange {
  /** `namespace/name` */
  release: string;
  action: 'added' | 'removed' | 'changed';
  /** The fields of its spec that differ, without their values. */
  settings: string[];
  notes: string[];
  /** Why HEAD cannot be rendered. */
  error?: string;
}

/** What a pull request changes (docs/guides/git-hosts.md, "The diff of a pull request"). */
export interface CommitsDiff {
  base: string;
  head: string;
  /** Number of Releases that were found, and of those that had to be rendered. */
  counts: { releases: number; rendered: number };
  releases: ReleaseChange[];
  /** The most drastic first. One that several Releases have is listed once. */
  changes: (ObjectChange & { releases: string[] })[];
  waves: { set: string; number: number; name: string; releases: string[] }[];
  /** Files and sets of HEAD that give no Releases. */
  problems: { where: string; error: string }[];
}

export type DiffRequest = Omit<CheckoutOptions, 'temporary'> &
  Pick<Surroundings, 'namespace' | 'given' | 'clustersIn'> & {
    onProgress: (done: number, all: number) => void;
  };

interface State extends Declared {
  files: GitFiles | Error;
}

type Pair = Record<Side, State | undefined> & { key: string };

const AT_ONCE = 4;

/** Renders only the Releases whose spec or files differ. @throws CliProblem */
export async function diffCommits(request: DiffRequest): Promise<CommitsDiff> {
  let root: Promise<string> | undefined;
  try {
    const checkout = await openCheckout({ ...request, temporary: () => (root ??= temporaryFolder()) });
    const around = { ...request, checkout, logins: new Logins(checkout.git, request.env) };
    const [base, head] = await Promise.all([declaredIn('base', around), declaredIn('head', around)]);
    // The Releases of a set or a parent that fails are not deleted.
    const keys = [...new Set([...head.releases.keys(), ...base.releases.keys()])].filter(
      (key) => base.releases.get(key)?.makers.some((maker) => head.failed.has(maker)) !== true,
    );
    const pairs = await Promise.all(keys.sort().map((key) => pairOf(key, { base, head }, around)));
    const affected = pairs.filter((pair) => pair !== undefined);
    let done = 0;
    const results = await pLimit(AT_ONCE).map(affected, (pair) =>
      compare(pair, around).finally(() => request.onProgress((done += 1), affected.length)),
    );
    const differing = results.filter(
      ({ change, objects }) =>
        objects.length + change.settings.length > 0 || change.action !== 'changed' || 'error' in change,
    );
    return {
      ...{
        base: checkout.base.id,
        head: checkout.head.id,
        counts: { releases: keys.length, rendered: affected.length },
      },
      releases: differing.map(({ change }) => change),
      changes: folded(differing),
      waves: wavesOf(affected.flatMap((pair) => (pair.base && pair.head) ?? [])),
      problems: [...head.problems].flatMap(([where, error]) =>
        base.problems.get(where) === error ? [] : { where, error },
      ),
    };
  } finally {
    if (root !== undefined) await rm(await root, { recursive: true, force: true });
  }
}

/** @returns undefined if the Release reads the same in both commits */
async function pairOf(
  key: string,
  sides: Record<Side, Declarations>,
  around: Surroundings,
): Promise<Pair | undefined> {
  const [was, would] = [sides.base.releases.get(key), sides.head.releases.get(key)];
  const isSame = isDeepStrictEqual(was?.release.spec, would?.release.spec);
  const { source, content } = would?.release.spec ?? {};
  if (isSame && ![source, content?.helm?.valuesSource].some((one) => around.checkout.follows(one)))
    return undefined;
  const stateOf = async (declared: Declared | undefined, side: Side): Promise<State | undefined> =>
    declared && { ...declared, files: await gitFilesOf(declared.release, side, around) };
  const [base, head] = await Promise.all([stateOf(was, 'base'), stateOf(would, 'head')]);
  if (!isSame || !isDeepStrictEqual(base?.files, head?.files)) return { key, base, head };
  // If it is not known what it reads, its own folder counts.
  const folder = `/${safePath(content?.path ?? '') ?? ''}/`.replace('//', '/');
  const isInDoubt =
    head?.files instanceof Error && around.checkout.changed.some((path) => `/${path}`.startsWith(folder));
  return isInDoubt ? { key, base, head } : undefined;
}

interface Compared {
  change: ReleaseChange;
  objects: ObjectChange[];
}

async function compare({ key, base, head }: Pair, around: Surroundings): Promise<Compared> {
  const isEdited = !isDeepStrictEqual(base?.release.spec, head?.release.spec);
  const render = async (state: State | undefined): Promise<Rendered | Error | undefined> => {
    if (state === undefined || state.files instanceof Error) return state?.files as Error | undefined;
    const problem = isEdited ? await problemOf(state.release) : undefined;
    return problem ?? (await renderAlone(state.release, state.files, around).catch(asResult));
  };
  const [before, after] = await Promise.all([render(base), render(head)]);
  const change: ReleaseChange = {
    release: key,
    action: base === undefined ? 'added' : head === undefined ? 'removed' : 'changed',
    settings:
      base && head ? fieldChanges(base.release.spec, head.release.spec, '/spec').map(({ path }) => path) : [],
    notes: [],
  };
  if (after instanceof Error) return { change: { ...change, error: after.message }, objects: [] };
  const objects = changesBetween(before instanceof Error ? undefined : before, after);
  const deletes = objects.some(({ effect }) => effect === 'delete');
  const notes = [
    ...(after?.notes ?? []),
    ...(before instanceof Error
      ? [`the base cannot be rendered, so its objects are not known: ${before.message}`]
      : []),
    ...(deletes && head !== undefined && head.release.spec.syncPolicy?.prune?.orphaned !== true
      ? ['without syncPolicy.prune.orphaned, removed objects stay on the cluster']
      : []),
  ];
  return { change: { ...change, notes }, objects };
}

async function problemOf(release: Declared['release']): Promise<Error | undefined> {
  const { reviewSchema } = await import('../../engine/admission/review.ts');
  const { problems } = await reviewSchema(release);
  return problems.length === 0 ? undefined : new Error(problems.join('\n'));
}

function folded(results: readonly Compared[]): CommitsDiff['changes'] {
  const all = results.flatMap(({ change, objects }) =>
    objects.map((one) => ({ ...one, releases: [change.release] })),
  );
  // The same object in another namespace, or on another cluster.
  const groups = Map.groupBy(all, ({ effect, object, fields }) =>
    JSON.stringify([effect, object.split(' in ')[0], effect === 'delete' ? [] : fields]),
  );
  return [...groups.values()]
    .flatMap((alike) =>
      alike.slice(0, 1).map((first) => ({ ...first, releases: alike.flatMap(({ releases }) => releases) })),
    )
    .sort((a, b) => EFFECTS.indexOf(a.effect) - EFFECTS.indexOf(b.effect));
}

function wavesOf(changed: readonly Declared[]): CommitsDiff['waves'] {
  return [...Map.groupBy(changed, ({ set }) => set)].flatMap(([set, members]) => {
    if (set?.spec.fleet === undefined) return [];
    const spec = { ...set.spec.fleet, members: { apiVersion: '', kind: '', selector: {} } };
    return planWaves(
      spec,
      members.map(({ release }) => placeOf(release, spec)),
      () => false,
    )
      .filter(({ accounts }) => accounts.length > 0)
      .map(({ number, name, accounts }) => ({
        ...{ set: storeKey(set), number, name },
        releases: accounts.flatMap((account) => account.members.map(({ key }) => key)),
      }));
  });
}
