import type { Counter, Gauge, Histogram, Registry } from 'prom-client';
import { Meter } from '../../runtime/program/meter.ts';

/** The API server waits at most 10 s; for the webhook that adds waves to applied objects, 2 s. */
const SECONDS = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2, 5, 10];

export interface Metrics {
  registry: Registry;
  requests: Counter<'path' | 'verdict'>;
  duration: Histogram<'path'>;
  watchFaults: Counter<'during'>;
  /** Unix time in seconds. */
  certificateExpiry: Gauge;
}

/**
 * Creates the metrics of the process. They have no label per object, because that would create too many time
 * series.
 */
export function createMetrics(): Metrics {
  const meter = new Meter();
  return {
    registry: meter.registry,
    requests: meter.counter(
      'convoy_webhook_requests_total',
      'Admission requests by path and result: allowed, patched, warned, rejected, malformed or failed',
      ['path', 'verdict'],
    ),
    duration: meter.histogram(
      'convoy_webhook_request_duration_seconds',
      'Duration of admission requests',
      SECONDS,
      ['path'],
    ),
    watchFaults: meter.counter(
      'convoy_watch_faults_total',
      'Lists and watches that failed and were retried',
      ['during'],
    ),
    certificateExpiry: meter.gauge(
      'convoy_webhook_certificate_expiry_timestamp_seconds',
      'Expiry time of the serving certificate',
    ),
  };
}
