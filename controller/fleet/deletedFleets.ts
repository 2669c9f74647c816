import { LRUCache } from 'lru-cache';
import { isActive } from '../../engine/fleet/state/situation.ts';
import type { FleetNews } from '../../engine/notifications/messages.ts';
import type { FleetView } from '../base/fleetMetrics.ts';

/** Long enough for Prometheus to scrape them. */
const SHOWN_MS = 10 * 60_000;

/** The Fleets that were deleted during a rollout. If their metrics just vanished, that would look like a controller that has died. */
export class DeletedFleets {
  readonly #views = new LRUCache<string, FleetView>({ max: 1_000, ttl: SHOWN_MS });

  /** @returns what to announce; undefined if no rollout was active */
  add(key: string, { fleet, rollout, tickedAt }: FleetView): FleetNews | undefined {
    if (rollout === undefined || !isActive(rollout)) return undefined;
    const ended = { fleet: { ...fleet, status: {} }, rollout: undefined, members: [], verdicts: undefined };
    this.#views.set(key, { ...ended, tickedAt });
    const message = `${rollout.metadata.name}: the Fleet was deleted`;
    return {
      reason: 'RolloutAborted',
      message,
      rollout: { ...rollout, status: { ...rollout.status, state: 'Aborted' } },
    };
  }

  /** @param existing the Fleets by key; one may have been created again */
  views(existing: ReadonlyMap<string, unknown>): FleetView[] {
    return [...this.#views.entries()].flatMap(([key, view]) => (existing.has(key) ? [] : view));
  }
}
