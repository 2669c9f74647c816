import { Gauge, type Registry } from 'prom-client';
import type { ReadyReason } from '../../api/conditions.ts';
import type { HealthCounts, Release } from '../../api/release.ts';
import { conditionOf } from '../../engine/status/conditions.ts';
import { fieldsText } from '../../engine/status/allowances.ts';
import { standingOf } from '../../engine/summary/standing.ts';

const HEALTH = {
  healthy: 'Healthy',
  progressing: 'Progressing',
  degraded: 'Degraded',
  unknown: 'Unknown',
} as const satisfies Record<keyof HealthCounts, string>;

/** Metrics of the current state of all Releases, computed when they are read. */
export class ReleaseMetrics {
  #releases: () => readonly Release[] = () => [];

  constructor(registry: Registry) {
    const releases = (): readonly Release[] => this.#releases();
    registry.registerMetric(
      new Gauge({
        name: 'convoy_objects',
        help: 'Objects of Releases with spec.healthAssessment by health',
        labelNames: ['health'],
        registers: [],
        collect() {
          const counts = releases().flatMap(({ status }) => status?.health ?? []);
          for (const [field, health] of Object.entries(HEALTH))
            this.set({ health }, sum(counts.map((count) => count[field as keyof HealthCounts])));
        },
      }),
    );
    registry.registerMetric(
      new Gauge({
        name: 'convoy_held_waves',
        help: 'Waves that wait for the health of the previous wave',
        registers: [],
        collect() {
          this.set(releases().filter(isHeld).length);
        },
      }),
    );
    registry.registerMetric(allowedDriftOf(releases));
    registry.registerMetric(notReadyOf(releases));
  }

  /** @param releases returns all Releases that this process takes care of */
  show(releases: () => readonly Release[]): void {
    this.#releases = releases;
  }
}

/** A Release that is ready has no series. */
function notReadyOf(releases: () => readonly Release[]): Gauge {
  return new Gauge({
    name: 'convoy_release_not_ready',
    help: '1 for each Release that is not ready, with its state and reason',
    labelNames: ['namespace', 'release', 'state', 'reason'],
    registers: [],
    collect() {
      this.reset();
      for (const release of releases()) {
        const ready = conditionOf(release.status?.conditions, 'Ready');
        if (ready === undefined || ready.status === 'True') continue;
        const { state } = standingOf(release, { reason: ready.reason as ReadyReason, message: '' });
        const { namespace = '', name } = release.metadata;
        this.set({ namespace, release: name, state, reason: ready.reason }, 1);
      }
    },
  });
}

/** Few edits are allowed at a time, so each one can have a series. */
function allowedDriftOf(releases: () => readonly Release[]): Gauge {
  return new Gauge({
    name: 'convoy_allowed_drift_end_timestamp_seconds',
    help: 'When an emergency edit ends, with who has allowed it and why',
    labelNames: ['namespace', 'release', 'fields', 'by', 'reason'],
    registers: [],
    collect() {
      this.reset();
      for (const { metadata, status } of releases())
        for (const one of status?.allowedDrift ?? []) {
          const { namespace = '', name: release } = metadata;
          const { by = '', reason, until } = one;
          this.set({ namespace, release, fields: fieldsText(one), by, reason }, Date.parse(until) / 1000);
        }
    },
  });
}

function isHeld({ status }: Release): boolean {
  return conditionOf(status?.conditions, 'Applied')?.reason === 'WaitingForWaveHealth';
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}
