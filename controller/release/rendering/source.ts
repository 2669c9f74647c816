// Fetches the source of a Release through the caches of the controller, with its remote bases and chart dependencies.
//
// Example: Git is down, but the controller has fetched the branch before. The result has that content, and the outage as `problem`. So the
// reconcile still corrects drift, and then reports the outage.
import { storeKey } from '../../../api/object.ts';
import type { Release } from '../../../api/release.ts';
import type { SyncRequest } from '../../../api/syncRequest.ts';
import { isUnpinned } from '../../../api/version.ts';
import { fetchChosen, HEAD_PARTS } from './chosen.ts';
import type { Choice } from '../../../engine/promotion/choose.ts';
import type { Fetched, SourceError } from '../../../engine/source/fetched.ts';
import type { Fetcher, WholeSource } from '../../../source/pipeline/fetch.ts';
import type { ReleaseRun } from '../../run/run.ts';
import { intervalMs } from '../outcome/result.ts';
import type { RemoteContent } from '../../../source/remote/remote.ts';
import { fetchKeys } from '../../../source/sops/keys.ts';
import { conditionOf } from '../../../engine/status/conditions.ts';
import { isNamedUnderWay } from '../../../engine/status/syncRequests.ts';
import { hasOwnRevisions } from '../../../engine/source/place.ts';

/** A new commit would end the request for an approved one halfway, so the source is not polled for this long while that is applied. */
const APPROVED_MS = 60 * 60_000;

/** What a Release is rendered from. */
export interface ReadSource {
  content: WholeSource;
  /** Why it is this revision; undefined if the source has no revisions of its own. */
  choice: Choice | undefined;
  /** Why a newer revision cannot be fetched. */
  problem: SourceError | undefined;
  /** `verify` has refused a newer revision. */
  isNewestRefused: boolean;
}

/**
 * Reads the sources; changes after this call reconcile the Release again.
 * @param options `fetches`: a request asks the servers again, since it may follow a push
 * @throws SourceError, ReconcileError
 */
export async function readSource(
  run: ReleaseRun,
  request: SyncRequest | undefined,
  { onOwn = () => undefined, fetches = true }: { onOwn?: (own: Fetched) => void; fetches?: boolean },
): Promise<ReadSource> {
  const { services, release, signal } = run;
  const { sources, remoteSources } = services;
  const key = storeKey(release);
  await sources.follow(key, release, signal);
  const { namespace = '' } = release.metadata;
  const maxAgeMs = Math.max(intervalMs(release), isNamedUnderWay(release) ? APPROVED_MS : 0);
  const reader = {
    release: key,
    namespace,
    maxAgeMs,
    request: fetches ? (request?.id ?? returnRequestOf(release)) : undefined,
  };
  const parts = new Set<string>();
  const downloaded = new Map<string, RemoteContent>();
  let headAgeMs = Infinity;
  let problem: SourceError | undefined;
  let refusal: SourceError | undefined;
  const fetcher: Fetcher = {
    ...stepsFor(run, release),
    // The head and the revision that is taken need the same login.
    ...(hasOwnRevisions(release.spec.source) && { client: services.sourceReader.readingOnce() }),
    download: async (remote, part, lacks) => {
      // A second look at the head could find another revision than the one that was chosen.
      const known = lacks === undefined ? downloaded.get(remote.id) : undefined;
      if (known !== undefined) return known;
      parts.add(part);
      const read = await remoteSources.read(remote, { ...reader, part, lacks }, signal);
      problem ??= read.problem;
      if (read.isSuperseded === true) refusal ??= read.problem;
      if (HEAD_PARTS.includes(part)) headAgeMs = Math.min(headAgeMs, read.ageMs);
      downloaded.set(remote.id, read.content);
      return read.content;
    },
  };
  const recorded = request?.rerender === true ? [] : (release.status?.chart?.dependencies ?? []);
  // A Flux source is watched, and so has no age.
  const askedAt = (): Date => new Date(services.now().getTime() - (headAgeMs === Infinity ? 0 : headAgeMs));
  const { content, choice } = await fetchChosen(run, request, { fetcher, askedAt, recorded, onOwn });
  remoteSources.forget(key, parts);
  return { content, choice, problem: refusal ?? problem, isNewestRefused: refusal !== undefined };
}

/** An unpin or a resume follows the push of a fix, or a preview. So it asks the servers again, as a sync request does. */
function returnRequestOf(release: Release): string | undefined {
  const isResumed = conditionOf(release.status?.conditions, 'Ready')?.reason === 'Suspended';
  return isUnpinned(release) || isResumed ? `return ${release.metadata.generation}` : undefined;
}

export function stepsFor({ services, signal }: ReleaseRun, release: Release): Omit<Fetcher, 'download'> {
  const { renderer } = services;
  const logins = services.loginsOf(release);
  return {
    client: services.sourceReader,
    ...logins,
    search: (step) => renderer.search(release, step, signal),
    typeIn: (source) => renderer.survey(release, source, { type: release.spec.content?.path ?? '.' }, signal),
    missingIn: (source) => renderer.missingIn(release, source, signal),
    missingBases: (source, bases) => renderer.missingBases(release, { source, bases }, signal),
    keys: () => fetchKeys(services.sourceReader, release, services.remoteSources.networks, logins.accountOf),
  };
}
