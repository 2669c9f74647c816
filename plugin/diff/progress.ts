import type { OnProgress } from '../../client/diff/diffRelease.ts';
import type { Io } from '../cli/io.ts';

/** Progress is shown after this time (ms). */
const PATIENCE_MS = 1000;

/** Shows on a terminal how many objects or Releases were checked. */
export class Progress {
  readonly #io: Io;
  readonly #what: string;
  readonly #since: number;
  #isShown = false;

  constructor(io: Io, what = 'objects') {
    this.#what = what;
    this.#io = io;
    this.#since = io.now().getTime();
  }

  readonly show: OnProgress = (checked, all) => {
    const { stderr, env } = this.#io;
    const waitedMs = this.#io.now().getTime() - this.#since;
    if (!stderr.isTTY || env['TERM'] === 'dumb' || waitedMs < PATIENCE_MS) return;
    this.#isShown = true;
    stderr.write(`\r\x1b[Kchecked ${checked} of ${all} ${this.#what}`);
  };

  end(): void {
    if (this.#isShown) this.#io.stderr.write('\r\x1b[K');
    this.#isShown = false;
  }
}
