import { posix } from 'node:path';
import { isMap } from '../objects/value.ts';
import type { SourceFile } from '../source/files.ts';
import { relativePath } from '../source/paths.ts';
import { withoutUrlSecrets } from '../source/urlSecrets.ts';
import { textOf } from './chart.ts';
import { bundled, isLoaded, namesIn, parsedSchema } from './schemaBundle.ts';

/** Where helm takes a file for the schema of a chart, or of one that it depends on. */
const SCHEMA = /^(?:charts\/[^/]+\/)*values\.schema\.json$/;

/**
 * Makes sure that helm reads nothing but the chart: it would load any file or URL that a schema names. Other files of the chart become
 * part of the schema, and a schema that needs more is left out (docs/reference/content.md, "What a chart sees").
 * @returns the files for helm, and a note for each schema that is not checked
 */
export function withOwnSchemas(
  files: readonly SourceFile[],
  folder: string,
): { files: SourceFile[]; notes: string[] } {
  const notes: string[] = [];
  const safe = files.flatMap((file): SourceFile[] => {
    const { path } = file;
    if (posix.basename(path) !== 'values.schema.json' || !SCHEMA.test(relativePath(folder, path)))
      return [file];
    const schema = parsedSchema(textOf(file));
    // helm reports what is not JSON, unless that chart is switched off.
    if (schema === undefined || outsideIn(schema) === undefined) return [file];
    const whole = isMap(schema) ? bundled(schema, path, files) : schema;
    const outside = outsideIn(whole);
    if (outside === undefined) return [{ path, content: JSON.stringify(whole) }];
    const target = JSON.stringify(withoutUrlSecrets(outside).slice(0, 200));
    notes.push(
      `${path}: the values are not checked against this schema: it refers to ${target}, which is outside of the chart, of another draft, or an anchor: refer to a file of the chart, with a JSON pointer`,
    );
    return [];
  });
  return { files: safe, notes };
}

/** It looks everywhere, and not only where a schema is expected: a reference can make a schema of any part of the document. */
function outsideIn(document: unknown): string | undefined {
  for (const { keyword, target } of namesIn(document)) if (isLoaded(keyword, target)) return target;
  return undefined;
}
