import type { LoginType } from '../../engine/source/sharedLogin.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { RegistryError } from '../../source/registry/errors.ts';
import { Git } from '../base/git.ts';
import { ownLoginFor } from './helmConfig.ts';

/** What the user's git, helm or docker has for an address, with the keys of a Secret. @throws SourceError */
export async function ownLogin(
  type: LoginType,
  address: string,
  env: NodeJS.ProcessEnv,
): Promise<Record<string, string> | undefined> {
  if (type === 'git') return await gitLoginFor(new URL(address), new Git('.', env));
  return await ownLoginFor(address, env).catch((error: unknown) => {
    throw error instanceof RegistryError ? new SourceError(error.message, { cause: error }) : error;
  });
}

export async function gitLoginFor(
  { protocol, host }: URL,
  git: Git,
): Promise<Record<string, string> | undefined> {
  if (protocol !== 'https:') return undefined;
  // git fails if it has none.
  const answer = await git.run(['credential', 'fill'], `protocol=https\nhost=${host}\n\n`).catch(() => '');
  const [username, password] = ['username', 'password'].map(
    (key) => new RegExp(`^${key}=(.*)$`, 'm').exec(answer)?.[1],
  );
  return username === undefined || password === undefined ? undefined : { username, password };
}
