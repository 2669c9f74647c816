import { LRUCache } from 'lru-cache';
import type { Fleet } from '../../api/fleet/fleet.ts';
import { storeKey } from '../../api/object.ts';
import { isActive, type Write } from '../../engine/fleet/state/input.ts';
import { fleetCommits, type FleetNews } from '../../engine/notifications/messages.ts';
import type { FleetView } from '../base/fleetMetrics.ts';
import type { Notifier } from '../base/notifier.ts';

/** Long enough for Prometheus to scrape them. */
const SHOWN_MS = 10 * 60_000;

type Ticked = Pick<FleetView, 'fleet' | 'rollout' | 'tickedAt'>;
type Receivers = Pick<Notifier<Fleet, FleetNews>, 'send' | 'sendCommits'>;

/** Tells the receivers of Fleets what becomes of their rollouts, also if a Fleet is deleted during one. */
export class Announcer {
  readonly #receivers: Receivers;
  readonly #last = new Map<string, Ticked>();
  readonly #deleted = new LRUCache<string, FleetView>({ max: 1_000, ttl: SHOWN_MS });

  constructor(receivers: Receivers) {
    this.#receivers = receivers;
  }

  /** @param seen what the tick has seen before its writes */
  ticked(seen: Ticked, writes: readonly Write[]): void {
    const news = writes.flatMap((write) =>
      write.do === 'event' && write.rollout ? [{ ...write, rollout: write.rollout }] : [],
    );
    for (const one of news) this.#tell(seen.fleet, one);
    const told = news.map(({ rollout }) => rollout);
    this.#last.set(storeKey(seen.fleet), {
      ...seen,
      rollout: told.find(isActive) ?? told[0] ?? seen.rollout,
    });
  }

  deleted(key: string): void {
    const last = this.#last.get(key);
    this.#last.delete(key);
    if (last?.rollout === undefined || !isActive(last.rollout)) return;
    const { fleet, rollout, tickedAt } = last;
    const ended = { fleet: { ...fleet, status: {} }, rollout: undefined, members: [], verdicts: undefined };
    this.#deleted.set(key, { ...ended, tickedAt });
    this.#tell(fleet, {
      reason: 'RolloutAborted',
      message: `${rollout.metadata.name}: the Fleet was deleted`,
      rollout: { ...rollout, status: { ...rollout.status, state: 'Aborted' } },
    });
  }

  /** The Fleets that were deleted during a rollout. If their metrics just vanished, that would look like a controller that has died. */
  viewsOfDeleted(): FleetView[] {
    return [...this.#deleted.values()];
  }

  #tell(fleet: Fleet, news: FleetNews): void {
    this.#receivers.send(fleet, [news]);
    this.#receivers.sendCommits(fleet, fleetCommits(news));
  }
}
