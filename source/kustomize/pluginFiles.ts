import { posix } from 'node:path';
import { jsonAsYaml } from '../../engine/objects/canonical.ts';
import { RenderError } from '../../engine/objects/errors.ts';
import { isMap } from '../../engine/objects/value.ts';
import {
  folded,
  isInline,
  type Kustomization,
  PLUGIN_LISTS,
  type Reference,
  withPluginReferences,
} from '../../engine/render/kustomization.ts';
import { isEncrypted } from '../../engine/source/encrypted.ts';
import { parseYaml } from '../../engine/yaml/yaml.ts';

export interface PluginStaging {
  /** The text of a file that the kustomization names; undefined for a folder or a URL. @throws RenderError */
  read: (path: string) => Promise<string | undefined>;
  /** Stages a file. @returns its name for kustomize */
  follow: (reference: Reference) => Promise<string>;
  /** Stages the text of plugins. @returns its name for kustomize */
  write: (text: string) => string;
}

/**
 * Stages the files that built-in plugins name outside the folder of their kustomization. Several kustomizations can share the file of
 * such a plugin, so each gets a copy with the new names.
 * @returns the same object if there are none
 */
export async function withFilesOfPlugins(
  given: Kustomization,
  staging: PluginStaging,
): Promise<Kustomization> {
  let kustomization = given;
  for (const [field, entries] of Object.entries(given)) {
    if (!PLUGIN_LISTS.has(folded(field)) || !Array.isArray(entries)) continue;
    const staged: unknown[] = [];
    for (const entry of entries)
      staged.push(typeof entry === 'string' ? await stagedEntry(entry, staging) : entry);
    if (staged.some((entry, index) => entry !== entries[index]))
      kustomization = { ...kustomization, [field]: staged };
  }
  return kustomization;
}

async function stagedEntry(entry: string, staging: PluginStaging): Promise<string> {
  const plugins = await builtInPluginsOf(entry, staging);
  const outside: Reference[] = [];
  for (const plugin of plugins)
    withPluginReferences(plugin, (reference) => {
      if (isOutside(reference)) outside.push(reference);
      return reference.text;
    });
  if (outside.length === 0) return entry;
  const names: string[] = [];
  for (const reference of outside) names.push(await staging.follow(reference));
  const rename = (reference: Reference): string =>
    isOutside(reference) ? (names.shift() ?? '') : reference.text;
  return staging.write(
    plugins.map((plugin) => jsonAsYaml(withPluginReferences(plugin, rename))).join('\n---\n'),
  );
}

function isOutside({ text }: Reference): boolean {
  return posix.normalize(text).startsWith('../');
}

async function builtInPluginsOf(entry: string, { read }: PluginStaging): Promise<Kustomization[]> {
  try {
    const text = isInline(entry) ? entry : await read(entry);
    if (text === undefined || !text.includes('../') || isEncrypted(text)) return [];
    const plugins = parseYaml(text, entry).flatMap(({ value }) => value ?? []);
    return plugins.every(isMap) && plugins.every(({ apiVersion }) => apiVersion === 'builtin') ? plugins : [];
  } catch (error) {
    // The entry stays as it is, so the build reads it again and reports this.
    if (error instanceof RenderError) return [];
    throw error;
  }
}
