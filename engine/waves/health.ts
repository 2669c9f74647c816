import type { InventoryEntry } from '../../api/inventory.ts';
import type { ReleaseStatus, WaveProgress } from '../../api/release.ts';
import { defined } from '../objects/value.ts';
import type { ObjectHealth, ObservedObject } from './gate.ts';

/**
 * Returns the value of `healthy` in `status.waves`: true if all objects are Healthy, false if one has a different
 * state, otherwise undefined, because an object is not assessed yet.
 */
export function waveHealth(objects: readonly ObservedObject[]): boolean | undefined {
  if (objects.some(({ health }) => health !== undefined && health.state !== 'Healthy')) return false;
  return objects.every(({ health }) => health !== undefined) ? true : undefined;
}

/** Returns all waves in a status, whether fully or partly applied, in ascending order. */
export function waveProgress({ waves = [], attempt }: ReleaseStatus): WaveProgress[] {
  const whole = waves.map(({ number, resources, healthy, startedAt, completedAt }): WaveProgress =>
    defined({ number, resources, applied: resources, startedAt, completedAt, healthy }),
  );
  return [...whole, ...(attempt?.waves ?? [])].sort((a, b) => a.number - b.number);
}

type Recorded = NonNullable<InventoryEntry['health']>;

/** Converts the health of an object for the inventory. */
export function toRecord(health: ObjectHealth, renderRef: string): Recorded {
  const { state, message, cause, since, unhealthySince } = health;
  const isLonger = unhealthySince !== undefined && unhealthySince < since;
  return {
    state,
    message,
    ...defined({ cause }),
    since: timeOf(since),
    ...(isLonger ? { unhealthySince: timeOf(unhealthySince) } : {}),
    renderRef,
  };
}

/** Converts the health of an object from the inventory. */
export function ofRecord({ state, message = '', cause, since, unhealthySince }: Recorded): ObjectHealth {
  const lost = unhealthySince === undefined ? {} : { unhealthySince: Date.parse(unhealthySince) };
  return { state, message, ...defined({ cause }), since: Date.parse(since), ...lost };
}

function timeOf(milliseconds: number): string {
  return new Date(milliseconds).toISOString();
}
