import { storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { Bell } from '../base/bell.ts';
import { UnreadChanges } from './unreadChanges.ts';

const TURN_MS = 120_000;

/** An earlier process has written the status, or it says healthy and an object is not. */
export type Doubt = 'inherited' | 'contradicted';

/** The Releases of this shard whose status may say healthy only because they have not had their turn. No gate may open on it. */
export class StaleStatuses {
  /** The changes of their objects. */
  readonly health = new UnreadChanges();
  readonly #turned = new Bell();
  /** With the number of the change that a reconcile has to read. */
  readonly #doubts = new Map<string, { doubt: Doubt; change: number }>();

  get hasDoubts(): boolean {
    return this.#doubts.size > 0;
  }

  doubtOf(key: string): Doubt | undefined {
    return this.#doubts.get(key)?.doubt;
  }

  doubt(key: string, doubt: Doubt): void {
    this.health.changed(key);
    this.#doubts.set(key, { doubt: this.doubtOf(key) ?? doubt, change: this.health.latest });
  }

  /** @returns whether that has ended a doubt */
  reconciled(written: Release): boolean {
    const key = storeKey(written);
    if (this.health.read(written)) this.#turned.ring();
    return !this.health.isDue(key, this.#doubts.get(key)?.change ?? 0) && this.#doubts.delete(key);
  }

  forget(key: string): void {
    this.#doubts.delete(key);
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
