import { execFileSync } from 'node:child_process';
import { globSync, writeFileSync } from 'node:fs';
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
  expect(globSync('.cache/convoy/plugin/*/main.js', { cwd: folder })).toHaveLength(1);
});
