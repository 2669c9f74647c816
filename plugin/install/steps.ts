import type { Invocation } from '../cli/command.ts';
import { Live } from '../cli/live.ts';
import { span } from '../../client/text/span.ts';
import { pad, printable } from '../../client/text/text.ts';

const NAME_WIDTH = 14;
/** How often the elapsed time is redrawn. */
const CLOCK_MS = 1000;

/** Reports what a step does at the moment. */
export type Note = (text: string) => void;

/** Shows the steps of a longer command, one line for each. */
export class Steps {
  readonly #call: Pick<Invocation, 'io' | 'paint'>;

  constructor(call: Pick<Invocation, 'io' | 'paint'>) {
    this.#call = call;
  }

  /** Runs a step. @param work returns what it has done */
  async run(name: string, work: (note: Note) => Promise<string>): Promise<void> {
    const { io, paint } = this.#call;
    const live = new Live(io);
    const since = io.now().getTime();
    let now = '';
    const draw = (): void => {
      const elapsed = span(io.now().getTime() - since);
      live.draw([`  ${paint('…', 'dim')} ${pad(name, NAME_WIDTH)}${now} ${paint(`(${elapsed})`, 'dim')}`]);
    };
    const clock = setInterval(draw, CLOCK_MS);
    try {
      draw();
      const result = await work((text) => {
        const changed = printable(text);
        if (changed === now) return;
        now = changed;
        if (live.isLive) draw();
        else io.stdout.write(`  … ${pad(name, NAME_WIDTH)}${now}\n`);
      });
      const line = `  ${paint('✔', 'good')} ${pad(name, NAME_WIDTH)}${printable(result)}`;
      if (live.isLive) live.draw([line]);
      else io.stdout.write(`${line}\n`);
    } catch (error) {
      live.draw([`  ${paint('✕', 'bad')} ${pad(name, NAME_WIDTH)}${now}`]);
      throw error;
    } finally {
      clearInterval(clock);
      live.end();
    }
  }
}
