import { Problems } from '../../engine/objects/errors.ts';
import { RENDER_LIMITS } from '../../engine/objects/limits.ts';
import type { Variables } from '../../engine/render/expansion.ts';
import { substitute } from '../../engine/render/variables.ts';
import { manifestText } from '../../engine/source/encoding.ts';
import { type SourceFile, YAML_FILE } from '../../engine/source/files.ts';

/** Returns a function that replaces the variables in a file before kustomize reads it, and throws RenderError. */
export function substituter(variables: Variables, warnings: string[]): (file: SourceFile) => SourceFile {
  const room = { characters: RENDER_LIMITS.text };
  return (file) => {
    const { path } = file;
    const written = manifestText(file.content);
    if (!YAML_FILE.test(path)) {
      const left = Array.from(written.matchAll(/(?<!\$)\$\{(\w+)/g)).find(([, name = '']) =>
        variables.has(name),
      );
      if (left !== undefined)
        warnings.push(
          `${path}: ${left[0]}} stays, since variables are only replaced in .yaml, .yml and .json files: rename the file, or move the line into one`,
        );
      return file;
    }
    const problems = new Problems();
    const { text } = substitute({ path, text: written }, { variables, room, warnings }, problems);
    problems.throwIfAny();
    // The file of a generator may have another encoding, which reading it as text would damage.
    return text === written && text.includes('\uFFFD') ? file : { path, content: text };
  };
}
