import { apiVersionOf } from '../api/object.ts';

const VERBS = ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'update', 'watch'];

/** Built-in kinds that the controller uses itself, so that it does not need discovery for them. */
export const CONFIG_MAPS = builtIn('', 'ConfigMap', 'configmaps');
export const SERVICE_ACCOUNTS = builtIn('', 'ServiceAccount', 'serviceaccounts');
export const SECRETS = builtIn('', 'Secret', 'secrets');
export const PODS = builtIn('', 'Pod', 'pods');
export const JOBS = builtIn('batch', 'Job', 'jobs');
export const NAMESPACES = builtIn('', 'Namespace', 'namespaces', false);
export const CUSTOM_RESOURCE_DEFINITIONS = builtIn(
  'apiextensions.k8s.io',
  'CustomResourceDefinition',
  'customresourcedefinitions',
  false,
);
export const STORAGE_CLASSES = builtIn('storage.k8s.io', 'StorageClass', 'storageclasses', false);
export const ENDPOINT_SLICES = builtIn('discovery.k8s.io', 'EndpointSlice', 'endpointslices');
export const DEPLOYMENTS = builtIn('apps', 'Deployment', 'deployments');

/** A kind of version v1 that every API server has. */
export function builtIn(group: string, kind: string, plural: string, namespaced = true): ApiResource {
  return { group, version: 'v1', kind, plural, namespaced, verbs: VERBS };
}

/** A resource type that an API server serves. */
export interface ApiResource {
  /** '' is the core group. */
  group: string;
  version: string;
  kind: string;
  /** Resource name in URLs, such as `deployments`. */
  plural: string;
  namespaced: boolean;
  verbs: string[];
  /** Other kinds that its subresources have, such as `Scale`. */
  subresourceKinds?: string[];
}

/** For example `apps/v1` or `v1`. */
export function resourceApiVersion({ group, version }: Pick<ApiResource, 'group' | 'version'>): string {
  return apiVersionOf(group, version);
}

/**
 * Returns the URL path of a collection (without `name`) or an object.
 * @throws TypeError for an object of a namespaced kind without a namespace, and for names that would change
 * the path (IsValidPathSegmentName in apimachinery)
 */
export function resourcePath(
  resource: ApiResource,
  namespace?: string,
  name?: string,
  subresource?: string,
): string {
  const base =
    resource.group === '' ? `/api/${resource.version}` : `/apis/${resource.group}/${resource.version}`;
  if (resource.namespaced && name !== undefined && (namespace === undefined || namespace === '')) {
    throw new NamespaceMissing(`${resource.kind} ${name}: the namespace is missing`);
  }
  const scope =
    resource.namespaced && namespace !== undefined && namespace !== ''
      ? `/namespaces/${segment(namespace)}`
      : '';
  const object = name === undefined ? '' : `/${segment(name)}`;
  return `${base}${scope}/${resource.plural}${object}${subresource === undefined ? '' : `/${segment(subresource)}`}`;
}

/** No such object can exist. Its manifest may be for a type with another scope. */
export class NamespaceMissing extends TypeError {}

/** A name that is invalid in a URL. Callers that accept names from users report it as invalid input. */
export class NameError extends TypeError {
  override name = 'NameError';
}

function segment(name: string): string {
  if (name === '' || name === '.' || name === '..' || /[/%]/.test(name)) {
    throw new NameError(
      `${JSON.stringify(name)} cannot be a name: it may not be empty, "." or "..", nor contain "/" or "%"`,
    );
  }
  return encodeURIComponent(name);
}

/** The field selector for one object. The name of a Role or its binding can have the signs of a selector. */
export function selectorOfName(name: string): string {
  return `metadata.name=${name.replaceAll(/[\\,=]/g, '\\$&')}`;
}
