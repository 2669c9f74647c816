import { readFileSync } from 'node:fs';
import type { PNG } from 'pngjs';
import { beforeAll, expect, test } from 'vitest';
import { drawPictures } from '../../pictures/draw.ts';
import { difference, readPicture } from '../../pictures/files.ts';
import { PICTURES, recordingOf } from '../../pictures/pages.ts';
import { readPage } from '../../support/pages.ts';

/** Percent of the pixels. */
const TOLERANCE = 1;
/** Chromium and the fonts may have to be installed. */
const LIMIT_MS = 180_000;

let drawn: ReadonlyMap<string, PNG>;
beforeAll(async () => {
  drawn = await drawPictures((line) => console.log(line));
}, LIMIT_MS);

/** @throws Error if it was not drawn */
function now(name: string): PNG {
  const picture = drawn.get(name);
  if (picture === undefined) throw new Error(`there is no picture ${name}`);
  return picture;
}

test.for(PICTURES)('docs/pictures/%s.png shows the page as it is now', async (name) => {
  expect(difference(await readPicture(name), now(name)), 'run `make pictures`').toBeLessThanOrEqual(
    TOLERANCE,
  );
});

test('A picture is out of date if 2 % of it, its colors or its size have changed', async () => {
  const old = await readPicture('release-light');
  for (const other of ['release-dark', 'overview-light'])
    expect(difference(old, now(other)), other).toBeGreaterThan(TOLERANCE);
  old.data.fill(0, 0, old.data.length / 50);
  expect(difference(old, now('release-light'))).toBeGreaterThan(TOLERANCE);
});

test.for([
  ['README.md', 'release'],
  ['docs/guides/fleet.md', 'fleet'],
] as const)('The alternative text in %s is the sentence on the page', ([page, name]) => {
  const [, summary] = /"summary":"([^"]+)"/.exec(readFileSync(recordingOf(name), 'utf8')) ?? [];
  expect(readPage(page)).toContain(`alt="${summary}"`);
});
