// Decides which hooks belong to a sync, and when a hook that is due may start. lifecycleHooks.ts acts on the answers.
//
// Example: a chart is upgraded, and has a pre-upgrade and a post-upgrade hook. Both belong to the sync. The second waits until all objects
// are healthy. A later sync request for the same values runs neither, because they have passed for that input of the chart.
//
// In the status of a hook, `object` is set only for the hook of a chart.
import { isHealthOff } from '../../api/command.ts';
import type { HookStatus, Release } from '../../api/release.ts';
import { type Hook, isRollbackPhase } from '../../engine/hooks/hook.ts';
import { runningMigration } from '../../engine/hooks/running.ts';
import { UNTIL_HEALTHY, waitsForHealth, type HookRecord, type WantedSync } from '../../engine/hooks/sync.ts';
import { passedFor } from '../../engine/status/chartStatus.ts';
import { isTargetEmpty } from '../../engine/status/installation.ts';
import { type CurrentRender, isStranded, type ReleaseRun } from '../run/run.ts';
import { type StartOf } from './hookRunner.ts';
import { helmPhasesOf } from '../../engine/objects/helmAnnotations.ts';
import { isGoingBack } from './rollbackHooks.ts';
import { isRepeated } from '../../engine/hooks/afterRestore.ts';
import { hasHung } from '../run/hung.ts';

/** What the rules know about a reconcile. */
export interface HookScope {
  run: ReleaseRun;
  current: CurrentRender;
  wanted: WantedSync;
  /** All hooks of the render and of the spec. */
  hooks: readonly Hook[];
  record: HookRecord;
}

function isSyncPhase(phase: Hook['phase']): boolean {
  return phase === 'preSync' || phase === 'postSync';
}

export function isPartOfSync(
  { run: { release }, current, wanted, hooks }: HookScope,
  { phase, chart }: Hook,
): boolean {
  const {
    spec: { pin },
    status = {},
  } = release;
  // A hook of the spec, or an annotated Job, runs in each sync. Only the pin of `kubectl convoy rollback` skips it.
  if (chart === undefined) return pin?.asRollback !== true;

  // After a restore, a sync request repeats the hooks whose results are missing.
  const syncHookObjects = hooks.flatMap((hook) =>
    isSyncPhase(hook.phase) ? (hook.chart?.object ?? []) : [],
  );
  if (
    wanted.request !== undefined &&
    isSyncPhase(phase) &&
    isRepeated(release, chart.object, syncHookObjects)
  )
    return true;

  // A pin on a rebuilt target is an install.
  if (pin !== undefined && isTargetEmpty(status))
    return (
      !isRollbackPhase(phase) &&
      helmPhasesOf(chart.object).includes(phase === 'preSync' ? 'pre-install' : 'post-install')
    );
  // Any other pin is like `helm rollback`.
  if (pin !== undefined) return isRollbackPhase(phase) && isGoingBack(status, wanted.renderRef);

  // An install or upgrade runs each phase once for an input of the chart.
  const render = current.rendered.chart;
  const hasPhasePassed = render !== undefined && passedFor(status, render).some((passed) => passed === phase);
  return !isRollbackPhase(phase) && !hasPhasePassed;
}

/** Why a postSync or syncFailed hook that is due does not start now; undefined if nothing holds it. */
export function whyHeld(
  { run, current: { next }, wanted, record }: HookScope,
  { phase, name }: Hook,
): string | undefined {
  if (next?.isOfOtherSigner === true) return 'it does not start, since its signer may no longer be trusted';
  if (next?.isMigrating === true || runningMigration(record) !== undefined)
    return 'it starts when the preSync hook that is still at work has ended';

  const { postSync = [], syncFailed = [] } = run.release.spec.lifecycleHooks ?? {};
  const isOfSpec = (phase === 'postSync' ? postSync : syncFailed).some((hook) => hook.name === name);
  if (isStranded({ next }) && isOfSpec && record.sync?.specDigest !== wanted.specDigest)
    return 'it does not start, since spec.lifecycleHooks is now that of a later version';
  return undefined;
}

/** Says for each postSync hook that becomes due whether it starts. */
export function postSyncStarts(scope: HookScope, { isHealthy }: { isHealthy: boolean }): StartOf {
  const { release } = scope.run;
  // If a hook that needs health has started, the objects have been healthy once. The later hooks do not wait for that again.
  const hasBeenHealthy = scope.record.hooks.some(
    ({ phase, state, object, isEarly }) =>
      phase === 'postSync' &&
      state !== 'Pending' &&
      isEarly !== true &&
      needsHealth(release, { isOfChart: object !== undefined }),
  );
  return (hook, status) => {
    const held = whyHeld(scope, hook);
    if (held !== undefined) return { held };
    if (isHealthy || hasBeenHealthy || !needsHealth(release, { isOfChart: hook.chart !== undefined }))
      return 'now';
    if (mayTryEarly(scope, status)) return 'early';
    // The message of a first try says why it has failed.
    return { held: (status.isEarly === true ? status.message : undefined) ?? UNTIL_HEALTHY };
  };
}

/** Whether the post-rollback hooks of a chart may start. */
export function mayRunAfterRollback(
  { run, current }: HookScope,
  { isHealthy }: { isHealthy: boolean },
): boolean {
  return (isHealthy && !hasHung(run, current)) || !needsHealth(run.release, { isOfChart: true });
}

/** Whether a hook after the apply waits until all objects are healthy. */
function needsHealth(release: Release, { isOfChart }: { isOfChart: boolean }): boolean {
  const { lifecycleHooks, content } = release.spec;
  const startsAfter = isOfChart ? content?.helm?.postHooksAfter : lifecycleHooks?.postSyncAfter;
  return !isHealthOff(release) && startsAfter !== 'Applied';
}

/** The pods of a first install may need its post-install hooks. There are no old pods that these could test by mistake. */
function mayTryEarly({ run, current }: HookScope, status: HookStatus): boolean {
  const isInstall = status.object !== undefined && current.rendered.chart?.hooks === 'Install';
  return isInstall && !waitsForHealth(status) && run.release.spec.content?.helm?.postHooksAfter === undefined;
}
