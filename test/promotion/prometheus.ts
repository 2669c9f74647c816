// A model of Prometheus, which measures the errors of each stage.
//
// Example: a harmful version is replaced at 10:00. Its pods serve until the new ones are ready, and a query with the range `[1m]` shows
// their errors for another minute.
import type { Series } from '../../engine/signals/answers.ts';
import { POD_START, type Version } from './version.ts';

/** Down: no answer. Empty and NaN: an answer without data. Spike: errors for which no version is to blame. */
export type Trouble = 'Down' | 'Empty' | 'NaN' | 'Spike';

export type Reading = 'Good' | 'Bad' | 'NoData';

export const MAX_ERRORS = 0.01;

export class Prometheus {
  #trouble: { is: Trouble; until: number } | undefined;
  readonly #starts = new Map<string, { version: Version; at: number }[]>();

  suffer(is: Trouble, until: number): void {
    this.#trouble = { is, until };
  }

  scrape(stage: string, version: Version, at: number): void {
    this.#starts.getOrInsert(stage, []).push({ version, at });
  }

  /** @returns what the product gets, which is undefined during an outage, and what that is worth */
  query(stage: string, range: number, now: number): { result: Series[] | undefined; reading: Reading } {
    switch (now < (this.#trouble?.until ?? 0) ? this.#trouble?.is : undefined) {
      case 'Down':
        return { result: undefined, reading: 'NoData' };
      case 'Empty':
        return { result: [], reading: 'NoData' };
      case 'NaN':
        return { result: [{ labels: {}, value: NaN }], reading: 'NoData' };
      case 'Spike':
        return { result: [{ labels: {}, value: 0.05 }], reading: 'Bad' };
      case undefined:
        return {
          result: this.queryPast(stage, range, now),
          reading: this.#hasErrors(stage, range, now) ? 'Bad' : 'Good',
        };
    }
  }

  queryPast(stage: string, range: number, at: number): Series[] {
    return [{ labels: {}, value: this.#hasErrors(stage, range, at) ? 0.2 : 0.001 }];
  }

  #hasErrors(stage: string, range: number, at: number): boolean {
    const starts = this.#starts.get(stage) ?? [];
    return starts.some(
      (start, index) =>
        start.version.isHarmful &&
        start.at < at &&
        (starts[index + 1]?.at ?? Infinity) + POD_START > at - range,
    );
  }
}
