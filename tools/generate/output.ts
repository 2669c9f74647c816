import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export function outputFile(name: string): string {
  return join(import.meta.dirname, '../../docs/output', `${name}.txt`);
}

/** What a command has printed on a real cluster, in a test (docs/development/testing.md, "Output in the docs"). */
export function recordedOutput(name: string): string {
  return readFileSync(outputFile(name), 'utf8');
}
