import { expect, test } from 'vitest';
import { rootRelease } from '../../../../engine/installation/root.ts';
import { mergeAdvice, refuseOtherBranch, refuseOtherRepository } from '../../../../plugin/install/clone.ts';

const url = 'https://git.example/team/platform.git';
const on = (branch?: string, ...remotes: string[]) => ({ branch, remotes });
const root = (git: { url?: string; branch?: string }) =>
  rootRelease('convoy-system', { url, ...git }, 'cluster');

test.each([
  ['no remote', []],
  ['the same address', [url]],
  ['ssh', ['git@git.example:team/platform']],
  ['a fork beside it', ['https://git.example/me/platform.git', url]],
])('a clone with %s is one of the repository', (_, remotes) => {
  expect(() => refuseOtherRepository(on('main', ...remotes), url)).not.toThrow();
});

test('a clone of another repository is refused, without its address', () => {
  const refuse = () => refuseOtherRepository(on('main', 'https://token@git.example/team/other.git'), url);
  expect(refuse).toThrow(
    `this clone is not one of ${url}, which the cluster follows, so nothing was changed`,
  );
});

test.each([
  ['the branch of another cluster', on('main'), root({ branch: 'main' }), 'staging'],
  ['the default branch of another cluster', on('main'), root({}), 'staging'],
  ['a branch, if the cluster follows the default', on('staging'), root({ branch: 'staging' }), undefined],
  ['a copy in another repository', on('main'), root({ url: 'https://git.example/other.git' }), undefined],
  ['another branch without root.yaml', on('main'), undefined, 'staging'],
])('%s is refused', (_, clone, written, branch) => {
  expect(() => refuseOtherBranch(clone, written, { url, ...(branch && { branch }) })).toThrow(
    'is not what the cluster follows',
  );
});

test.each([['upgrade-convoy'], [undefined]])(
  'the branch %s of a pull request is taken, with advice',
  (branch) => {
    refuseOtherBranch(on(branch), root({ branch: 'staging' }), { url, branch: 'staging' });
    expect(mergeAdvice(on(branch), 'staging')).toEqual([
      expect.stringContaining('follows the branch staging'),
    ]);
    expect(mergeAdvice(on('staging'), 'staging')).toEqual([]);
  },
);
