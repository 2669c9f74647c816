import { Gauge, type Registry } from 'prom-client';
import type { ReleaseSet } from '../../api/set.ts';
import { conditionOf } from '../../engine/status/conditions.ts';

/** What the statuses of the ReleaseSets say. */
export class SetMetrics {
  #sets: () => readonly ReleaseSet[] = () => [];

  constructor(registry: Registry) {
    const gauge = (
      name: string,
      help: string,
      label: string,
      rows: (set: ReleaseSet) => [string, number][],
    ): void => {
      const metric: Gauge = new Gauge({
        name,
        help,
        labelNames: ['namespace', 'set', label],
        registers: [registry],
        collect: (): void => {
          metric.reset();
          for (const set of this.#sets())
            for (const [text, value] of rows(set))
              metric.labels(set.metadata.namespace ?? '', set.metadata.name, text).set(value);
        },
      });
    };
    gauge(
      'convoy_set_ready',
      '1 if all Releases of a set are up to date and ready',
      'reason',
      ({ status }) => {
        const ready = conditionOf(status?.conditions, 'Ready');
        return [[ready?.reason ?? '', Number(ready?.status === 'True')]];
      },
    );
    gauge('convoy_set_releases', 'Releases of a set by state', 'state', ({ status }) =>
      Object.entries(status?.releases ?? {}),
    );
  }

  show(sets: () => readonly ReleaseSet[]): void {
    this.#sets = sets;
  }
}
