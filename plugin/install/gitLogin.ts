import { readFile } from 'node:fs/promises';
import type { KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { CliProblem, usageProblem } from '../../client/base/problem.ts';
import type { KubeClient } from '../../kube/client.ts';
import { findLive } from '../../kube/find.ts';
import { SECRETS } from '../../kube/resource.ts';

export const LOGIN_SECRET = 'convoy-git';
const EXAMPLE =
  'use --git-login password=TOKEN_FILE, or --git-login identity=KEY_FILE --git-login known_hosts=FILE';

/**
 * The Secret with the files of `--git-login`; none without the flag. No error quotes an argument, which may be the token itself.
 * @throws CliProblem also if the root Release would have no login although it needs one
 */
export async function loginOf(
  client: KubeClient,
  root: Release,
  given: readonly string[],
): Promise<KubeObject[]> {
  const { name } = root.spec.source.git?.secretRef ?? {};
  if (name === undefined) {
    if (given.length === 0) return [];
    throw usageProblem(
      'root.yaml names no Secret for --git-login',
      `add secretRef: {name: ${LOGIN_SECRET}} to its spec.source.git`,
    );
  }
  const metadata = { name, namespace: root.metadata.namespace ?? '' };
  if (given.length === 0) {
    if ((await findLive(client, SECRETS, metadata)) !== undefined) return [];
    throw usageProblem(
      `the repository needs a login, and the cluster has no Secret ${name} in ${metadata.namespace}`,
      EXAMPLE,
    );
  }
  const data = Object.fromEntries(await Promise.all(given.map(readKey)));
  // Git hosts accept any user with a token.
  return [
    {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata,
      data: { ...('password' in data && { username: btoa('git') }), ...data },
    },
  ];
}

async function readKey(argument: string): Promise<[string, string]> {
  const [, key, file] = /^([a-z][\w.]{0,24})=([^=].*)$/.exec(argument) ?? [];
  if (key === undefined || file === undefined) throw usageProblem('invalid value for --git-login', EXAMPLE);
  const text = await readFile(file, 'utf8').catch((error: unknown) => {
    throw new CliProblem(
      `the file for --git-login ${key} cannot be read (${(error as NodeJS.ErrnoException).code ?? ''})`,
      { hints: [EXAMPLE] },
    );
  });
  // An editor ends a token with a line break, and a key needs its last one.
  return [key, Buffer.from(text.trim().includes('\n') ? text : text.trim()).toString('base64')];
}
