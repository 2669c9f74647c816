import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { type Format, FORMATS, recordedLines } from './formats.ts';

// node test/compatibility/crdFields.ts
// Fails if a field of a released CRD is gone, has another type, or accepts fewer values, or if a new field is required.

interface Schema {
  type?: string;
  enum?: unknown[];
  required?: string[];
  properties?: Record<string, Schema>;
  items?: Schema;
  additionalProperties?: Schema | boolean;
}

interface Definition {
  spec: { names: { kind: string }; versions: { name: string; schema: { openAPIV3Schema: Schema } }[] };
}

/** Lines of a release that no longer hold, each with the reason why its stored objects open nevertheless. */
const MIGRATED: Readonly<Record<string, string>> = {
  'Release/v1alpha1.status.waves[].applied integer': 'engine/migrate/format1.ts',
  'Release/v1alpha1.status.waves[].completedAt optional': 'engine/migrate/format1.ts',
  'Release/v1alpha1.status.report.memoryPressure = "moderate"': 'format 1 wrote no reports',
};

/** Fields of a spec that are gone. `upgrade` stops while one is in use, and the changelog has the step. */
const REMOVED = /\.content\.helm\.deleteHooks /;

/** One line for the type of each field of the CRDs in a checkout, for each value of an enum, and for `required` or `optional`. */
export function crdFields(root: string): string[] {
  const folder = join(root, 'manifests', 'crds');
  return readdirSync(folder).flatMap((file) => {
    const { spec } = parse(readFileSync(join(folder, file), 'utf8')) as Definition;
    return spec.versions.flatMap(({ name, schema }) =>
      linesOf(schema.openAPIV3Schema, `${spec.names.kind}/${name}`),
    );
  });
}

function linesOf(schema: Schema, path: string): string[] {
  const { type = 'any', required = [], properties = {}, items, additionalProperties: values } = schema;
  return [
    `${path} ${type}`,
    ...(schema.enum ?? []).map((value) => `${path} = ${JSON.stringify(value)}`),
    ...Object.entries(properties).flatMap(([name, field]) => [
      `${path}.${name} ${required.includes(name) ? 'required' : 'optional'}`,
      ...linesOf(field, `${path}.${name}`),
    ]),
    ...(items === undefined ? [] : linesOf(items, `${path}[]`)),
    ...(typeof values === 'object' ? linesOf(values, `${path}.*`) : []),
  ];
}

/** What objects of a release can have, and the current CRDs reject or drop. */
export function incompatibilities(released: readonly string[], current: readonly string[]): string[] {
  const [before, now] = [new Set(released), new Set(current)];
  const lost = released.filter(
    (line) => !now.has(line) && !line.endsWith(' required') && !(line in MIGRATED) && !REMOVED.test(line),
  );
  const required = current.filter((line) => {
    const [, parent] = /^(.*)\.\w+ required$/.exec(line) ?? [];
    const wasOptional = before.has(line.replace(/required$/, 'optional'));
    return before.has(`${parent} object`) && !before.has(line) && !wasOptional;
  });
  return [...lost.map((line) => `no longer true: ${line}`), ...required.map((line) => `new: ${line}`)];
}

if (import.meta.main) {
  const current = crdFields(join(import.meta.dirname, '..', '..'));
  for (const [format, commit] of Object.entries(FORMATS)) {
    for (const line of incompatibilities(recordedLines(Number(format) as Format, 'crds.txt'), current)) {
      console.error(`the CRDs break format ${format} (${commit}): ${line}`);
      process.exitCode = 1;
    }
  }
  if (process.exitCode === 1)
    console.error('Keep the field, and add a new one beside it: see docs/operation/compatibility.md.');
}
