import { storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { Bell } from '../base/bell.ts';
import { UnreadChanges } from './unreadChanges.ts';

const TURN_MS = 120_000;

/** The Releases of this shard whose status may say healthy only because they have not had their turn. No gate may open on it. */
export class StaleStatuses {
  /** The changes of their objects. */
  readonly health = new UnreadChanges();
  readonly #turned = new Bell();
  readonly #inherited = new Set<string>();

  /** Keys of those whose status an earlier process has written. */
  get inherited(): ReadonlySet<string> {
    return this.#inherited;
  }

  add(release: Release): void {
    if (release.status?.conditions === undefined) return;
    this.#inherited.add(storeKey(release));
    this.health.changed(storeKey(release));
  }

  /** @returns whether the status was inherited */
  reconciled(written: Release): boolean {
    if (this.health.read(written)) this.#turned.ring();
    return this.#inherited.delete(storeKey(written));
  }

  forget(key: string): void {
    this.#inherited.delete(key);
    this.health.forget(key);
    this.#turned.ring();
  }

  /** Waits until these Releases have been reconciled for all changes so far. @throws Error if one is not; the reason of the signal */
  async hadTurns(keys: readonly string[], signal: AbortSignal): Promise<void> {
    const upTo = this.health.latest;
    for (const key of keys.filter((one) => this.health.isDue(one, upTo)))
      if (!(await this.#turned.until(() => !this.health.isDue(key, upTo), TURN_MS, signal)))
        throw new Error(
          `the health of the Release ${key} has waited two minutes to be checked – check its source and Cluster, or suspend it`,
        );
  }
}
