import { setTimeout } from 'node:timers/promises';
import { storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { LocalRun, RunLocally } from '../../apply/localRun.ts';
import { DEBUG } from '../../client/base/explain.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { within } from '../../runtime/time/clock.ts';

// Given by plugin/bundle/load.ts. The controller is another program of the bundle.
declare function loadProgram(name: './local.js'): { runLocally: RunLocally };
declare function loadKnown(mayGoOn: () => boolean): Promise<void>;

/** Time for its last events and notifications. */
const STOP_MS = 15_000;
/** A kubelet that does not send a log must not hold up a rollback. */
const BEFORE_ROLLBACK_MS = 3_000;
/** A process that has nothing to do for this time waits for helm, or for a distant server. */
const IDLE_MS = 12;

/** The controller of a command with `--local`. It does nothing before `run`. */
export class LocalController {
  readonly #stop = new AbortController();
  readonly #failed = new AbortController();
  readonly #reconciled = new Map<string, Release>();
  #running: Promise<void> | undefined;
  /** See LocalRun.beforeRollback. By `namespace/name`. */
  readonly beforeRollback = new Map<string, () => Promise<void>>();

  /** Aborts if it ends by itself. */
  get failed(): AbortSignal {
    return this.#failed.signal;
  }

  /** A Release after its last reconcile by this controller. @param key `namespace/name` */
  reconciled(key: string): Release | undefined {
    return this.#reconciled.get(key);
  }

  /** Loads its code when the command waits for something else. */
  async loadAhead(): Promise<void> {
    const isAhead = (): boolean => this.#running === undefined && !this.#stop.signal.aborted;
    while (isAhead()) {
      const before = performance.eventLoopUtilization();
      await setTimeout(IDLE_MS, undefined, { ref: false });
      if (performance.eventLoopUtilization(before).utilization > 0.1) continue;
      loadProgram('./local.js');
      await loadKnown(isAhead);
      break;
    }
  }

  run(work: Omit<LocalRun, 'onReconciled' | 'beforeRollback'>, changed: () => void): void {
    const onReconciled = (release: Release): void => {
      this.#reconciled.set(storeKey(release), release);
      changed();
    };
    const beforeRollback = async (release: string): Promise<void> => {
      const task = this.beforeRollback.get(release);
      this.beforeRollback.delete(release);
      if (task !== undefined) await within(task(), BEFORE_ROLLBACK_MS);
    };
    this.#running = loadProgram('./local.js')
      .runLocally({ ...work, onReconciled, beforeRollback }, this.#stop.signal)
      .catch((error: unknown) => this.#failed.abort(crashed(error)));
  }

  /** Resolves when it has ended. If that takes too long, the end of the Leases keeps it from writing. */
  async stop(): Promise<void> {
    this.#stop.abort();
    if (this.#running !== undefined) await within(this.#running, STOP_MS);
  }
}

function crashed(cause: unknown): CliProblem {
  return new CliProblem('the controller of this command has ended unexpectedly', {
    why: [cause instanceof Error ? cause.message : String(cause)],
    hints: [
      'to continue: repeat the command',
      `if it happens again, run it with ${DEBUG}=1, and report its output`,
    ],
    cause,
  });
}
