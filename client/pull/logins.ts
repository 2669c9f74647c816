import { hash } from 'node:crypto';
import { isMap, omit } from '../../engine/objects/value.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import type { KubeClient } from '../../kube/client.ts';
import { dockerConfigFor } from '../../source/registry/dockerLogin.ts';
import { RegistryError } from '../../source/registry/errors.ts';
import type { FetchSession } from '../render/fetchContent.ts';
import { gitLoginFor } from '../render/ownLogin.ts';
import type { Git } from '../base/git.ts';

/** Puts the user's own logins in place of the Secrets that sources name. Each is only sent to the host that it is for. */
export class Logins {
  readonly #git: Git;
  readonly #env: NodeJS.ProcessEnv;
  readonly #secrets = new Map<string, Promise<Record<string, string> | undefined>>();

  /** Stands in for the cluster: it has these Secrets, and nothing else. */
  readonly #client = {
    get: async (_: unknown, { name }: { name: string }): Promise<object> => {
      const values = await this.#secrets.get(name);
      if (values === undefined) throw new SourceError('its source is in the cluster');
      const data = Object.entries(values).map(([key, value]) => [key, Buffer.from(value).toString('base64')]);
      return { metadata: { name }, data: Object.fromEntries(data) as object };
    },
  } as unknown as KubeClient;

  constructor(git: Git, env: NodeJS.ProcessEnv) {
    this.#git = git;
    this.#env = env;
  }

  get session(): FetchSession {
    return { client: this.#client, kubectlFlags: [], opened: { env: this.#env } };
  }

  /** Replaces the `secretRef` beside a URL, or removes it if the user has no login. */
  async in<T>(value: T): Promise<T> {
    if (Array.isArray(value)) return (await Promise.all(value.map((one: unknown) => this.in(one)))) as T;
    if (!isMap(value)) return value;
    // The keys for signatures are in the cluster, too. Nothing that is fetched here is applied.
    if ('url' in value && 'verify' in value) return (await this.in(omit(value, 'verify'))) as T;
    const { secretRef, ...others } = value;
    const { url: given, repository } = others;
    const address = typeof repository === 'string' ? `oci://${repository}` : given;
    const url = typeof address === 'string' ? URL.parse(address) : null;
    if (secretRef === undefined || url === null) {
      const entries = Object.entries(value).map(async ([key, one]) => [
        key,
        key === 'values' ? one : await this.in(one),
      ]);
      return Object.fromEntries(await Promise.all(entries)) as T;
    }
    const name = `login-${hash('sha256', `${url.protocol}${url.host}`)}`;
    const login = this.#secrets.getOrInsertComputed(name, () => this.#loginFor(url));
    return ((await login) === undefined ? others : { ...others, secretRef: { name } }) as T;
  }

  async #loginFor(url: URL): Promise<Record<string, string> | undefined> {
    const { protocol, host } = url;
    if (protocol === 'oci:')
      return await dockerConfigFor(host, this.#env).catch((error: unknown) => {
        throw error instanceof RegistryError ? new SourceError(error.message, { cause: error }) : error;
      });
    return await gitLoginFor(url, this.#git);
  }
}
