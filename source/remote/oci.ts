import { join } from 'node:path';
import type { Release } from '../../api/release.ts';
import { LoginNeeded, SourceError } from '../../engine/source/fetched.ts';
import { newest } from '../../engine/source/semver.ts';
import { NoResponse } from '../../runtime/web/errors.ts';
import { type Descriptor, digestOfTag, downloadBlob, getManifest, listTags } from '../registry/content.ts';
import { credentialsIn, type RegistryCredentials } from '../registry/credentials.ts';
import { NO_LOGIN, RegistryError } from '../registry/errors.ts';
import { parseRepository } from '../registry/reference.ts';
import { Registry } from '../registry/registry.ts';
import { credentialsIfAny, type SourceCredentials, type SourceSecret, TLS_FIELDS } from './credentials.ts';
import { tlsRemedy } from './refusals.ts';
import { type FetchOptions, MAX_DOWNLOAD, type Remote, type RemoteContent } from './remote.ts';
import { asManifest } from '../../engine/source/files.ts';
import { firstSigner, type Trust } from '../verify/trust.ts';

export type OciSource = NonNullable<Release['spec']['source']['oci']> & {
  /** `spec.source.chart.digest`: that of the artifact, or of the archive in it. Only charts have this key. */
  chartDigest?: string | undefined;
};

const DOCKER_CONFIG = '.dockerconfigjson';

/** An artifact in an OCI registry, as `flux push artifact`, `oras push` and `helm push` write it. */
export function ociRemote(
  source: OciSource,
  secret: SourceSecret | undefined,
  trust?: Trust,
  read = pull,
): Remote {
  const { url, tag, semver, digest, chartDigest, insecure = false } = source;
  const access = accessOf(secret);
  const { identity } = secret ?? {};
  return {
    id: JSON.stringify([
      read === pull ? 'oci' : 'image',
      url,
      tag,
      semver,
      digest,
      chartDigest,
      insecure,
      access,
      trust,
      identity?.login.key,
    ]),
    label: url,
    fetch: async (options) => {
      const readAs = async (given?: RegistryCredentials): Promise<RemoteContent> => {
        const registry = registryOf(source, secret?.name ?? '', { ...access, given }, options);
        try {
          return await read(registry, source, options, trust);
        } finally {
          await registry.close();
        }
      };
      try {
        return await (identity === undefined ? readAs() : identity.login.use(readAs, isRejection));
      } catch (error) {
        if (!(error instanceof RegistryError)) throw error;
        const ofIdentity =
          identity !== undefined && isRejection(error)
            ? `let ${identity.label} pull from this repository`
            : undefined;
        const remedy = error.cause instanceof NoResponse ? tlsRemedy(error.cause.message) : ofIdentity;
        const message =
          remedy === undefined ? error.message : error.message.replace(/ – .*$/, ` – ${remedy}`);
        if (
          (error.status === 401 || error.message.endsWith(NO_LOGIN)) &&
          (access.config ?? access.password ?? identity) === undefined
        )
          throw new LoginNeeded(`${message}, or a shared login of an administrator`, { cause: error });
        throw new SourceError(message, { cause: error, retryAfterMs: error.retryAfterMs });
      }
    },
  };
}

/** ECR rejects an expired password with 403. */
function isRejection(error: unknown): boolean {
  return error instanceof RegistryError && (error.status === 401 || error.status === 403);
}

/** An image, whose revision is `TAG@DIGEST`. Its layers are not fetched. */
export function imageRemote(source: OciSource, secret: SourceSecret | undefined): Remote {
  return ociRemote(source, secret, undefined, async (registry, _, { last }) => {
    const { name, digest } = await resolve(registry, source);
    const revision = `${name}@${digest}`;
    return last?.revision === revision ? last : { revision, files: [], archives: [] };
  });
}

interface Access extends SourceCredentials {
  config?: string | undefined;
  /** The login of an identity. */
  given?: RegistryCredentials | undefined;
}

/** A Helm repository of Flux or Argo CD has `username` and `password` instead of a Docker configuration. */
function accessOf(secret: SourceSecret | undefined): Access {
  if (secret === undefined) return {};
  const access = {
    config: secret.values.get(DOCKER_CONFIG),
    ...credentialsIfAny(secret, ['username', 'password', ...TLS_FIELDS]),
  };
  if ((access.config ?? access.password ?? access.ca ?? access.cert ?? secret.identity) !== undefined)
    return access;
  throw new SourceError(
    `Secret ${secret.name} (from secretRef) has no key ${DOCKER_CONFIG}, password or ca.crt: create it with kubectl create secret docker-registry`,
  );
}

