import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import type { Pod } from '../../engine/pods/podStatus.ts';

/** What a real kubelet wrote about one pod of test/node/pods.ts. */
export interface Recording {
  restartPolicy: string;
  /** With the time at which each was seen. */
  statuses: { at: string; status: NonNullable<Pod['status']> }[];
  /** Its events. */
  warnings: { reason: string; message: string }[];
}

export function recordingPath(name: string): string {
  return join(import.meta.dirname, '../fixtures/node', `${name}.yaml`);
}

export function recordingOf(name: string): Recording {
  return parse(readFileSync(recordingPath(name), 'utf8')) as Recording;
}
