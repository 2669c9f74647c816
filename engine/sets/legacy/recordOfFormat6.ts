import { omit } from '../../objects/value.ts';
import type { SetRecord } from '../record.ts';

/** Drops the fields that are no longer read. */
export function withoutFormat6(record: SetRecord & { clusters?: string; expeditedBy?: string }): SetRecord {
  return omit(record, 'clusters', 'expeditedBy');
}
