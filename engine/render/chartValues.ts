import type { ReleaseSpec } from '../../api/release.ts';
import { RenderError } from '../objects/errors.ts';
import { jsonAsYaml } from '../objects/canonical.ts';
import { isMap, isRawNumber } from '../objects/value.ts';
import { partsOfFlag, SET_LITERAL, stepsOf, typed, withAssignments } from '../chart/assignments.ts';
import { parseValues } from '../yaml/yaml.ts';
import { SourceError } from '../source/fetched.ts';
import { type DataObject, decoded } from '../source/variables.ts';
import { masked } from '../source/masked.ts';

type Helm = NonNullable<NonNullable<ReleaseSpec['content']>['helm']>;
/** An entry of `spec.content.helm.valuesFrom`. */
export type ValuesReference = NonNullable<Helm['valuesFrom']>[number];

/**
 * Returns the values file in a ConfigMap or Secret, or with `targetPath` a flag for helm; undefined if it is optional and does not exist.
 * @throws SourceError
 */
export function valuesIn(
  { kind, name, key = 'values.yaml', optional = false, targetPath, literal = false }: ValuesReference,
  namespace: string,
  object: DataObject | undefined,
): string | undefined {
  const what = `${kind} ${name} in ${namespace} (from spec.content.helm.valuesFrom)`;
  const value = object?.data?.[key];
  const text = kind === 'Secret' && value !== undefined ? decoded(value, `${what} key ${key}`) : value;
  if (text !== undefined && targetPath !== undefined) {
    const flag = literal ? `${SET_LITERAL}${targetPath}=${text}` : flagFor(targetPath, text);
    if (flag !== undefined) return flag;
    throw new SourceError(`${what} key ${key} is not one value for helm's --set: set literal: true`);
  }
  if (text !== undefined) return text;
  if (optional) return undefined;
  const problem = object === undefined ? 'does not exist: create it' : `has no key ${key}: add it`;
  throw new SourceError(`${what} ${problem}, or mark the entry as optional`);
}

/** As in Flux, a value in quotes is a text. */
function flagFor(path: string, text: string): string | undefined {
  const [, , quoted] = /^(["'])(.*)\1$/s.exec(text) ?? [];
  const [set, given] = quoted === undefined ? ['--set', text] : ['--set-string', quoted];
  const values = withAssignments({}, [`${set}=value=${given}`]);
  if (!isMap(values)) return undefined;
  const { value, ...others } = values;
  const isText = typeof value === 'string' && Object.keys(others).length === 0;
  return isText ? `${SET_LITERAL}${path}=${value}` : `${set}=${path}=${given}`;
}

/** Whether one of these values files replaces what such a flag sets. @throws RenderError */
export function isReplaced(flag: string, texts: readonly string[]): boolean {
  const steps = stepsOf(partsOfFlag(flag)[0]);
  const below = (value: unknown, step: string | number): unknown => (isMap(value) ? value[step] : value);
  return texts
    .flatMap(parseValues)
    .filter(isMap)
    .some((values) => steps.reduce(below, values) !== undefined);
}

/** The texts and numbers that such a flag sets. */
export function scalarsOfFlag(flag: string): string[] {
  const [, value] = partsOfFlag(flag);
  if (flag.startsWith(SET_LITERAL)) return [value];
  return /^(?:true|false|null)$/i.test(value) ? [] : value.split(/[{},=]/).filter((one) => one !== '');
}

/** Such a flag with other texts and numbers. */
function maskedFlag(flag: string): string {
  const [, value] = partsOfFlag(flag);
  const other = flag.startsWith(SET_LITERAL)
    ? masked(value)
    : value.replaceAll(/[^{},=]+/g, (one) => String(maskedLeaves(typed(one))));
  return flag.slice(0, flag.length - value.length) + other;
}

/** All texts and numbers in a values file. @throws SourceError if it is not valid YAML */
export function scalarsIn(text: string, { kind, name }: ValuesReference): string[] {
  try {
    return parseValues(text).flatMap(leaves);
  } catch (error) {
    if (!(error instanceof RenderError)) throw error;
    // The error quotes the text.
    throw new SourceError(
      `${kind} ${name} (from spec.content.helm.valuesFrom) is not valid YAML: correct it`,
    );
  }
}

function leaves(value: unknown): string[] {
  if (Array.isArray(value)) return value.flatMap(leaves);
  if (isMap(value)) return Object.values(value).flatMap(leaves);
  if (isRawNumber(value)) return [value.rawJSON];
  return typeof value === 'string' || typeof value === 'number' ? [String(value)] : [];
}

/** A values file in which each text and number is another one, however it was written. */
export function maskedValues(text: string): string {
  return parseValues(text)
    .map((value) => jsonAsYaml(maskedLeaves(value)))
    .join('\n---\n');
}

function maskedLeaves(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(maskedLeaves);
  if (isMap(value))
    return Object.fromEntries(Object.entries(value).map(([key, field]) => [key, maskedLeaves(field)]));
  if (typeof value === 'string') return masked(value);
  // A number stays a number, since the schema of the chart may require one. Each digit changes.
  if (typeof value === 'number')
    return Number(String(value).replaceAll(/\d/g, (digit) => (digit === '1' ? '2' : '1')));
  return isRawNumber(value) ? 1 : value;
}

/** Masks those values files and flags of a chart that are among the secret ones. */
export function maskerOf(secret: ReadonlySet<string>): Record<'text' | 'flag', (given: string) => string> {
  return {
    text: (text) => (secret.has(text) ? maskedValues(text) : text),
    flag: (flag) => (secret.has(flag) ? maskedFlag(flag) : flag),
  };
}
