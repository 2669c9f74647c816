import type { Cluster } from '../controlplane/cluster.ts';
import { ANY_SCHEMA, crdOf } from './crd.ts';

/** Creates a namespaced type with any fields, unless it exists, and waits until it is served. */
export async function defineKind(cluster: Cluster, type: Record<'group' | 'kind', string>) {
  const crd = crdOf({ ...type, schema: ANY_SCHEMA });
  const path = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
  const { status, body } = await cluster.api.request('POST', path, crd);
  if (status !== 201 && status !== 409) throw new Error(`${type.kind} is rejected: ${JSON.stringify(body)}`);
  await cluster.kubectl('wait', '--for=condition=Established', `crd/${crd.metadata.name}`);
}
