import { RenderUnreadable } from '../../api/storedRender.ts';
import type { RenderJob, KnownRenders } from '../../engine/render/job.ts';
import type { RenderLimits } from '../../engine/objects/limits.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { type ContainerMemory, MemoryGuard } from '../../runtime/sandbox/memoryGuard.ts';
import { SandboxEnded } from '../../runtime/sandbox/sandbox.ts';
import type { WorkOf } from '../../runtime/queue/fairSemaphore.ts';
import { Sandboxes } from '../../runtime/sandbox/sandboxes.ts';
import { renderFailed } from '../base/reconcileError.ts';
import {
  type SandboxCall,
  doWork,
  type Failed,
  type PackedResult,
  readStored,
  renderSource,
  type SourceWork,
  type StoredResult,
  type StoredWork,
  type InputOf,
  type OutputOf,
  type StepName,
  keysIn,
  withKeys,
} from './work.ts';
import { type Budget, CLOCK_FACTOR, DEFAULT_BUDGET, raiseAdvice } from '../../source/programs/budget.ts';
import { ChartRejected } from '../../engine/chart/chart.ts';
import { supplyDataKeys, DataKeysWanted } from './dataKeys.ts';

/** What stays this small (in characters) is done in the main process, which is faster than starting another one. */
const LITTLE = 64 * 1024;
const LITTLE_LIMITS: Partial<RenderLimits> = { text: LITTLE, aliasText: LITTLE, mutatedText: 4 * LITTLE };
/** Compressed renders of this size can have `LITTLE` characters. */
const LITTLE_PACKED = 16 * 1024;
/** From this size on (in characters), a source needs the memory of the large sandbox. */
const LARGE = 1024 * 1024;

const FILE = new URL('./worker.ts', import.meta.url);
/** A new process renders half as fast as one that has rendered before, and changes often come in groups. */
const SMALL_IDLE = { idleMs: 15_000, lingerMs: 105_000 };
/** Short, so that its memory is free for the apply that follows. */
const LARGE_IDLE_MS = 1_000;

type ProgramWork = (SourceWork | SandboxCall) & { budget: Budget };

/**
 * Renders sources and reads stored renders in sandboxes (docs/operation/controller.md, "Size"): several small ones, and one for what needs more
 * memory.
 */
export class RenderSandboxes {
  readonly #small: Sandboxes<SourceWork | StoredWork, unknown>;
  readonly #large: Sandboxes<SourceWork | StoredWork, unknown>;
  /** For the programs of content types, which have limits of their own. */
  readonly #programs: Sandboxes<ProgramWork, unknown>;
  /** For what has failed there, with the whole budget. */
  readonly #largeProgram: Sandboxes<ProgramWork, unknown>;
  readonly #budget: Budget;
  readonly #trusted: KnownRenders | undefined;

