import { OUTAGE } from '../../../api/fleet/rollout.ts';

/** Whether a pause ends by itself. */
export function isOutage(pause: { by?: string; signal?: string } | undefined): boolean {
  return pause?.by === 'Gate' && pause.signal === OUTAGE;
}
