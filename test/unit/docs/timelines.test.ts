// The timelines of the page on sets come from the simulation of a set. With RECORD=1, this writes them into the page.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readPage, ROOT } from '../../support/pages.ts';
import { MINUTE } from '../engine/fleet/server.ts';
import { images, running } from '../engine/sets/running.ts';

const PAGE = 'docs/reference/sets.md';
const SOON = 20_000;
const LATER = 5 * MINUTE;

type Simulated = Awaited<ReturnType<typeof running>>;
type Step = [label: string, act: (set: Simulated, first: string) => unknown];

const wait = (label: string): Step => [`*${label}*`, (set) => set.world.run(LATER)];

const TIMELINES: [heading: string, steps: Step[]][] = [
  [
    'A failure in staging',
    [
      ['image 2 in all overlays; it crashes', (set) => set.push(images('bad'), SOON)],
      wait('the deadline of the wave passes'),
      ['image 3 in all overlays', (set) => set.push(images('3'))],
      ['`fleet resume --application web --version REVISION`', (set) => set.resume('web')],
    ],
  ],
  [
    'A revert',
    [
      ['image 2 in all overlays; it crashes', (set) => set.push(images('bad'))],
      ['revert of the overlay of staging', (set) => set.push(images(undefined, ['staging']))],
      ['revert of the other overlays', (set) => set.push(images(undefined), SOON)],
    ],
  ],
  [
    'Going back',
    [
      ['image 2; it is healthy, but does harm', (set) => set.push({ 'web/image': '2' })],
      [
        '`fleet set-version REVISION --expedite --application web`',
        (set, version) => set.act('SetVersion', { version, expedite: true, application: 'web' }, SOON),
      ],
      ['image 3', (set) => set.push({ 'web/image': '3' })],
      ['`fleet resume --application web`', (set) => set.act('Resume', { application: 'web' }, SOON)],
      ['`fleet resume --application web --version REVISION`', (set) => set.resume('web')],
    ],
  ],
];

function cellsOf(set: Simulated): string[] {
  const [staging = '', ...production] = set.has('web').replaceAll('bad', '2').split(' ');
  return [staging, [...new Set(production)].join(' and '), `\`${set.row('web')?.state ?? ''}\``];
}

test.each(TIMELINES)('The timeline "%s" is what a set does', async (heading, steps) => {
  const set = await running();
  const first = set.world.set.status?.revision ?? '';
  const rows = [['image 1', ...cellsOf(set)]];
  for (const [label, act] of steps) {
    expect(await act(set, first)).not.toBe('Refused');
    rows.push([label, ...cellsOf(set)]);
  }
  const lines = rows.map((cells) => `| ${cells.join(' | ')} |\n`);
  const table = `| commit or command | staging | production | \`set status\` |\n|---|---|---|---|\n${lines.join('')}`;
  const place = new RegExp(`(?<=^### ${heading}\\n[^|]*)(?:\\|.*\\n)+`, 'm');
  if (process.env['RECORD'] === '1') writeFileSync(join(ROOT, PAGE), readPage(PAGE).replace(place, table));
  expect(place.exec(readPage(PAGE))?.[0]).toBe(table);
});
