import { exactNumber, type ExactNumber, isRawNumber } from '../objects/value.ts';

/**
 * The value of an unquoted YAML scalar. NaN and ±Infinity stand for `.nan` and `.inf`, which do not exist in JSON.
 */
export type Scalar = string | boolean | null | ExactNumber;

const WORDS: ReadonlyMap<string, Scalar> = new Map<string, Scalar>([
  ...['y', 'Y', 'yes', 'Yes', 'YES', 'true', 'True', 'TRUE', 'on', 'On', 'ON'].map((w) => [w, true] as const),
  ...['n', 'N', 'no', 'No', 'NO', 'false', 'False', 'FALSE', 'off', 'Off', 'OFF'].map(
    (w) => [w, false] as const,
  ),
  ...['', '~', 'null', 'Null', 'NULL'].map((w) => [w, null] as const),
  ...['.nan', '.NaN', '.NAN'].map((w) => [w, NaN] as const),
  ...['.inf', '.Inf', '.INF', '+.inf', '+.Inf', '+.INF'].map((w) => [w, Infinity] as const),
  ...['-.inf', '-.Inf', '-.INF'].map((w) => [w, -Infinity] as const),
]);
const LONGEST_WORD = 5;

/**
 * Classifies scalars by their first character: 0 is a string, 1 may be a word like `true`, 2 may be a number or a
 * word.
 */
const HINT = new Uint8Array(128);
for (const c of 'yYnNtTfFoO~') HINT[c.charCodeAt(0)] = 1;
for (const c of '0123456789+-.') HINT[c.charCodeAt(0)] = 2;

const DECIMAL_INT = /^[-+]?(?:0|[1-9][0-9]*)$/;
const BASED_INT = /^([-+]?)0(?:[xX]([0-9a-fA-F]+)|[oO]([0-7]+)|[bB]([01]+)|([0-7]+))$/;
const FLOAT = /^[-+]?(?:\.[0-9]+|[0-9]+(?:\.[0-9]*)?)(?:[eE][-+]?[0-9]+)?$/;
/** Go accepts underscores between digits. */
const POINT_FLOAT = /^\.[0-9]+(?:_[0-9]+)*(?:[eE][-+]?[0-9]+(?:_[0-9]+)*)?$/;
const MAX_BASED_LENGTH = 70;
const INT64_MIN = -(2n ** 63n);
const INT64_MAX = 2n ** 63n - 1n;
const UINT64_MAX = 2n ** 64n - 1n;

/**
 * Interprets an unquoted YAML scalar like Kubernetes, which uses go-yaml v2 through sigs.k8s.io/yaml. This differs
 * from YAML 1.1 (`1:30` and dates are strings) and from YAML 1.2 (`yes`, `on` and `y` are booleans, `0644` is octal).
 */
export function resolvePlain(text: string): Scalar {
  if (text === '') return null;
  const hint = HINT[text.charCodeAt(0)] ?? 0;
  if (hint === 0) return text;
  if (text.length <= LONGEST_WORD) {
    const word = WORDS.get(text);
    if (word !== undefined) return word;
  }
  return hint === 2 ? (resolveNumber(text) ?? text) : text;
}

function resolveNumber(text: string): ExactNumber | undefined {
  const plain = text.includes('_') ? text.replaceAll('_', '') : text;
  if (text.startsWith('.')) return POINT_FLOAT.test(text) ? finite(plain) : undefined;
  if (DECIMAL_INT.test(plain)) return finite(plain);
  return basedInteger(plain) ?? (FLOAT.test(plain) ? finite(plain) : undefined);
}

/** Kubernetes treats numbers that exceed the range of a double as strings. */
function finite(text: string): ExactNumber | undefined {
  return Number.isFinite(Number(text)) ? exactNumber(text) : undefined;
}

/**
 * Parses hexadecimal, octal (`0o17` and `0644`) and binary integers. They must fit into an int64, or into a uint64 if
 * they have no sign.
 */
function basedInteger(text: string): ExactNumber | undefined {
  if (text.length > MAX_BASED_LENGTH) return undefined;
  const match = BASED_INT.exec(text);
  if (match === null) return undefined;
  const [, sign, hex, octal, binary, oldOctal] = match;
  const digits =
    hex !== undefined ? `0x${hex}` : binary !== undefined ? `0b${binary}` : `0o${octal ?? oldOctal ?? ''}`;
  const magnitude = BigInt(digits);
  const value = sign === '-' ? -magnitude : magnitude;
  if (value < INT64_MIN || value > (sign === '' ? UINT64_MAX : INT64_MAX)) return undefined;
  return exactNumber(value.toString());
}

/**
 * The string that Kubernetes makes of a number as a key: an integer in decimal, and any other number as a float of 32 bits.
 * @param text a scalar that resolvePlain reads as a number
 * @param isFloat whether a tag says so
 * @returns undefined for an integer that only fits into a uint64, which Kubernetes refuses
 */
export function numberKey(text: string, isFloat: boolean): string | undefined {
  const word = WORDS.get(text);
  if (typeof word === 'number') return floatKey(word);
  const plain = text.replaceAll('_', '');
  const based = basedInteger(plain);
  if (based === undefined && !DECIMAL_INT.test(plain)) return floatKey(Number(plain));
  const integer = BigInt(isRawNumber(based) ? based.rawJSON : (based?.toString() ?? plain));
  const max = /^[-+]/.test(plain) ? INT64_MAX : UINT64_MAX;
  if (isFloat || integer < INT64_MIN || integer > max) return floatKey(Number(integer));
  return integer > INT64_MAX ? undefined : integer.toString();
}

/** Go's format `g`, with YAML's words for what is not finite. */
function floatKey(double: number): string {
  const float = Math.fround(double);
  if (Number.isNaN(float)) return '.nan';
  if (float < 0 || Object.is(float, -0)) return `-${floatKey(-float)}`;
  if (float === Infinity) return '.inf';
  const shortest = shortestDecimal(float);
  if (shortest === 0 || (shortest >= 1e-4 && shortest < 1e6)) return String(shortest);
  return shortest.toExponential().replace(/(?<=e[-+])\d$/, '0$&');
}

/** The number with the fewest digits that is read as a float of 32 bits: the closest of them, and the even one of two. */
function shortestDecimal(float: number): number {
  const [mantissa = '', exponent = ''] = float.toExponential().split('e');
  const digits = mantissa.replace('.', '');
  for (let length = 1; length < digits.length; length++) {
    const [below, rest] = [Number(digits.slice(0, length)), digits.slice(length)];
    const isBelowCloser = rest === '5' ? below % 2 === 0 : rest < '5';
    const found = (isBelowCloser ? [below, below + 1] : [below + 1, below])
      .map((whole) => Number(`${whole}e${Number(exponent) + 1 - length}`))
      .find((candidate) => Math.fround(candidate) === float);
    if (found !== undefined) return found;
  }
  return float;
}