  /**
   * @param trusted given if the sources are those of the user who runs this process: all work is then done in it, as in `render`
   * @param memory of the container, if all its processes are killed at its limit
   */
  constructor(budget = DEFAULT_BUDGET, trusted?: KnownRenders, memory?: ContainerMemory) {
    this.#trusted = trusted;
    this.#budget = budget;
    const guard = memory && new MemoryGuard(memory, () => this.#freeMemory());
    const shared = { file: FILE, guard, timeoutMs: 1.5 * budget.cpuMs };
    const heapMiB = Math.max(192, Math.floor((budget.memoryMiB * 3) / 8));
    this.#small = new Sandboxes({ ...shared, places: 3, heapMiB: 64, ...SMALL_IDLE });
    const large = { ...shared, places: 1, heapMiB, idleMs: LARGE_IDLE_MS };
    this.#large = new Sandboxes(large);
    this.#programs = new Sandboxes({
      ...shared,
      places: 4,
      heapMiB: 192,
      ...SMALL_IDLE,
      mayRunPrograms: true,
    });
    const timeoutMs = 2 * CLOCK_FACTOR * budget.cpuMs;
    this.#largeProgram = new Sandboxes({ ...large, timeoutMs, mayRunPrograms: true });
  }

  /** @throws ReconcileError `RenderFailed`; SourceError if an archive is invalid */
  async render(work: SourceWork, of: WorkOf): Promise<PackedResult> {
    return await withDataKeys(work, (sent) => this.#render(sent, of));
  }

  async #render(given: SourceWork, of: WorkOf): Promise<PackedResult> {
    const work = { ...given, known: this.#trusted };
    if (work.recipe !== undefined) return await this.#withPrograms(work, of);
    const size = sizeOf(work.render);
    // Trying keys takes time.
    if (size <= LITTLE && work.archives.length === 0 && work.keys === undefined) {
      const done = await renderSource({ ...work, render: { ...work.render, limits: LITTLE_LIMITS } });
      if (!('isTooLarge' in done && done.isTooLarge)) return resultOf(done);
    }
    return resultOf(
      await this.#run<PackedResult>(work, size > LARGE, of).catch((error: unknown) =>
        this.#asRenderFailed(error),
      ),
    );
  }

  /** Throws like `render`. */
  async step<Name extends StepName>(step: Name, input: InputOf<Name>, of: WorkOf): Promise<OutputOf<Name>> {
    return (
      await withDataKeys({ step, input }, (sent) => this.#withPrograms<{ output: OutputOf<Name> }>(sent, of))
    ).output;
  }

  /** @throws RenderUnreadable */
  async read(work: StoredWork, of: WorkOf): Promise<StoredResult> {
    const { packed, renderRef } = work.stored;
    if (packed.length <= LITTLE_PACKED) {
      const done = await readStored({ ...work, maxBytes: LITTLE });
      if (!('isTooLarge' in done && done.isTooLarge)) return resultOf(done);
    }
    const asUnreadable = (error: unknown): never => {
      if (!(error instanceof SandboxEnded)) throw error;
      throw new RenderUnreadable(`render ${renderRef} cannot be read: ${error.message}`, error.message);
    };
    return resultOf(await this.#run<StoredResult>(work, false, of).catch(asUnreadable));
  }

  close(): void {
    this.#small.close();
    this.#large.close();
    this.#programs.close();
    this.#largeProgram.close();
  }

  /** The small ones first: their jobs do not fail, but run again in a large one. */
  #freeMemory(): void {
    const wasSmall = [this.#small, this.#programs].map((sandboxes) => sandboxes.evict()).includes(true);
    if (!wasSmall && !this.#largeProgram.evict()) this.#large.evict();
  }

  #asRenderFailed(error: unknown): never {
    if (!(error instanceof SandboxEnded)) throw error;
    const advice =
      error.limit === 'container'
        ? "raise the memory limit of the controller's container"
        : raiseAdvice(error.limit, this.#budget);
    const message = `the source cannot be rendered: ${error.message}: split it into several Releases, or ${advice}`;
    // With less other work, the same source may be rendered when it is tried again.
    throw renderFailed(message, { resume: error.limit === 'memory' ? 'change' : 'retry' });
  }

  async #withPrograms<Result extends object>(work: SourceWork | SandboxCall, of: WorkOf): Promise<Result> {
    const budget = this.#budget;
    if (this.#trusted) return resultOf((await doWork({ ...work, budget }, of.signal)) as Result | Failed);
    try {
      const done = (await this.#programs.run({ ...work, budget: { ...budget, isShared: true } }, of)) as
        | Result
        | Failed;
      if (!('overBudget' in done)) return resultOf(done);
    } catch (error) {
      if (!(error instanceof SandboxEnded)) throw error;
    }
    return resultOf(
      (await this.#largeProgram
        .run({ ...work, budget }, of)
        .catch((error: unknown) => this.#asRenderFailed(error))) as Result | Failed,
    );
  }

  async #run<Result>(work: SourceWork | StoredWork, isLarge: boolean, of: WorkOf): Promise<Result | Failed> {
    if (this.#trusted) return (await doWork(work, of.signal)) as Result | Failed;
    if (isLarge) return (await this.#large.run(work, of)) as Result | Failed;
    try {
      return (await this.#small.run(work, of)) as Result | Failed;
    } catch (error) {
      if (!(error instanceof SandboxEnded && error.limit !== 'time')) throw error;
      return await this.#run(work, true, of);
    }
  }
}

function withDataKeys<Given extends SourceWork | SandboxCall, Result>(
  work: Given,
  run: (sent: Given) => Promise<Result>,
): Promise<Result> {
  const keys = keysIn(work);
  return keys === undefined ? run(work) : supplyDataKeys(keys, (sent) => run(withKeys(work, sent)));
}

function resultOf<Result extends object>(done: Result | Failed): Result {
  if ('refused' in done) throw renderFailed(done.refused);
  if ('wantedKeys' in done) throw new DataKeysWanted(done.wantedKeys);
  if ('chartRejected' in done) throw new ChartRejected(done.chartRejected);
  if ('unreadableSource' in done) throw new SourceError(done.unreadableSource, { retryable: done.retryable });
  if ('unreadableRender' in done) throw new RenderUnreadable(done.unreadableRender, done.why);
  return done;
}

/** Includes mutations, since each of them may be applied to every object. */
function sizeOf({ source, mutations }: RenderJob): number {
  const texts =
    'texts' in source ? source.texts.map(({ text }) => text) : source.files.map(({ content }) => content);
  return texts.reduce((sum, text) => sum + text.length, JSON.stringify(mutations).length);
}
