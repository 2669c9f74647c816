import { access } from 'node:fs/promises';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';
import { ConfigError } from './kubeconfig.ts';

/**
 * Finds the same kubeconfig files as kubectl: the one from the flag, the existing ones of $KUBECONFIG, or ~/.kube/config.
 * @returns an empty list if there is no kubeconfig
 * @throws ConfigError if $KUBECONFIG is set but none of its files exists
 */
export async function kubeconfigFiles(named: string | undefined, env: NodeJS.ProcessEnv): Promise<string[]> {
  if (named !== undefined) return [named];
  const listed = (env['KUBECONFIG'] ?? '').split(delimiter).filter((file) => file !== '');
  const candidates = listed.length > 0 ? listed : [join(env['HOME'] ?? homedir(), '.kube', 'config')];
  const present = await Promise.all(candidates.map(exists));
  const found = candidates.filter((_, index) => present[index]);
  if (found.length === 0 && listed.length > 0)
    throw new ConfigError(`none of the files in $KUBECONFIG exists: ${listed.join(', ')}`);
  return found;
}

export async function exists(file: string): Promise<boolean> {
  return await access(file).then(
    () => true,
    () => false,
  );
}
