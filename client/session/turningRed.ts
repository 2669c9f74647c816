// Finds the Releases that are only ready because their health has never been assessed, before an upgrade shows that.
import pMap from 'p-map';
import { clusterName } from '../../api/clusterRef.ts';
import { describe } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { entryKey } from '../../apply/stored/inventory.ts';
import { wasNeverAssessed } from '../../engine/health/passed.ts';
import { runningRender } from '../state/waveStates.ts';
import { HealthNow } from './healthNow.ts';
import { readInventory } from './inventory.ts';
import type { Session } from './session.ts';

const AT_ONCE = 8;

export interface TurningRed {
  release: Release;
  /** False if that could not be determined. */
  isKnown: boolean;
  /** A line for each cause, such as an object that is not healthy, or for why that is not known. */
  lines: string[];
}

/** The Releases whose health was never assessed, and that have an object which is not healthy or cannot be read. */
export async function turningRed(session: Session, releases: readonly Release[]): Promise<TurningRed[]> {
  const health = new HealthNow(session);
  const look = async (release: Release): Promise<TurningRed> => {
    const cluster = clusterName(release);
    if (cluster !== undefined)
      return { release, isKnown: false, lines: [`its objects are on the Cluster ${cluster}`] };
    const { shown } = await health.of(release);
    const inventory = await readInventory(session, shown);
    if ('unreadable' in inventory) return { release, isKnown: false, lines: [inventory.unreadable] };
    const unhealthy = inventory.filter(
      ({ renderRef, uid, purged, health: seen }) =>
        renderRef === runningRender(release) &&
        uid !== undefined &&
        purged !== true &&
        seen?.state !== 'Healthy',
    );
    const lines = unhealthy.map((entry) => {
      const { state, message } = entry.health ?? { state: 'Unknown', message: 'it cannot be read' };
      return `${describe(entryKey(entry))}: ${state}: ${message}`;
    });
    return {
      release,
      isKnown: unhealthy.some((one) => (one.health?.state ?? 'Unknown') !== 'Unknown'),
      lines,
    };
  };
  const unassessed = releases.filter((one) => wasNeverAssessed(one.status));
  return (await pMap(unassessed, look, { concurrency: AT_ONCE })).filter(({ lines }) => lines.length > 0);
}
