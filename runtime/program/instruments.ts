import type * as prometheus from 'prom-client';

/** One series of a gauge. */
export type Row = readonly [labels: Readonly<Record<string, string>>, value: number];
export type Counter<Label extends string = string> = Pick<prometheus.Counter<Label>, 'inc'>;
export type Gauge = Pick<prometheus.Gauge, 'set'>;
export type Histogram<Label extends string = string> = Pick<prometheus.Histogram<Label>, 'observe'>;

/** Creates metrics. */
export interface Instruments {
  counter<Label extends string>(name: string, help: string, labelNames?: Label[]): Counter<Label>;
  gauge(name: string, help: string): Gauge;
  histogram<Label extends string>(
    name: string,
    help: string,
    buckets: number[],
    labelNames?: Label[],
  ): Histogram<Label>;
  computed(name: string, help: string, labelNames: readonly string[], rows: () => readonly Row[]): void;
}

const nothing = (): void => undefined;

/** For a process whose metrics nobody reads, which then need not load prom-client. */
export const UNREAD: Instruments = {
  counter: () => ({ inc: nothing }),
  gauge: () => ({ set: nothing }),
  histogram: () => ({ observe: nothing }),
  computed: nothing,
};
