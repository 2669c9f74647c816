import { storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { ConditionVariable } from '../base/conditionVariable.ts';
import { UnreadChanges } from './unreadChanges.ts';

const TURN_MS = 120_000;

/** An earlier process has written the status, or it says healthy and an object is not. */
export type StaleReason = 'inherited' | 'contradicted';

/** The Releases of this shard whose status may say healthy only because they have not had their turn. No gate may open on it. */
export class StaleStatuses {
  /** The changes of their objects. */
  readonly health = new UnreadChanges();
  readonly #turned = new ConditionVariable();
  /** With the number of the change that a reconcile has to read. */
  readonly #staleReasons = new Map<string, { markStale: StaleReason; change: number }>();

  get hasStaleStatuses(): boolean {
    return this.#staleReasons.size > 0;
  }

  staleReasonOf(key: string): StaleReason | undefined {
    return this.#staleReasons.get(key)?.markStale;
  }

  markStale(key: string, markStale: StaleReason): void {
    this.health.changed(key);
    this.#staleReasons.set(key, {
      markStale: this.staleReasonOf(key) ?? markStale,
      change: this.health.latest,
    });
  }

  /** @returns whether that has ended a doubt */
  reconciled(written: Release): boolean {
    const key = storeKey(written);
    if (this.health.read(written)) this.#turned.ring();
    return (
      !this.health.isDue(key, this.#staleReasons.get(key)?.change ?? 0) && this.#staleReasons.delete(key)
    );
  }

  forget(key: string): void {
    this.#staleReasons.delete(key);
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
