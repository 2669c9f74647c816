// From format 3 to 4.
import type { Step } from './step.ts';

/** Rule sets needed a selector. They must not roll back a version that has begun without them. */
export const FROM_3: Step = {
  release: ({ status }) => {
    if (status.rollout === undefined) return status;
    const { hasDefaultRules = false, ...rollout } = status.rollout;
    return { ...status, rollout: hasDefaultRules ? rollout : { ...rollout, lacksRuleSets: true } };
  },
};
