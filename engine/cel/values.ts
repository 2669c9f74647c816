import { type CelInput, celList, celMap, type CelMap, celType, type CelValue } from '@bufbuild/cel';
import { isRawNumber, type RawJson } from '../objects/value.ts';
import type { Meter } from './cost.ts';

/** Returns the CEL type of a value for messages, such as `int` or `list`. */
export function typeName(value: CelValue): string {
  return celType(value).name;
}

/** Converts a string, number or boolean to text; undefined for all other values. */
export function asText(value: CelValue): string | undefined {
  if (typeof value === 'string') return value;
  return typeof value === 'bigint' || typeof value === 'number' || typeof value === 'boolean'
    ? String(value)
    : undefined;
}

const INT64_MIN = -(2n ** 63n);
const INT64_MAX = 2n ** 63n - 1n;
const INTEGER = /^-?\d+$/;
/** Number of list entries that are converted in one step. */
const ENTRIES_PER_STEP = 4;

type MapKey = Parameters<CelMap['get']>[0];
type StoredKey = Exclude<MapKey, number>;

/**
 * Converts a JSON value to CEL like Kubernetes: an integer that fits becomes an int, any other number a double. Maps
 * are converted lazily, so a large object costs only what a rule reads of it.
 */
export function fromJson(value: unknown, meter: Meter): CelInput {
  if (typeof value === 'number') return fromNumber(value);
  if (typeof value === 'string' || typeof value === 'boolean') return value;
  if (Array.isArray(value)) {
    meter.spend(value.length / ENTRIES_PER_STEP);
    return celList(value.map((entry) => fromJson(entry, meter)));
  }
  if (isRawNumber(value)) return fromText(value);
  if (typeof value === 'object' && value !== null)
    return celMap(new JsonMap(value as Record<string, unknown>, meter));
  return null;
}

function fromNumber(value: number): bigint | number {
  return Number.isInteger(value) && Math.abs(value) < 2 ** 63 ? BigInt(value) : value;
}

function fromText({ rawJSON }: RawJson): bigint | number {
  if (!INTEGER.test(rawJSON) || rawJSON.length > 20) return Number(rawJSON);
  const integer = BigInt(rawJSON);
  return integer >= INT64_MIN && integer <= INT64_MAX ? integer : Number(rawJSON);
}

/** Converts the fields of a JSON object to CEL when they are first read. */
class JsonMap implements ReadonlyMap<StoredKey, CelInput> {
  readonly #fields: Readonly<Record<string, unknown>>;
  readonly #meter: Meter;
  readonly #read = new Map<string, CelInput>();
  #keys: readonly string[] | undefined;

  constructor(fields: Readonly<Record<string, unknown>>, meter: Meter) {
    this.#fields = fields;
    this.#meter = meter;
  }

  get size(): number {
    return this.#names().length;
  }

  has(key: StoredKey): boolean {
    return typeof key === 'string' && this.#fields[key] !== undefined && Object.hasOwn(this.#fields, key);
  }

  get(key: StoredKey): CelInput | undefined {
    if (typeof key !== 'string' || !this.has(key)) return undefined;
    return this.#read.getOrInsertComputed(key, () => fromJson(this.#fields[key], this.#meter));
  }

  /** Charged on each call, because CEL iterates over the keys to look up a number. */
  *keys(): MapIterator<StoredKey> {
    const names = this.#names();
    this.#meter.spend(names.length);
    yield* names;
    return undefined;
  }

  *values(): MapIterator<CelInput> {
    for (const [, value] of this.entries()) yield value;
    return undefined;
  }

  *entries(): MapIterator<[StoredKey, CelInput]> {
    for (const key of this.keys()) yield [key, this.get(key) ?? null];
    return undefined;
  }

  [Symbol.iterator](): MapIterator<[StoredKey, CelInput]> {
    return this.entries();
  }

  forEach(callback: (value: CelInput, key: StoredKey, map: ReadonlyMap<StoredKey, CelInput>) => void): void {
    for (const [key, value] of this.entries()) callback(value, key, this);
  }

  #names(): readonly string[] {
    this.#keys ??= Object.keys(this.#fields).filter((key) => this.#fields[key] !== undefined);
    return this.#keys;
  }
}
