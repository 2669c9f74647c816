import { RESOURCES } from '../../api/group.ts';
import type { JobRecord, Release } from '../../api/release.ts';
import { RenderUnreadable } from '../../api/storedRender.ts';
import { newRenderOf } from '../../engine/waves/clusterWave.ts';
import {
  dependenciesOf,
  type Dependency,
  judgeDependencies,
  type Known,
  mayWait,
} from '../../engine/waves/dependencies.ts';
import { waveProgress } from '../../engine/waves/health.ts';
import { findLive } from '../../kube/find.ts';
import { isForbidden } from '../../kube/transport/errors.ts';
import { Halt } from '../base/halt.ts';
import type { CurrentRender, ReleaseRun } from '../run/run.ts';
import { releaseKey } from '../run/services.ts';
import { applyRender } from './apply.ts';
import type { Found } from './found.ts';
import { isWhollyApplied } from './listing.ts';
import { planRender } from './render.ts';

/** Releases that are read to explain a wait, besides the own dependencies. */
const MAX_FURTHER = 32;

/** Why `syncPolicy.dependsOn` keeps a new render from being applied; undefined if it does not. */
export async function unmetDependencies(
  run: ReleaseRun,
  { attempt, inputs }: Found,
): Promise<Halt | undefined> {
  const { services, release } = run;
  services.dependents.forget(releaseKey(release));
  const own = dependenciesOf(release);
  const { inputs: versions, since } = newRenderOf({
    attempt,
    inputs,
    lastSuccessful: release.status?.lastSuccessful,
  });
  if (own.length === 0 || versions === undefined || since === undefined) return undefined;
  const known = await readChains(run, own);
  const denied = own.find(({ key }) => known.get(key) === 'unreadable');
  if (denied !== undefined) {
    const message = `spec.syncPolicy.dependsOn: its ServiceAccount may not get the Release ${denied.name} in ${denied.namespace}: grant it the verb get on releases.core.convoy.kumodo.io there`;
    return new Halt(message, { reason: 'AccessDenied', stage: 'ClusterWave', resume: 'retry' });
  }
  const unmet = judgeDependencies(release, known, { inputs: versions, since }, services.now().getTime());
  if (unmet === undefined) return undefined;
  // A controller for one namespace does not watch the others.
  const { onlyNamespace } = services.home;
  const resume =
    onlyNamespace !== undefined && own.some(({ namespace }) => namespace !== onlyNamespace)
      ? 'retry'
      : 'event';
  if (unmet.is === 'failed')
    return new Halt(unmet.message, { reason: 'DependencyFailed', stage: 'ClusterWave', resume });
  return new Halt(unmet.message, {
    reason: 'WaitingForDependency',
    resume,
    ...(unmet.until !== undefined && { dueAt: unmet.until }),
  });
}

/** Reads as the ServiceAccount, so that a Release learns nothing about another one that its team could not. */
async function readChains(
  { services, release, signal }: ReleaseRun,
  own: readonly Dependency[],
): Promise<Known> {
  const known = new Map<string, Release | 'missing' | 'unreadable'>();
  const wanted = [...own];
  // The loop also visits what it adds.
  for (const { key, namespace, name } of wanted) {
    if (known.has(key) || known.size >= own.length + MAX_FURTHER) continue;
    services.dependents.follow(releaseKey(release), key);
    try {
      const other = await findLive<Release>(
        services.sourceReader,
        RESOURCES.Release,
        { namespace, name },
        { signal },
      );
      known.set(key, other ?? 'missing');
      if (other !== undefined && mayWait(other)) wanted.push(...dependenciesOf(other));
    } catch (error) {
      if (!isForbidden(error)) throw error;
      services.dependents.unfollow(releaseKey(release), key);
      known.set(key, 'unreadable');
    }
  }
  return known;
}

/** While a new render waits for another team, the drift of the one before it is corrected, if the store still has that. */
export async function keepLastApplied(
  run: ReleaseRun,
  { store, inventory }: CurrentRender,
  jobs: readonly JobRecord[],
): Promise<Found> {
  const { services, release } = run;
  const { lastSuccessful, waves } = release.status ?? {};
  if (lastSuccessful === undefined || release.spec.syncPolicy?.mode === 'Manual') return {};
  const { renderRef, revision } = lastSuccessful;
  try {
    const rendered = await services.renders.load(services.target, release, renderRef);
    const last = { plan: planRender(rendered, release), rendered, revision, store, inventory };
    if (!isWhollyApplied(release, last)) return {};
    const before = waveProgress(waves === undefined ? {} : { waves });
    const {
      applied: _,
      waves: __,
      stoppedAt: ___,
      stop,
      ...found
    } = await applyRender(run, last, { before, wasRefused: false, jobs });
    return stop?.stage === undefined ? found : { ...found, stop };
  } catch (error) {
    if (!(error instanceof RenderUnreadable)) throw error;
    services.log.warn(
      { release: releaseKey(release) },
      `drift is not corrected while a new render waits: ${error.message}`,
    );
    return {};
  }
}
