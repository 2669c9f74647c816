import { collectDefaultMetrics, Counter, Gauge, Histogram, Registry } from 'prom-client';
import type { WorkQueueHooks } from '../../runtime/queue/workQueue.ts';
import type { ExchangeHooks } from '../../kube/transport/httpExchange.ts';
import { FleetMetrics } from './fleetMetrics.ts';
import { ReleaseMetrics } from './releaseMetrics.ts';
import { SetMetrics } from './setMetrics.ts';

const SECONDS = [0.005, 0.02, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60];
const HOLD_SECONDS = [1, 5, 15, 60, 300, 900, 3600, 14_400, 86_400];

export type StoreOperation = 'put' | 'get' | 'held' | 'collect';
/** Called with the duration of each operation of the render store, in seconds. */
export type StoreTimer = (operation: StoreOperation, seconds: number) => void;

export interface Metrics {
  registry: Registry;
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
  queue: WorkQueueHooks;
}

/** Creates the metrics of the process: `convoy_*`, in base units. No label has a value per object, which bounds their number. */
export function createMetrics(options: { fleetMembers: boolean }): Metrics {
  const registry = new Registry();
  const registers = [registry];
  collectDefaultMetrics({ register: registry });

  const depth = new Gauge({
    name: 'convoy_queue_depth',
    help: 'Releases waiting to be reconciled',
    registers,
  });
  const latency = new Histogram({
    name: 'convoy_queue_latency_seconds',
    help: 'Time between a Release becoming due and its reconcile',
    buckets: SECONDS,
    registers,
  });
  const duration = new Histogram({
    name: 'convoy_reconcile_duration_seconds',
    help: 'Duration of a reconcile',
    buckets: SECONDS,
    registers,
  });
  return {
    registry,
    sets: new SetMetrics(registry),
    fleets: new FleetMetrics(registry, { perMember: options.fleetMembers }),
    reconciles: new Counter({
      name: 'convoy_reconciles_total',
      help: 'Reconciles by result: done, failed or error',
      labelNames: ['result'],
      registers,
    }),
    unexpectedErrors: new Counter({
      name: 'convoy_unexpected_errors_total',
      help: 'Reconciles that ended with the reason UnexpectedError, by kind: Release, ReleaseSet, Cluster or Fleet',
      labelNames: ['kind'],
      registers,
    }),
    applied: new Counter({
      name: 'convoy_applied_objects_total',
      help: 'Server-side applies of objects of Releases by result',
      labelNames: ['result'],
      registers,
    }),
    driftCorrected: new Counter({
      name: 'convoy_drift_corrected_total',
      help: 'Objects that others had changed, and that were changed back',
      registers,
    }),
    states: new ReleaseMetrics(registry),
    waves: new Counter({
      name: 'convoy_waves_total',
      help: 'Waves by outcome: Applied, or Failed if the previous wave did not become healthy in time',
      labelNames: ['outcome'],
      registers,
    }),
    waveHolds: new Histogram({
      name: 'convoy_wave_hold_duration_seconds',
      help: 'Time that waves had to wait for the health of the previous wave',
      buckets: HOLD_SECONDS,
      registers,
    }),
    renders: new Histogram({
      name: 'convoy_render_duration_seconds',
      help: 'Time to render a source that has changed',
      buckets: SECONDS,
      registers,
    }),
    storeTimer: storeTimerOf(registers),
    api: apiHooksOf(registers),
    leftBehind: new Counter({
      name: 'convoy_left_behind_objects_total',
      help: 'Objects of deleted Releases that could not be deleted and were left behind',
      registers,
    }),
    deleted: new Counter({
      name: 'convoy_deleted_objects_total',
      help: 'Objects of Releases that were deleted',
      registers,
    }),
    rollouts: new Counter({
      name: 'convoy_rollouts_total',
      help: 'Rollouts by outcome: Succeeded, Failed or RolledBack',
      labelNames: ['outcome'],
      registers,
    }),
    hooks: new Counter({
      name: 'convoy_hooks_total',
      help: 'Lifecycle hooks by phase and outcome: Succeeded, Failed or Skipped',
      labelNames: ['phase', 'outcome'],
      registers,
    }),
    watchFaults: new Counter({
      name: 'convoy_watch_faults_total',
      help: 'Lists and watches that failed and were restarted',
      labelNames: ['during'],
      registers,
    }),
    missedEvents: new Counter({
      name: 'convoy_watch_missed_objects_total',
      help: 'Objects that changed without a watch event, found by the periodic list',
      registers,
    }),
    droppedEvents: new Counter({
      name: 'convoy_events_failed_total',
      help: 'Kubernetes Events that could not be written',
      registers,
    }),
    notificationsFailed: new Counter({
      name: 'convoy_notifications_failed_total',
      help: 'Notifications of Releases and sets that could not be sent',
      registers,
    }),
    drifted: driftOf(registers),
    releases: new Gauge({ name: 'convoy_releases', help: 'Number of Releases', registers }),
    leader: new Gauge({
      name: 'convoy_leader',
      help: '1 if this process is the leader, 0 if it is on standby',
      registers,
    }),
    queue: {
      depth: (keys) => depth.set(keys),
      latency: (ms) => latency.observe(ms / 1000),
      workDuration: (ms) => duration.observe(ms / 1000),
    },
  };
}

function storeTimerOf(registers: Registry[]): StoreTimer {
  const duration = new Histogram({
    name: 'convoy_render_store_duration_seconds',
    help: 'Duration of operations of the render store: put, get, held (list) or collect (delete)',
    labelNames: ['operation'],
    buckets: SECONDS,
    registers,
  });
  return (operation, seconds) => duration.observe({ operation }, seconds);
}

/** For the API servers of all clusters. */
function apiHooksOf(registers: Registry[]): ExchangeHooks {
  const duration = new Histogram({
    name: 'convoy_api_request_duration_seconds',
    help: 'Time until an API server responds, by HTTP method or WATCH',
    labelNames: ['verb'],
    buckets: SECONDS,
    registers,
  });
  const requests = new Counter({
    name: 'convoy_api_requests_total',
    help: 'Requests to API servers by HTTP method or WATCH, and by status code, or none without a response',
    labelNames: ['verb', 'code'],
    registers,
  });
  return {
    answered: (verb, status, ms) => {
      duration.observe({ verb }, ms / 1000);
      requests.inc({ verb, code: status ?? 'none' });
    },
  };
}

/** The gauge is the sum over all Releases. */
function driftOf(registers: Registry[]): Metrics['drifted'] {
  const gauge = new Gauge({
    name: 'convoy_drifted_objects',
    help: 'Objects of Releases in manual mode that differ from what was applied',
    registers,
  });
  const byRelease = new Map<string, number>();
  return (release, objects) => {
    if (objects === 0) byRelease.delete(release);
    else byRelease.set(release, objects);
    gauge.set([...byRelease.values()].reduce((sum, each) => sum + each, 0));
  };
}
