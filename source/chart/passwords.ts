import { secretsIn, withValuesAt } from '../../engine/import/secrets.ts';
import { jsonAsYaml } from '../../engine/objects/canonical.ts';
import { unlessInvalid } from '../../engine/objects/errors.ts';
import { parseValues } from '../../engine/yaml/yaml.ts';
import { masked } from '../../engine/source/masked.ts';

/**
 * What looks like a password in a values file, and the file with other text in its place. Hiding all values would also hide the tags
 * that a diff is about.
 */
export function passwordsIn(text: string): { passwords: string[]; masked: () => string } {
  // It is helm that decides whether a file is valid.
  const documents = unlessInvalid(() => parseValues(text)) ?? [];
  const passwords: string[] = [];
  const others = withValuesAt(documents, secretsIn(documents, { showsSecrets: false }), (value) => {
    if (typeof value !== 'string') return value;
    passwords.push(value);
    return masked(value);
  }) as unknown[];
  return { passwords, masked: () => others.map(jsonAsYaml).join('\n---\n') };
}
