import { getAsset, isSea } from 'node:sea';
import { usageProblem } from '../../client/base/problem.ts';
import { CLIENT_VERSION } from '../../client/base/version.ts';
import { isDnsName } from '../../api/names.ts';

/** The image of a new installation: that of the release in an executable (tools/release/executable.ts), else that of `make image`. */
export function defaultImage(): string {
  return isSea() ? getAsset('image', 'utf8') : `convoy:${CLIENT_VERSION}`;
}

/**
 * The Secrets of `--image-pull-secret`, each once. An empty value names none.
 * @returns undefined without the flag
 * @throws CliProblem if a value cannot be the name of a Secret
 */
export function pullSecretsOf(values: readonly string[]): string[] | undefined {
  if (values.length === 0) return undefined;
  const names = [...new Set(values)].filter((name) => name !== '');
  const invalid = names.find((name) => !isDnsName(name));
  if (invalid === undefined) return names;
  throw usageProblem(
    `invalid value ${JSON.stringify(invalid)} for --image-pull-secret`,
    'use the name of a Secret in the namespace of the controller, and repeat the flag for more',
  );
}
