import { readFileSync } from 'node:fs';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** How a file asks for the controller that the files of a worker share. A file that is not recognized only runs more slowly. */
const SHARES_CONTROLLER = /\buse(?:Audited)?Releases\(\)|\buseController\(cluster\)/;

/**
 * Runs e2e tests first, because they take the longest and would otherwise keep a single worker busy at the end. Files that share the
 * controller come last and together: any other file stops it, and a new one needs seconds of CPU time until its code is optimized.
 */
export class FileOrder extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const groups = Map.groupBy(sorted, groupOf);
    return (['scenario', 'other', 'shared'] as const).flatMap((group) => groups.get(group) ?? []);
  }
}

function groupOf({ moduleId }: TestSpecification): 'scenario' | 'other' | 'shared' {
  if (moduleId.includes('/test/e2e/')) return 'scenario';
  return SHARES_CONTROLLER.test(readFileSync(moduleId, 'utf8')) ? 'shared' : 'other';
}
