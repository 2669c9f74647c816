import {
  celEnv,
  celFunc,
  type CelFunc,
  type CelInput,
  celList,
  celMethod,
  CelScalar,
  type CelType,
  type CelValue,
  isCelError,
  isCelList,
  listType,
  objectType,
} from '@bufbuild/cel';
import { strings } from '@bufbuild/cel/ext';
import { timestampDate, timestampFromMs, TimestampSchema } from '@bufbuild/protobuf/wkt';
import { RE2JS } from '@bufbuild/re2';
import { LRUCache } from 'lru-cache';
import { type Meter, payForCall } from './cost.ts';
import { OPTIONAL_FUNCTIONS } from './optionals.ts';
import { QUANTITY_FUNCTIONS } from './quantity.ts';

const { BOOL, DYN, INT, STRING } = CelScalar;
const LIST = listType(DYN);

/** The string functions of the library whose cost is proportional to the length of the strings. */
const TEXT_FUNCTIONS = new Set([
  'charAt',
  'indexOf',
  'lastIndexOf',
  'lowerAscii',
  'upperAscii',
  'split',
  'substring',
  'trim',
  'join',
]);

/** Instructions of a regular expression that are executed in one step. */
export const INSTRUCTIONS_PER_STEP = 4;

/** Functions that `instrument` inserts; expressions cannot contain these names. */
export const RANGE = '@range';
export const STEP = '@step';
export const COLLECT = '@collect';
export const APPEND = '@append';

/** Returns all functions of health rules; each charges the meter when it is called. */
export function meteredFunctions(meter: Meter, more: readonly CelFunc[] = []): CelFunc[] {
  const standard = [...celEnv().funcs].filter(isOffered);
  const texts = strings.filter(({ name }) => TEXT_FUNCTIONS.has(name));
  const all = [
    ...standard.map(inUtc),
    timestampOfInt(standard),
    ...texts,
    ...QUANTITY_FUNCTIONS,
    ...OPTIONAL_FUNCTIONS,
    ...more,
  ];
  return [...all.map((func) => metered(func, meter)), matches(meter), ...loopFunctions(meter)];
}

/** Excludes functions with time zones, which need a slow lookup, and `matches`, which is replaced by our own. */
function isOffered({ name, target, arguments: parameters }: CelFunc): boolean {
  const isInTimeZone = target?.name === 'google.protobuf.Timestamp' && parameters.length > 0;
  return name !== 'matches' && !isInTimeZone;
}

/** Replaces the function of the library, which expects milliseconds instead of the seconds that CEL specifies. */
function timestampOfInt(standard: readonly CelFunc[]): CelFunc {
  const { result = DYN } = standard.find(({ id }) => id === 'timestamp(int)') ?? {};
  return celFunc('timestamp', [INT], result, (seconds) => timestampFromMs(Number(seconds) * 1000));
}

const DAY_MS = 86_400_000;

const UTC_PARTS: Readonly<Record<string, (date: Date) => number>> = {
  getFullYear: (date) => date.getUTCFullYear(),
  getMonth: (date) => date.getUTCMonth(),
  getDate: (date) => date.getUTCDate(),
  getDayOfMonth: (date) => date.getUTCDate() - 1,
  getDayOfWeek: (date) => date.getUTCDay(),
  getDayOfYear: (date) => (date.getTime() - new Date(date).setUTCMonth(0, 1)) / DAY_MS,
  getHours: (date) => date.getUTCHours(),
  getMinutes: (date) => date.getUTCMinutes(),
};

/** The library takes a timestamp apart in local time, where daylight saving shifts it. */
function inUtc(func: CelFunc): CelFunc {
  const part = UTC_PARTS[func.name];
  if (part === undefined || func.target?.name !== TimestampSchema.typeName) return func;
  return celMethod(func.name, objectType(TimestampSchema), [], INT, function () {
    return BigInt(part(timestampDate(this.message)));
  });
}

function matches(meter: Meter): CelFunc {
  return celMethod('matches', STRING, [STRING], BOOL, function (text) {
    const pattern = readPattern(text);
    meter.spend(1 + (this.length * pattern.size) / INSTRUCTIONS_PER_STEP);
    return pattern.test(this);
  });
}

function metered(func: CelFunc, meter: Meter): CelFunc {
  const parameters: readonly CelType[] = func.arguments;
  const call = (target: CelValue | undefined, args: CelValue[]): CelInput => {
    payForCall(func.name, target === undefined ? args : [target, ...args], meter);
    const result = func.call(0, target, args);
    if (result === undefined) throw new Error(`${func.name} does not accept these arguments`);
    if (isCelError(result)) throw result;
    return result;
  };
  return func.target === undefined
    ? celFunc(func.name, parameters, func.result, (...args: CelValue[]) => call(undefined, args))
    : celMethod(func.name, func.target, parameters, func.result, function (...args: CelValue[]) {
        return call(this, args);
      });
}

/** Returns the functions that charge for loops and collect the results of `map` and `filter` in one list. */
function loopFunctions(meter: Meter): CelFunc[] {
  const gathered = new WeakMap<object, CelInput[]>();
  return [
    celFunc(RANGE, [DYN], DYN, (range) => {
      if (isCelList(range)) meter.spend(range.size);
      return range;
    }),
    celFunc(STEP, [DYN, INT], DYN, (condition, steps) => {
      meter.spend(Number(steps));
      return condition;
    }),
    celFunc(COLLECT, [], LIST, () => {
      const entries: CelInput[] = [];
      const list = celList(entries);
      gathered.set(list, entries);
      return list;
    }),
    celFunc(APPEND, [LIST, DYN], LIST, (list, entry) => {
      gathered.get(list)?.push(entry);
      return list;
    }),
  ];
}

/** A compiled regular expression. */
interface Pattern {
  test: (text: string) => boolean;
  /** Number of instructions, which is the maximum number of steps for one character. */
  size: number;
}

const MAX_LENGTH = 256;
/** Limit for the product of all repeat counts: `(a{10}){20}` repeats `a` two hundred times. */
const MAX_REPEATS = 200;
const COUNTS = /\{(\d+)(?:,(\d*))?\}/g;
const KEPT = 500;
const known = new LRUCache<string, Pattern>({ max: KEPT });

/**
 * Compiles a regular expression with RE2, which runs in linear time. Large expressions are rejected before they are
 * compiled.
 * @throws Error if the expression is invalid or too large
 */
export function readPattern(text: string): Pattern {
  const kept = known.get(text);
  if (kept !== undefined) return kept;
  rejectLarge(text);
  const compiled = RE2JS.compile(text);
  const pattern = { test: (input: string) => compiled.test(input), size: compiled.re2().prog.inst.length };
  known.set(text, pattern);
  return pattern;
}

function rejectLarge(text: string): void {
  if (text.length > MAX_LENGTH)
    throw new Error(
      `the regular expression has ${text.length} characters; at most ${MAX_LENGTH} are allowed`,
    );
  const repeats = [...text.matchAll(COUNTS)]
    .map(([, least, most]) => Number(most === undefined || most === '' ? least : most))
    .reduce((product, count) => product * Math.max(1, count), 1);
  if (repeats > MAX_REPEATS)
    throw new Error(
      `the repeat counts of the regular expression multiply to ${repeats}; at most ${MAX_REPEATS} are allowed`,
    );
}
