// An export shows the cluster at one time, so `--check` has to ask the repository (docs/guides/import.md, "Write a folder").
import { describe, keyOf } from '../../api/object.ts';
import { firstLines } from '../../api/text.ts';
import { Git } from '../../client/base/git.ts';
import { inventoryOf, isApplication, toolOf } from '../../engine/import/contained.ts';
import { saysTheSame } from '../../engine/import/definition.ts';
import type { Foreign } from '../../engine/import/imported.ts';
import { textAt } from '../../engine/objects/pointer.ts';
import {
  type Definition,
  type Definitions,
  inCheckout,
  isExported,
  unlessNoRepository,
} from './definitions.ts';
import { folderAt } from './folder/place.ts';

/** @returns what to say, and whether the repository has a later definition of an exported object */
export async function checkExports(
  input: readonly Foreign[],
  definitions: Definitions,
  env: NodeJS.ProcessEnv,
): Promise<{ lines: string[]; isBehind: boolean }> {
  const exported = input.filter((one) => isExported(one) && isCopied(one));
  const later: string[] = [];
  for (const one of exported) {
    const defined = definitions.of(one);
    if (defined.length === 0 || defined.some(({ object }) => saysTheSame(object['spec'], one.object['spec'])))
      continue;
    if (!(await isLater(defined, parentOf(one, exported), env))) continue;
    const places = defined.flatMap(({ files, computedBy }) =>
      computedBy?.isChart === true ? computedBy.folder : files,
    );
    later.push(
      `${describe({ ...keyOf(one.object), group: '' })}: ${firstLines(places, 3, inCheckout).join(', ')}`,
    );
  }
  const names = [...new Set(exported.map(({ file }) => file || 'stdin'))];
  const lines = names.map(
    (name) =>
      `${name} is an export, so --check cannot see new commits in it: make a new export before each check`,
  );
  if (later.length > 0)
    lines.push(
      'The repository has later definitions of these, which the handover would take back. When the other tool has applied them, export and write again:',
      ...firstLines(later, 10).map((line) => `  ${line}`),
    );
  return { lines, isBehind: later.length > 0 };
}

function isCopied({ object }: Foreign): boolean {
  return (
    isApplication(toolOf(object), keyOf(object)) || object.apiVersion.startsWith('source.toolkit.fluxcd.io/')
  );
}

function parentOf(
  { object: { kind, metadata } }: Foreign,
  exported: readonly Foreign[],
): Foreign | undefined {
  return exported.find(({ object }) =>
    inventoryOf(object)?.some(
      (key) => key.kind === kind && key.name === metadata.name && key.namespace === metadata.namespace,
    ),
  );
}

/**
 * A live object may also differ because a bot or a person has changed it on the cluster. So if its parent records a commit, the files must
 * have changed since then.
 */
async function isLater(
  defined: readonly Definition[],
  parent: Foreign | undefined,
  env: NodeJS.ProcessEnv,
): Promise<boolean> {
  const isSynced = textAt(parent?.object, '/status/sync/status') === 'Synced';
  const revision = textAt(parent?.object, isSynced ? '/status/sync/revision' : '/status/lastAppliedRevision');
  const [commit] = /[\da-f]{40,64}$/.exec(revision ?? '') ?? [];
  const files = defined.flatMap((one) => one.files);
  const { top } = folderAt(files[0] ?? '.');
  const changed =
    commit === undefined || top === undefined
      ? undefined
      : await new Git(top, env).run(['diff', '--name-only', '-z', commit, '--']).catch(unlessNoRepository);
  if (changed !== undefined) return files.some((file) => changed.split('\0').includes(inCheckout(file)));
  // A parent that could not be built here may patch what the files say.
  return parent === undefined || defined.some(({ isLoose }) => isLoose !== true);
}
