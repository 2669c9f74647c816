import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { isMap } from '../../engine/objects/value.ts';
import type * as Annotations from '../../api/annotations.ts';
import type * as Flags from '../../plugin/cli/flags.ts';
import type * as Verbs from '../../plugin/verbs.ts';

const run = promisify(execFile);

/** One line for each command, flag, annotation, reason and metric of a checkout. */
export async function interfaceOf(root: string): Promise<string[]> {
  const parts = await Promise.all([
    commandsOf(root),
    flagsOf(root, 'controller'),
    flagsOf(root, 'webhook'),
    namesOf(root),
  ]);
  return [...new Set(parts.flat())];
}

async function commandsOf(root: string): Promise<string[]> {
  const { VERBS, NOUNS } = (await import(join(root, 'plugin/verbs.ts'))) as typeof Verbs;
  const { FLAGS } = (await import(join(root, 'plugin/cli/flags.ts'))) as typeof Flags;
  const specs: Record<string, Flags.FlagSpec> = FLAGS;
  return [
    ...Object.entries(NOUNS).flatMap(([noun, { aliases }]) =>
      aliases.map((alias) => `noun ${noun}: ${alias}`),
    ),
    ...VERBS.flatMap(({ path, positional = '', flags }) => [
      `command ${path.join(' ')} ${positional}`.trim(),
      // A command whose NAME is optional still takes every command line that has one.
      ...(positional === '[NAME]' ? [`command ${path.join(' ')} <NAME>`] : []),
      ...flags.map((flag) => `command ${path.join(' ')}: --${flag}`),
    ]),
    ...Object.entries(specs).flatMap(([name, { type, alias, array, choices = [] }]) =>
      [
        type,
        ...(alias === undefined ? [] : [`-${alias}`]),
        ...(array === true ? ['repeatable'] : []),
        ...choices,
      ].map((fact) => `flag --${name}: ${fact}`),
    ),
  ];
}

async function flagsOf(root: string, program: string): Promise<string[]> {
  const { USAGE } = (await import(join(root, program, 'options.ts'))) as { USAGE: string };
  return [...USAGE.matchAll(/^ +(--[a-z-]+)/gm)].map(([, flag]) => `${program} ${flag}`);
}

async function namesOf(root: string): Promise<string[]> {
  const { ANNOTATION_DOCS } = (await import(join(root, 'api/annotations.ts'))) as typeof Annotations;
  const conditions = (await import(join(root, 'api/conditions.ts'))) as Record<string, object>;
  const { stdout } = await run('grep', ['-rhoE', "'convoy_[a-z_]+'", 'controller', 'webhook'], { cwd: root });
  return [
    ...ANNOTATION_DOCS.map(({ name }) => `annotation ${name}`),
    ...Object.entries(conditions)
      .filter(([name]) => name.endsWith('_REASONS'))
      .flatMap(([name, reasons]) => Object.keys(reasons).map((reason) => `reason ${name}: ${reason}`)),
    ...stdout
      .trim()
      .split('\n')
      .sort()
      .map((name) => `metric ${name.slice(1, -1)}`),
  ];
}

/** The path and type of each field in a JSON value. */
export function jsonFields(value: unknown, path = ''): string[] {
  if (Array.isArray(value)) return [...new Set(value.flatMap((item) => jsonFields(item, `${path}[]`)))];
  if (!isMap(value)) return [`${path} ${typeof value}`];
  // These belong to Kubernetes.
  const fields = Object.entries(value).filter(([name]) => name !== 'managedFields');
  return fields.flatMap(([name, field]) => jsonFields(field, `${path}.${name}`));
}