function registryOf(
  { url, insecure = false }: OciSource,
  secretName: string,
  { config, given, username = '', password, ...tls }: Access,
  { networks, signal }: FetchOptions,
): Registry {
  const repository = parseRepository(url, { plainHttp: insecure });
  if ('problem' in repository) throw new SourceError(`spec.source.oci.url ${repository.problem}`);
  const login = password === undefined ? given : { username, password };
  return new Registry({
    repository,
    networks,
    tls,
    signal,
    userAgent: 'convoy',
    isLoginForHost: given !== undefined,
    credentials: () =>
      Promise.resolve(
        config === undefined ? login : credentialsIn(config, `Secret ${secretName}`, repository),
      ),
  });
}

async function pull(
  registry: Registry,
  source: OciSource,
  options: FetchOptions,
  trust: Trust | undefined,
): Promise<RemoteContent> {
  const { name, digest } = await resolve(registry, source);
  const revision = name === digest ? digest : `${name}@${digest}`;
  if (options.last?.revision === revision) return options.last;
  const manifest = await getManifest(registry, digest);
  if (manifest === undefined) throw missing(source, digest);
  const layers = manifest.layers.flatMap(contentOf);
  if (layers.length === 0)
    throw new SourceError(
      `${source.url} has no files (its layers: ${manifest.layers.map(({ mediaType }) => mediaType).join(', ') || 'none'}): push manifests or a chart, for example with oras push`,
    );
  const { chartDigest = digest } = source;
  if (![digest, ...layers.map(({ layer }) => layer.digest)].includes(chartDigest))
    throw new SourceError(
      `${source.url}:${name} has the digest ${digest}, not ${chartDigest}: if you trust it, correct spec.source.chart.digest`,
    );
  const sizes = layers.map(({ layer }) => layer.size);
  const size = sizes.reduce((sum, one) => sum + one, 0);
  if (!sizes.every((one) => Number.isSafeInteger(one) && one >= 0)) throw missing(source, 'valid manifest');
  if (size > MAX_DOWNLOAD)
    throw new SourceError(
      `${source.url} has ${Math.ceil(size / 2 ** 20)} MiB, more than the limit of ${MAX_DOWNLOAD >> 20} MiB: remove what the Release does not need`,
    );
  const artifact = { tag: name, digest, layers: manifest.layers, content: layers.map(({ layer }) => layer) };
  const signer =
    trust &&
    (await firstSigner(
      `${revision} of ${source.url}`,
      (await import('../verify/artifact.ts')).judgeArtifact(registry, artifact, trust, options.signal),
    ));
  const archives = [];
  for (const [index, { layer, title }] of layers.entries()) {
    const file = join(options.folder, `layer-${index}`);
    await downloadBlob(registry, layer, file);
    archives.push({
      folder: '',
      label: source.url,
      content: file,
      // A single file is the manifests, whatever its name.
      ...(title !== undefined && { name: layers.length === 1 ? asManifest(title) : title }),
    });
  }
  return { revision, files: [], archives, ...(signer !== undefined && { signer }) };
}

async function resolve(registry: Registry, source: OciSource): Promise<{ name: string; digest: string }> {
  if (source.digest !== undefined) return { name: source.digest, digest: source.digest };
  const { tag, semver = '*' } = source;
  const name = tag ?? newest(semver, await listTags(registry, ''));
  if (name === undefined) throw missing(source, `tag in the range ${semver}`);
  const digest = await digestOfTag(registry, name);
  if (digest === undefined) throw missing(source, `tag ${name}`);
  return { name, digest };
}

function missing(source: OciSource, what: string): SourceError {
  const field = 'chartDigest' in source ? 'chart' : 'oci';
  return new SourceError(`${source.url} has no ${what}: correct spec.source.${field}, or push it`);
}

const TITLE = 'org.opencontainers.image.title';
const ARCHIVE_TYPE =
  /[./+]tar(?:[.+]gzip)?$|^application\/vnd\.cncf\.(?:helm\.chart\.content|flux\.content)\./;

/** The layers with archives or files. Others, such as the signature of a chart, have no place in the source. */
function contentOf(layer: Descriptor): { layer: Descriptor; title?: string }[] {
  const title = layer.annotations?.[TITLE];
  if (title === undefined) return ARCHIVE_TYPE.test(layer.mediaType) ? [{ layer }] : [];
  return [{ layer, title }];
}
