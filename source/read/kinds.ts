import type { ReleaseSpec, Source, Verify } from '../../api/release.ts';
import { type Fetched, SourceError } from '../../engine/source/fetched.ts';
import { labelSelectorText } from '../../kube/find.ts';
import { type ApiResource, CONFIG_MAPS, SECRETS } from '../../kube/resource.ts';
import type { Remote } from '../remote/remote.ts';
import { fluxRemoteOf, fluxResource } from './flux.ts';
import type { Asker } from '../../engine/source/sharedLogin.ts';
import type { SourceSecret } from '../remote/credentials.ts';
import { namingLogin } from '../remote/sharedLogin.ts';
import type { Trust } from '../verify/trust.ts';
import { secretOf, type NamespaceReader, readTrust, sharesOfOci } from './secretOf.ts';
import { withoutUrlSecrets } from '../../engine/source/urlSecrets.ts';

/** Objects in the namespace of a Release: one by its name, or several by their labels. */
export type Watched = { type: ApiResource } & ({ name: string } | { labelSelector: string });

interface SourceKind<Spec> {
  /** On one line, such as `git https://… (branch main)`. */
  label: (spec: Spec) => string;
  /** What `open` reads from the cluster. */
  watched: (spec: Spec) => Watched[];
  /** The content if it is in the cluster, otherwise how to fetch it. Fetchers are loaded when they are used. @throws SourceError */
  open: (spec: Spec, place: NamespaceReader) => Promise<Fetched | Remote>;
}

type Specs = { [Kind in keyof Source]-?: NonNullable<Source[Kind]> };

const secretRefOf = ({ secretRef, verify }: { secretRef?: { name: string }; verify?: Verify }): Watched[] =>
  [secretRef, verify?.secretRef].flatMap((one) =>
    one === undefined ? [] : { type: SECRETS, name: one.name },
  );

/** A new kind of source needs its schema (api/source.ts), its fetcher, and an entry here. */
const KINDS: { [Kind in keyof Specs]: SourceKind<Specs[Kind]> } = {
  inline: {
    label: (text) => `inline, ${sizeText(Buffer.byteLength(text))}`,
    watched: () => [],
    open: async (text) => (await import('../../engine/source/inline.ts')).fetchInline(text),
  },
  configMap: {
    label: configMapText,
    watched: ({ name, selector = {} }) => [
      {
        type: CONFIG_MAPS,
        ...(name === undefined ? { labelSelector: labelSelectorText(selector) } : { name }),
      },
    ],
    open: async (spec, place) => await (await import('./read.ts')).fetchConfigMaps(spec, place),
  },
  secret: {
    label: ({ names }) =>
      `Secret ${names[0] ?? ''}${names.length > 1 ? ` and ${names.length - 1} more` : ''}`,
    watched: ({ names }) => names.map((name) => ({ type: SECRETS, name })),
    open: async ({ names }, place) => await (await import('./secrets.ts')).fetchSecrets(names, place),
  },
  oci: {
    label: (spec) => `${spec.url} ${version(spec, ['tag', 'semver', 'digest'])}`,
    watched: secretRefOf,
    open: async (spec, place) =>
      await opened(spec, place, sharesOfOci(spec), (await import('../remote/oci.ts')).ociRemote),
  },
  git: {
    label: (spec) =>
      `git ${spec.url} ${version(spec, ['branch', 'tag', 'semver', 'commit']) || '(default branch)'}`,
    watched: secretRefOf,
    open: async (spec, place) =>
      await opened(
        spec,
        place,
        { type: 'git', address: spec.url },
        (await import('../remote/git.ts')).gitRemote,
      ),
  },
  http: {
    label: ({ url }) => url,
    watched: secretRefOf,
    // It gets no shared login: it can ask for any path, and some paths return the login itself.
    open: async (spec, place) =>
      (await import('../remote/http.ts')).httpRemote(spec, await secretOf(spec, place)),
  },
  chart: {
    label: (spec) => `chart ${spec.name} of ${spec.url} ${version(spec, ['version', 'semver'])}`,
    watched: secretRefOf,
    open: async (spec, place) =>
      await opened(spec, place, sharesOfChart(spec), (await import('../remote/chart.ts')).chartRemote),
  },
  flux: {
    label: ({ kind, name }) => `${kind} ${name}`,
    watched: ({ kind, name }) => [{ type: fluxResource(kind), name }],
    open: fluxRemoteOf,
  },
};

