import { relative, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { groupOf, keyOf, keyString, type KubeObject } from '../../api/object.ts';
import type { Content } from '../../api/release.ts';
import { firstLines } from '../../api/text.ts';
import { isApplication, notImported } from '../../engine/import/contained.ts';
import { Fields, type Finding } from '../../engine/import/fields.ts';
import { importKustomization, withoutLineBreaks } from '../../engine/import/flux.ts';
import type { Foreign, Imported } from '../../engine/import/imported.ts';
import { secretTextsOf } from '../../engine/import/secrets.ts';
import { textAt } from '../../engine/objects/pointer.ts';
import { isMap, omit } from '../../engine/objects/value.ts';
import { KUSTOMIZATION_NAMES } from '../../engine/render/kustomization.ts';
import { isOf } from '../../engine/render/otherTools.ts';
import { CIPHERTEXT } from '../../engine/source/encrypted.ts';
import { SECRET_FIELDS } from '../../engine/source/secretObject.ts';
import { isA } from '../offline/diskTree.ts';
import { type Built, builtAt, realPathOf, type Variables } from './build.ts';
import type { Checkouts } from './checkouts.ts';
import { inNamespaces } from './input.ts';
import { childOf, mayBePatch, nameOf, type CheckoutPath, rootsOf } from './whole.ts';

/** What one `-f` names. */
export interface Input {
  /** Undefined for a file or stdin. */
  folder: string | undefined;
  /** The objects in its files. */
  written: readonly Foreign[];
}

export interface Following {
  checkouts: Checkouts;
  /** Variables that every Kustomization has, although the files do not say so. */
  given: Readonly<Record<string, string>>;
  /** For objects that have none. */
  namespace: string | undefined;
  warn: (text: string) => void;
  report: (progress: string) => void;
}

/**
 * The objects that Flux makes of the input: a folder is built, and so are the folders that its Kustomizations name, with their patches
 * and variables.
 * @returns also the applications in folders that cannot be built
 */
export async function followed(
  inputs: readonly Input[],
  following: Following,
): Promise<{ all: Foreign[]; unbuilt: Imported[] }> {
  const walk = new Walk(following);
  for (const input of inputs) await walk.begin(input);
  // A source, a ConfigMap or a Secret may come from a Kustomization that is built later.
  for (let isOpen = true; isOpen;)
    isOpen =
      (await walk.step(['ConfigMap', 'Secret'])) || (await walk.step(['ConfigMap'])) || (await walk.step([]));
  return walk.result();
}

/** Of a Kustomization that changes itself with each build. */
const MAX_REBUILDS = 3;
const KEEPS_CHANGING = 'each of its builds changes it again: import it from the cluster';

class Walk {
  readonly #following: Following;
  #all: Foreign[] = [];
  /** Kustomizations whose content is still to be built. */
  readonly #waiting = new Set<Foreign>();
  /** The objects that are as in the input, by the folder that was given. */
  readonly #written = new Map<Foreign, string | undefined>();
  /** Those of them in a whole repository, where they may be the base of an overlay. */
  readonly #ofWhole = new Set<Foreign>();
  /** The files that builds have used. */
  readonly #used = new Set<string>();
  readonly #done = new Set<string>();
  /** The names of the variables that any Kustomization gets from a ConfigMap. */
  readonly #names = new Set<string>();
  readonly #unbuilt: Imported[] = [];
  /** What the earlier builds of a Kustomization that changes itself have made, by its id. */
  readonly #earlier = new Map<string, Foreign[][]>();

  constructor(following: Following) {
    this.#following = following;
  }

  async begin({ folder, written }: Input): Promise<void> {
    const top = folder === undefined ? undefined : resolve(folder);
    const isBuilt = top !== undefined && KUSTOMIZATION_NAMES.some((name) => isA('file', resolve(top, name)));
    const built = isBuilt ? await builtAt(top, {}) : undefined;
    if (built?.problem !== undefined)
      this.#following.warn(
        `${fileOf(top ?? '')} cannot be built, so its objects are as they are written: ${built.problem}`,
      );
    const madeFrom = { folder: top ?? '', files: built?.files ?? [] };
    const made =
      built?.problem === undefined
        ? built?.objects.map((object) => ({ object, file: fileOf(top ?? ''), madeFrom }))
        : undefined;
    const first = inNamespaces(made ?? written, this.#following.namespace);
    this.#all = this.#all.concat(first);
    for (const one of first) this.#written.set(one, top);
    const places = new Map(first.filter(isKustomization).map((one) => [one, this.#placeOf(one)] as const));
    const isWhole =
      top !== undefined &&
      !isBuilt &&
      places.values().every((place) => place?.at.startsWith(`${top}/`) ?? true);
    const roots = isWhole ? await rootsOf(first, places) : [...places.keys()];
    if (isWhole) for (const one of first) this.#ofWhole.add(one);
    // The Kustomization of the folder itself comes first: it changes the others.
    const inOrder = [...places].toSorted(([, a], [, b]) => Number(b?.at === top) - Number(a?.at === top));
    for (const [one] of inOrder)
      if (roots.includes(one) && one.object.metadata.uid === undefined) this.#waiting.add(one);
  }

  /**
   * @param awaited builds all whose objects with variables of these kinds are known; without kinds, only one
   * @returns whether it has built any
   */
  async step(awaited: readonly string[]): Promise<boolean> {
    let hasBuilt = false;
    for (const one of this.#waiting) {
      const place = this.#placeOf(one);
      if (place === undefined) continue;
      const maps = this.#holdersOf(one.object, place.content);
      // Secrets are often not in the checkout, and the Kustomization of the folder has to stay the first.
      const isFirst = this.#written.get(one) === place.at;
      const isAwaited = (kind: string): boolean => awaited.includes(kind) && !(isFirst && kind === 'Secret');
      const { variablesFrom = [] } = place.content;
      if (variablesFrom.some(({ kind }, at) => isAwaited(kind) && maps[at] === undefined)) continue;
      this.#waiting.delete(one);
      this.#done.add(idOf(one));
      this.#following.report(
        `building Kustomization ${this.#done.size}, with ${this.#waiting.size} more found`,
      );
      for (const name of maps.flatMap((map) => Object.keys(dataOf(map)))) this.#names.add(name);
      const variables = variablesOf(place.content, maps, this.#following.given);
      this.#take(one, place, await builtAt(place.root, place.content, variables), variables);
      if (awaited.length === 0) return true;
      hasBuilt = true;
    }
    return hasBuilt;
  }

  result(): { all: Foreign[]; unbuilt: Imported[] } {
    const why =
      'it is not in this checkout, so its HelmReleases and Kustomizations are not seen, and the Release leaves them out: import them from the cluster';
    for (const one of this.#waiting)
      one.findings = [
        {
          field: 'its content',
          fate: this.#written.has(one) && this.#written.get(one) === undefined ? 'note' : 'differs',
          why,
        },
      ];
    const made = [
      ...this.#all.filter((one) => !this.#written.has(one)),
      ...this.#unbuilt.map(({ from }) => from),
    ];
    const names = new Set(made.map(({ object }) => nameOf(object)));
    const isBase = (one: Foreign): boolean =>
      this.#ofWhole.has(one) &&
      isApplication('Flux', keyOf(one.object)) &&
      !this.#done.has(idOf(one)) &&
      (this.#used.has(realPathOf(one.file)) || (mayBePatch(one.object) && names.has(nameOf(one.object))));
    return {
      all: this.#all.filter((one) => !isBase(one)).map((one) => withVariables(one, this.#following.given)),
      unbuilt: this.#unbuilt,
    };
  }

  #take(parent: Foreign, { at }: CheckoutPath, built: Built, variables: Variables | undefined): void {
    const file = fileOf(at);
    const { objects, problem, unknown } = built;
    for (const used of built.files) this.#used.add(used);
    const findings = findingsOf(built, variables, this.#names);
    const contains = objects.filter((object) => isOf('Flux', object)).map(keyOf);
    if (problem !== undefined) {
      parent.findings = findings;
      const why = `${file} cannot be built, so its settings are not known: import it from the cluster`;
      for (const key of new Map(contains.map((one) => [one.kind + one.name, one])).values())
        if (isApplication('Flux', key)) this.#unbuilt.push(notImported(key, why, file));
      return;
    }
    const secretTexts = [...(parent.secretTexts ?? []), ...secretTextsOf(variables?.values ?? new Map())];
    const madeFrom = { folder: at, files: built.files };
    const found = objects.map((object) => ({
      object: childOf(parent.object, object),
      file,
      madeFrom,
      secretTexts,
      filled: built.filled.get(keyString(keyOf(object))),
      // Without postBuild, a reference is only text, unless a webhook adds the variables that others have.
      unknownVariables: variables === undefined ? this.#names : unknown,
    }));
    const made = inNamespaces(found, this.#following.namespace);
    const byId = new Map(made.map((one) => [idOf(one), one]));
    const itself = byId.get(idOf(parent));
    const earlier = this.#earlier.getOrInsert(idOf(parent), []);
    const outdated = new Set(earlier.at(-1));
    const isReplaced = (one: Foreign): boolean => {
      if (outdated.has(one)) return one !== parent || itself !== undefined;
      const isWritten = this.#written.has(one);
      const isSame = isDeepStrictEqual(byId.get(idOf(one))?.object['spec'] ?? {}, one.object['spec'] ?? {});
      if (one === parent) return itself !== undefined;
      return (
        (byId.has(idOf(one)) && (isWritten || isSame) && !this.#done.has(idOf(one))) ||
        (isWritten && this.#written.get(one) === at && made.length > 0)
      );
    };
    const replaced = new Set(this.#all.filter(isReplaced));
    for (const one of replaced) this.#waiting.delete(one);
    const fresh = made.filter((one) => one === itself || !this.#done.has(idOf(one)));
    this.#all = [...this.#all.filter((one) => !replaced.has(one)), ...fresh];
    // Flux builds it again with its new settings, such as patches for its children.
    if (itself !== undefined && !isDeepStrictEqual(parent.object['spec'], itself.object['spec'])) {
      earlier.push(fresh);
      if (earlier.length <= MAX_REBUILDS) return void this.#waiting.add(itself);
      findings.push({ field: 'the object', fate: 'edit', why: KEEPS_CHANGING });
    }
    this.#unbuilt.push(...built.unreadable);
    Object.assign(itself ?? parent, { findings, contains, readFiles: built.files });
    for (const one of fresh) if (isKustomization(one) && one !== itself) this.#waiting.add(one);
    // One that was built before its parent was still has that parent.
    for (const one of this.#all)
      if (this.#done.has(idOf(one)) && byId.has(idOf(one))) one.object = childOf(parent.object, one.object);
  }

  #placeOf(from: Foreign): CheckoutPath | undefined {
    const { checkouts } = this.#following;
    const around = {
      all: this.#all,
      repository: 'file:///unknown',
      typeAt: checkouts.typeAt,
      showsSecrets: true,
    };
    const { content, source } = importKustomization(from, around).release?.spec ?? {};
    const { path = '.' } = content ?? {};
    if (
      textAt(from.object, '/spec/sourceRef/name') === 'flux-system' ||
      resolve(from.file).includes(`/${path}/`)
    )
      checkouts.learn(source?.git?.url);
    const root = checkouts.rootOf(from, path, source?.git?.url);
    return root === undefined || content === undefined
      ? undefined
      : { root, at: resolve(root, path), content };
  }

  /** The object for each entry of `variablesFrom`. */
  #holdersOf({ metadata }: KubeObject, { variablesFrom = [] }: Content): (KubeObject | undefined)[] {
    return variablesFrom.map(
      ({ kind, name }) =>
        this.#all.find(
          ({ object }) =>
            object.kind === kind &&
            object.metadata.name === name &&
            object.metadata.namespace === metadata.namespace,
        )?.object,
    );
  }
}

function idOf({ object }: Foreign): string {
  return keyString(keyOf(object));
}

function fileOf(folder: string): string {
  return relative('.', resolve(folder, KUSTOMIZATION_NAMES[0]));
}

function isKustomization({ object: { apiVersion, kind } }: Foreign): boolean {
  return groupOf(apiVersion) === 'kustomize.toolkit.fluxcd.io' && kind === 'Kustomization';
}

function findingsOf(
  { problem, hasRemoteBases, needed }: Built,
  variables: Variables | undefined,
  ofOthers: ReadonlySet<string>,
): Finding[] {
  const unseen =
    'so HelmReleases and Kustomizations in it are not seen, and the Release leaves them out: import them from the cluster';
  const lacking = [...needed].filter((name) =>
    variables === undefined ? ofOthers.has(name) : variables.areAll,
  );
  const names = firstLines(lacking, 5).join(', ');
  const injected = `it uses variables that only other Kustomizations have: ${names}. If a webhook adds them, import it from the cluster, or pass --variables`;
  const undefinedOnes = `these variables have no value: ${names}. Set them, or write $$ for the dollar sign. Flux before 2.9 has replaced them with nothing: to keep that, set content.undefinedVariables: Empty`;
  const found: [isSo: boolean, fate: Finding['fate'], why: string][] = [
    [problem !== undefined && !hasRemoteBases, 'edit', `it cannot be built here: ${problem ?? ''}`],
    [hasRemoteBases, 'differs', `a remote base is not fetched, ${unseen}`],
    [lacking.length > 0, 'edit', lacking.some((name) => ofOthers.has(name)) ? injected : undefinedOnes],
  ];
  return found.flatMap(([isSo, fate, why]) => (isSo ? { field: 'its content', fate, why } : []));
}

/** A Kustomization that names no objects with variables gets them itself, so that its Release has them. */
function withVariables(one: Foreign, given: Following['given']): Foreign {
  const { spec } = one.object;
  if (!isKustomization(one) || !isMap(spec) || Object.keys(given).length === 0) return one;
  const { substitute: own, ...others } = isMap(spec['postBuild']) ? spec['postBuild'] : {};
  if (others['substituteFrom'] !== undefined) return one;
  const postBuild = { ...others, substitute: { ...given, ...(isMap(own) && own) } };
  return { ...one, object: { ...one.object, spec: { ...spec, postBuild } } };
}

function dataOf(map: KubeObject | undefined): Record<string, string> {
  return map?.kind === 'ConfigMap' ? (Fields.of(map, '', []).textMap('data') ?? {}) : {};
}

/** A key of a Secret overrides earlier ConfigMaps, with a value that is not known here. */
function merged(before: Record<string, string>, map: KubeObject | undefined): Record<string, string> {
  const keys = SECRET_FIELDS.flatMap((field) => Object.keys(map?.[field] ?? {}));
  return { ...omit(before, ...keys), ...dataOf(map) };
}

/** Values of Secrets are left out, since they would be printed, and so are encrypted ones. */
function variablesOf(
  content: Content,
  maps: readonly (KubeObject | undefined)[],
  given: Following['given'],
): Variables | undefined {
  const { variables = {} } = content;
  const all = new Map(
    [given, maps.reduce(merged, {}), variables].flatMap((data) =>
      Object.entries(withoutLineBreaks(data) ?? {}),
    ),
  );
  const values = new Map([...all].filter(([, value]) => !value.includes(CIPHERTEXT)));
  const areAll =
    maps.every((map) => map?.kind === 'ConfigMap') &&
    values.size === all.size &&
    Object.keys(given).length === 0;
  return areAll && values.size === 0 && content.substitute !== 'Always' ? undefined : { values, areAll };
}
