import type { Problems } from '../../engine/objects/errors.ts';
import { isMap } from '../../engine/objects/value.ts';
import { folded, PLUGIN_FILES } from '../../engine/render/kustomization.ts';
import { parseYaml } from '../../engine/yaml/yaml.ts';
import type { TextFile } from '../../engine/source/files.ts';
import { withoutUrlSecrets } from '../../engine/source/urlSecrets.ts';

/** Also with a key before it, as in `files` of a generator. */
const REMOTE = /^(?:[^=\n]*=)?[a-z][a-z0-9+.-]*:\/\//i;

/** What the configuration of a plugin names is not fetched. @throws RenderError if it is no YAML */
export function refuseUrls({ path, text }: TextFile, problems: Problems): void {
  const search = (value: unknown, isFile: boolean): void => {
    if (typeof value === 'string' && isFile && REMOTE.test(value))
      problems.add({
        where: path,
        what: `${JSON.stringify(withoutUrlSecrets(value).slice(0, 200))} is not in the source`,
        remedy: 'add a copy of it: the files of a plugin are not fetched',
      });
    if (Array.isArray(value)) for (const entry of value) search(entry, isFile);
    if (isMap(value))
      for (const [field, entry] of Object.entries(value)) search(entry, PLUGIN_FILES.test(folded(field)));
  };
  for (const { value } of parseYaml(text, path)) search(value, false);
}

/** A kustomization that prints the configurations that a folder makes, also those that a build would leave out. */
export function printing(folder: string): string {
  const commonAnnotations = { 'config.kubernetes.io/local-config': 'false' };
  return JSON.stringify({ resources: [folder], commonAnnotations });
}
