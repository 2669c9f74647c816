import type { Release } from '../../api/release.ts';
import type { Invocation } from '../cli/command.ts';
import { warnTo } from '../cli/io.ts';
import { textOf } from '../../client/lines/text.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { printProblem } from '../cli/problemLines.ts';
import { problemLines } from '../../client/lines/problem.ts';
import { noController } from '../local/presence.ts';
import { field, joinSections, type Page } from '../../client/lines/page.ts';
import type { SyncState } from '../../client/act/sync.ts';
import { showProgress } from '../page/progress.ts';
import { doneText, syncLines, syncPage, type SyncView } from '../release/syncPage.ts';
import { type Followed, followReleases } from '../../client/session/follow.ts';
import type { Session } from '../../client/session/session.ts';
import type { Run } from './drive.ts';
import { isOver, withoutHopeless } from './hopeless.ts';
import { verdictOn, type Written } from './verdict.ts';
import { describe } from '../../api/object.ts';
import { printable, wrap } from '../../client/text/text.ts';
import { NO_METRICS } from '../../engine/health/assessment.ts';
import { causeIn, Causes, inShort, shortDigests } from './causes.ts';
import { conditionOf } from '../../engine/status/conditions.ts';
import { readEnding } from '../../api/syncResult.ts';

/** For a controller that nobody has seen. */
const PATIENCE_MS = 15_000;

/** A log has no width, but its readers have. */
export const LOG_WIDTH = 120;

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
  const rollouts = written.map((one) => new Rollout(one, run, since, new Causes(session, io)));
  const look = async (followed: Followed, now: number): Promise<SyncView[]> => {
    const views = await Promise.all(rollouts.map((one) => one.look(followed, now)));
    if (run.isUnseen && now - since > PATIENCE_MS && views.every(({ state }) => state.phase === 'queued'))
      throw new Unanswered(scope.namespace ?? session.namespace);
    return withoutHopeless(views);
  };
  return await followReleases(session, scope, { bell, signal, warn: warnTo(io) }, async (followed) => {
    try {
      return await showProgress(call, {
        changed: followed.changed,
        look: (now) => look(followed, now.getTime()),
        frame: (views, page) => joinSections(views.map((view) => frameOf(view, page))),
        width: LOG_WIDTH,
        lines: linesOf,
        tellsGone: false,
        isOver: (views) => views.every(({ state }) => isOver(state)),
        isTimed: true,
      });
    } finally {
      await Promise.all(rollouts.map(({ causes }) => causes.stop()));
    }
  });
}

function frameOf({ causes = [], ...view }: SyncView, page: Page): string[] {
  return [
    ...syncPage({ ...view, release: inShort(view.release) }, page),
    ...causes.flatMap((text) => field(page, 'Cause', text, 'bad')),
  ];
}

/** The error says what a failed Release says. */
function linesOfOne({ causes = [], ...view }: SyncView, now: Date): [string, string][] {
  const lines = [...syncLines({ ...view, release: inShort(view.release) }, now)];
  return [
    ...lines.filter(([about]) => about !== 'release' || view.state.phase !== 'failed'),
    ...causes.map((text, index): [string, string] => [index === 0 ? 'cause' : `cause ${index + 1}`, text]),
  ];
}

function linesOf(views: readonly SyncView[], now: Date): Map<string, string> {
  return new Map(
    views
      .filter(({ state }) => state.phase !== 'queued')
      .flatMap((view) =>
        Array.from(
          linesOfOne(view, now),
          ([about, text]) =>
            [views.length === 1 ? about : `${view.release.metadata.name}: ${about}`, text] as const,
        ),
      ),
  );
}

/** Follows one Release. */
class Rollout {
  readonly causes: Causes;
  readonly #written: Written;
  readonly #since: number;
  #controller: Run['controller'];
  #hasSeenOwnStatus = false;
  #rolledBackAt: number | undefined;
  #ended: SyncView | undefined;

