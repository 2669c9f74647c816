import { randomFrom } from '../support/random.ts';

export interface Chance {
  one: <T>(choices: readonly T[]) => T;
  is: (probability: number) => boolean;
  /** A whole number from 0 to `most`. */
  upTo: (most: number) => number;
}

export function chanceOf(seed: number): Chance {
  const random = randomFrom(seed);
  const upTo = (most: number) => Math.floor(random() * (most + 1));
  return {
    one: <T>(choices: readonly T[]) => choices[upTo(choices.length - 1)] as T,
    is: (probability) => random() < probability,
    upTo,
  };
}
