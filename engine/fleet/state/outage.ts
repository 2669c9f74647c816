/** The signal of a pause for which the Fleet of a set only waits for a Cluster. */
export const OUTAGE = 'ClusterUnavailable';

/** Whether a pause ends by itself. */
export function isOutage(pause: { by?: string; signal?: string } | undefined): boolean {
  return pause?.by === 'Gate' && pause.signal === OUTAGE;
}
