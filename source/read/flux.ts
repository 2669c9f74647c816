import type { Condition, Release } from '../../api/release.ts';
import type { KubeObject } from '../../api/object.ts';
import type { ApiResource } from '../../kube/resource.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { findLive } from '../../kube/find.ts';
import type { Remote, RemoteContent } from '../remote/remote.ts';
import type { NamespaceReader } from './secretOf.ts';
import { unreadable } from './unreadable.ts';
import { isUnserved } from '../../kube/transport/errors.ts';
import { NoResponse } from '../../runtime/web/errors.ts';

type FluxSource = NonNullable<Release['spec']['source']['flux']>;

/** A source of Flux, with the fields that all kinds have. */
interface FluxObject extends KubeObject {
  status?: {
    conditions?: Condition[];
    artifact?: { url?: string; revision?: string; digest?: string };
  };
}

const PLURALS: Readonly<Record<FluxSource['kind'], string>> = {
  GitRepository: 'gitrepositories',
  OCIRepository: 'ocirepositories',
  Bucket: 'buckets',
  HelmChart: 'helmcharts',
};

/** The type of a Flux source. */
export function fluxResource(kind: FluxSource['kind']): ApiResource {
  return {
    group: 'source.toolkit.fluxcd.io',
    version: 'v1',
    kind,
    plural: PLURALS[kind],
    namespaced: true,
    verbs: ['get', 'list', 'watch'],
  };
}

/** The artifact that the source-controller of Flux has stored for a source. */
export async function fluxRemoteOf(
  { kind, name }: FluxSource,
  { client, namespace }: NamespaceReader,
): Promise<Remote> {
  const what = `${kind} ${name} in ${namespace}`;
  const find = (version: string): Promise<FluxObject | undefined> =>
    findLive<FluxObject>(client, { ...fluxResource(kind), version }, { namespace, name });
  const source = await find('v1')
    .catch((error: unknown) => {
      // Flux before 2.6 serves some kinds only in this version.
      if (isUnserved(error)) return find('v1beta2');
      throw error;
    })
    .catch((error: unknown) => {
      throw unreadable(error, `the source ${what}`);
    });
  if (source === undefined)
    throw new SourceError(`the source ${what} does not exist: create it, or correct spec.source.flux`);
  const { url, revision, digest } = source.status?.artifact ?? {};
  if (url === undefined || revision === undefined || digest === undefined) {
    const ready = source.status?.conditions?.find(({ type }) => type === 'Ready');
    const why = ready?.message === undefined ? '' : ` (${ready.message})`;
    throw new SourceError(`the source ${what} has no artifact yet${why}: see its status`);
  }
  const { download } = await import('../remote/http.ts');
  return {
    id: JSON.stringify(['flux', url, digest]),
    label: what,
    fetch: async (options) => {
      if (options.last !== undefined) return options.last;
      const from = (at: string): Promise<RemoteContent> => download({ url: at, digest }, options);
      const content = await from(url).catch(async (error: unknown) => {
        if (!(error instanceof SourceError && error.cause instanceof NoResponse)) throw error;
        const forwarded = await options.throughCluster?.(new URL(url), ({ href }) => from(href));
        if (forwarded !== undefined) return forwarded;
        throw new SourceError(
          `the artifact of ${what} cannot be fetched: ${error.cause.message}: if the network policies of Flux block it, apply manifests/flux/networkpolicy.yaml (docs/reference/sources.md, "Flux")`,
          { cause: error },
        );
      });
      return { ...content, revision, digest };
    },
  };
}
