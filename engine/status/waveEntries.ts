// Records the progress of the waves during one reconcile, for `status.waves` and for the timeouts of gates.
//
// Example: wave 0 was first applied at 10:00. A reconcile at 10:03 goes through it again, and keeps that time, so that the timeout of the
// next gate still counts from 10:00.
import type { WaveProgress } from '../../api/release.ts';
import type { ObjectKey } from '../../api/object.ts';
import { objectsOfWave, type Plan, type PlannedWave } from '../plan/plan.ts';
import type { ObjectHealth } from '../waves/gate.ts';
import { waveHealth } from '../waves/health.ts';

export class WaveEntries {
  readonly #before: ReadonlyMap<number, WaveProgress>;
  readonly #entries: WaveProgress[] = [];
  readonly #wasRefused: boolean;

  /**
   * @param before entries of the last reconcile of the same render; empty if the clocks start again
   * @param options `wasRefused`: the last reconcile ended because the API server refused objects for now
   */
  constructor(before: readonly WaveProgress[], { wasRefused = false } = {}) {
    this.#wasRefused = wasRefused;
    this.#before = new Map(before.map((wave) => [wave.number, wave]));
  }

  get entries(): readonly WaveProgress[] {
    return this.#entries;
  }

  started(wave: PlannedWave, at: Date): void {
    const { number } = wave;
    this.#entries.push({
      number,
      resources: objectsOfWave(wave).length,
      applied: 0,
      startedAt: this.#before.get(number)?.startedAt ?? at.toISOString(),
    });
  }

  /** So many objects of the wave that was started last are as the render wants them. */
  applied(objects: number): void {
    const entry = this.#entries.at(-1);
    if (entry !== undefined) entry.applied += objects;
  }

  completed({ number }: PlannedWave, at: Date): void {
    const entry = this.#entries.at(-1);
    if (entry === undefined) return;
    const before = this.#before.get(number);
    entry.completedAt = before?.completedAt ?? at.toISOString();
    // Time during which the API server refused objects does not count against their health.
    if (this.#wasRefused && before !== undefined && before.completedAt === undefined)
      entry.startedAt = entry.completedAt;
  }

  /** Start of the clock of the gate that looks at this wave, milliseconds since the epoch. */
  startOf(wave: number): number {
    return Date.parse(this.#entries.find(({ number }) => number === wave)?.startedAt ?? '');
  }
}

/** Adds to each wave whether its objects are healthy. */
export function withHealth(
  waves: readonly WaveProgress[],
  plan: Plan,
  healthOf: (key: ObjectKey) => ObjectHealth | undefined,
): WaveProgress[] {
  const planned = new Map(plan.waves.map((wave) => [wave.number, wave]));
  return waves.map((entry) => {
    const wave = planned.get(entry.number);
    const objects = wave === undefined ? [] : objectsOfWave(wave);
    const healthy = waveHealth(objects.map(({ key }) => ({ key, health: healthOf(key) })));
    return healthy === undefined ? entry : { ...entry, healthy };
  });
}
