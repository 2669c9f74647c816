import type { WorkQueueHooks } from '../../runtime/queue/workQueue.ts';
import type { ExchangeHooks } from '../../kube/transport/httpExchange.ts';
import { FleetMetrics } from './fleetMetrics.ts';
import { ReleaseMetrics } from './releaseMetrics.ts';
import { SetMetrics } from './setMetrics.ts';
import type { Counter, Gauge, Histogram, Instruments } from '../../runtime/program/instruments.ts';

const SECONDS = [0.005, 0.02, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60];
const HOLD_SECONDS = [1, 5, 15, 60, 300, 900, 3600, 14_400, 86_400];

export type StoreOperation = 'put' | 'get' | 'held' | 'collect';
/** Called with the duration of each operation of the render store, in seconds. */
export type StoreTimer = (operation: StoreOperation, seconds: number) => void;

export interface Metrics {
  fleets: FleetMetrics;
  sets: SetMetrics;
  reconciles: Counter<'result'>;
  unexpectedErrors: Counter<'kind'>;
  /** What the statuses of the Releases say. */
  states: ReleaseMetrics;
  applied: Counter<'result'>;
  driftCorrected: Counter;
  waves: Counter<'outcome'>;
  waveHolds: Histogram;
  renders: Histogram;
  storeTimer: StoreTimer;
  api: ExchangeHooks;
  deleted: Counter;
  leftBehind: Counter;
  rollouts: Counter<'outcome'>;
  hooks: Counter<'phase' | 'outcome'>;
  watchFaults: Counter<'during'>;
  missedEvents: Counter;
  droppedEvents: Counter;
  notificationsFailed: Counter;
  /** Sets the number of objects of a Release that have drifted and are not corrected. */
  drifted: (release: string, objects: number) => void;
  releases: Gauge;
  leader: Gauge;
  shards: Gauge;
  queue: WorkQueueHooks;
}

/** Creates the metrics of the process: `convoy_*`, in base units. No label has a value per object, which bounds their number. */
export function createMetrics(meter: Instruments, options: { fleetMembers: boolean }): Metrics {
  const depth = meter.gauge('convoy_queue_depth', 'Releases waiting to be reconciled');
  const latency = meter.histogram(
    'convoy_queue_latency_seconds',
    'Time between a Release becoming due and its reconcile',
    SECONDS,
  );
  const duration = meter.histogram('convoy_reconcile_duration_seconds', 'Duration of a reconcile', SECONDS);
  return {
    sets: new SetMetrics(meter),
    fleets: new FleetMetrics(meter, { perMember: options.fleetMembers }),
    reconciles: meter.counter('convoy_reconciles_total', 'Reconciles by result: done, failed or error', [
      'result',
    ]),
    unexpectedErrors: meter.counter(
      'convoy_unexpected_errors_total',
      'Reconciles that ended with the reason UnexpectedError, by kind: Release, ReleaseSet, Cluster or Fleet',
      ['kind'],
    ),
    applied: meter.counter(
      'convoy_applied_objects_total',
      'Server-side applies of objects of Releases by result',
      ['result'],
    ),
    driftCorrected: meter.counter(
      'convoy_drift_corrected_total',
      'Objects that others had changed, and that were changed back',
    ),
    states: new ReleaseMetrics(meter),
    waves: meter.counter(
      'convoy_waves_total',
      'Waves by outcome: Applied, or Failed if the previous wave did not become healthy in time',
      ['outcome'],
    ),
    waveHolds: meter.histogram(
      'convoy_wave_hold_duration_seconds',
      'Time that waves had to wait for the health of the previous wave',
      HOLD_SECONDS,
    ),
    renders: meter.histogram(
      'convoy_render_duration_seconds',
      'Time to render a source that has changed',
      SECONDS,
    ),
    storeTimer: storeTimerOf(meter),
    api: apiHooksOf(meter),
    leftBehind: meter.counter(
      'convoy_left_behind_objects_total',
      'Objects of deleted Releases that could not be deleted and were left behind',
    ),
    deleted: meter.counter('convoy_deleted_objects_total', 'Objects of Releases that were deleted'),
    rollouts: meter.counter('convoy_rollouts_total', 'Rollouts by outcome: Succeeded, Failed or RolledBack', [
      'outcome',
    ]),
    hooks: meter.counter(
      'convoy_hooks_total',
      'Lifecycle hooks by phase and outcome: Succeeded, Failed or Skipped',
      ['phase', 'outcome'],
    ),
    watchFaults: meter.counter(
      'convoy_watch_faults_total',
      'Lists and watches that failed and were restarted',
      ['during'],
    ),
    missedEvents: meter.counter(
      'convoy_watch_missed_objects_total',
      'Objects that changed without a watch event, found by the periodic list',
    ),
    droppedEvents: meter.counter('convoy_events_failed_total', 'Kubernetes Events that could not be written'),
    notificationsFailed: meter.counter(
      'convoy_notifications_failed_total',
      'Notifications of Releases and sets that could not be sent',
    ),
    drifted: driftOf(meter),
    releases: meter.gauge('convoy_releases', 'Number of Releases'),
    leader: meter.gauge('convoy_leader', '1 if this process is the leader, 0 if it is on standby'),
    shards: meter.gauge('convoy_shards', 'Number of shards, each of which needs a leader'),
    queue: {
      depth: (keys) => depth.set(keys),
      latency: (ms) => latency.observe(ms / 1000),
      workDuration: (ms) => duration.observe(ms / 1000),
    },
  };
}

function storeTimerOf(meter: Instruments): StoreTimer {
  const duration = meter.histogram(
    'convoy_render_store_duration_seconds',
    'Duration of operations of the render store: put, get, held (list) or collect (delete)',
    SECONDS,
    ['operation'],
  );
  return (operation, seconds) => duration.observe({ operation }, seconds);
}

/** For the API servers of all clusters. */
function apiHooksOf(meter: Instruments): ExchangeHooks {
  const duration = meter.histogram(
    'convoy_api_request_duration_seconds',
    'Time until an API server responds, by HTTP method or WATCH',
    SECONDS,
    ['verb'],
  );
  const requests = meter.counter(
    'convoy_api_requests_total',
    'Requests to API servers by HTTP method or WATCH, and by status code, or none without a response',
    ['verb', 'code'],
  );
  return {
    answered: (verb, status, ms) => {
      duration.observe({ verb }, ms / 1000);
      requests.inc({ verb, code: status ?? 'none' });
    },
  };
}

/** The gauge is the sum over all Releases. */
function driftOf(meter: Instruments): Metrics['drifted'] {
  const gauge = meter.gauge(
    'convoy_drifted_objects',
    'Objects of Releases in manual mode that differ from what was applied',
  );
  const byRelease = new Map<string, number>();
  return (release, objects) => {
    if (objects === 0) byRelease.delete(release);
    else byRelease.set(release, objects);
    gauge.set([...byRelease.values()].reduce((sum, each) => sum + each, 0));
  };
}
