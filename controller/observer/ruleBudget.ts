import type { Assessment } from '../../engine/health/assessment.ts';
import { Budget } from '../../runtime/queue/budget.ts';

/** The part of a budget that the rules of one namespace can use. */
export interface Share {
  isUsedUp: () => boolean;
  use: (steps: number) => void;
}

const USED_UP: Assessment = {
  state: 'Unknown',
  message:
    'not assessed: the health rules of its namespace are too expensive – retrying in a minute; simplify the rules',
  recheckAfterMs: 60_000,
};

/**
 * Limits the steps of expensive health rules per namespace, so that the rules of one cannot block the controller for all others
 * (docs/reference/health.md, "Rules of your own"). Assessments of up to `FEW_STEPS` steps cost nothing.
 */
export class RuleBudget {
  /** About half a second of CPU time at once, then 20,000 steps or 10 ms per second. */
  readonly #steps = new Budget({ burst: 1_000_000, perMinute: 1_200_000 }, 10_000);
  readonly #now: () => number;

  constructor(now: () => number) {
    this.#now = now;
  }

  shareOf(namespace: string): Share {
    return {
      isUsedUp: () => !this.#steps.has(namespace, this.#now()),
      use: (steps) => {
        if (steps > 0) this.#steps.spend(namespace, this.#now(), steps);
      },
    };
  }
}

/** Assesses an object by a rule if its namespace can still afford that. */
export function assessWithin(share: Share, assess: () => Assessment): Assessment {
  if (share.isUsedUp()) return USED_UP;
  const { steps = 0, ...assessment } = assess();
  share.use(steps);
  return assessment;
}
