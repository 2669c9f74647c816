import type { KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import type { KubeClient } from '../../kube/client.ts';
import { findLive } from '../../kube/find.ts';
import { SECRETS } from '../../kube/resource.ts';
import type { SourceSecret } from '../remote/credentials.ts';
import { gitRemote } from '../remote/git.ts';
import { download, httpRemote } from '../remote/http.ts';
import { ociRemote } from '../remote/oci.ts';
import type { Remote } from '../remote/remote.ts';
import { type FluxObject, type FluxSource, fluxResource } from './flux.ts';
import { unreadable } from './unreadable.ts';

/**
 * Returns the source of a Release if its content is outside of the cluster, with the credentials from its Secret.
 * @throws SourceError if the Secret or the Flux source does not exist or is incomplete
 */
export async function remoteOf(client: KubeClient, { metadata, spec }: Release): Promise<Remote | undefined> {
  const { namespace = '' } = metadata;
  const { git, oci, http, flux } = spec.source;
  const outside = git ?? oci ?? http;
  if (outside !== undefined) refuseCredentials(outside.url);
  const secretRef = outside?.secretRef;
  const secret = secretRef && (await readSecret(client, namespace, secretRef.name));
  if (git !== undefined) return gitRemote(git, secret);
  if (oci !== undefined) return ociRemote(oci, secret);
  if (http !== undefined) return httpRemote(http, secret);
  return flux && (await fluxRemote(client, namespace, flux));
}

/** Everyone who can read the Release, its events or the log would see them. ssh URLs have a user name. */
function refuseCredentials(url: string): void {
  const { protocol, username, password } = URL.parse(url) ?? {};
  if (password === undefined) throw new SourceError('the url in spec.source is not a valid URL: correct it');
  if (password === '' && (username === '' || protocol === 'ssh:')) return;
  throw new SourceError(
    'the url in spec.source contains credentials: move them to a Secret, and name it in secretRef',
  );
}

interface Secret extends KubeObject {
  data?: Record<string, string>;
}

async function readSecret(client: KubeClient, namespace: string, name: string): Promise<SourceSecret> {
  const what = `Secret ${name} in ${namespace} (from secretRef)`;
  const secret = await findLive<Secret>(client, SECRETS, { namespace, name }).catch((error: unknown) => {
    throw unreadable(error, what);
  });
  if (secret === undefined) throw new SourceError(`${what} does not exist: create it, or correct the name`);
  const values = Object.entries(secret.data ?? {}).map(([key, value]): [string, string] => [
    key,
    Buffer.from(value, 'base64').toString(),
  ]);
  return { name, values: new Map(values) };
}

/** The artifact that the source-controller of Flux has stored for a source. */
async function fluxRemote(
  client: KubeClient,
  namespace: string,
  { kind, name }: FluxSource,
): Promise<Remote> {
  const what = `${kind} ${name} in ${namespace}`;
  const source = await findLive<FluxObject>(client, fluxResource(kind), { namespace, name }).catch(
    (error: unknown) => {
      throw unreadable(error, `the source ${what}`);
    },
  );
  if (source === undefined)
    throw new SourceError(`the source ${what} does not exist: create it, or correct spec.source.flux`);
  const { url, revision, digest } = source.status?.artifact ?? {};
  if (url === undefined || revision === undefined || digest === undefined) {
    const ready = source.status?.conditions?.find(({ type }) => type === 'Ready');
    const why = ready?.message === undefined ? '' : ` (${ready.message})`;
    throw new SourceError(`the source ${what} has no artifact yet${why}: see its status`);
  }
  return {
    id: JSON.stringify(['flux', url, digest]),
    label: what,
    fetch: async (options) =>
      options.last ?? { ...(await download({ url, digest }, options)), revision, digest },
  };
}
