import { withoutManagedFields, keyOf, type KubeObject, type ObjectKey } from '../../api/object.ts';
import { usageProblem } from '../../client/base/problem.ts';
import type { Output } from './flags.ts';
import { dataText } from '../../client/lines/data.ts';

/** Formats that print the objects of the API server instead of a table. */
export type DataOutput = Extract<Output, 'json' | 'yaml' | 'name'>;

export function isDataOutput(output: Output): output is DataOutput {
  return output === 'json' || output === 'yaml' || output === 'name';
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
