import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { API_VERSION } from '../../api/group.ts';
import type { Source } from '../../api/release.ts';
import { manifestText } from '../../engine/source/encoding.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { isSameRepository, parseGitUrl } from '../../engine/source/gitUrl.ts';
import { repositoryPath } from '../../engine/source/pushes.ts';
import { CliProblem } from '../base/problem.ts';
import { type Commit, commitOf } from './commit.ts';
import { Git } from '../base/git.ts';

export type Side = 'base' | 'head';

/** The beginning of the API group, also in UTF-16. */
const MENTION = 'core.convoy'.replaceAll(/./g, '[$&][^ -~]?');
const MANIFEST = /\.(?:ya?ml|json|tpl)$/;

export interface CheckoutOptions {
  folder: string;
  env: NodeJS.ProcessEnv;
  /** What the pull request is to be merged into. */
  base: string;
  /** The address by which Releases name the repository, if it is not that of a remote. */
  url: string | undefined;
  /** For other repositories. The caller removes it. */
  temporary: () => Promise<string>;
}

/** The two commits of a pull request, and the commits that its Releases name. Nothing is written to the checkout. */
export interface Checkout extends Record<Side, Commit> {
  git: Git;
  /** The paths of the files in which the two commits differ. */
  changed: readonly string[];
  /** The manifests and templates that may have objects of Convoy. */
  mentioning: Record<Side, ReadonlySet<string>>;
  /** The branch that the pull request changes, if the base names one. */
  branch: string | undefined;
  /** Whether the source is the branch that the pull request changes. */
  follows: (source: Source | undefined) => boolean;
  /** @returns undefined if the source is no Git repository, or has a range. @throws SourceError */
  commitFor: (source: Source | undefined, side: Side) => Promise<Commit | undefined>;
}

/** The base is where HEAD has left `base`, so that later commits of others are no difference. @throws CliProblem */
export async function openCheckout(options: CheckoutOptions): Promise<Checkout> {
  const { folder, env, base: ref, url } = options;
  const git = new Git(folder, env);
  const [ids, remotes, name] = await Promise.all([
    idsOf(git, ref),
    git.find(['config', '--get-regexp', String.raw`^remote\..*\.url$`]),
    git.run(['rev-parse', '--symbolic-full-name', '--verify', '--quiet', '--end-of-options', ref]),
  ]).catch((cause: unknown) => {
    if (!(cause instanceof SourceError)) throw cause;
    throw new CliProblem(`HEAD cannot be compared with ${ref}`, {
      why: [cause.message],
      hints: [
        'run the command in a checkout that has both, with their history: git fetch --unshallow origin',
      ],
      cause,
    });
  });
  const [base, head, files] = await Promise.all([
    commitOf(git, ids.base),
    commitOf(git, ids.head),
    filesOf(git, ids),
  ]);
  const urls =
    url === undefined
      ? (remotes ?? '')
          .trim()
          .split('\n')
          .map((line) => line.slice(line.indexOf(' ') + 1))
      : [url];
  const paths = urls.flatMap((one) => repositoryPath(parseGitUrl(one)?.pathname ?? '') ?? []);
  if (paths.length === 0)
    throw new CliProblem('it is not known by which address Releases name this repository', {
      hints: ['add --repo URL'],
    });
  const merged = /^refs\/(?:heads|remotes\/[^/]+)\/(?!HEAD$)(.+)$/.exec(name.trim())?.[1];
  const others = new Map<string, Promise<Commit>>();
  const isOwn = (address: string): boolean => urls.some((remote) => isSameRepository(address, remote));
  const follows: Checkout['follows'] = ({ git: named } = {}) =>
    named !== undefined &&
    isOwn(named.url) &&
    (named.commit ?? named.tag ?? named.semver) === undefined &&
    (merged === undefined || refsOf(named).some((one) => one === 'HEAD' || one === `refs/heads/${merged}`));
  const commitFor: Checkout['commitFor'] = async (source, side) => {
    if (source?.git === undefined || source.git.semver !== undefined) return undefined;
    if (follows(source)) return { base, head }[side];
    const [address, wanted] = [source.git.url, refsOf(source.git)];
    const key = `${address} ${wanted.join(' ')}`;
    return await others.getOrInsertComputed(key, () =>
      fetched({ address, wanted }, isOwn(address) ? git : undefined, options),
    );
  };
  const mentioning = await mentioningIn({ base, head }, files);
  return { git, base, head, changed: files.changed, branch: merged, mentioning, follows, commitFor };
}