async function opened<Spec extends Specs['git' | 'oci' | 'chart']>(
  spec: Spec,
  place: NamespaceReader,
  shares: Omit<Asker, 'namespace'> | undefined,
  remoteOf: (spec: Spec, secret: SourceSecret | undefined, trust: Trust | undefined) => Remote,
): Promise<Remote> {
  const secret = await secretOf(spec, place, shares);
  const trust = await readTrust(spec, place);
  return await namingLogin(secret, () => remoteOf(spec, secret, trust));
}

function sharesOfChart({ url, name }: Specs['chart']): Omit<Asker, 'namespace'> {
  return url.startsWith('oci:')
    ? { type: 'oci', address: url.replace(/\/*$/, '/') + name }
    : { type: 'chart', address: url };
}

/** Calls `use` with the kind that is set; undefined if none is. */
function withKind<Result>(
  source: Source,
  use: <Spec>(kind: SourceKind<Spec>, spec: Spec) => Result,
): Result | undefined {
  const specs: Partial<Specs> = source;
  const call = <Kind extends keyof Specs>(name: Kind, spec: Specs[Kind]): Result => use(KINDS[name], spec);
  for (const name of Object.keys(KINDS) as (keyof Specs)[]) {
    const spec = specs[name];
    if (spec !== undefined) return call(name, spec);
  }
  return undefined;
}

/** `spec.source` on one line. */
export function sourceText(source: Source): string {
  return withoutUrlSecrets(
    withKind(source, (kind, spec) => kind.label(spec)) ?? 'none: spec.source is empty',
  );
}

/** The objects that the sources of a Release, or the credentials for them, are read from. */
export function watchedFor({ source, content = {} }: ReleaseSpec): Watched[] {
  const sources = [source, content.helm?.valuesSource ?? {}];
  return [
    ...sources.flatMap((one) => withKind(one, (kind, spec) => kind.watched(spec)) ?? []),
    ...(content.remotes ?? []).flatMap(secretRefOf),
    ...secretRefOf(content.decryption?.sops ?? {}),
  ];
}

/** Whether a change of a shared login can concern the Release. */
export function mayShareLogin({ source, content = {} }: ReleaseSpec): boolean {
  const own = [source, content.helm?.valuesSource ?? {}].flatMap(
    ({ git, oci, chart }) => git ?? oci ?? chart ?? [],
  );
  return [...own, ...(content.remotes ?? [])].some(({ secretRef }) => secretRef === undefined);
}

/** Reads the content of a source that is in the cluster, or the credentials of one that is outside. @throws SourceError */
export async function openSource(source: Source, place: NamespaceReader): Promise<Fetched | Remote> {
  const opened = await withKind(source, (kind, spec) => kind.open(spec, place));
  if (opened !== undefined) return opened;
  throw new SourceError(`spec.source names no source: set one of ${Object.keys(KINDS).join(', ')}`);
}

function configMapText({ name, selector, key }: NonNullable<Source['configMap']>): string {
  const labels = Object.entries(selector?.matchLabels ?? {}).map(([label, value]) => `${label}=${value}`);
  const which =
    name === undefined ? `ConfigMaps selected by ${labels.join(',') || 'expressions'}` : `ConfigMap ${name}`;
  return key === undefined ? which : `${which}, key ${key}`;
}

function version<K extends string>(
  from: Partial<Record<K, string | undefined>>,
  fields: readonly K[],
): string {
  const field = fields.find((name) => from[name] !== undefined);
  return field === undefined ? '' : `(${field} ${from[field] ?? ''})`;
}

function sizeText(bytes: number): string {
  return bytes < 1024 ? `${bytes} bytes` : `${(bytes / 1024).toFixed(1)} KiB`;
}
