const SECOND = 1000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
const YEAR = 365 * DAY;

interface Grain {
  below: number;
  unit: readonly [ms: number, letter: string];
  /** A second, smaller unit, shown unless it is 0. */
  rest?: readonly [ms: number, letter: string];
}

/** The units that kubectl uses for ages (duration.HumanDuration in apimachinery): the longer the time, the coarser. */
const GRAINS: readonly Grain[] = [
  { below: 2 * MINUTE, unit: [SECOND, 's'] },
  { below: 10 * MINUTE, unit: [MINUTE, 'm'], rest: [SECOND, 's'] },
  { below: 3 * HOUR, unit: [MINUTE, 'm'] },
  { below: 8 * HOUR, unit: [HOUR, 'h'], rest: [MINUTE, 'm'] },
  { below: 2 * DAY, unit: [HOUR, 'h'] },
  { below: 8 * DAY, unit: [DAY, 'd'], rest: [HOUR, 'h'] },
  { below: 2 * YEAR, unit: [DAY, 'd'] },
  { below: 8 * YEAR, unit: [YEAR, 'y'], rest: [DAY, 'd'] },
  { below: Infinity, unit: [YEAR, 'y'] },
];

/**
 * Formats milliseconds like the ages in kubectl: `42s`, `5m10s`, `3h`, `12d`. Negative times, caused by clock skew, are `0s`.
 */
export function span(ms: number): string {
  const time = Math.max(0, ms);
  const grain = GRAINS.find(({ below }) => time < below);
  if (grain === undefined) return '<unknown>';
  const [unit, letter] = grain.unit;
  const text = `${Math.floor(time / unit)}${letter}`;
  if (grain.rest === undefined) return text;
  const rest = Math.floor((time % unit) / grain.rest[0]);
  return rest === 0 ? text : `${text}${rest}${grain.rest[1]}`;
}
