// A status stores a failure as one text: its cause, then what Convoy has done about it, then advice. The phrases that end the cause are
// written and read only here, so that a report can show the cause alone.
//
// Example: the cause in "a wave failed; rolled back to sha256:…" is "a wave failed".

/** A line of its own, or the end of a line after a semicolon. */
export const NOTHING_APPLIED = 'nothing was applied';

/** The advice after a failed hook. It ends its line. */
export const FIX_AND_SYNC = ' – fix it, then change the source or request a sync';

/** How the first line of the message of a failed rollout goes on after a semicolon. */
export const ROLLOUT_OUTCOME = {
  rolledBack: 'rolled back to',
  notRolledBack: 'not rolled back',
  rollbackAhead: 'it will be rolled back',
} as const;

const ENDS_OF_CAUSE = [FIX_AND_SYNC, ...Object.values(ROLLOUT_OUTCOME).map((outcome) => `; ${outcome}`)];

/** The lines of a stored failure, without the outcome and the general advice. */
export function causeLinesOf(message: string): string[] {
  return message
    .split('\n')
    .map((line) => ENDS_OF_CAUSE.reduce((rest, end) => rest.split(end, 1).join(''), line))
    .map((line) => line.replace(`; ${NOTHING_APPLIED}`, ''))
    .filter((line) => line !== '' && line !== NOTHING_APPLIED);
}
