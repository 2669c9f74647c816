import { digestOf } from '../../api/digest.ts';
import { assignmentsOf, SET_FLAGS, SET_LITERAL, withAssignments } from '../../engine/chart/assignments.ts';
import { textOf } from '../../engine/chart/chart.ts';
import { merge } from '../../engine/chart/helmRecord.ts';
import { DEFAULTS_FILE } from '../../engine/chart/templates.ts';
import { canonicalJson } from '../../engine/objects/canonical.ts';
import { RenderError } from '../../engine/objects/errors.ts';
import { isMap } from '../../engine/objects/value.ts';
import { relativePath } from '../../engine/source/paths.ts';
import { parseValues } from '../../engine/yaml/yaml.ts';
import type { Chart } from './files.ts';

// Statuses record these digests, so none may ever change for the same input: that would replace the random values of each Release.

/**
 * Identifies what a chart is rendered from. Values count by what they merge to, and not by how or where they are written.
 * @param rerender id of the last request to render again
 */
export function inputDigest(
  { files, folder, valuesPaths, input }: Chart,
  rerender: string | undefined,
): string {
  const { releaseName, namespace, includeCRDs, values, assignments = [] } = input;
  const parts = files.flatMap((file) => {
    const path = relativePath(folder, file.path);
    if (DEFAULTS_FILE.test(path)) return `${digestOf(valuesOf([textOf(file)], []))} ${path}`;
    return valuesPaths.includes(file.path) ? [] : `${digestOf(file.content)} ${path}`;
  });
  return digestOf(
    JSON.stringify([
      parts.sort(),
      valuesOf(values, assignments),
      releaseName,
      namespace,
      includeCRDs,
      rerender ?? '',
    ]),
  );
}

/** helm reads its flags kind by kind. */
const FLAG_ORDER = [...Object.values(SET_FLAGS), SET_LITERAL];

/** What cannot be merged counts as it is written, so that helm sees it and reports the error. */
function valuesOf(texts: readonly string[], flags: readonly string[]): string {
  const rank = (flag: string): number => FLAG_ORDER.findIndex((name) => flag.startsWith(name));
  const ofFiles = mergedFiles(texts);
  const all =
    ofFiles &&
    withAssignments(
      ofFiles,
      flags.toSorted((a, b) => rank(a) - rank(b)),
    );
  if (all === undefined) return JSON.stringify({ texts, flags });
  // A number of `--set` is an integer, and one of a file is a float. Templates print them differently.
  const integers = flags
    .flatMap((flag) => (flag.startsWith(SET_FLAGS.set) ? (assignmentsOf(flag) ?? []) : []))
    .filter(({ value }) => [value].flat().some((item) => typeof item === 'number'))
    .map(({ text }) => text);
  return canonicalJson([all, integers.sort()]);
}

function mergedFiles(texts: readonly string[]): Record<string, unknown> | undefined {
  try {
    const documents = texts.flatMap(parseValues).filter((document) => document !== null);
    return documents.every(isMap) ? documents.reduce(merge, {}) : undefined;
  } catch (error) {
    if (error instanceof RenderError) return undefined;
    throw error;
  }
}
