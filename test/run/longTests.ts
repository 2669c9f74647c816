import { readFileSync } from 'node:fs';
import type { TestSpecification } from 'vitest/node';
import { LONG_TAG } from '../support/size.ts';

/** What gives a file a long form. An empty cluster then gets the image from its archive. */
const SIZED = /\b(?:sized|repeats|someOf|useEmptyCluster)\(/;

/** What `make test-long` adds to `make test`. Of a file without a long form, only the tests that `make test` skips are run. */
export function longTests(all: readonly TestSpecification[]): TestSpecification[] {
  return all.flatMap((specification) => {
    const { moduleId, project } = specification;
    const text = readFileSync(moduleId, 'utf8');
    if (moduleId.endsWith('.long.test.ts') || SIZED.test(text)) return [specification];
    if (!/\bLONG_ONLY\b/.test(text)) return [];
    return [project.createSpecification(moduleId, { testTagsFilter: [LONG_TAG] })];
  });
}
