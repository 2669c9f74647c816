import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The formats of stored data that were released, and the commits that wrote them (docs/operation/compatibility.md, "Stored data"). */
export const FORMATS = {
  1: '1ba436d',
  2: 'a485c1b',
  3: '4e8d206',
  4: '25950bff',
  5: '24fb06b8',
  6: '552744ea',
  7: '4be9bd78',
  8: '61f79bd1',
} as const;
export type Format = keyof typeof FORMATS;
/** Only its interface is kept, since it has all that the earlier ones had. */
export const LAST_FORMAT: Format = 8;
/** The version of that release. */
export const LAST_VERSION = '0.2.0';

/** What `record.ts` has recorded from a release. The files never change. */
type Recording = 'crds.txt' | 'objects.jsonl' | 'interface.txt' | 'answers.jsonl';

export function recordingPath(format: Format, name: Recording): string {
  return join(import.meta.dirname, `format-${format}`, name);
}

export function recordedLines(format: Format, name: Recording): string[] {
  return readFileSync(recordingPath(format, name), 'utf8').trimEnd().split('\n');
}

/** The namespace of the recorded objects. */
export function namespaceOf(format: Format): string {
  return `format-${format}`;
}
