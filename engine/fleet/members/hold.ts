const HOLDS = ['Requirement', 'Approval', 'Window', 'Pods'] as const;

/** Why members are not updated although the gate would allow it. This time counts toward no deadline (docs/reference/fleet.md, "Pacing"). */
export interface Hold {
  for: (typeof HOLDS)[number];
  message: string;
  /** When it ends by itself. */
  until?: string;
  /** It never will. */
  isFinal?: boolean;
}

/** @param wait `waiting.for` of a rollout */
export function isHold(wait: string | undefined): boolean {
  return HOLDS.some((one) => one === wait);
}
