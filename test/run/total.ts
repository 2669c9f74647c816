import { existsSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { type Counts, countChecks, summary } from './counts.ts';

// node test/run/total.ts CHECK_OUTPUT CHECK_CODE TEST_COUNTS...
// Prints all failures and, as the last line, the total of checks and tests. Exits with 1 if there was a
// failure.
const [checkOutput = '', checkCode = '', ...testCounts] = process.argv.slice(2);
const all = [
  countChecks(readFileSync(checkOutput, 'utf8'), Number(checkCode)),
  ...testCounts.map((file) =>
    existsSync(file)
      ? (JSON.parse(readFileSync(file, 'utf8')) as Counts)
      : {
          passed: 0,
          failed: 1,
          notes: [`make ${basename(file, '.json')}: ended before it counted its tests`],
        },
  ),
];

for (const note of all.flatMap(({ notes }) => notes)) console.log(note);
console.log(summary(...all));
process.exitCode = all.some(({ failed }) => failed > 0) ? 1 : 0;
