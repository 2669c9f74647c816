import type { ReadyReason } from '../../api/conditions.ts';
import type { HealthCounts, Release } from '../../api/release.ts';
import { conditionOf } from '../../engine/status/conditions.ts';
import { fieldsText } from '../../engine/status/allowances.ts';
import { listedStateOf } from '../../engine/summary/listedState.ts';
import type { Instruments, Row } from '../../runtime/program/instruments.ts';
import { heldRows, windowRows } from './heldMetrics.ts';

const HEALTH = {
  healthy: 'Healthy',
  progressing: 'Progressing',
  degraded: 'Degraded',
  unknown: 'Unknown',
} as const satisfies Record<keyof HealthCounts, string>;

/** Metrics of the current state of all Releases, computed when they are read. */
export class ReleaseMetrics {
  #releases: () => readonly Release[] = () => [];

  constructor(meter: Instruments) {
    meter.computed(
      'convoy_revision_wait_seconds',
      'The age of the oldest revision that has not reached a stage of a promotion',
      ['namespace', 'release'],
      () => this.#releases().flatMap(behindRows),
    );
    meter.computed('convoy_objects', 'Objects of Releases by health', ['health'], () =>
      healthRows(this.#releases()),
    );
    meter.computed('convoy_held_waves', 'Waves that wait for the health of the previous wave', [], () => [
      [{}, this.#releases().filter(isHeld).length],
    ]);
    meter.computed(
      'convoy_allowed_drift_end_timestamp_seconds',
      'When an emergency edit ends, with who has allowed it and why',
      ['namespace', 'release', 'fields', 'by', 'reason'],
      () => this.#releases().flatMap(allowedDriftRows),
    );
    meter.computed(
      'convoy_release_not_ready',
      '1 for each Release that is not ready, with its state and reason',
      ['namespace', 'release', 'state', 'reason'],
      () => this.#releases().flatMap(notReadyRows),
    );
    meter.computed(
      'convoy_release_held',
      '1 for each Release that waits for a window or for signals, also those of another Release',
      ['namespace', 'release', 'by'],
      () => heldRows(this.#releases()),
    );
    meter.computed(
      'convoy_release_window_opens_timestamp_seconds',
      'When the version that waits for a window starts; 0 if no opening is in sight',
      ['namespace', 'release', 'policy'],
      () => this.#releases().flatMap(windowRows),
    );
    meter.computed(
      'convoy_prune_waiting',
      '1 for each object in status.unpruned of a Release, with what it waits for',
      ['namespace', 'release', 'object', 'for', 'why'],
      () => this.#releases().flatMap(unprunedRows),
    );
  }

  /** @param releases returns all Releases that this process takes care of */
  show(releases: () => readonly Release[]): void {
    this.#releases = releases;
  }
}

function healthRows(releases: readonly Release[]): Row[] {
  const counts = releases.flatMap(({ status }) => status?.health ?? []);
  return Object.entries(HEALTH).map(([field, health]) => [
    { health },
    sum(counts.map((count) => count[field as keyof HealthCounts])),
  ]);
}

/** A Release that is ready has no series. */
function notReadyRows(release: Release): Row[] {
  const ready = conditionOf(release.status?.conditions, 'Ready');
  if (ready === undefined || ready.status === 'True') return [];
  const { state } = listedStateOf(release, { reason: ready.reason as ReadyReason, message: '' });
  const { namespace = '', name } = release.metadata;
  return [[{ namespace, release: name, state, reason: ready.reason }, 1]];
}

/** A stage that has begun the head of its source has no series. */
function behindRows({ metadata: { namespace = '', name: release }, status }: Release): Row[] {
  if (status?.behindSince === undefined) return [];
  return [
    [{ namespace, release }, Math.max(0, Math.round((Date.now() - Date.parse(status.behindSince)) / 1000))],
  ];
}

function unprunedRows({ metadata: { namespace = '', name: release }, status }: Release): Row[] {
  return (status?.unpruned?.objects ?? []).map(({ object, for: what, why }) => [
    { namespace, release, object, for: what, why },
    1,
  ]);
}

/** Few edits are allowed at a time, so each one can have a series. */
function allowedDriftRows({ metadata: { namespace = '', name: release }, status }: Release): Row[] {
  return (status?.allowedDrift ?? []).map((one) => {
    const { by = '', reason, until } = one;
    return [{ namespace, release, fields: fieldsText(one), by, reason }, Date.parse(until) / 1000];
  });
}

function isHeld({ status }: Release): boolean {
  return conditionOf(status?.conditions, 'Applied')?.reason === 'WaitingForWaveHealth';
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}
