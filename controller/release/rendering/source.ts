import { hash } from 'node:crypto';
import { storeKey } from '../../../api/object.ts';
import type { Release } from '../../../api/release.ts';
import type { SyncRequest } from '../../../api/syncRequest.ts';
import type { Fetched, SourceError } from '../../../engine/source/fetched.ts';
import { type Fetcher, fetchWhole, type WholeSource } from '../../../source/pipeline/fetch.ts';
import { Halt } from '../../base/halt.ts';
import type { ReleaseRun } from '../../run/run.ts';
import { intervalMs } from '../outcome/result.ts';
import { fetchKeys } from '../../../source/sops/keys.ts';

/** What a Release is rendered from. */
export interface ReadSource {
  content: WholeSource;
  /** Why a newer revision cannot be fetched. */
  problem: SourceError | undefined;
}

/** Reads the sources; changes after this call reconcile the Release again. @throws SourceError, Halt */
export async function readSource(
  run: ReleaseRun,
  request: SyncRequest | undefined,
  onOwn: (own: Fetched) => void,
): Promise<ReadSource> {
  const { services, release, signal } = run;
  const { sources, remoteSources } = services;
  const key = storeKey(release);
  await sources.follow(key, release, signal);
  const { namespace = '' } = release.metadata;
  const reader = { release: key, namespace, maxAgeMs: intervalMs(release), request: request?.id };
  const parts = new Set<string>();
  let problem: SourceError | undefined;
  const fetcher: Fetcher = {
    ...stepsFor(run, release),
    download: async (remote, part, lacks) => {
      parts.add(part);
      const read = await remoteSources.read(remote, { ...reader, part, lacks }, signal);
      problem ??= read.problem;
      return read.content;
    },
  };
  const recorded = request?.rerender === true ? [] : (release.status?.chart?.dependencies ?? []);
  const content = await fetchWhole(release, fetcher, { recorded, onOwn });
  remoteSources.forget(key, parts);
  return { content, problem };
}

export interface Reading {
  /** How long a slow fetch is awaited. The next reconcile forgets it. */
  awaitedMs: number;
  /** As with a sync request, the servers are asked again for each new one. */
  request?: string;
}

/** Reads the sources of another Release once. @throws SourceError, Halt */
export async function readSourceOf(
  run: ReleaseRun,
  other: Release,
  { awaitedMs, request }: Reading,
): Promise<WholeSource> {
  const { services, release, signal } = run;
  const { namespace = '', name } = other.metadata;
  const reader = { release: storeKey(release), namespace, maxAgeMs: intervalMs(other), request };
  const until = performance.now() + awaitedMs;
  const download: Fetcher['download'] = async (remote, part, lacks) => {
    // Two revisions of one Release may be read at once, and a part follows only one source.
    const ofOther = `${part} of ${name} ${hash('sha256', remote.id)}`;
    try {
      return (await services.remoteSources.read(remote, { ...reader, part: ofOther, lacks }, signal)).content;
    } catch (error) {
      if (error instanceof Halt && performance.now() < until) return await download(remote, part, lacks);
      throw error;
    }
  };
  return await fetchWhole(other, { ...stepsFor(run, other), download }, { recorded: [] });
}

function stepsFor({ services, signal }: ReleaseRun, release: Release): Omit<Fetcher, 'download'> {
  const { renderer } = services;
  return {
    client: services.sourceReader,
    search: (step) => renderer.search(release, step, signal),
    typeIn: (source) => renderer.survey(release, source, { type: release.spec.content?.path ?? '.' }, signal),
    missingIn: (source) => renderer.missingIn(release, source, signal),
    missingBases: (source, bases) => renderer.missingBases(release, { source, bases }, signal),
    keys: () => fetchKeys(services.sourceReader, release),
  };
}
