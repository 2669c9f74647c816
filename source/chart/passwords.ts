import { secretsIn, withValuesAt } from '../../engine/import/secrets.ts';
import { jsonAsYaml } from '../../engine/objects/canonical.ts';
import { RenderError } from '../../engine/objects/errors.ts';
import { masked } from '../../engine/render/job.ts';
import { parseValues } from '../../engine/yaml/yaml.ts';

/**
 * What looks like a password in a values file, and the file with other text in its place. Hiding all values would also hide the tags
 * that a diff is about.
 */
export function passwordsIn(text: string): { passwords: string[]; masked: () => string } {
  const documents = documentsOf(text);
  const passwords: string[] = [];
  const others = withValuesAt(documents, secretsIn(documents, { showsSecrets: false }), (value) => {
    if (typeof value !== 'string') return value;
    passwords.push(value);
    return masked(value);
  }) as unknown[];
  return { passwords, masked: () => others.map(jsonAsYaml).join('\n---\n') };
}

/** It is helm that decides whether a file is valid. */
function documentsOf(text: string): unknown[] {
  try {
    return parseValues(text);
  } catch (error) {
    if (error instanceof RenderError) return [];
    throw error;
  }
}
