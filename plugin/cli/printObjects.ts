import { withoutManagedFields, keyOf, type KubeObject, type ObjectKey } from '../../api/object.ts';
import { usageProblem } from '../../client/base/problem.ts';
import type { Output } from './flags.ts';

/** Formats that print the objects of the API server instead of a table. */
export type DataOutput = Extract<Output, 'json' | 'yaml' | 'name'>;

export function isDataOutput(output: Output): output is DataOutput {
  return output === 'json' || output === 'yaml' || output === 'name';
}

/** Formats data as JSON or YAML. The YAML library is loaded only if needed. */
export async function dataText(data: unknown, output: 'json' | 'yaml'): Promise<string> {
  if (output === 'json') return `${JSON.stringify(data, undefined, 4)}\n`;
  const { stringify } = await import('yaml');
  // Like kubectl: YAML 1.1 quotes text that old parsers would read as a number or a boolean; long lines are not folded.
  return stringify(data, { version: '1.1', lineWidth: 0, aliasDuplicateObjects: false });
}

/** One object, without managedFields, like kubectl prints it. */
export async function objectText(object: KubeObject, output: DataOutput): Promise<string> {
  return output === 'name'
    ? `${nameText(keyOf(object))}\n`
    : await dataText(withoutManagedFields(object), output);
}

/** Several objects as a List, or one name per line. */
export async function objectsText(objects: readonly KubeObject[], output: DataOutput): Promise<string> {
  if (output === 'name') return objects.map((object) => `${nameText(keyOf(object))}\n`).join('');
  const list = { apiVersion: 'v1', items: objects.map(withoutManagedFields), kind: 'List', metadata: {} };
  return await dataText(list, output);
}

/** `release.core.convoy.kumodo.io/podinfo`, as kubectl prints it. */
export function nameText({ group, kind, name }: ObjectKey): string {
  return `${kind.toLowerCase()}${group === '' ? '' : `.${group}`}/${name}`;
}

/** @throws CliProblem if the command does not have the format of `--output` */
export function outputOf<const Format extends Output>(
  { output }: { output: Output },
  ...formats: Format[]
): Format {
  const format = formats.find((one) => one === output);
  if (format !== undefined) return format;
  throw usageProblem(`invalid value "${output}" for --output`, `use one of: ${formats.join(', ')}`);
}
