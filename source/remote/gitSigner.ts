// Reads the commit or the tag that `verify.object` asks for, and finds its signer.
import { verifyCommit, verifyTag } from '../verify/git.ts';
import { firstSigner, type Trust, type SignatureVerdict } from '../verify/trust.ts';

/** Tags of one commit. */
const MAX_TAGS = 8;

interface Fetch {
  url: string;
  /** What was fetched. Its object is FETCH_HEAD. */
  ref: string;
  commit: string;
  git: (...args: string[]) => Promise<Buffer>;
  signal: AbortSignal;
}

/** @throws Untrusted */
export async function findGitSigner(fetch: Fetch, trust: Trust): Promise<string> {
  const { url, commit } = fetch;
  const { object = 'Commit' } = trust;
  const name = `commit ${commit.slice(0, 12)} of ${url}`;
  const ofCommit = object === 'Tag' ? '' : await firstSigner(name, judgeCommit(fetch, trust));
  return object === 'Commit' ? ofCommit : await firstSigner(`the tag of ${name}`, judgeTags(fetch, trust));
}

async function* judgeCommit(
  { ref, commit, git, signal }: Fetch,
  trust: Trust,
): AsyncGenerator<SignatureVerdict> {
  yield await verifyCommit(await git('cat-file', 'commit', commit), trust, signal);
  if (trust.object === 'TagAndCommit' || !ref.startsWith('refs/tags/')) return;
  // For a lightweight tag, this is the commit.
  const tag = (await git('cat-file', '-p', 'FETCH_HEAD')).toString();
  if (tag.startsWith('object ') && /^-----BEGIN \w+ SIGNATURE-----$/m.test(tag)) yield { flaw: 'onlyTag' };
}

/** If the source names no tag, any tag of the commit counts. A set pins its Releases to commits. */
async function* judgeTags(fetch: Fetch, trust: Trust): AsyncGenerator<SignatureVerdict> {
  const { url, ref, commit, git } = fetch;
  if (ref.startsWith('refs/tags/')) {
    yield await judgeFetchedTag(fetch, trust);
    return;
  }
  const listed = (await git('ls-remote', '--tags', '--', url)).toString();
  const tags = [...listed.matchAll(/^(\w+)\t(refs\/tags\/[^\s:*]+)\^\{\}$/gm)].filter(
    ([, id]) => id === commit,
  );
  if (tags.length === 0) yield { flaw: 'missing', detail: 'no annotated tag points to the commit' };
  for (const [, , tag = ''] of tags.slice(-MAX_TAGS).reverse()) {
    await git('fetch', '--quiet', '--no-tags', '--', url, tag);
    yield await judgeFetchedTag({ ...fetch, ref: tag }, trust);
  }
}

async function judgeFetchedTag({ ref, commit, git, signal }: Fetch, trust: Trust): Promise<SignatureVerdict> {
  const name = ref.slice('refs/tags/'.length);
  if ((await git('cat-file', '-t', 'FETCH_HEAD')).toString() !== 'tag\n')
    return { flaw: 'missing', detail: `${name} is a lightweight tag` };
  return await verifyTag(await git('cat-file', 'tag', 'FETCH_HEAD'), { name, commit }, trust, signal);
}
