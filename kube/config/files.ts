import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';
import { ConfigError } from './kubeconfig.ts';

/**
 * Finds the same kubeconfig files as kubectl: the one from the flag, the existing ones of $KUBECONFIG, or ~/.kube/config.
 * @returns an empty list if there is no kubeconfig
 * @throws ConfigError if $KUBECONFIG is set but none of its files exists
 */
export function kubeconfigFiles(
  named: string | undefined,
  env: NodeJS.ProcessEnv,
  { mayBeMissing = false } = {},
): string[] {
  if (named !== undefined) return [named];
  const listed = (env['KUBECONFIG'] ?? '').split(delimiter).filter((file) => file !== '');
  const candidates = listed.length > 0 ? listed : [join(env['HOME'] ?? homedir(), '.kube', 'config')];
  const found = candidates.filter((file) => existsSync(file));
  if (found.length === 0 && listed.length > 0 && !mayBeMissing)
    throw new ConfigError(`none of the files in $KUBECONFIG exists: ${listed.join(', ')}`);
  return found;
}
