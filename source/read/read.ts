import type { Release } from '../../api/release.ts';
import {
  type ConfigMap,
  type ConfigMapSource,
  describeConfigMaps,
  filesOfConfigMaps,
  MAX_CONFIG_MAPS,
} from '../../engine/source/configMaps.ts';
import { type Fetched, SourceError } from '../../engine/source/fetched.ts';
import { scalarsIn, scalarsOfFlag, valuesIn } from '../../engine/render/chartValues.ts';
import {
  type DataObject,
  describeReference,
  type FetchedVariables,
  variablesOf,
  type VariablesReference,
} from '../../engine/source/variables.ts';
import type { KubeClient } from '../../kube/client.ts';
import { findLive, findObjects, labelSelectorText } from '../../kube/find.ts';
import { CONFIG_MAPS, SECRETS } from '../../kube/resource.ts';
import type { NamespaceReader } from './secretOf.ts';
import { unreadable } from './unreadable.ts';

/**
 * Reads one ConfigMap by name, or several by selector.
 * @throws SourceError if a ConfigMap or a key does not exist, or an archive is rejected
 */
export async function fetchConfigMaps(
  source: ConfigMapSource,
  { client, namespace }: NamespaceReader,
): Promise<Fetched> {
  const at = { namespace, labelSelector: labelSelectorText(source.selector ?? {}) };
  const sought = { ...source, namespace, limit: MAX_CONFIG_MAPS };
  const found = await findObjects<ConfigMap>(client, CONFIG_MAPS, sought).catch((error: unknown) => {
    throw unreadable(error, `the source ${describeConfigMaps(source, at)}`);
  });
  return filesOfConfigMaps(source, { ...at, ...found });
}

/** Called with the version of each object that is read; it is empty if there is none. */
type Seen = (object: string, version: string) => void;

const MAX_VARIABLES = 10_000;

/**
 * Reads the ConfigMaps and Secrets that `spec.content.variablesFrom` names, and merges them with `variables`.
 * @throws SourceError
 */
export async function fetchVariables(
  client: KubeClient,
  release: Release,
  seen?: Seen,
): Promise<FetchedVariables> {
  const { content = {} } = release.spec;
  const { namespace = '' } = release.metadata;
  const found: (DataObject | undefined)[] = [];
  let count = 0;
  for (const reference of content.variablesFrom ?? []) {
    const object = await readReferenced(client, namespace, reference);
    seen?.(`${reference.kind}/${reference.name}`, object?.metadata.resourceVersion ?? '');
    count += Object.keys(object?.data ?? {}).length;
    if (count > MAX_VARIABLES)
      throw new SourceError(
        `spec.content.variablesFrom has more than ${MAX_VARIABLES} variables: name objects with fewer keys`,
      );
    found.push(object);
  }
  return variablesOf(content, namespace, found);
}

/** The object of an entry of `variablesFrom` or `valuesFrom`; undefined if it does not exist. @throws SourceError */
export async function readReferenced(
  client: KubeClient,
  namespace: string,
  reference: VariablesReference,
): Promise<DataObject | undefined> {
  const { kind, name, pinned } = reference;
  if (kind === 'ConfigMap' && pinned !== undefined)
    return { apiVersion: 'v1', kind, metadata: { name, namespace }, data: pinned };
  const resource = kind === 'Secret' ? SECRETS : CONFIG_MAPS;
  return await findLive<DataObject>(client, resource, { namespace, name }).catch((error: unknown) => {
    throw unreadable(error, describeReference(reference, namespace));
  });
}

/** Helm values from ConfigMaps and Secrets. */
export interface FetchedValues {
  /** In the order of `valuesFrom`. */
  texts: string[];
  /** Where each text is from. */
  names: string[];
  /** For each entry with `targetPath`, and how many texts come before it. */
  flags: { flag: string; after: number }[];
  /** Those of the texts and flags that are from Secrets. */
  secret: Set<string>;
  /** Values from Secrets, which messages must not contain. */
  hidden: string[];
}

/** Reads the ConfigMaps and Secrets that `spec.content.helm.valuesFrom` names. @throws SourceError */
export async function fetchValues(
  client: KubeClient,
  { metadata, spec }: Release,
  seen?: Seen,
): Promise<FetchedValues> {
  const { namespace = '' } = metadata;
  const found: FetchedValues = { texts: [], names: [], flags: [], secret: new Set(), hidden: [] };
  for (const reference of spec.content?.helm?.valuesFrom ?? []) {
    const object = await readReferenced(client, namespace, reference);
    seen?.(`${reference.kind}/${reference.name}`, object?.metadata.resourceVersion ?? '');
    const text = valuesIn(reference, namespace, object);
    if (text === undefined) continue;
    const isFlag = reference.targetPath !== undefined;
    if (isFlag) found.flags.push({ flag: text, after: found.texts.length });
    else {
      found.texts.push(text);
      found.names.push(`${reference.kind} ${reference.name} (from spec.content.helm.valuesFrom)`);
    }
    if (reference.kind !== 'Secret') continue;
    found.secret.add(text);
    found.hidden.push(...(isFlag ? scalarsOfFlag(text) : scalarsIn(text, reference)));
  }
  return found;
}
