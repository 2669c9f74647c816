import type { Condition, Release } from '../../api/release.ts';
import type { KubeObject } from '../../api/object.ts';
import type { ApiResource } from '../../kube/resource.ts';

export type FluxSource = NonNullable<Release['spec']['source']['flux']>;

/** A source of Flux, with the fields that all kinds have. */
export interface FluxObject extends KubeObject {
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
    ...{ group: 'source.toolkit.fluxcd.io', version: 'v1', kind, plural: PLURALS[kind] },
    ...{ namespaced: true, verbs: ['get', 'list', 'watch'] },
  };
}
