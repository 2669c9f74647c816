import { createHash } from 'node:crypto';
import type { ReleaseSpec } from '../../api/release.ts';
import type { V1ConfigMap, Wire } from '../../api/wire.ts';
import { type Fetched, SourceError } from './fetched.ts';
import { isArchive, type SourceArchive, type SourceFile } from './files.ts';
import type { DataObject } from './variables.ts';

export type ConfigMapSource = NonNullable<ReleaseSpec['source']['configMap']>;

export interface ConfigMap extends DataObject, Pick<Wire<V1ConfigMap>, 'binaryData'> {}

/** Maximum number of ConfigMaps in one source, to detect selectors that match too much. */
export const MAX_CONFIG_MAPS = 100;

/** The ConfigMaps that match a source. */
export interface FoundConfigMaps {
  /** Namespace of the ConfigMaps. */
  namespace: string;
  /** The selector for messages. */
  labelSelector: string;
  /** Sorted by name. */
  items: readonly ConfigMap[];
  /** Whether more than MAX_CONFIG_MAPS match. */
  more: boolean;
}

/**
 * Returns the files and archives in the ConfigMaps of a source (docs/reference/sources.md, "In the cluster").
 * @throws SourceError if a ConfigMap or key does not exist
 */
export function filesOfConfigMaps(source: ConfigMapSource, found: FoundConfigMaps): Fetched {
  checkCount(source, found);
  const digest = createHash('sha256');
  const files: SourceFile[] = [];
  const archives: SourceArchive[] = [];
  for (const map of found.items) {
    for (const entry of entriesOf(map, source.key)) {
      digest.update(`${map.metadata.name}/${entry.key}\0${entry.content.length}\0`).update(entry.content);
      // A selector always adds a folder, even for a single match, so that paths stay the same when another ConfigMap
      // matches.
      const folder = source.name === undefined ? `${map.metadata.name}/` : '';
      if (isArchive(entry.key)) archives.push(archiveOf(entry, folder));
      else files.push(fileOf(entry, { folder, named: source.key !== undefined }));
    }
  }
  return { revision: `sha256:${digest.digest('hex')}`, files, archives };
}

/** Describes a source in messages: `ConfigMap app in shop`, `ConfigMaps by "app=web" in shop`. */
export function describeConfigMaps(
  { name }: ConfigMapSource,
  { namespace, labelSelector }: Pick<FoundConfigMaps, 'namespace' | 'labelSelector'>,
): string {
  return name === undefined
    ? `ConfigMaps by "${labelSelector}" in ${namespace}`
    : `ConfigMap ${name} in ${namespace}`;
}

function checkCount({ name }: ConfigMapSource, found: FoundConfigMaps): void {
  const { namespace, labelSelector, items, more } = found;
  if (items.length === 0 && name !== undefined) {
    throw new SourceError(
      `the source ConfigMap ${name} in ${namespace} does not exist: create it, or correct spec.source.configMap.name`,
    );
  }
  if (items.length === 0) {
    throw new SourceError(
      `no ConfigMap in ${namespace} matches spec.source.configMap.selector "${labelSelector}": label the ConfigMaps, or correct the selector`,
    );
  }
  if (more) {
    throw new SourceError(
      `more than ${MAX_CONFIG_MAPS} ConfigMaps in ${namespace} match spec.source.configMap.selector "${labelSelector}": make it more specific`,
    );
  }
}

interface MapEntry {
  map: string;
  key: string;
  content: Buffer;
}

function entriesOf(map: ConfigMap, key: string | undefined): MapEntry[] {
  const { name } = map.metadata;
  const all: MapEntry[] = [
    ...Object.entries(map.data ?? {}).map(([key, text]) => ({ map: name, key, content: Buffer.from(text) })),
    ...Object.entries(map.binaryData ?? {}).map(([key, base64]) => ({
      map: name,
      key,
      content: Buffer.from(base64, 'base64'),
    })),
  ].sort((a, b) => (a.key < b.key ? -1 : 1));
  if (key === undefined) return all;
  const chosen = all.filter((entry) => entry.key === key);
  if (chosen.length > 0) return chosen;
  const held = all.map((entry) => entry.key).join(', ') || 'none';
  throw new SourceError(
    `the source ConfigMap ${name} has no key "${key}" (spec.source.configMap.key); its keys: ${held}`,
  );
}

function archiveOf({ map, key, content }: MapEntry, folder: string): SourceArchive {
  return { folder, label: `ConfigMap ${map}, key ${key}`, content: new Uint8Array(content) };
}

function fileOf(
  { key, content }: MapEntry,
  { folder, named }: { folder: string; named: boolean },
): SourceFile {
  // A key that is set in the Release is always read as YAML, whatever its extension.
  const path = named && !/\.(ya?ml|json)$/.test(key) ? `${key}.yaml` : key;
  return { path: folder + path, content: new Uint8Array(content) };
}
