// The timelines of the page on rollouts come from the simulation of a set. With RECORD=1, this writes them into the page.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readPage, ROOT } from '../../support/pages.ts';
import { MINUTE } from '../engine/fleet/server.ts';
import { images, running } from '../engine/sets/running.ts';

const PAGE = 'docs/reference/set-rollouts.md';
const SOON = 20_000;
const LATER = 5 * MINUTE;

type Simulated = Awaited<ReturnType<typeof running>>;
type Step = [label: string, act: (set: Simulated, first: string) => unknown];

const wait = (label: string, ms = LATER): Step => [`*${label}*`, (set) => set.world.run(ms)];

const TIMELINES: [heading: string, applications: string[], steps: Step[]][] = [
  [
    'A failure in staging',
    ['web'],
    [
      ['image 2 in all overlays; it crashes', (set) => set.push(images('bad'), SOON)],
      wait('the deadline of the wave passes'),
      ['image 3 in all overlays', (set) => set.push(images('3'))],
      ['`fleet resume --application web --version REVISION`', (set) => set.resume('web')],
    ],
  ],
  [
    'A promotion while staging is down',
    ['web'],
    [
      ['image 3 in staging', (set) => set.push(images('3', ['staging']))],
      ['*the pods of staging begin to crash*', (set) => set.restart('web.staging', { isSick: true })],
      ['image 3 in production', (set) => set.push(images('3', ['eu', 'us']))],
      [
        '*staging recovers*',
        (set) => {
          set.restart('web.staging');
          set.world.run(LATER);
        },
      ],
    ],
  ],
  [
    'A revert',
    ['web'],
    [
      ['image 2 in all overlays; it crashes', (set) => set.push(images('bad'))],
      ['revert of the overlay of staging', (set) => set.push(images(undefined, ['staging']))],
      ['revert of the other overlays', (set) => set.push(images(undefined), SOON)],
    ],
  ],
  [
    'Going back',
    ['web'],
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
  [
    'An urgent change beside another application',
    ['web', 'db'],
    [
      ['image 2 of db', (set) => set.push({ 'db/image': '2' }, SOON)],
      ['image 2 of web, which is urgent', (set) => set.push({ 'web/image': '2' }, 10_000)],
      ['`fleet expedite --application web`', (set) => set.act('Expedite', { application: 'web' }, SOON)],
      wait('web passes its soak in staging', 80_000),
      wait('db passes its soak again'),
    ],
  ],
];

function cellsOf(set: Simulated, applications: string[]): string[] {
  const each = (text: (name: string) => string) =>
    applications.map((name) => (applications.length === 1 ? text(name) : `${name} ${text(name)}`)).join(', ');
  const imagesOf = (name: string) => set.has(name).replaceAll('bad', '2').split(' ');
  return [
    each((name) => imagesOf(name)[0] ?? ''),
    each((name) => [...new Set(imagesOf(name).slice(1))].join(' and ')),
    each((name) => `\`${set.row(name)?.state ?? ''}\``),
  ];
}

test.each(TIMELINES)('The timeline "%s" is what a set does', async (heading, applications, steps) => {
  const set = await running();
  const first = set.world.set.status?.revision ?? '';
  const rows = [['image 1', ...cellsOf(set, applications)]];
  for (const [label, act] of steps) {
    expect(await act(set, first)).not.toBe('Refused');
    rows.push([label, ...cellsOf(set, applications)]);
  }
  const lines = rows.map((cells) => `| ${cells.join(' | ')} |\n`);
  const table = `| commit or command | staging | production | \`set status\` |\n|---|---|---|---|\n${lines.join('')}`;
  const place = new RegExp(`(?<=^### ${heading}\\n[^|]*)(?:\\|.*\\n)+`, 'm');
  if (process.env['RECORD'] === '1') writeFileSync(join(ROOT, PAGE), readPage(PAGE).replace(place, table));
  expect(place.exec(readPage(PAGE))?.[0]).toBe(table);
});
