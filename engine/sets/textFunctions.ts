// Functions for texts, with the results that they have in the templates of Argo CD (docs/reference/sets.md, "Expressions").
import { LRUCache } from 'lru-cache';
import { RE2JS } from 're2js';
import { METER } from '../cel/evaluate.ts';
import { INSTRUCTIONS_PER_STEP, readPattern } from '../cel/functions.ts';

/** @param length a negative one keeps the end */
export function trunc(length: bigint, text: string): string {
  const characters = Array.from(text);
  return (length < 0 ? characters.slice(Number(length)) : characters.slice(0, Number(length))).join('');
}

/** `%%`, or a verb with its flag, width and precision. A `%` alone is one that is not supported. */
export const VERB = /%(?:%|([-0]?)(\d{0,3})(?:\.(\d{1,3}))?([svdq]))?/g;

/** @throws Error for another verb, or if the number of values is wrong */
export function printf(format: string, values: readonly string[]): string {
  let used = 0;
  const text = format.replaceAll(VERB, (found, flag: string, width: string, most?: string, verb?: string) => {
    if (found === '%%') return '%';
    if (verb === undefined) throw new Error('printf knows only %s, %v, %d, %q and %%');
    const value = values[used++] ?? '';
    METER.spend(value.length + Number(width));
    const shown =
      verb === 'd' ? digitsOf(value, Number(most ?? 0)) : trunc(BigInt(most ?? value.length), value);
    const whole = verb === 'q' ? JSON.stringify(shown) : shown;
    const padding = (flag === '0' ? '0' : ' ').repeat(Math.max(Number(width) - Array.from(whole).length, 0));
    if (flag === '-') return whole + padding;
    return verb === 'd' && flag === '0' ? whole.replace(/^-?/, `$&${padding}`) : padding + whole;
  });
  if (used !== values.length) throw new Error(`the format takes ${used} values, not ${values.length}`);
  return text;
}

function digitsOf(value: string, least: number): string {
  if (!/^-?\d+$/.test(value)) throw new Error('%d needs a whole number');
  return value.replace(/\d+/, (digits) => digits.padStart(least, '0'));
}

/** The library of `matches` has no groups, so this one compiles the expression again. */
const compiled = new LRUCache<string, RE2JS>({ max: 100, memoMethod: (text) => RE2JS.compile(text) });
const REFERENCE = /\$(?:\$|(\w+)|\{(\w+)\})/g;

/**
 * Each search takes linear time, and is paid for before it begins.
 * @param replacement names groups as `$1`, `${1}` or `${name}`
 * @throws Error if the expression is invalid or too large; CostError
 */
export function regexReplaceAll(expression: string, text: string, replacement: string): string {
  const { size } = readPattern(expression);
  const pattern = compiled.memo(expression);
  const matcher = pattern.matcher(text);
  const groupOf = (name: string): string => {
    const number = /^\d+$/.test(name) ? Number(name) : pattern.namedGroups()[name];
    const group = typeof number === 'number' && number <= pattern.groupCount() ? matcher.group(number) : '';
    METER.spend(group?.length ?? 0);
    return group ?? '';
  };
  let [result, end, hasMatched] = ['', 0, false];
  for (;;) {
    METER.spend(1 + replacement.length + ((text.length - end) * size) / INSTRUCTIONS_PER_STEP);
    if (!matcher.find()) return result + text.slice(end);
    // As in Go, an empty match directly after another one does not count.
    if (hasMatched && matcher.end() === end) continue;
    result +=
      text.slice(end, matcher.start()) +
      replacement.replaceAll(REFERENCE, (found, bare?: string, enclosed?: string) =>
        found === '$$' ? '$' : groupOf(bare ?? enclosed ?? ''),
      );
    [end, hasMatched] = [matcher.end(), true];
  }
}
