import { relative, resolve } from 'node:path';
import { groupOf, keyOf, keyString, type KubeObject } from '../../api/object.ts';
import type { Content } from '../../api/release.ts';
import { Fields } from '../../engine/import/fields.ts';
import { importKustomization } from '../../engine/import/flux.ts';
import type { Foreign } from '../../engine/import/imported.ts';
import { Problems, RenderError } from '../../engine/objects/errors.ts';
import { RENDER_LIMITS } from '../../engine/objects/limits.ts';
import { isMap } from '../../engine/objects/value.ts';
import { KUSTOMIZATION_NAMES } from '../../engine/render/kustomization.ts';
import { substitute } from '../../engine/render/variables.ts';
import type { SourceFile, TextFile } from '../../engine/source/files.ts';
import { kustomize } from '../../source/kustomize/build.ts';
import { findProgram, missingProgram } from '../../source/programs/find.ts';
import { Decryption } from '../../source/sops/decryption.ts';
import { isA } from '../offline/diskTree.ts';
import { kustomizationAt } from '../offline/manifests.ts';
import { checkoutWith, typeAt } from './checkout.ts';
import { objectsIn } from './input.ts';

/** Only the objects of Flux are needed, so encrypted files stay as they are. */
class NoDecryption extends Decryption {
  override of(file: SourceFile): Promise<SourceFile> {
    return Promise.resolve(file);
  }
}

/** If a Secret or an unknown ConfigMap has variables, each other name stays as it is written. */
class SomeVariables extends Map<string, string> {
  override get(name: string): string {
    return super.get(name) ?? `\${${name}}`;
  }
}

export interface Following {
  /** The folder of a cluster. */
  folder: string;
  /** The objects in its files. */
  written: readonly Foreign[];
  /** Variables that every Kustomization has, although the files do not say so. */
  given: Readonly<Record<string, string>>;
  warn: (text: string) => void;
}

/**
 * The objects that Flux makes of a folder: it is built, and so are the folders that its Kustomizations name elsewhere in the checkout,
 * with their patches and variables.
 */
export async function followed({ folder, written, given, warn }: Following): Promise<Foreign[]> {
  const built = async (
    root: string,
    content: Content,
    variables?: Map<string, string>,
  ): Promise<Foreign[] | undefined> => {
    const file = relative('.', resolve(root, content.path ?? '.', KUSTOMIZATION_NAMES[0]));
    try {
      return objectsIn(await textsAt(root, content, variables), warn).map((object) => ({ object, file }));
    } catch (error) {
      if (!(error instanceof RenderError)) throw error;
      warn(
        `${file} cannot be built, so its objects are missing, or as they are written: ${error.message.split('\n')[0] ?? ''}`,
      );
      return undefined;
    }
  };
  const isBuilt = KUSTOMIZATION_NAMES.some((name) => isA('file', resolve(folder, name)));
  const first = (isBuilt ? await built(folder, {}) : undefined) ?? written;
  const isOwn = (one: Foreign): boolean => placeOf(one, first)?.at === resolve(folder);
  if (!isBuilt && !first.some((one) => placeOf(one, first)?.at.startsWith(`${resolve(folder)}/`) === false))
    return [...first];
  const all = new Map(first.map((one) => [keyString(keyOf(one.object)), one]));
  const done = new Set<string>();
  // The Kustomization of the folder itself comes first: it changes the others.
  const waiting = first
    .toSorted((a, b) => Number(isOwn(b)) - Number(isOwn(a)))
    .map(({ object }) => keyString(keyOf(object)));
  for (const key of waiting) {
    const found = all.get(key);
    const one = found && withVariables(found, given);
    const place = done.has(key) ? undefined : one && placeOf(one, [...all.values()]);
    if (one === undefined || place === undefined) continue;
    done.add(key);
    const variables = variablesOf(place.content, one.object, [...all.values()], given);
    const made = (await built(place.root, place.content, variables)) ?? [];
    if (isOwn(one) && made.length > 0) for (const { object } of first) all.delete(keyString(keyOf(object)));
    for (const next of [one, ...made]) {
      all.set(keyString(keyOf(next.object)), next);
      waiting.push(keyString(keyOf(next.object)));
    }
  }
  return [...all.values()];
}

/** A Kustomization that names no objects with variables gets them itself, so that its Release has them. */
function withVariables(one: Foreign, given: Following['given']): Foreign {
  const { spec } = one.object;
  if (!isMap(spec) || Object.keys(given).length === 0) return one;
  const { substitute: own, substituteFrom } = isMap(spec['postBuild']) ? spec['postBuild'] : {};
  if (substituteFrom !== undefined) return one;
  const postBuild = { substitute: { ...given, ...(isMap(own) && own) } };
  return { ...one, object: { ...one.object, spec: { ...spec, postBuild } } };
}

/** Where the content of a Kustomization is in the checkout; undefined for other objects, and if it is not there. */
function placeOf(
  from: Foreign,
  all: readonly Foreign[],
): { root: string; at: string; content: Content } | undefined {
  const { apiVersion, kind } = from.object;
  if (groupOf(apiVersion) !== 'kustomize.toolkit.fluxcd.io' || kind !== 'Kustomization') return undefined;
  const { content } =
    importKustomization(from, { all, repository: 'https://unknown', typeAt }).release?.spec ?? {};
  const root = checkoutWith(from, content?.path ?? '');
  return root === undefined || content === undefined
    ? undefined
    : { root, at: resolve(root, content.path ?? '.'), content };
}

/** Values of Secrets are left out: they would be printed. */
function variablesOf(
  { variables = {}, variablesFrom = [] }: Content,
  { metadata }: KubeObject,
  all: readonly Foreign[],
  given: Following['given'],
): Map<string, string> | undefined {
  const maps = variablesFrom.map(({ kind, name }) =>
    all.find(
      ({ object }) =>
        kind === 'ConfigMap' &&
        object.kind === kind &&
        object.metadata.name === name &&
        object.metadata.namespace === metadata.namespace,
    ),
  );
  const entries = [
    given,
    ...maps.map((one) => Fields.of(one?.object, '', []).textMap('data') ?? {}),
    variables,
  ].flatMap((data) => Object.entries(data));
  if (maps.includes(undefined) || Object.keys(given).length > 0) return new SomeVariables(entries);
  return entries.length === 0 ? undefined : new Map(entries);
}

async function textsAt(
  root: string,
  content: Content,
  variables: Map<string, string> | undefined,
): Promise<TextFile[]> {
  const program = await findProgram('kustomize');
  if (program === undefined) throw missingProgram('kustomize');
  const { files, path } = await kustomizationAt({ root, path: content.path ?? '.' }, content);
  const call = {
    program,
    decryption: new NoDecryption(undefined),
    prepare: (file: SourceFile) => file,
    signal: new AbortController().signal,
  };
  const texts = await kustomize(
    { source: { files, archives: [] }, content: { ...content, path }, bases: [] },
    call,
  );
  if (variables === undefined) return texts;
  // What is not a variable stays as it is; the Release reports it.
  return texts.map((text) =>
    substitute(text, { variables, room: { characters: RENDER_LIMITS.text }, isFlux: true }, new Problems()),
  );
}
