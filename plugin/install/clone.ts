// Checks that a clone has the files of this cluster (docs/operation/install.md, "A cluster that follows Git").
import type { Release, Source } from '../../api/release.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { Git } from '../../client/base/git.ts';
import { isSameRepository, parseGitUrl } from '../../engine/source/gitUrl.ts';
import { shellWord } from '../../api/text.ts';

type Followed = Pick<NonNullable<Source['git']>, 'url' | 'branch'>;

export interface Clone {
  /** The addresses of its remotes on servers. */
  remotes: string[];
  /** Undefined if no branch is checked out. */
  branch: string | undefined;
}

export async function readClone(env: NodeJS.ProcessEnv): Promise<Clone> {
  const git = new Git('.', env);
  const [remotes, branch] = await Promise.all([
    git.run(['remote', '--verbose']),
    git.find(['symbolic-ref', '--quiet', '--short', 'HEAD']),
  ]);
  const addresses = remotes.split('\n').flatMap((line) => line.split(/\s+/)[1] ?? []);
  return {
    remotes: addresses.filter((address) => (parseGitUrl(address)?.hostname ?? '') !== ''),
    branch: branch?.trim(),
  };
}

/** @throws CliProblem if the clone has remotes, and none is the repository. It names no remote, whose address may have a token. */
export function refuseOtherRepository({ remotes }: Clone, url: string): void {
  if (remotes.length > 0 && !remotes.some((remote) => isSameRepository(url, remote)))
    throw new CliProblem(
      `this clone is not one of ${url}, which the cluster follows, so nothing was changed`,
      {
        hints: [
          'check --context, or run the command in a clone of that repository',
          `in a fork or a mirror, add the repository: git remote add followed ${shellWord(url)}`,
        ],
      },
    );
}

/**
 * The name of the branch does not decide: a change may reach the followed branch through a pull request. Its root.yaml does, since a branch
 * of another cluster has that cluster's.
 * @throws CliProblem if the checked out files are those of another cluster
 */
export function refuseOtherBranch(clone: Clone, written: Release | undefined, followed: Followed): void {
  const { url, branch } = written?.spec.source.git ?? {
    url: followed.url,
    branch: followed.branch && clone.branch,
  };
  if (url === followed.url && branch === followed.branch) return;
  throw new CliProblem(`this checkout is not what the cluster follows, so nothing was changed`, {
    why: [
      `the cluster follows ${placeText(followed)}`,
      `the files here are for ${placeText({ url, ...(branch !== undefined && { branch }) })}`,
    ],
    hints: [
      'check --context',
      `check out ${placeText(followed)} and pull it, or a branch that starts from it`,
    ],
  });
}

function placeText({ url, branch }: Followed): string {
  return `${branch === undefined ? 'the default branch' : `the branch ${branch}`} of ${url}`;
}

/** A line if a push from the clone does not reach the cluster. */
export function mergeAdvice(clone: Clone, followed: string | undefined): string[] {
  const isFollowed = [undefined, 'HEAD', clone.branch, `refs/heads/${clone.branch ?? ''}`].includes(followed);
  return isFollowed
    ? []
    : [
        `The cluster follows the branch ${followed ?? ''}, which is not checked out. Merge the commit into it.`,
      ];
}
