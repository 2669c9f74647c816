import { execFileSync, spawnSync } from 'node:child_process';
import { globSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { programOf } from '../../../../tools/plugin/chunks.ts';
import { outsideFolder } from '../../../support/npm.ts';

test('A lazy import has the named exports of an ES module and of a CommonJS package', async () => {
  const folder = await outsideFolder();
  writeFileSync(join(folder, 'old.cjs'), 'exports.word = "common";');
  writeFileSync(join(folder, 'new.mjs'), 'export const word = "module";');
  writeFileSync(
    join(folder, 'main.mjs'),
    'Promise.all([import("./old.cjs"), import("./new.mjs")]).then((all) => console.log(all.map(({ word }) => word).join()));',
  );
  const program = join(folder, 'program.cjs');
  writeFileSync(program, await programOf(join(folder, 'main.mjs'), {}));
  const run = (HOME: string) =>
    execFileSync(process.execPath, [program], { encoding: 'utf8', env: { HOME } });
  // With an empty compile cache, with a full one, and with one that cannot be written.
  for (const home of [folder, folder, program]) expect(run(home)).toBe('common,module\n');
  const [cached = ''] = globSync(join(folder, '.cache/convoy/plugin/*/main.js'));
  const { size } = statSync(cached);
  // A file that was cut off is replaced.
  for (const length of [size - 1, 20, 0]) {
    truncateSync(cached, length);
    expect(run(folder)).toBe('common,module\n');
    expect(statSync(cached).size).toBe(size);
  }
});

test('A module that is apart runs when it is first used, and texts keep their line breaks', async () => {
  const folder = await outsideFolder();
  const [costly, program] = [join(folder, 'costly.mjs'), join(folder, 'program.cjs')];
  writeFileSync(costly, 'console.log("loaded"); export const text = () => `two\nlines`;');
  writeFileSync(
    join(folder, 'main.mjs'),
    'import { text } from "./costly.mjs"; console.log("started"); if (process.argv[2]) console.log(text(), text().length);',
  );
  writeFileSync(program, await programOf(join(folder, 'main.mjs'), { apart: [costly] }));
  const run = (...args: string[]) =>
    execFileSync(process.execPath, [program, ...args], { encoding: 'utf8', env: { HOME: folder } });
  expect(run()).toBe('started\n');
  expect(run('use')).toBe('started\nloaded\ntwo\nlines 9\n');
});

test('On an older Node, a program only says which version it needs', async () => {
  const folder = await outsideFolder();
  writeFileSync(join(folder, 'main.mjs'), 'console.log("started");');
  const [older, program] = [join(folder, 'older.cjs'), join(folder, 'program.cjs')];
  writeFileSync(older, 'Object.defineProperty(process.versions, "node", { value: "24.1.0" });');
  writeFileSync(program, await programOf(join(folder, 'main.mjs'), {}));
  expect(
    spawnSync(process.execPath, ['--require', older, program], { encoding: 'utf8', env: { HOME: folder } }),
  ).toMatchObject({
    status: 1,
    stdout: '',
    stderr: 'error: kubectl-convoy needs Node 26 or later, but this is Node 24.1.0\n',
  });
});
