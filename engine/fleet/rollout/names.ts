import type { FleetInput } from '../state/input.ts';

/** Somebody else may have written a number that leaves no room for the next ones. */
const MAX_FORMER = 1_000_000;

/** Members remember attempts of a deleted Fleet of the same name, so its numbers are not used again. */
export function nextName({ fleet: { metadata }, rollouts, members, former = [] }: FleetInput): string {
  const prefix = `${metadata.name}-`;
  const attempts = members.flatMap(({ attempt = '' }) =>
    attempt.startsWith(prefix) ? attempt.split('/', 1) : [],
  );
  const written = new Set(attempts.map(numberOf).filter((number) => number > 0 && number < MAX_FORMER));
  const recorded = [...rollouts, ...former].flatMap(({ spec }) => ('number' in spec ? spec.number : []));
  return `${prefix}${Math.max(0, ...written, ...recorded) + 1}`;
}

/** `kura-7` → 7 */
export function numberOf(rollout: string): number {
  return parseInt(rollout.slice(rollout.lastIndexOf('-') + 1), 10);
}
