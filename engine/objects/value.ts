/** Whether two JSON values are equal as defined for `test` in RFC 6902: the order of keys is irrelevant. */
export function sameJson(a: unknown, b: unknown): boolean {
  if (Array.isArray(a) && Array.isArray(b)) {
    return a.length === b.length && a.every((item, index) => sameJson(item, b[index]));
  }
  if (isMap(a) && isMap(b)) {
    const keys = Object.keys(a);
    return (
      keys.length === Object.keys(b).length &&
      keys.every((key) => Object.hasOwn(b, key) && sameJson(a[key], b[key]))
    );
  }
  if (isRawNumber(a) && isRawNumber(b)) return a.rawJSON === b.rawJSON;
  return a === b;
}

/** A JSON number that is stored as text because a double cannot represent it exactly (`JSON.rawJSON`). */
export interface RawJson {
  readonly rawJSON: string;
}

declare global {
  interface JSON {
    /** Creates a value that JSON.stringify writes as exactly this text. */
    rawJSON(text: string): RawJson;
    isRawJSON(value: unknown): value is RawJson;
  }
}

/** A number in a rendered object: a double if it is exact, otherwise its text. */
export type ExactNumber = number | RawJson;

/** Every number with at most this many digits is exact as a double. */
const SAFE_DIGITS = 15;
const DECIMAL = /^([-+]?)0*([0-9]*)(?:\.([0-9]*))?(?:[eE]([-+]?[0-9]+))?$/;

/**
 * Parses a decimal number without losing precision.
 * @param text a YAML number, whose format is less strict than JSON: `12`, `-0.5`, `+1.`, `.5`, `1e3`, `007`
 * @returns a number if it represents the value exactly, otherwise the text in JSON format
 */
export function exactNumber(text: string): ExactNumber {
  const number = Number(text);
  // Zero needs the check below, because very small numbers are also parsed as 0.
  if (text.length <= SAFE_DIGITS && number !== 0 && Number.isInteger(number)) return number;
  const spelled = jsonSpelling(text);
  if (Number.isFinite(number) && sameDecimal(String(number), spelled)) return number === 0 ? 0 : number;
  return JSON.rawJSON(spelled);
}

/** Whether a value is a number that is stored as text. */
export function isRawNumber(value: unknown): value is RawJson {
  return JSON.isRawJSON(value);
}

/**
 * Converts a number to JSON format, which requires digits on both sides of the point and allows neither a plus sign
 * nor leading zeros.
 */
function jsonSpelling(text: string): string {
  const [, sign = '', whole = '', fraction = '', exponent] = DECIMAL.exec(text) ?? [];
  const head = `${sign === '-' ? '-' : ''}${whole === '' ? '0' : whole}${fraction === '' ? '' : `.${fraction}`}`;
  return exponent === undefined ? head : `${head}e${exponent}`;
}

function sameDecimal(a: string, b: string): boolean {
  const left = normalForm(a);
  const right = normalForm(b);
  if (left.digits === '' || right.digits === '') return left.digits === right.digits;
  return left.negative === right.negative && left.digits === right.digits && left.exponent === right.exponent;
}

/** Splits a number into digits × 10^exponent, where the digits have no leading or trailing zeros. */
function normalForm(text: string): { negative: boolean; digits: string; exponent: number } {
  const [, sign, whole = '', fraction = '', exponent = '0'] = DECIMAL.exec(text) ?? [];
  const all = whole + fraction;
  let first = 0;
  while (all[first] === '0') first++;
  let last = all.length;
  while (last > first && all[last - 1] === '0') last--;
  return {
    negative: sign === '-',
    digits: all.slice(first, last),
    exponent: Number(exponent) - fraction.length + (all.length - last),
  };
}

/** Whether a value is a JSON object. Numbers that are stored as text are not. */
export function isMap(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !isRawNumber(value);
}

/** The fields that have a value. */
export function defined<T extends object>(fields: T): { [Field in keyof T]: Exclude<T[Field], undefined> } {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as {
    [Field in keyof T]: Exclude<T[Field], undefined>;
  };
}

/** A copy without these fields. */
export function omit<T extends object, Field extends keyof T>(object: T, ...fields: Field[]): Omit<T, Field> {
  const kept = Object.entries(object).filter(([field]) => !fields.includes(field as Field));
  return Object.fromEntries(kept) as Omit<T, Field>;
}

/** Changes each text in a value, including the keys of maps. */
export function mapTexts<T>(value: T, change: (text: string) => string): T {
  if (typeof value === 'string') return change(value) as T;
  if (Array.isArray(value)) return value.map((item: unknown) => mapTexts(item, change)) as T;
  if (!isMap(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, entry]) => [change(key), mapTexts(entry, change)]),
  ) as T;
}
