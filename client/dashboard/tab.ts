import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import { BEAT_MS, type Message } from './protocol.ts';

/** At most four updates per second. */
const PAUSE_MS = 250;

/** What a tab shows. It returns only what has changed since the last call. */
export type View = () => Message[] | Promise<Message[]>;

/** What a view knows of its tab. */
export interface Stream {
  /** Says that something may have changed. */
  readonly ring: () => void;
  /** Sends this at once, without waiting for the view. */
  readonly interject: (messages: readonly Message[]) => void;
  /** Aborts when the tab is hidden or closed, or shows another page. */
  readonly signal: AbortSignal;
}

/** The event stream of one tab: JSON lines. A slow tab gets the latest state, not a queue of old ones. */
export class Tab implements Stream {
  readonly #response: ServerResponse;
  readonly #view: View;
  readonly #closed = new AbortController();
  readonly signal = this.#closed.signal;
  #last = -Infinity;
  #timer: NodeJS.Timeout | undefined;
  #isBusy = false;
  #isRung = false;

  /** @param viewOf creates a view that does not throw */
  constructor(response: ServerResponse, viewOf: (stream: Stream) => View, now: () => Date) {
    this.#response = response;
    this.#view = viewOf(this);
    // Without the second header, nginx would collect the lines.
    response.writeHead(200, {
      'content-type': 'application/jsonl; charset=utf-8',
      'x-accel-buffering': 'no',
    });
    const beat = setInterval(() => this.interject([{ type: 'beat', now: now().toISOString() }]), BEAT_MS);
    response.on('close', () => {
      this.#closed.abort();
      clearInterval(beat);
      clearTimeout(this.#timer);
    });
  }

  readonly ring = (): void => {
    this.#isRung = true;
    if (this.#isBusy || this.#timer !== undefined || this.#response.closed) return;
    const wait = Math.max(0, this.#last + PAUSE_MS - performance.now());
    this.#timer = setTimeout(() => void this.#flush(), wait);
  };

  readonly interject = (messages: readonly Message[]): void => void this.#send(messages);

  async #flush(): Promise<void> {
    this.#timer = undefined;
    this.#isBusy = true;
    this.#isRung = false;
    this.#last = performance.now();
    await this.#send(await this.#view());
    this.#isBusy = false;
    this.#ringAgain();
  }

  /** Something has changed in the meantime. */
  #ringAgain(): void {
    if (this.#isRung) this.ring();
  }

  /** Resolves when the tab can take more. */
  async #send(messages: readonly Message[]): Promise<void> {
    if (messages.length === 0 || this.#response.closed) return;
    const text = messages.map((message) => `${JSON.stringify(message)}\n`).join('');
    if (this.#response.write(text)) return;
    // It fails only if the tab is gone.
    await once(this.#response, 'drain', { signal: this.signal }).catch(() => undefined);
  }
}
