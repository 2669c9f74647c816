// Follows the Releases that `apply` or `rollback` has written, and shows their progress until each is ready or has failed.
//
// Example: the controller accepts v2 in its dry run. The command then lists what v2 changes, and redraws the waves until v2 is ready. If the
// dry run rejects v2, the command lists nothing, since nothing changes.
import { storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { wantedVersion } from '../../api/version.ts';
import { CliProblem } from '../../client/base/problem.ts';
import {
  failedWith,
  RolloutFollower,
  type RolloutState,
  type Written,
} from '../../client/follow/rolloutFollower.ts';
import { QUEUED, RUNNING } from '../../client/follow/verdict.ts';
import { joinSections } from '../../client/lines/page.ts';
import type { Hide } from '../../client/pods/hiding.ts';
import { type Followed, followReleases } from '../../client/session/follow.ts';
import type { Session } from '../../client/session/session.ts';
import { readinessOf } from '../../client/state/readiness.ts';
import type { Invocation } from '../cli/command.ts';
import { warnTo } from '../cli/io.ts';
import { noController } from '../local/presence.ts';
import { showProgress } from '../page/progress.ts';
import { Causes } from './causes.ts';
import type { Run } from './drive.ts';
import { isOver, withoutHopeless } from './hopeless.ts';
import { frameOf, linesOf, type RolloutView } from './progress.ts';
import { LOG_WIDTH } from './report.ts';
import { failsCommand } from '../../engine/summary/reasons.ts';

/** How long the command waits for a first reaction if it has found no sign of a controller (ms). */
const PATIENCE_MS = 15_000;

/** How long the list of changes waits for the dry run of the controller (ms). */
const LIST_WAITS_MS = 5_000;

/** A Release that a command has written. */
export interface Begun extends Written {
  /** Prints what the version is going to do. It is not called for a version that is rejected at once. */
  announce?: () => void;
  /** Hides the secret values of its render. */
  hide?: Hide | undefined;
  /** What the user can do instead of waiting. */
  advise?: (release: Release) => string | undefined;
}

/** Thrown if no controller has reacted. */
export class Unanswered extends CliProblem {
  constructor(namespace: string) {
    const { message, hints } = noController(namespace);
    super(message, { why: [`none has reacted within ${PATIENCE_MS / 1000}s`], hints });
  }
}

/** Shows the waves of Releases until each is ready or has failed. @returns how they have ended */
export async function followRollouts(
  call: Invocation,
  session: Session,
  run: Run,
  written: readonly Begun[],
): Promise<RolloutView[]> {
  const { io } = call;
  const { bell, signal } = run;

  const namespaces = [...new Set(written.map(({ release }) => release.metadata.namespace ?? ''))];
  const scope = {
    namespace: sole(namespaces),
    namespaces,
    name: sole(written.map(({ release }) => release.metadata.name)),
    // A command with its own controller need not check whether one runs, and takes each status as it is stored.
    isAsStored: run.controller !== undefined,
  };
  const since = io.now().getTime();
  const rollouts = written.map((one) => new Rollout(one, run, since, new Causes(session, call, one.hide)));
  const look = async (followed: Followed, now: number): Promise<RolloutView[]> => {
    const views = await Promise.all(rollouts.map((one) => one.look(followed, now)));
    if (
      run.hasFoundNoController &&
      now - since > PATIENCE_MS &&
      views.every(({ state }) => state.phase === 'queued')
    )
      throw new Unanswered(scope.namespace ?? session.namespace);
    return withoutHopeless(views);
  };
  return await followReleases(session, scope, { bell, signal, warn: warnTo(io) }, async (followed) => {
    try {
      const first = await untilDryRunsEnd(followed, (now) => look(followed, now), { io, since });
      for (const [index, view] of first.entries()) if (!isRejected(view)) written[index]?.announce?.();
      return await showProgress(call, {
        changed: followed.changed,
        look: (now) => look(followed, now.getTime()),
        frame: (views, page) => joinSections(views.map((view) => frameOf(view, page))),
        width: LOG_WIDTH,
        lines: linesOfAll,
        // The waves of a new render are missing until they are listed, and must not be reported as gone.
        tellsGone: false,
        isOver: (views) => views.every(({ state }) => isOver(state)),
        isTimed: true,
      });
    } finally {
      await Promise.all(rollouts.map(({ causes }) => causes.stop()));
    }
  });
}

/** The value that all have in common, if there is one. */
function sole<T>(values: readonly T[]): T | undefined {
  return new Set(values).size === 1 ? values[0] : undefined;
}

/** Waits until the controller has accepted or rejected each version, but not for long. */
async function untilDryRunsEnd(
  { changed }: Followed,
  look: (now: number) => Promise<RolloutView[]>,
  { io, since }: Pick<Invocation, 'io'> & { since: number },
): Promise<RolloutView[]> {
  for (;;) {
    const views = await look(io.now().getTime());
    const leftMs = since + LIST_WAITS_MS - io.now().getTime();
    if (leftMs <= 0 || views.every(hasDryRunEnded)) return views;
    await changed(leftMs);
  }
}

function hasDryRunEnded({ release, state }: RolloutView): boolean {
  if (state.phase !== 'running') return isOver(state);
  const { reason } = readinessOf(release);
  // A version that waits for a hook or another Release is not tested any further for now.
  if (reason.startsWith('WaitingFor')) return true;
  // A failure is about to end the rollout, and only that end says whether anything was changed.
  if (failsCommand(reason)) return false;
  // The attempt is removed when all objects are applied.
  const { attempt } = release.status ?? {};
  return attempt === undefined || attempt.dryRunPassed;
}

/** Whether the version has failed before any of its objects was applied. */
function isRejected({ release, inventory, state }: RolloutView): boolean {
  if (state.phase !== 'failed') return false;
  const wanted = wantedVersion(release.status);
  if ('unreadable' in inventory) return ['DryRun', 'Store'].includes(wanted?.failure?.stage ?? '');
  return !inventory.some(({ uid, renderRef }) => uid !== undefined && renderRef === wanted?.renderRef);
}

function linesOfAll(views: readonly RolloutView[], now: Date): Map<string, string> {
  return new Map(
    views.flatMap((view) =>
      linesOf(view, now).map(
        ([about, text]) =>
          [views.length === 1 ? about : `${view.release.metadata.name}: ${about}`, text] as const,
      ),
    ),
  );
}

/** Follows one Release. */
class Rollout {
  readonly causes: Causes;
  readonly #written: Begun;
  readonly #follower: RolloutFollower;
  readonly #since: number;
  #controller: Run['controller'];
  #hasSeenOwnStatus = false;
  #ended: RolloutView | undefined;

  constructor(written: Begun, { controller, endsAt }: Run, since: number, causes: Causes) {
    this.causes = causes;
    this.#written = written;
    this.#follower = new RolloutFollower(written, endsAt);
    this.#controller = controller;
    this.#since = since;
    controller?.beforeRollback.set(storeKey(written.release), () => causes.readFinally());
  }

  async look(followed: Followed, now: number): Promise<RolloutView> {
    if (this.#ended !== undefined) return this.#ended;
    const { uid } = this.#written.release.metadata;
    const stored = followed.releases().find(({ metadata }) => metadata.uid === uid);
    const judged = stored && (await this.#decidingStatus(stored));
    const state = this.#stateOf(stored, judged, now);
    // The report needs the status that has decided. Until then, the newest one is shown, or the written one if the Release is gone.
    const release = isOver(state) && judged !== undefined ? judged : (stored ?? this.#written.release);
    const seen = { release, inventory: followed.inventoryOf(release), state, since: this.#since };
    const causes = state.phase === 'queued' ? [] : await this.causes.look(seen);
    const view = { ...seen, causes, advice: this.#written.advise?.(release) };
    if (isOver(state)) this.#ended = view;
    return view;
  }

  #stateOf(stored: Release | undefined, judged: Release | undefined, now: number): RolloutState {
    if (stored === undefined) return failedWith({ kind: 'Deleted' });
    if (judged !== undefined) return this.#follower.see(judged, now);
    const { resourceVersion, generation = 0 } = this.#written.release.metadata;
    const hasBegun =
      stored.metadata.resourceVersion !== resourceVersion &&
      (stored.status?.observedGeneration ?? 0) >= generation;
    return hasBegun ? RUNNING : QUEUED;
  }

  /**
   * The Release whose status decides. With `--local`, the stored status can be from an earlier command, so only one counts that the
   * controller of this command has written.
   * If an installed controller has taken the Release over meanwhile, this stops that of the command.
   * @returns undefined if the controller of the command has written no status yet
   */
  async #decidingStatus(stored: Release): Promise<Release | undefined> {
    if (this.#controller === undefined) return stored;
    const { namespace = '', name } = stored.metadata;
    // A command signs the status with `local`, and an installed controller with `lease`.
    const { local, lease } = stored.status ?? {};
    const isTakenOver = this.#hasSeenOwnStatus && local === undefined && lease !== undefined;
    this.#hasSeenOwnStatus ||= local !== undefined;
    if (!isTakenOver) return this.#controller.reconciled(`${namespace}/${name}`);
    // A controller was installed meanwhile, and goes on.
    await this.#controller.stop();
    this.#controller = undefined;
    return stored;
  }
}
