// Copies the ConfigMaps that Releases read for variables and values into their specs, so that an edit goes through the waves
// (docs/reference/sets.md, "What goes through the waves").
import pMap from 'p-map';
import type { Content, Release } from '../../api/release.ts';
import { digestOf, withDigest } from '../../engine/revisions/revision.ts';
import type { ValuesReference } from '../../engine/render/chartValues.ts';
import { MAX_BYTES } from '../../engine/sets/budget.ts';
import { ExpansionError } from '../../engine/sets/errors.ts';
import type { Latest } from '../../engine/sets/input.ts';
import type { DataObject, VariablesReference } from '../../engine/source/variables.ts';
import { canonicalJson } from '../../engine/objects/canonical.ts';

type Data = ReadonlyMap<string, DataObject['data']>;

const AT_ONCE = 8;

/** @param read gives undefined for a ConfigMap that does not exist @throws ExpansionError, and what `read` throws */
export async function withPinnedConfigMaps(
  latest: Latest,
  read: (reference: VariablesReference) => Promise<DataObject | undefined>,
): Promise<Latest> {
  const readers = [...latest.releases].filter(([, release]) => openIn(release).length > 0);
  if (readers.length === 0) return latest;
  const names = new Set(readers.flatMap(([, release]) => openIn(release).map(({ name }) => name)));
  const dataOf = async (name: string): Promise<[string, DataObject['data']]> => {
    const found = await read({ kind: 'ConfigMap', name });
    return [name, found && (found.data ?? {})];
  };
  const data = new Map(await pMap(names, dataOf, { concurrency: AT_ONCE }));
  const [releases, unpinned] = [new Map(latest.releases), new Map<string, Release>()];
  const missing = new Map<string, string>();
  let bytes = 0;
  for (const [name, release] of readers) {
    const pinned = {
      ...release,
      spec: { ...release.spec, content: pinnedIn(release.spec.content ?? {}, data) },
    };
    const pins = canonicalJson(referencesIn(pinned).map((one) => one.pinned ?? null));
    for (const one of openIn(pinned)) missing.set(name, one.name);
    if (openIn(pinned).length === openIn(release).length) continue;
    if ((bytes += pins.length) > MAX_BYTES)
      throw new ExpansionError(
        `the ConfigMaps that its Releases read have more than ${MAX_BYTES / 2 ** 20} MiB, counted once for each Release: move what they share into the source, or split the set`,
      );
    // The spec has a commit, which is no part of the content. The digest stands for all but the pins.
    releases.set(
      name,
      withDigest({ ...release, spec: { source: {} } }, pinned.spec, [digestOf(release) ?? '', pins]),
    );
    unpinned.set(name, release);
  }
  return { ...latest, releases, unpinned, configMaps: { read: [...names].sort(), missing } };
}

function referencesIn({ spec: { content } }: Release): VariablesReference[] {
  return [...(content?.variablesFrom ?? []), ...(content?.helm?.valuesFrom ?? [])];
}

function isOpen({ kind, pinned }: VariablesReference): boolean {
  return kind === 'ConfigMap' && pinned === undefined;
}

function openIn(release: Release): VariablesReference[] {
  return referencesIn(release).filter(isOpen);
}

/** What is required and missing stays open. A new Release says so, and a change waits until it exists. */
function pinnedIn(content: Content, data: Data): Content {
  const pin = <T extends VariablesReference>(reference: T, pinned: DataObject['data']): T =>
    isOpen(reference) && (pinned !== undefined || reference.optional === true)
      ? { ...reference, pinned: pinned ?? {} }
      : reference;
  const pinValues = (reference: ValuesReference): ValuesReference => {
    const { name, key = 'values.yaml' } = reference;
    const text = data.get(name)?.[key];
    return pin(reference, text === undefined ? undefined : { [key]: text });
  };
  const { variablesFrom, helm } = content;
  return {
    ...content,
    ...(variablesFrom && { variablesFrom: variablesFrom.map((one) => pin(one, data.get(one.name))) }),
    ...(helm?.valuesFrom && { helm: { ...helm, valuesFrom: helm.valuesFrom.map(pinValues) } }),
  };
}
