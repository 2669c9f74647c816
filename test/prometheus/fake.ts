import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

/** Stands in for Prometheus. It gives each query the same series, and remembers the past. */
export class FakePrometheus {
  /** The queries for the present. */
  readonly asked: string[] = [];
  #history: { from: number; values: readonly number[] }[] = [];
  #isDown = false;
  readonly #server = createServer((request, response) => {
    void text(request).then((body) => {
      const form = new URLSearchParams(body);
      const time = form.get('time');
      if (time === null) this.asked.push(form.get('query') ?? '');
      const at = time === null ? Infinity : Date.parse(time);
      const values = this.#history.findLast(({ from }) => from <= at)?.values ?? [];
      const result = values.map((value, route) => ({
        metric: { route: String(route) },
        value: [0, String(value)],
      }));
      response.statusCode = this.#isDown ? 503 : 200;
      response.end(
        this.#isDown ? '' : JSON.stringify({ status: 'success', data: { resultType: 'vector', result } }),
      );
    });
  });

  async start(): Promise<void> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
  }

  stop(): void {
    this.#server.closeAllConnections();
    this.#server.close();
  }

  /** Forgets the past. The value is then 0. */
  reset(): void {
    this.#history = [];
    this.answer(0);
  }

  /** The flag with which a controller knows it as `main`. */
  readonly flag = () => `--prometheus=main=${this.url}`;

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** From now on, the result has one series for each value. */
  answer(...values: number[]): void {
    this.#isDown = false;
    this.#history.push({ from: Date.now(), values });
  }

  goDown(): void {
    this.#isDown = true;
  }
}

/** The fields of `healthAssessment` with one signal, which must be at most 0.5. */
export function oneSignal(signalsFor: string, query = 'errors') {
  return { signalsFor, signals: [{ name: 'errors', max: 0.5, prometheus: { server: 'main', query } }] };
}
