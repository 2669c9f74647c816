import { hash } from 'node:crypto';
import { posix } from 'node:path';
import {
  celFunc,
  celMethod,
  CelScalar,
  type CelValue,
  isCelList,
  isCelMap,
  isCelUint,
  listType,
  mapType,
} from '@bufbuild/cel';
import { libraryWith, METER } from '../cel/evaluate.ts';
import { fromJson, typeName } from '../cel/values.ts';
import { escapeCommas, imageOf } from '../render/argoSettings.ts';
import { parseYaml } from '../yaml/yaml.ts';
import { type Budget, STEPS } from './budget.ts';
import { printf, regexReplaceAll, trunc } from './textFunctions.ts';

const { BOOL, DYN, INT, STRING } = CelScalar;

/** The budget of the expression that is being evaluated. As with METER, there is one at a time. */
export const PAYER: { budget?: Budget } = {};

/** The functions for the expressions of a set (docs/reference/sets.md, "Expressions"). */
export const SET_LIBRARY = libraryWith([
  celFunc('normalize', [STRING], STRING, normalize),
  celFunc('cleanPath', [STRING], STRING, (path) => posix.normalize(path)),
  celFunc('yaml', [STRING], DYN, (text) => {
    PAYER.budget?.spend(STEPS.parsing + text.length * STEPS.parsedCharacter);
    return fromJson(parseYaml(text, 'the text')[0]?.value ?? null, METER);
  }),
  celFunc('trunc', [INT, STRING], STRING, trunc),
  celFunc('printf', [STRING, listType(DYN)], STRING, (format, values) =>
    printf(
      format,
      Array.from(values, (value) => textAt(value, []) ?? ''),
    ),
  ),
  celFunc('regexReplaceAll', [STRING, STRING, STRING], STRING, regexReplaceAll),
  celFunc('escapeCommas', [STRING], STRING, escapeCommas),
  celFunc('kustomizeImage', [STRING], DYN, (text) => fromJson(imageOf(text), METER)),
  celMethod('textAt', mapType(DYN, DYN), [STRING], STRING, function (path) {
    const text = textAt(this, path.split('.'));
    if (text === undefined) throw new Error(`field not found: ${path}`);
    return text;
  }),
  celMethod('textAt', mapType(DYN, DYN), [STRING, STRING], STRING, function (path, fallback) {
    return textAt(this, path.split('.')) ?? fallback;
  }),
  celMethod('isZeroAt', mapType(DYN, DYN), [STRING], BOOL, function (path) {
    const value = valueAt(this, path.split('.'));
    return value === false || value === 0 || value === 0n;
  }),
  celMethod('trimPrefix', STRING, [STRING], STRING, function (prefix) {
    return this.startsWith(prefix) ? this.slice(prefix.length) : this;
  }),
  celMethod('trimSuffix', STRING, [STRING], STRING, function (suffix) {
    return this.endsWith(suffix) ? this.slice(0, this.length - suffix.length) : this;
  }),
  celMethod('get', mapType(DYN, DYN), [STRING, DYN], DYN, function (key, fallback) {
    return this.get(key) ?? fallback;
  }),
]);

/** @throws Error if the value is a list or a map */
function textAt(map: CelValue, keys: readonly string[]): string | undefined {
  const value = valueAt(map, keys);
  if (value === undefined || typeof value === 'string') return value;
  if (isCelMap(value) || isCelList(value)) throw new Error(`it is a ${typeName(value)}: select one value`);
  return JSON.stringify(toJson(value));
}

/** A key may have dots itself, and a number selects an item of a list. */
function valueAt(value: CelValue | undefined, keys: readonly string[]): CelValue | undefined {
  if (value === undefined || value === null) return undefined;
  if (keys.length === 0) return value;
  if (isCelList(value)) return valueAt(value.get(Number(keys[0])), keys.slice(1));
  for (let length = 1; isCelMap(value) && length <= keys.length; length++) {
    METER.spend(length);
    const found = valueAt(value.get(keys.slice(0, length).join('.')), keys.slice(length));
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Makes a name for an object of any text. */
function normalize(text: string): string {
  PAYER.budget?.spend(text.length / 2);
  const name = text
    .toLowerCase()
    .replaceAll(/[^a-z0-9.-]/g, '-')
    .replaceAll(/(?<=[.-])\.|\.(?=[.-])/g, '-')
    .slice(0, 253);
  const trimmed = name.replace(/^[.-]+/, '').replace(/[.-]+$/, '');
  // A name in another script would leave nothing.
  return trimmed === '' && /\p{L}/u.test(text)
    ? `x${hash('sha256', text.normalize()).slice(0, 10)}`
    : trimmed;
}

/** @throws Error for a value that JSON does not have; CostError */
export function toJson(value: CelValue): unknown {
  METER.spend(1);
  if (value === null || ['string', 'boolean', 'number'].includes(typeof value)) return value;
  if (isCelList(value)) return Array.from(value, toJson);
  if (isCelMap(value))
    return Object.fromEntries(Array.from(value, ([key, entry]) => [String(toJson(key)), toJson(entry)]));
  const whole = isCelUint(value) ? value.value : value;
  if (typeof whole !== 'bigint') throw new Error(`it is a ${typeName(value)}: convert it with string()`);
  return Number.isSafeInteger(Number(whole)) ? Number(whole) : JSON.rawJSON(String(whole));
}
