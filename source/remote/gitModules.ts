import type { Submodule } from '../../engine/source/files.ts';

/** The arguments of git that list a `.gitmodules`, before its path. With `--blob`, git refuses a byte order mark. */
export const LIST_MODULES = ['config', '--list', '-z', '--no-includes', '--file'];

/** The submodules in the output of `git ls-tree -r -d -z`, without their URLs. */
export function submodulesIn(listing: string): Submodule[] {
  return listing.split('\0').flatMap((entry) => {
    const [, commit, path] = /^160000 commit ([\da-f]+)\t(.+)$/s.exec(entry) ?? [];
    return commit === undefined || path === undefined ? [] : [{ path, commit }];
  });
}

/**
 * Adds the URLs of `.gitmodules`.
 * @param config its content, as `git config --list -z` prints it
 * @param parent the URL of the repository, to which they may be relative
 */
export function withUrls(submodules: readonly Submodule[], config: string, parent: string): Submodule[] {
  const values = new Map(
    config.split('\0').map((entry) => {
      const [key = '', value = ''] = entry.split('\n');
      return [key, value];
    }),
  );
  const urls = new Map(
    [...values]
      .filter(([key]) => /^submodule\..+\.path$/.test(key))
      .map(([key, path]) => [path.replace(/\/$/, ''), values.get(key.replace(/path$/, 'url'))]),
  );
  return submodules.map((submodule) => {
    const url = urls.get(submodule.path);
    return url === undefined ? submodule : { ...submodule, url: absolute(url, parent) };
  });
}

function absolute(url: string, parent: string): string {
  if (!/^\.\.?\//.test(url)) return url;
  const [, server = '', path = ''] = /^([a-z]+:\/\/[^/]*\/|[^:]*:)(.*)$/s.exec(parent) ?? [];
  const parts = path.replace(/\/+$/, '').split('/');
  for (const part of url.split('/'))
    if (part === '..') parts.pop();
    else if (part !== '.') parts.push(part);
  return server + parts.join('/');
}
