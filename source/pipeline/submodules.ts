import { hash } from 'node:crypto';
import { MAX_BASES } from '../../api/limits.ts';
import type { Content, Source } from '../../api/release.ts';
import { type Fetched, SourceError } from '../../engine/source/fetched.ts';
import type { SourceArchive, Submodule } from '../../engine/source/files.ts';
import { entryFor } from '../kustomize/unfetched.ts';
import { verifiedAsIn } from '../../engine/source/signed.ts';

/**
 * Adds the submodules that an entry of `content.remotes` permits, and theirs. One that cannot be fetched only fails a render that reads it.
 * @param fetch gets a name for the part, which is the same each time
 */
export async function withSubmodules(
  source: Fetched,
  { remotes = [] }: Content,
  fetch: (source: Source, part: string) => Promise<Fetched>,
): Promise<Fetched> {
  const archives: SourceArchive[] = [...source.archives];
  const outcomes: string[] = [];
  // The loop also reaches the archives that it adds.
  for (const [index, archive] of archives.entries()) {
    const left: Submodule[] = [];
    for (const submodule of archive.submodules ?? []) {
      const { url = '', commit } = submodule;
      const entry = entryFor({ kind: 'git', url }, remotes);
      if (entry === undefined || url.startsWith('http:')) {
        left.push(submodule);
        continue;
      }
      // Bitbucket writes the user who cloned into the URL. The login is that of the Secret.
      const git = {
        url: url.replace(/^https:\/\/[^/@]*@/, 'https://'),
        commit,
        ...(entry.secretRef && { secretRef: entry.secretRef }),
      };
      const folder = `${archive.folder}${submodule.path}/`;
      try {
        if (outcomes.length >= MAX_BASES) throw new SourceError(TOO_MANY);
        const fetched = await fetch(verifiedAsIn(entry, { git }), `submodule ${outcomes.length}`);
        archives.push(...fetched.archives.map((one) => ({ ...one, folder })));
        outcomes.push(folder);
      } catch (error) {
        if (!(error instanceof SourceError)) throw error;
        left.push({ ...submodule, failure: error.message });
        outcomes.push(error.message);
      }
    }
    if (archive.submodules !== undefined) archives[index] = { ...archive, submodules: left };
  }
  if (outcomes.length === 0) return source;
  return {
    ...source,
    archives,
    digest: hash('sha256', JSON.stringify([source.digest ?? source.revision, outcomes])),
  };
}

const TOO_MANY = `only ${MAX_BASES} submodules are fetched: permit only those that the Release needs in spec.content.remotes`;
