// `--dependency-update` permits the repositories of the dependencies that a local chart lacks (docs/guides/from-helm.md, "Commands and flags").
import type { ReleaseSpec } from '../../api/release.ts';
import { addressOf, type Dependency } from '../../engine/chart/dependencies.ts';
import { remoteFor } from '../../engine/source/below.ts';
import type { SourceFile } from '../../engine/source/files.ts';

export async function missingIn(files: SourceFile[], path: string): Promise<Dependency[]> {
  return await (await import('../../source/chart/files.ts')).missingIn({ files, archives: [] }, path);
}

/** An entry of `content.remotes` that permits a dependency already stays as it is, with its login and its `verify`. */
export function withRepositories(spec: ReleaseSpec, missing: readonly Dependency[]): ReleaseSpec {
  const remotes = [...(spec.content?.remotes ?? [])];
  for (const dependency of missing) {
    const [address, url] = [addressOf(dependency), URL.parse(dependency.repository)];
    if (address !== undefined && url !== null && remoteFor(remotes, address) === undefined)
      remotes.push({ url: `${url.protocol}//${url.host}${url.pathname}` });
  }
  return remotes.length === 0 ? spec : { ...spec, content: { ...spec.content, remotes } };
}
