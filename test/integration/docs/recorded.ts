import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { setTimeout as elapse } from 'node:timers/promises';
import { expect } from 'vitest';
import { outputFile, recordedOutput } from '../../../tools/generate/output.ts';

const QUIET_MS = 3_000;

/** What differs from run to run. */
const CHANGING: readonly RegExp[] = [
  /\d{4}-\d\d-\d\dT[\d:.]+Z/g,
  /sha256:[0-9a-f]+/g,
  /\b(?:\d+(?:ms|[hms]))+\b/g,
  /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g,
  /127\.0\.0\.1:\d+/g,
  // Generated names of pods and Jobs.
  /(?<=\b(?:payment|migrate|web-staging))-[a-z0-9-]{5,}/g,
  /(?<=peerConnectionFailures )\d+/g,
  // The digest in the revision of a set.
  /(?<=-)[0-9a-f]{12}\b/g,
];

function comparable(text: string): string {
  return CHANGING.reduce((rest, pattern) => rest.replaceAll(pattern, '…'), text).replaceAll(/ +/g, ' ');
}

export const IS_RECORDING = process.env['RECORD'] === '1';

/** Waits until a command prints what the docs show. With `RECORD=1`, it stores what the command prints instead. */
export async function expectRecorded(name: string, print: () => Promise<string>): Promise<void> {
  if (IS_RECORDING) await record(name, print);
  const message = `the output ${name} has changed; see "Output in the docs" in docs/development/testing.md`;
  await expect
    .poll(async () => comparable(await print()), { message, interval: 500 })
    .toBe(comparable(recordedOutput(name)));
}

/** No event says that pods and controllers have nothing more to report. */
async function settled(print: () => Promise<string>): Promise<string> {
  const before = await print();
  await elapse(QUIET_MS);
  const text = await print();
  return comparable(text) === comparable(before) ? text : await settled(print);
}

async function record(name: string, print: () => Promise<string>): Promise<void> {
  const [path, text] = [outputFile(name), await settled(print)];
  if (existsSync(path) && comparable(recordedOutput(name)) === comparable(text)) return;
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, text);
}