/** What a source may mean, in the order in which the controller looks (source/remote/git.ts). */
function refsOf({ branch = 'HEAD', tag, commit }: NonNullable<Source['git']>): string[] {
  if (commit !== undefined) return [commit];
  if (tag !== undefined) return [`refs/tags/${tag}`];
  if (branch === 'HEAD' || branch.startsWith('refs/')) return [branch];
  return [`refs/heads/${branch}`, `refs/tags/${branch}`, ...(branch.includes('/') ? [`refs/${branch}`] : [])];
}

/** Only HEAD is searched, and of the base what differs. */
async function mentioningIn(
  { base, head }: Record<Side, Commit>,
  { found, changed }: Record<'found' | 'changed', readonly string[]>,
): Promise<Checkout['mentioning']> {
  const differing = new Set(changed.filter((path) => MANIFEST.test(path)));
  const among = async (commit: Commit): Promise<Set<string>> => {
    const files = await commit.tree.readWithPointers([...differing].filter((path) => commit.has(path)));
    return new Set(
      [
        ...found.filter((path) => !differing.has(path) && commit.has(path)),
        ...files.filter(({ content }) => manifestText(content).includes(API_VERSION)).map(({ path }) => path),
      ].sort(),
    );
  };
  const [before, after] = await Promise.all([among(base), among(head)]);
  return { base: before, head: after };
}

async function filesOf(
  git: Git,
  { base, head }: Record<Side, string>,
): Promise<Record<'found' | 'changed', string[]>> {
  const patterns = ['*.yaml', '*.yml', '*.json', '*.tpl'].map((pattern) => `:(top)${pattern}`);
  const search = (...how: string[]): Promise<string | undefined> =>
    git.find(['grep', '--full-name', '-lz', ...how, head, '--', ...patterns]);
  const [changed = [], found = []] = (
    await Promise.all([
      git.run(['diff-tree', '-r', '-z', '--name-only', base, head]),
      // Not each git is built with the first syntax, which is the faster one.
      search('-P', MENTION).catch(() => search('-E', MENTION)),
    ])
  ).map((text = '') => text.split('\0').slice(0, -1));
  return { changed, found: found.map((line) => line.slice(head.length + 1)) };
}

async function idsOf(git: Git, ref: string): Promise<Record<Side, string>> {
  const [base, head] = await Promise.all([
    git.find(['merge-base', '--end-of-options', ref, 'HEAD']),
    git.run(['rev-parse', 'HEAD']),
  ]);
  if (base === undefined) throw new SourceError('they have no commit in common');
  return { base: base.trim(), head: head.trim() };
}

/** @param own the checkout, if it may have the commit */
async function fetched(
  { address, wanted }: { address: string; wanted: readonly string[] },
  own: Git | undefined,
  { env, temporary }: CheckoutOptions,
): Promise<Commit> {
  for (const ref of wanted) {
    // The HEAD of the checkout is the pull request, not the default branch.
    const name = `${ref.replace(/^(?:refs\/heads\/|(?=HEAD$))/, 'refs/remotes/origin/')}^{commit}`;
    const local = await own?.find(['rev-parse', '--verify', '--quiet', '--end-of-options', name]);
    if (own !== undefined && local !== undefined) return await commitOf(own, local.trim());
  }
  const git = new Git(await mkdtemp(join(await temporary(), 'git-')), env);
  await git.run(['init', '--quiet', '--bare', '.']);
  const listed = wanted.length > 1 ? await git.run(['ls-remote', '--', address, ...wanted]) : '';
  const [first = 'HEAD'] = wanted;
  const ref = wanted.find((one) => listed.includes(`\t${one}\n`)) ?? first;
  await git.run(['fetch', '--quiet', '--depth=1', '--no-tags', '--', address, ref]);
  return await commitOf(git, (await git.run(['rev-parse', 'FETCH_HEAD^{commit}'])).trim());
}
