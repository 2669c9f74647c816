import { setTimeout as delay } from 'node:timers/promises';
import { randomFrom } from './random.ts';
import { SEED } from './size.ts';

/** What `make test-all LAG=watches,answers,tests` makes late, and by how much at most (ms). */
const LONGEST_MS = { watches: 400, answers: 60, tests: 400 };
export type Lag = keyof typeof LONGEST_MS;

const chosen = (process.env['CONVOY_TEST_LAG'] ?? '').split(',').filter((name) => name !== '');
const unknown = chosen.find((name) => !Object.hasOwn(LONGEST_MS, name));
if (unknown !== undefined)
  throw new Error(`LAG=${unknown} is unknown – choose from ${Object.keys(LONGEST_MS).join(',')}`);

const random = randomFrom(SEED + process.pid);

/** Draws a delay. Half of them are 0, so that some things overtake others. */
export function lagOf(what: Lag): number {
  return chosen.includes(what) ? Math.max(0, 2 * random() - 1) * LONGEST_MS[what] : 0;
}

/** Holds a test back before one of its requests. */
export async function hesitate(): Promise<void> {
  const ms = lagOf('tests');
  if (ms > 0) await delay(ms);
}

/** The variables with which a program gets its watch events and answers late. */
export function lagVariables(): NodeJS.ProcessEnv {
  if (chosen.every((name) => name === 'tests')) return {};
  return { NODE_OPTIONS: `--import=${new URL('../faults/lateSockets.ts', import.meta.url).href}` };
}
