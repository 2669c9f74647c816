import type { KubeObject } from '../../api/object.ts';
import type { KubeClient, WatchScope } from '../client.ts';
import type { ApiResource } from '../resource.ts';
import { reflectorOf, type ReflectorOptions, type Reflector } from './reflector.ts';

/** Mirrors only the resourceVersions of objects, to notice changes without loading the content. */
export function versionReflector(
  client: KubeClient,
  resource: ApiResource,
  scope: WatchScope,
  options: Pick<ReflectorOptions<KubeObject>, 'onFault' | 'crowd'>,
): Reflector<KubeObject> {
  const only = { scope: { ...scope, metadataOnly: true }, transform: versionOnly };
  return reflectorOf(client, resource, { ...options, ...only });
}

function versionOnly({ apiVersion, kind, metadata }: KubeObject): KubeObject {
  const { name, namespace = '', uid = '', resourceVersion = '' } = metadata;
  return { apiVersion, kind, metadata: { name, namespace, uid, resourceVersion } };
}
