import * as fc from 'fast-check';

export const PHASES = ['apply', 'change', 'delete'] as const;
export type PhaseName = (typeof PHASES)[number];

/**
 * A kill of the controller. Time and requests are counted from the start of the phase, or from when the
 * restarted controller works again.
 */
export interface Kill {
  /** Kill at a certain time, or when the API server receives a certain request of the controller. */
  by: 'time' | 'request';
  /** When to kill, as a fraction of the time or the requests of an undisturbed phase. */
  part: number;
}

/** All kills in the life of a Release, in order. */
export type KillPlan = Readonly<Record<PhaseName, readonly Kill[]>>;

const kill: fc.Arbitrary<Kill> = fc.record({
  by: fc.constantFrom('time', 'request'),
  part: fc.integer({ min: 0, max: 999 }).map((drawn) => drawn / 1000),
});

const kills = fc.oneof(
  { weight: 3, arbitrary: fc.array(kill, { minLength: 1, maxLength: 1 }) },
  { weight: 1, arbitrary: fc.array(kill, { minLength: 2, maxLength: 3 }) },
);

const killPlan: fc.Arbitrary<KillPlan> = fc.record({ apply: kills, change: kills, delete: kills });

export const UNDISTURBED: KillPlan = { apply: [], change: [], delete: [] };

/** Generates plans until they contain `count` kills in total. The same seed generates the same plans. */
export async function drawPlans(count: number, seed: number): Promise<KillPlan[]> {
  const drawn = await fc.sample(killPlan, { numRuns: count, seed });
  const plans: KillPlan[] = [];
  for (let left = count; left > 0; left -= killsOf(plans.at(-1) ?? UNDISTURBED)) {
    const next = drawn[plans.length];
    if (next === undefined) break;
    plans.push(next);
  }
  return plans;
}

export function killsOf(plan: KillPlan): number {
  return PHASES.reduce((sum, phase) => sum + plan[phase].length, 0);
}
