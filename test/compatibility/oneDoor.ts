// Part of `make check`: only engine/migrate knows an earlier format. The schemas in api/ may say which format has written a field.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const ROOT = join(import.meta.dirname, '..', '..');
const SOURCE = '{engine,runtime,kube,source,apply,client,controller,webhook,dashboard,plugin}/**/*.{ts,tsx}';
const KNOWS_A_FORMAT =
  /\bformats? (?:before )?\d|Format\d|\bformat (?:[<>]=?|[=!]==) \d|\.format [=!]== undefined|\/legacy\//i;

for (const file of globSync(SOURCE, { cwd: ROOT }).filter((one) => !one.startsWith('engine/migrate/')))
  for (const [index, line] of readFileSync(join(ROOT, file), 'utf8').split('\n').entries())
    if (KNOWS_A_FORMAT.test(line)) {
      console.error(
        `${file}:${index + 1} knows an earlier format. Convert the data in engine/migrate instead.`,
      );
      process.exitCode = 1;
    }
