import { span } from './span.ts';

/** `status.waiting` of a FleetRollout. */
export interface Wait {
  for: string;
  since: string;
  until?: string;
  message: string;
}

/** When a wait ends, to follow its message. */
export function endText(waiting: Wait | undefined, now: Date): string {
  if (waiting?.until === undefined) return '';
  const leftMs = Date.parse(waiting.until) - now.getTime();
  const left = span(Math.max(0, leftMs));
  // A soak whose time is over may still wait for members that start.
  if (waiting.for === 'Soak') return leftMs > 0 ? ` (${left} left)` : '';
  return waiting.for === 'Window' || waiting.for === 'Requirement'
    ? ` (until ${waiting.until}, in ${left})`
    : ` (it pauses in ${left} otherwise)`;
}
