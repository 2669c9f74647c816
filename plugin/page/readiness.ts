import { ageOf } from '../../client/text/text.ts';
import type { Page } from '../../client/lines/page.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Cell } from './table.ts';
import type { Readiness } from '../../client/state/readiness.ts';

/** The column READY of a table. */
export function readyCell({ status, tone }: Pick<Readiness, 'status' | 'tone'>): Cell {
  return { text: status, tone };
}

export const READY_WORDS = { True: 'ready', False: 'not ready', Unknown: 'unknown' };

/** The first line of a status page, such as `Release shop in apps: not ready (Degraded, for 5m)`. */
export function statusLine(
  { kind, metadata: { name, namespace = '', deletionTimestamp } }: KubeObject,
  { reason, since, tone }: Omit<Readiness, 'summary'>,
  { word, remark = '' }: { word: string; remark?: string },
  { paint, now }: Page,
): string {
  const detail =
    reason === '-' ? '' : ` (${reason}${since === undefined ? '' : `, for ${ageOf(since, now)}`})`;
  const deleting =
    deletionTimestamp === undefined ? '' : `, being deleted for ${ageOf(deletionTimestamp, now)}`;
  return `${paint(`${kind} ${name} in ${namespace}`, 'strong')}: ${paint(word, tone)}${detail}${remark}${deleting}`;
}
