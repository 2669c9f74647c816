import { collectDefaultMetrics, Counter, Gauge, Histogram, Registry } from 'prom-client';
import { type Instruments, type Row } from './instruments.ts';

/** Creates the metrics of a process, and registers them beside those of Node. */
export class Meter implements Instruments {
  readonly registry = new Registry();

  constructor() {
    collectDefaultMetrics({ register: this.registry });
  }

  counter<Label extends string>(name: string, help: string, labelNames: Label[] = []): Counter<Label> {
    return new Counter({ name, help, labelNames, registers: [this.registry] });
  }

  gauge(name: string, help: string): Gauge {
    return new Gauge({ name, help, registers: [this.registry] });
  }

  histogram<Label extends string>(
    name: string,
    help: string,
    buckets: number[],
    labelNames: Label[] = [],
  ): Histogram<Label> {
    return new Histogram({ name, help, buckets, labelNames, registers: [this.registry] });
  }

  /** A gauge that is computed when it is read, so that it costs nothing in between. */
  computed(name: string, help: string, labelNames: readonly string[], rows: () => readonly Row[]): void {
    const gauge: Gauge = new Gauge({
      name,
      help,
      labelNames,
      registers: [],
      collect(): void {
        gauge.reset();
        for (const [labels, value] of rows()) gauge.set(labels, value);
      },
    });
    this.registry.registerMetric(gauge);
  }
}
