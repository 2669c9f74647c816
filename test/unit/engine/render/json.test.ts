import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { exactNumber } from '../../../../engine/objects/value.ts';
import { parseJson, parseJsonStream } from '../../../../engine/yaml/json.ts';

const plainJson = fc
  .jsonValue({ maxDepth: 4 })
  .filter((value) => !JSON.stringify(value).includes('__proto__'));

test('The parser returns the same values as JSON.parse', async () => {
  await fc.assert(
    fc.property(plainJson, fc.constantFrom(undefined, 2, '\t'), (value, indent) => {
      const text = JSON.stringify(value, undefined, indent);
      expect(parseJson(text)).toEqual(JSON.parse(text));
    }),
  );
});

test('The parser rejects every text that JSON.parse rejects', async () => {
  const broken = fc.tuple(
    plainJson,
    fc.nat(),
    fc.nat({ max: 2 }),
    fc.constantFrom('', ',', '"', '}', ']', '\\', '0', '-', '\n', 'e', '\u0001'),
  );
  await fc.assert(
    fc.property(broken, ([value, position, removed, added]) => {
      const text = JSON.stringify(value);
      const at = position % (text.length + 1);
      const modified = text.slice(0, at) + added + text.slice(at + removed);
      if (succeeds(() => parseJson(modified))) expect(() => JSON.parse(modified) as unknown).not.toThrow();
    }),
    { numRuns: 1000 },
  );
});

function succeeds(action: () => unknown): boolean {
  try {
    action();
    return true;
  } catch {
    return false;
  }
}

const digits = fc.stringMatching(/^(0|[1-9][0-9]{0,40})$/);
const decimal = fc
  .tuple(
    fc.constantFrom('', '-'),
    digits,
    fc.option(fc.stringMatching(/^[0-9]{1,40}$/)),
    fc.option(fc.integer({ min: -50, max: 50 })),
  )
  .map(
    ([sign, whole, fraction, exponent]) =>
      `${sign}${whole}${fraction === null ? '' : `.${fraction}`}${exponent === null ? '' : `e${exponent}`}`,
  );

/** Returns a decimal number multiplied by 10^400 as an integer, for exact comparisons. */
function exactly(text: string): string {
  const [, sign = '', whole = '', fraction = '', exponent = '0'] =
    /^(-?)(\d+)(?:\.(\d+))?(?:e([-+]?\d+))?$/.exec(text) ?? [];
  const scaled = BigInt(whole + fraction) * 10n ** BigInt(Number(exponent) - fraction.length + 400);
  return (sign === '-' ? -scaled : scaled).toString();
}

test('Every number keeps its exact value when it is parsed and serialized', async () => {
  await fc.assert(
    fc.property(decimal, (text) => {
      expect(exactly(JSON.stringify(parseJson(`[${text}]`)).slice(1, -1))).toBe(exactly(text));
    }),
    { numRuns: 1000 },
  );
});

test('Every int64 is parsed exactly', async () => {
  await fc.assert(
    fc.property(fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }), (integer) => {
      expect(JSON.stringify(exactNumber(integer.toString()))).toBe(integer.toString());
    }),
  );
});

test('Values in a stream are returned with their offsets', () => {
  expect(parseJsonStream(' {"a":1} \n[2]', 10)).toEqual([
    { value: { a: 1 }, offset: 1 },
    { value: [2], offset: 10 },
  ]);
});

test.each([
  ['', /the JSON text is empty/],
  ['1 2', /text after the JSON value/],
  ['"a', /without its closing quote/],
  [String.raw`"\x"`, /not a JSON string/],
  ['[1,]', /instead of a JSON value/],
  ['{a: 1}', /instead of a string in double quotes/],
  ['[01]', /instead of ","/],
  ['[[[]]]', /deeper than 2 levels/],
  ['nul', /instead of a JSON value/],
])('Parsing %j fails', (text, message) => {
  expect(() => parseJson(text, 2)).toThrow(message);
});
