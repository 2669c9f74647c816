import { MAX_BASES } from '../../api/limits.ts';
import type { Content, Source } from '../../api/release.ts';
import { type Fetched, type FetchedBase, SourceError } from '../../engine/source/fetched.ts';
import { baseText, chartAt, type RemoteBase } from '../../engine/source/remoteBase.ts';
import { entryFor } from '../kustomize/unfetched.ts';
import { EXACT_VERSION } from '../../engine/source/place.ts';
import { verifiedAsIn } from '../../engine/source/signed.ts';

/** Bases that name further bases. */
const MAX_DEPTH = 8;

export interface BaseFetcher {
  /** @param index of the base, which is the same each time */
  fetch: (source: Source, base: RemoteBase, index: number) => Promise<Fetched>;
  /** The bases that are named, with these fetched. */
  missingWith: (bases: readonly FetchedBase[]) => Promise<RemoteBase[]>;
}

/**
 * Fetches the remote bases of a kustomization, and theirs. Those that no entry of `content.remotes` permits are reported when it is built.
 * @throws SourceError
 */
export async function fetchBases(
  { remotes }: Content,
  { fetch, missingWith }: BaseFetcher,
): Promise<FetchedBase[]> {
  const bases: FetchedBase[] = [];
  if (remotes === undefined) return bases;
  for (let depth = 0; ; depth++) {
    const permitted = (await missingWith(bases)).flatMap((base) => {
      const entry = entryFor(base, remotes);
      return entry === undefined ? [] : [{ base, entry }];
    });
    const [first] = permitted;
    if (first === undefined) return bases;
    if (depth === MAX_DEPTH || bases.length + permitted.length > MAX_BASES)
      throw new SourceError(
        `remote base ${baseText(first.base)}: a kustomization can have ${MAX_BASES} remote bases, at most ${MAX_DEPTH} within each other: add copies of some to the source`,
      );
    for (const { base, entry } of permitted)
      bases.push({
        ...(await fetch(verifiedAsIn(entry, sourceFor(base, entry)), base, bases.length)),
        base,
      });
  }
}

function sourceFor(
  base: RemoteBase,
  { secretRef, identity }: NonNullable<Content['remotes']>[number],
): Source {
  const { kind, url, ref } = base;
  const common = { url, ...(secretRef && { secretRef }) };
  if (kind === 'http') return { http: common };
  if (kind === 'chart') {
    const version = ref ?? '*';
    return {
      chart: {
        ...common,
        ...(identity && { identity }),
        ...chartAt(base),
        ...(EXACT_VERSION.test(version) ? { version } : { semver: version }),
      },
    };
  }
  if (ref === undefined) return { git: common };
  return {
    git: { ...common, ...(/^(?:[\da-f]{40}|[\da-f]{64})$/.test(ref) ? { commit: ref } : { branch: ref }) },
  };
}
