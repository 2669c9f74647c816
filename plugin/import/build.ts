import { realpathSync } from 'node:fs';
import { keyOf, keyString, type KubeObject } from '../../api/object.ts';
import type { Content } from '../../api/release.ts';
import type { Imported } from '../../engine/import/imported.ts';
import { canonicalJson } from '../../engine/objects/canonical.ts';
import { Problems, RenderError } from '../../engine/objects/errors.ts';
import { RENDER_LIMITS } from '../../engine/objects/limits.ts';
import { isMap } from '../../engine/objects/value.ts';
import { textOf } from '../../engine/chart/chart.ts';
import { isKustomizationFile } from '../../engine/render/kustomization.ts';
import type { Tool } from '../../engine/render/otherTools.ts';
import { substitute } from '../../engine/render/variables.ts';
import { parseYaml } from '../../engine/yaml/yaml.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import type { SourceFile, TextFile } from '../../engine/source/files.ts';
import { remoteBaseOf } from '../../engine/source/remoteBase.ts';
import { unlessFileError } from '../../runtime/files/errors.ts';
import { builtText } from '../../source/kustomize/build.ts';
import { findProgram, missingProgram } from '../../source/programs/find.ts';
import { Decryption } from '../../source/sops/decryption.ts';
import { kustomizationAt } from '../offline/manifests.ts';
import { objectsIn } from './input.ts';
import { withoutIdleSchemas } from './idleSchemas.ts';

/** Only the objects of Flux are needed, so encrypted files stay as they are. */
class NoDecryption extends Decryption {
  override of(file: SourceFile): Promise<SourceFile> {
    return Promise.resolve(file);
  }
}

export interface Variables {
  values: ReadonlyMap<string, string>;
  /** False if a Secret or an unknown ConfigMap has more. */
  areAll: boolean;
}

/** What Flux makes of a folder, as far as that is known without a network and without keys. */
export interface Built {
  /** If it cannot be built, those in its files. */
  objects: KubeObject[];
  /** The real paths of the files that it is built from. */
  files: string[];
  /** Applications that are not YAML once their variables are replaced. */
  unreadable: Imported[];
  /** Why it cannot. */
  problem?: string;
  hasRemoteBases: boolean;
  /** The variables without a known value, which stay as they are written. */
  unknown: Set<string>;
  /** Those of them in the objects that the Release applies. Without any variables: all names that these have. */
  needed: Set<string>;
  /** The variables from ConfigMaps that were put into each object of Flux, by its key. */
  filled: Map<string, string[]>;
}

export async function builtAt(root: string, content: Content, variables?: Variables): Promise<Built> {
  const built: Built = {
    objects: [],
    files: [],
    unreadable: [],
    hasRemoteBases: false,
    unknown: new Set(),
    needed: new Set(),
    filled: new Map(),
  };
  const prepare = (file: SourceFile): SourceFile => {
    const local = withoutRemoteBases(file);
    built.hasRemoteBases ||= local !== file;
    return local;
  };
  let files: SourceFile[] = [];
  try {
    const program = (await findProgram('kustomize')) ?? (await findProgram('kubectl'));
    const found = await kustomizationAt({ root, path: content.path ?? '.' }, content);
    ({ files } = found);
    built.files = found.used.map(realPathOf);
    if (program === undefined) throw missingProgram('kustomize');
    const output = await builtText(
      withoutIdleSchemas({
        source: { files, archives: [] },
        content: { ...content, path: found.path },
        bases: [],
      }),
      {
        program,
        helm: { program: await findProgram('helm') },
        decryption: new NoDecryption(undefined),
        prepare,
        signal: new AbortController().signal,
      },
    );
    filledIn(output, variables ?? { values: new Map(), areAll: false }, built.needed, ['Flux']);
    return {
      ...built,
      filled: new Map(variables && usesIn(output, variables, content)),
      objects: objectsIn(
        [variables === undefined ? output : filledIn(output, variables, built.unknown)],
        built.unreadable,
      ),
    };
  } catch (error) {
    if (!(error instanceof RenderError || error instanceof SourceError)) throw error;
    const objects = objectsIn(files.map((file) => ({ path: file.path, text: textOf(file) })));
    return { ...built, objects, problem: error.message.split('\n')[0] ?? '' };
  }
}

function usesIn(
  file: TextFile,
  variables: Variables,
  { variables: inline = {} }: Content,
): [key: string, names: string[]][] {
  return file.text.split(/^---$/m).flatMap((text) => {
    const used = new Set(Array.from(text.matchAll(/(?<!\$)\$\{#?(\w+)/g), ([, name = '']) => name));
    const names = [...used].filter((name) => variables.values.has(name) && !Object.hasOwn(inline, name));
    if (names.length === 0 || !text.includes('fluxcd.io/')) return [];
    const filled = filledIn({ ...file, text }, variables, new Set());
    return filled.text === text
      ? []
      : objectsIn([filled]).map((object): [string, string[]] => [keyString(keyOf(object)), names]);
  });
}

/** A build may reach a file through a link. */
export function realPathOf(file: string): string {
  return unlessFileError(() => realpathSync.native(file)) ?? file;
}

function withoutRemoteBases(file: SourceFile): SourceFile {
  const kustomization = isKustomizationFile(file.path)
    ? parseYaml(textOf(file), file.path)[0]?.value
    : undefined;
  const isLocal = (entry: unknown): boolean => typeof entry !== 'string' || remoteBaseOf(entry) === undefined;
  const changed = Object.entries(isMap(kustomization) ? kustomization : {}).flatMap(([field, value]) =>
    Array.isArray(value) && !value.every(isLocal) ? [[field, value.filter(isLocal)] as const] : [],
  );
  if (!isMap(kustomization) || changed.length === 0) return file;
  // kustomize rejects a kustomization that has nothing left.
  return {
    ...file,
    content: canonicalJson({
      sortOptions: { order: 'legacy' },
      ...kustomization,
      ...Object.fromEntries(changed),
    }),
  };
}

function filledIn(
  text: TextFile,
  { values, areAll }: Variables,
  unknown: Set<string>,
  leaveOut: Tool[] = [],
): TextFile {
  const leave = (name: string): boolean => {
    unknown.add(name);
    return false;
  };
  const substitution = {
    variables: values,
    isPartial: !areAll,
    room: { characters: RENDER_LIMITS.text },
    isFlux: true,
    mayBeEmpty: leave,
    leaveOut,
  };
  // What is not a variable stays as it is; the Release reports it.
  return substitute(text, substitution, new Problems());
}
