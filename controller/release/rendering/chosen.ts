// Fetches the revision that a Release takes. For a stage of a promotion, that may be older than the head of its source.
//
// Example: the branch is at commit 4, and staging is checking commit 3. The controller fetches the head, and renders it once to see whether
// it is a revert. It is not, so the controller fetches commit 3 by its id, and the reconcile goes on with that.
import { storeKey } from '../../../api/object.ts';
import type { ChartDependency, Release } from '../../../api/release.ts';
import type { SyncRequest } from '../../../api/syncRequest.ts';
import { readEarlierStages } from './earlierStages.ts';
import { stopped } from '../outcome/statusPatch.ts';
import { renderSource } from './render.ts';
import type { ReleaseRun } from '../../run/run.ts';
import { type Choice, choose, mayStayBehind } from '../../../engine/promotion/choose.ts';
import { headRevisionOf, releaseAt, type SeenRevision, sourcesIn } from '../../../engine/promotion/seen.ts';
import { revertedBy } from '../../../engine/promotion/withdrawals.ts';
import { asType } from '../../../engine/source/contentType.ts';
import { type Fetched, SourceError } from '../../../engine/source/fetched.ts';
import { hasOwnRevisions } from '../../../engine/source/place.ts';
import { digestIn, partsOf, withValuesRevision } from '../../../engine/source/revisions.ts';
import { fetchAlone, type Fetcher, fetchWhole, type WholeSource } from '../../../source/pipeline/fetch.ts';
import { defined } from '../../../engine/objects/value.ts';
import { isHalfway } from '../../../engine/promotion/finishing.ts';

/** The parts by which `fetchWhole` reads `spec.source` and `helm.valuesSource`. */
export const HEAD_PARTS: readonly string[] = ['source', 'values'];

export interface Fetching {
  fetcher: Fetcher;
  /** When the servers were asked for the heads that have been fetched. */
  askedAt: () => Date;
  /** The versions that the ranges of chart dependencies have led to before. */
  recorded: readonly ChartDependency[];
  onOwn: (own: Fetched) => void;
}

/** @throws SourceError, ReconcileError */
export async function fetchChosen(
  run: ReleaseRun,
  request: SyncRequest | undefined,
  fetching: Fetching,
): Promise<{ content: WholeSource; choice: Choice | undefined }> {
  const { services, release } = run;
  const { fetcher, askedAt } = fetching;
  if (!hasOwnRevisions(release.spec.source))
    return { content: await fetchWhole(release, fetcher, fetching), choice: undefined };

  const around = {
    stages: await readEarlierStages(run, request),
    hasLaterStage: services.stages.hasLaterStage(release),
    hasWindows:
      isHalfway(release) && (await services.policies.windowsOf(release, services.now, run.signal)) !== 'None',
    request,
  };
  if (!mayStayBehind(release, around)) {
    const content = await fetchWhole(release, fetcher, fetching);
    return {
      content,
      choice: choose(release, { ...around, head: headRevisionOf(release, content.revision, askedAt()) }),
    };
  }

  const heads = await fetchHeads(release, fetcher);
  const head = headRevisionOf(
    release,
    heads.map(({ revision }) => revision).reduce(withValuesRevision),
    askedAt(),
  );
  let choice = choose(release, { ...around, head });
  if (choice.contender !== undefined && (await isRevert(run, choice.contender, head, fetching)))
    choice = choose(release, { ...around, head, isReverted: true });

  const content = await fetchAt(release, { wanted: choice.taken, head, purpose: 'taken' }, fetching);
  const commitNotes = [content, ...heads].flatMap((one) => one.commitNotes ?? []);
  return { content: { ...content, commitNotes }, choice };
}

/** Only the sources themselves: what a broken head needs from elsewhere must not hold up an older revision. */
async function fetchHeads(release: Release, fetcher: Fetcher): Promise<Fetched[]> {
  return await Promise.all(
    sourcesIn(release.spec).map((source, index) =>
      fetchAlone(release, source, fetcher, HEAD_PARTS[index] ?? ''),
    ),
  );
}

/** A revision that cannot be fetched or rendered is no revert. Its error is reported when the Release takes it. */
async function isRevert(
  run: ReleaseRun,
  wanted: SeenRevision,
  head: SeenRevision,
  fetching: Fetching,
): Promise<boolean> {
  const { services, release, signal } = run;
  const findOut = async (): Promise<boolean> => {
    const content = await fetchAt(
      release,
      { wanted, head, purpose: 'next' },
      { ...fetching, onOwn: () => undefined },
    );
    const typed = { ...run, release: asType(release, content.type) };
    const { rendered } = await renderSource(typed, content, undefined, { isKept: false });
    return (
      revertedBy(release, defined({ renderRef: rendered.renderRef, chartInput: rendered.chart?.input }))
        .length > 0
    );
  };
  return await services.stages.isRevert(release, wanted.revision, findOut).catch((error: unknown) => {
    const { stop } = stopped(error, signal);
    services.log.debug(
      { release: storeKey(release), reason: stop.reason },
      'the waiting revision gives no render',
    );
    return false;
  });
}

/** @param purpose keeps the fetches of different revisions apart in the cache */
async function fetchAt(
  release: Release,
  {
    wanted: { revision },
    head,
    purpose,
  }: { wanted: SeenRevision; head: SeenRevision; purpose: 'taken' | 'next' },
  { fetcher, recorded, onOwn }: Fetching,
): Promise<WholeSource> {
  const apart: Fetcher = {
    ...fetcher,
    download: (remote, part, lacks) => fetcher.download(remote, `${purpose} ${part}`, lacks),
  };
  const whole = await fetchWhole(releaseAt(release, revision, head.revision), apart, {
    recorded,
    onOwn: (own) => onOwn(withNames(own, revision)),
  });
  const content = {
    ...withNames(whole, revision),
    own: withNames(whole.own, revision),
    ...(whole.values && { values: withNames(whole.values as Fetched, revision) }),
  };
  // The version of a chart can be published again.
  if (content.own.revision !== partsOf(revision)[0])
    throw new SourceError(
      `the source no longer has ${revision}, but ${content.own.revision}: publish a new version`,
      { retryable: true },
    );
  return content;
}

/** A fetch by a commit or a digest lacks the branch or tag in its revision, by which users and other Releases know it. */
function withNames<Content extends Fetched>(content: Content, revision: string): Content {
  const named = (part: string): string =>
    partsOf(revision).find((one) => digestIn(one) === digestIn(part)) ?? part;
  const commitNotes = content.commitNotes?.map((note) => ({ ...note, revision: named(note.revision) }));
  return {
    ...content,
    revision: partsOf(content.revision).map(named).reduce(withValuesRevision),
    ...(commitNotes && { commitNotes }),
  };
}
