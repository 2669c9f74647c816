import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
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
  expect(execFileSync(process.execPath, [program], { encoding: 'utf8' })).toBe('common,module\n');
});
