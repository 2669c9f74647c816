// `status.sync.recent[].result` is stored as a text. The part of it that programs act on is written and read only here.

const SUPERSEDED = 'Superseded by ';
const ENDINGS = ['RolloutFailed', 'RolledBack', 'Pinned'] as const;
type Ending = (typeof ENDINGS)[number];

/** The result of a sync whose version has not become the healthy one. */
export function endedAs(ending: Ending, why: string): string {
  return `${ending}: ${why}`;
}

/** @param successor the request or the version that has replaced it */
export function supersededBy(successor: string): string {
  return SUPERSEDED + successor;
}

/** @returns undefined for any other result */
export function readEnding(result: string): Ending | 'Superseded' | undefined {
  return result.startsWith(SUPERSEDED)
    ? 'Superseded'
    : ENDINGS.find((ending) => result.startsWith(`${ending}:`));
}
