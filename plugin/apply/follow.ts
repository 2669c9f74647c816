import type { Release } from '../../api/release.ts';
import type { Invocation } from '../cli/command.ts';
import { textOf, warnTo } from '../cli/io.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { problemLines, printProblem } from '../cli/problemLines.ts';
import { noController } from '../local/presence.ts';
import { joinSections } from '../page/page.ts';
import type { SyncState } from '../../client/act/sync.ts';
import { showProgress } from '../page/progress.ts';
import { doneText, syncLines, syncPage, type SyncView } from '../release/syncPage.ts';
import { type Followed, followReleases } from '../../client/session/follow.ts';
import type { Session } from '../../client/session/session.ts';
import type { Run } from './drive.ts';
import { isOver, withoutHopeless } from './hopeless.ts';
import { verdictOn, type Written } from './verdict.ts';

/** For a controller that nobody has seen. */
const PATIENCE_MS = 15_000;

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
  written: readonly Written[],
): Promise<SyncView[]> {
  const { io } = call;
  const { bell, signal } = run;
  const sole = <T>(values: T[]): T | undefined => (new Set(values).size === 1 ? values[0] : undefined);
  const namespaces = [...new Set(written.map(({ release }) => release.metadata.namespace ?? ''))];
  const scope = {
    namespace: sole(namespaces),
    namespaces,
    name: sole(written.map(({ release }) => release.metadata.name)),
    isAsStored: run.controller !== undefined,
  };
  const since = io.now().getTime();
  const rollouts = written.map((one) => new Rollout(one, run, since));
  const look = async (followed: Followed, now: number): Promise<SyncView[]> => {
    const views = await Promise.all(rollouts.map((one) => one.look(followed, now)));
    if (run.isUnseen && now - since > PATIENCE_MS && views.every(({ state }) => state.phase === 'queued'))
      throw new Unanswered(scope.namespace ?? session.namespace);
    return withoutHopeless(views);
  };
  return await followReleases(session, scope, { bell, signal, warn: warnTo(io) }, (followed) =>
    showProgress(call, {
      changed: followed.changed,
      look: (now) => look(followed, now.getTime()),
      frame: (views, page) => joinSections(views.map((view) => syncPage(view, page))),
      lines: linesOf,
      tellsGone: false,
      isOver: (views) => views.every(({ state }) => isOver(state)),
      isTimed: true,
    }),
  );
}

function linesOf(views: readonly SyncView[], now: Date): Map<string, string> {
  return new Map(
    views
      .filter(({ state }) => state.phase !== 'queued')
      .flatMap((view) =>
        Array.from(
          syncLines(view, now),
          ([about, text]) =>
            [views.length === 1 ? about : `${view.release.metadata.name}: ${about}`, text] as const,
        ),
      ),
  );
}

/** Follows one Release. */
class Rollout {
  readonly #written: Written;
  readonly #since: number;
  #controller: Run['controller'];
  #hasSeenOwnStatus = false;
  #rolledBackAt: number | undefined;
  #ended: SyncView | undefined;

  constructor(written: Written, { controller }: Run, since: number) {
    this.#written = written;
    this.#controller = controller;
    this.#since = since;
  }

  async look(followed: Followed, now: number): Promise<SyncView> {
    if (this.#ended !== undefined) return this.#ended;
    const { uid } = this.#written.release.metadata;
    const stored = followed.releases().find(({ metadata }) => metadata.uid === uid);
    const judged = stored && (await this.#toJudge(stored));
    const state = this.#stateOf(stored, judged, now);
    const release = (isOver(state) ? judged : undefined) ?? stored ?? this.#written.release;
    const view = {
      release,
      inventory: followed.inventoryOf(release),
      state,
      request: undefined,
      since: this.#since,
    };
    if (isOver(state)) this.#ended = view;
    return view;
  }

  #stateOf(stored: Release | undefined, judged: Release | undefined, now: number): SyncState {
    if (stored === undefined) return { phase: 'failed', why: 'the Release was deleted' };
    const isTouched = stored.metadata.resourceVersion !== this.#written.release.metadata.resourceVersion;
    if (judged === undefined) return { phase: isTouched ? 'running' : 'queued' };
    this.#rolledBackAt =
      judged.status?.rollout?.state === 'RolledBack' ? (this.#rolledBackAt ?? now) : undefined;
    return verdictOn(judged, this.#written, now - (this.#rolledBackAt ?? now));
  }

  /** With `--local`, a stored status can be from an earlier command. */
  async #toJudge(stored: Release): Promise<Release | undefined> {
    if (this.#controller === undefined) return stored;
    const { namespace = '', name } = stored.metadata;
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

/** Prints how the rollouts have ended, and `why` for those that have failed. @returns the exit code */
export async function reportRollouts(
  call: Invocation,
  views: readonly SyncView[],
  hintsFor: (view: SyncView) => string[],
): Promise<number> {
  const { io, paint } = call;
  for (const view of views.toSorted(
    (a, b) => Number(a.state.phase === 'failed') - Number(b.state.phase === 'failed'),
  )) {
    const { name, namespace = '' } = view.release.metadata;
    if (view.release.status?.history?.slice(0, 2).some(({ number }) => number === 0) === true)
      io.stdout.write(
        `Release ${name} in ${namespace} has taken over existing objects. Version 0 has them as they were.\n`,
      );
    if (view.state.phase !== 'failed') {
      io.stdout.write(`Release ${name} in ${namespace} is ready: ${doneText(view, io.now())}\n`);
      continue;
    }
    const what = view.state.why.startsWith('RolledBack:') ? 'was rolled back' : 'failed';
    const problem = new CliProblem(`the rollout of ${name} in ${namespace} ${what}`, {
      why: view.state.why.split('\n'),
      hints: hintsFor(view),
    });
    io.stderr.write(
      textOf(
        problemLines(problem, {
          width: io.stderr.columns ?? Infinity,
          paint: io.stderr.isTTY ? paint : (text) => text,
        }),
      ),
    );
    io.stdout.write('\n');
    const { releaseWhy } = await import('../release/why.ts');
    const flags = { ...call.flags, namespace, output: 'table' } as const;
    await releaseWhy({ ...call, name, flags }).catch((error: unknown) => printProblem(error, io));
  }
  return views.some(({ state }) => state.phase === 'failed') ? 1 : 0;
}
