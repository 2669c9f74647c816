import type { FleetSignal } from '../../api/fleet/signal.ts';
import { FLEET_DEFAULTS } from '../../api/limits.ts';
import { valueAt } from '../objects/pointer.ts';

/** A field of the JSON of pods that is a signal of a Fleet. */
export type PodField = NonNullable<FleetSignal['pods']> & { isCounter: boolean };

/** What a pod says. Only Distinct counts other texts than those that a signal names. */
export type FieldValue = number | string;

const MAX_TEXT = 128;
const UNLISTED = '';
const GROWTH = 'Growth';

export function podFieldOf({ pods, type }: FleetSignal): PodField | undefined {
  return pods && { ...pods, isCounter: type === 'Counter' };
}

/** Identifies a field together with how it is read, since several Fleets can read it in different ways. */
export function fieldKey({ field, over = FLEET_DEFAULTS.over, equals, levels, isCounter }: PodField): string {
  const meaning = equals === undefined ? (levels?.join(',') ?? '') : `=${equals}`;
  return [isCounter ? GROWTH : over, field, meaning].filter((part) => part !== '').join(' ');
}

export function isCounterKey(key: string): boolean {
  return key.startsWith(`${GROWTH} `);
}

/** The fields that the answer of a pod has, by key. */
export function fieldsIn(answer: object, wanted: readonly PodField[]): Record<string, FieldValue> {
  const found = wanted.map((field) => [fieldKey(field), read(valueAt(answer, field.field), field)] as const);
  return Object.fromEntries(found.filter((entry): entry is [string, FieldValue] => entry[1] !== undefined));
}

function read(value: unknown, { over, equals, levels, isCounter }: PodField): FieldValue | undefined {
  if (typeof value === 'boolean') return Number(value);
  if (typeof value === 'number') return Number.isFinite(value) ? value : undefined;
  if (typeof value !== 'string') return undefined;
  if (equals !== undefined) return Number(value === equals);
  if (levels?.includes(value) === true) return levels.indexOf(value);
  if (levels !== undefined) return isCounter ? undefined : UNLISTED;
  return over === 'Distinct' && value.length <= MAX_TEXT ? value : undefined;
}

/** One number for all pods; undefined if one has a level that is not listed, since that may be the worst. */
export function combineField(values: readonly FieldValue[], { over, levels }: PodField): number | undefined {
  if (values.length === 0 || (levels !== undefined && values.includes(UNLISTED))) return undefined;
  if (over === 'Distinct') return new Set(values).size;
  const numbers = values.filter((value) => typeof value === 'number');
  if (over === 'Min') return Math.min(...numbers);
  if (over === 'Max') return Math.max(...numbers);
  return numbers.reduce((sum, number) => sum + number, 0);
}