  constructor(written: Written, { controller }: Run, since: number, causes: Causes) {
    this.causes = causes;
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
    const view: SyncView = {
      release,
      inventory: followed.inventoryOf(release),
      state,
      request: undefined,
      since: this.#since,
    };
    view.causes = await this.causes.look(view);
    if (isOver(state)) this.#ended = view;
    return view;
  }

  #stateOf(stored: Release | undefined, judged: Release | undefined, now: number): SyncState {
    if (stored === undefined) return { phase: 'failed', why: 'the Release was deleted' };
    const { resourceVersion, generation = 0 } = this.#written.release.metadata;
    const isTouched =
      stored.metadata.resourceVersion !== resourceVersion &&
      (stored.status?.observedGeneration ?? 0) >= generation;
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
  const { io } = call;
  for (const view of views.toSorted(
    (a, b) => Number(a.state.phase === 'failed') - Number(b.state.phase === 'failed'),
  )) {
    const { name, namespace = '' } = view.release.metadata;
    io.stdout.write(textOf(takeoverLines(view)));
    for (const entry of 'unreadable' in view.inventory ? [] : view.inventory)
      if (entry.health?.message?.startsWith(NO_METRICS) === true)
        io.stderr.write(`Warning: ${printable(`${describe(entry)}: ${entry.health.message}`)}\n`);
    if (view.state.phase === 'failed')
      await reportFailure(call, view, { why: view.state.why, hints: hintsFor(view) });
    else io.stdout.write(`Release ${name} in ${namespace} is ready: ${doneText(view, io.now())}\n`);
  }
  return views.some(({ state }) => state.phase === 'failed') ? 1 : 0;
}

function takeoverLines({ release: { metadata, status }, inventory, since }: SyncView): string[] {
  const { history = [] } = status ?? {};
  const isFirst = history.every(
    ({ number, appliedAt }) => number <= 1 && Date.parse(appliedAt) > since - 2_000,
  );
  const hasWayBack = history.some(({ number }) => number === 0);
  const hasTaken =
    hasWayBack ||
    (!('unreadable' in inventory) && inventory.some(({ existedBefore }) => existedBefore === true));
  const subject = `Release ${metadata.name} in ${metadata.namespace ?? ''}`;
  return isFirst && hasTaken
    ? [`${subject} has taken over existing objects.${hasWayBack ? ' Version 0 has them as they were.' : ''}`]
    : [];
}

/** If the command has shown the cause already, neither the error nor `why` repeats it. */
async function reportFailure(
  call: Invocation,
  { release, causes = [] }: SyncView,
  { why, hints }: { why: string; hints: string[] },
): Promise<void> {
  const { io, paint } = call;
  const { name, namespace = '' } = release.metadata;
  const told = new Set(causes.flatMap((text) => causeIn(text) ?? []));
  const lines = shortDigests(why).split('\n');
  const news = lines.filter((line) => !told.has(causeIn(line) ?? ''));
  const isTold = news.length < lines.length;
  const [summary = ''] = (conditionOf(release.status?.conditions, 'Ready')?.message ?? '').split('\n');
  const problem = new CliProblem(
    `the rollout of ${name} in ${namespace} ${readEnding(why) === 'RolledBack' ? 'was rolled back' : 'failed'}`,
    {
      why: [...news, ...(isTold ? [`${summary} The cause is shown above.`.trim()] : [])].flatMap((line) =>
        io.stderr.isTTY ? line : wrap(line, LOG_WIDTH - '  why: '.length),
      ),
      hints: [
        ...hints,
        ...(isTold ? [`to see its state: kubectl convoy release why ${name} -n ${namespace}`] : []),
      ],
    },
  );
  io.stderr.write(
    textOf(
      problemLines(problem, {
        width: io.stderr.columns ?? Infinity,
        paint: io.stderr.isTTY ? paint : (text) => text,
      }),
    ),
  );
  if (isTold) return;
  io.stdout.write('\n');
  const { releaseWhy } = await import('../release/why.ts');
  const flags = { ...call.flags, namespace, output: 'table' } as const;
  await releaseWhy({ ...call, name, flags }).catch((error: unknown) => printProblem(error, io));
}
