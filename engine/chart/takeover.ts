import type { KubeObject } from '../../api/object.ts';
import { firstLines } from '../../api/text.ts';
import { canonicalJson } from '../objects/canonical.ts';
import { problem } from '../objects/errors.ts';
import { helmPhasesOf } from '../objects/helmAnnotations.ts';
import { objectFindings } from '../objects/kubeObject.ts';
import { RENDER_LIMITS } from '../objects/limits.ts';
import { isMap, sameJson } from '../objects/value.ts';
import type { TextFile } from '../source/files.ts';
import { isSecretObject } from '../source/secretObject.ts';
import type { Recorded } from './helmRecord.ts';
import type { Lookup } from './lookups.ts';
import { partsIn, randomParts } from './randomText.ts';
import { parseParts } from '../yaml/yaml.ts';

/** An object of the chart, with its Secret values as text. */
interface Rendered {
  object: KubeObject;
  /** The same in the second render. */
  twin: unknown;
  /** The document in its file. */
  document: KubeObject;
}

/** A value of an object, and what the second render and Helm have in its place. */
interface Leaf {
  path: string;
  own: unknown;
  twin: unknown;
  ofHelm: unknown[];
}

/** Shorter random parts are too likely to be the same by chance. */
const MIN_SHARED = 6;
const FLOAT = /\d(?:\.\d+)?e\+\d\d/g;

/**
 * Gives the first render of a Helm release the random values that its objects have (docs/guides/from-helm.md, "Random values"). They are what
 * differs between two renders. Nothing else is taken from Helm, which may have had another chart, or a post-renderer.
 */
export class Takeover {
  readonly #texts: readonly TextFile[];
  readonly #namespace: string;
  readonly #documents: (unknown[] | undefined)[];
  readonly #rendered: Rendered[];
  /** Helm's values, by those of the render. */
  readonly #known = new Map<string, string>();
  readonly #notes = new Set<string>();

  constructor(texts: readonly TextFile[], second: readonly TextFile[], namespace: string) {
    this.#texts = texts;
    this.#namespace = namespace;
    this.#documents = texts.map(({ text }) => documentsIn(text));
    const idOf = ({ path, formerPath = '' }: TextFile): string => `${path}\n${formerPath}`;
    const others = new Map(second.map((file) => [idOf(file), file.text]));
    this.#rendered = texts.flatMap((file, at) => {
      const [{ text }, other = ''] = [file, others.get(idOf(file))];
      const own = objectsAmong(this.#documents[at]);
      const twins = other === text ? own : objectsAmong(documentsIn(other));
      return own.map((document, index) => {
        const twin = twins.find((one) => this.#isSame(one, document)) ?? twins[index] ?? document;
        return { document, object: readable(document), twin: readable(twin) };
      });
    });
  }

  withRandomValues(): Lookup[] {
    return this.#rendered
      .filter(({ object, twin }) => !sameJson(object, twin))
      .map(({ object: { apiVersion, kind, metadata } }) => ({
        ...{ apiVersion, kind },
        ...{ namespace: metadata.namespace ?? this.#namespace, name: metadata.name },
      }));
  }

  /**
   * @param running the live objects, which a failed revision may not have reached
   * @param isSame whether Helm has deployed the same chart and values
   * @throws RenderError if a value of a Secret would be replaced
   */
  keep(
    { manifest = '', hooks = [] }: Recorded,
    running: readonly KubeObject[],
    isSame: boolean,
  ): { texts: readonly TextFile[]; notes: string[] } {
    const applied = objectsAmong(documentsIn(manifest));
    const recorded = [...applied, ...hooks.flatMap((hook) => objectsAmong(documentsIn(hook.manifest)))];
    const pairs = this.#rendered
      .map((one) => ({ ...one, ofHelm: this.#counterpart(one, [...running, ...recorded]) }))
      .sort((a, b) => Number(isSecretObject(b.object)) - Number(isSecretObject(a.object)));
    for (const { object, twin, ofHelm } of pairs)
      mapLeaves({ path: '', own: object, twin, ofHelm }, (leaf) => this.#learn(leaf));
    const kept = new Map<unknown, KubeObject>();
    const now: KubeObject[] = [];
    let isConfigChanged = false;
    // Pods come last: if what they read changes, the checksum in their template has to change too.
    for (const { object, twin, ofHelm, document } of pairs.sort(
      (a, b) => Number(isData(b.object)) - Number(isData(a.object)),
    )) {
      const isDue = (path: string): boolean =>
        isSame || !isConfigChanged || !path.includes('.template.metadata.annotations.');
      const made = mapLeaves({ path: '', own: object, twin, ofHelm }, (leaf) =>
        isDue(leaf.path) ? this.#valueOf(leaf, object, isSame) : leaf.own,
      ) as KubeObject;
      const before = (ofHelm[0] as KubeObject | undefined)?.['data'];
      isConfigChanged ||=
        isData(made) && helmPhasesOf(made).length === 0 && !sameJson(made['data'] ?? {}, before ?? {});
      if (!sameJson(made, object)) kept.set(document, written(made, document));
      now.push(made);
    }
    const names = new Set(now.map((object) => this.#idOf(object)));
    const dropped = applied.filter((object) => !names.has(this.#idOf(object))).map(nameOf);
    if (dropped.length > 0)
      this.#notes.add(
        `Helm has applied ${firstLines(dropped, 10).join(', ')}, which the chart does not have now: Convoy leaves such objects, so delete those that are not needed`,
      );
    return { texts: kept.size === 0 ? this.#texts : this.#textsWith(kept), notes: [...this.#notes] };
  }

  #textsWith(kept: ReadonlyMap<unknown, KubeObject>): TextFile[] {
    return this.#texts.map((file, at) => {
      const documents = this.#documents[at] ?? [];
      if (!documents.some((one) => kept.has(one))) return file;
      return { ...file, text: documents.map((one) => canonicalJson(kept.get(one) ?? one)).join('\n---\n') };
    });
  }

  #counterpart({ object, twin }: Rendered, all: readonly KubeObject[]): unknown[] {
    const { name } = object.metadata;
    const other = (twin as KubeObject).metadata.name;
    const [start = ''] = other === name ? [] : (randomParts(name, other)?.fixed ?? []);
    const found = all.find((one) =>
      start === ''
        ? this.#isSame(one, object)
        : one.kind === object.kind && one.metadata.name.startsWith(start),
    );
    return found === undefined ? [] : [readable(found)];
  }

  #learn({ own, twin, ofHelm }: Leaf): unknown {
    const text =
      typeof own === 'string' && typeof twin === 'string' && own !== twin
        ? randomParts(own, twin)
        : undefined;
    for (const earlier of ofHelm.length === 1 ? ofHelm : []) {
      const parts = text !== undefined && typeof earlier === 'string' ? partsIn(earlier, text) : [];
      for (const [index, part] of parts.entries()) {
        const made = text?.random[index] ?? '';
        if (part === undefined || made.length < MIN_SHARED || this.#known.has(made)) continue;
        this.#known.set(made, part).set(base64(made), base64(part));
      }
    }
    return own;
  }

  #valueOf(leaf: Leaf, object: KubeObject, isSame: boolean): unknown {
    const { path, own, twin } = leaf;
    const ofHelm = leaf.ofHelm.filter((value) => typeof value === typeof own && value !== '');
    if (sameJson(own, twin))
      return typeof own === 'string' && isSame ? this.#withWholeNumbers(own, ofHelm, object) : own;
    if (typeof own !== 'string' || (isSame && ofHelm.length === 1)) return ofHelm[0] ?? own;
    const text = randomParts(own, String(twin));
    const found = text === undefined ? [] : (ofHelm as string[]).map((earlier) => partsIn(earlier, text));
    const parts = text?.random.map(
      (made, index) =>
        (ofHelm.length === 1 ? undefined : this.#known.get(made)) ??
        found.find((one) => one[index] !== undefined)?.[index] ??
        this.#known.get(made),
    );
    if (ofHelm.length > 0 && (parts === undefined || parts.includes(undefined))) this.#lose(object, path);
    return text?.fixed.map((fixed, at) => fixed + (parts?.[at] ?? text.random[at] ?? '')).join('') ?? own;
  }

  /** helm reads a number as a float from values, but not from `--set`. */
  #withWholeNumbers(own: string, ofHelm: readonly unknown[], object: KubeObject): string {
    const whole = own.replaceAll(FLOAT, (float) => String(Number(float)));
    if (whole === own || !ofHelm.includes(whole)) return own;
    this.#notes.add(
      `${nameOf(object)} has a number from helm's --set, which the next change writes with an exponent: move it to spec.content.helm.set`,
    );
    return whole;
  }

  #lose(object: KubeObject, path: string): void {
    const phases = helmPhasesOf(object);
    if (phases.length > 0 && !phases.some((phase) => /upgrade/i.test(phase))) return;
    const what = `the random value in ${path.slice(1)} cannot be found in what Helm has applied`;
    if (isSecretObject(object))
      throw problem(
        nameOf(object),
        `${what}, so the takeover would replace it`,
        'set it in the values, or take over the chart and values that Helm has deployed first. To replace all random values: kubectl convoy release sync NAME --rerender',
      );
    this.#notes.add(`${nameOf(object)}: ${what}, and is new`);
  }

  #isSame(a: KubeObject, b: KubeObject): boolean {
    return a.metadata.name === b.metadata.name && this.#idOf(a) === this.#idOf(b);
  }

  #idOf({ kind, metadata: { namespace, name } }: KubeObject): string {
    return `${kind}/${namespace ?? this.#namespace}/${name}`;
  }
}

function mapLeaves(at: Leaf, change: (leaf: Leaf) => unknown): unknown {
  const { path, own, twin, ofHelm } = at;
  if (Array.isArray(own))
    return own.map((item: unknown, index) => {
      const others = ofHelm.flatMap((list) =>
        Array.isArray(list) ? itemsLike(item, list, own.length, index) : [],
      );
      const other: unknown = Array.isArray(twin) ? twin[index] : undefined;
      return mapLeaves({ path: `${path}[${index}]`, own: item, twin: other ?? item, ofHelm: others }, change);
    });
  if (!isMap(own)) return change(at);
  const fields = Object.entries(own).map(([name, field]) => {
    const others = ofHelm.flatMap((map) => (isMap(map) && Object.hasOwn(map, name) ? [map[name]] : []));
    const other = (isMap(twin) ? twin[name] : undefined) ?? field;
    return [name, mapLeaves({ path: `${path}.${name}`, own: field, twin: other, ofHelm: others }, change)];
  });
  return Object.fromEntries(fields);
}

/** A post-renderer or a new version may have moved the items of a list. */
function itemsLike(
  item: unknown,
  list: readonly unknown[],
  length: number,
  index: number,
): readonly unknown[] {
  if (isMap(item) && typeof item['name'] === 'string')
    return list.filter((one) => isMap(one) && one['name'] === item['name']);
  if (list.length === length) return [list[index]];
  // Only an item with a name before its value can be recognized, as in `--token=…`.
  const [start] = typeof item === 'string' ? (/^[^=:]+[=:]/.exec(item) ?? []) : [];
  return start === undefined ? [] : list.filter((one) => typeof one === 'string' && one.startsWith(start));
}

/** @returns undefined if the text has an error, which the render reports */
function documentsIn(text: string): unknown[] | undefined {
  const parts = [...parseParts(text, 'the chart', { ...RENDER_LIMITS, isLenient: true })];
  if (parts.some((part) => 'problem' in part)) return undefined;
  return parts.flatMap((part) => ('documents' in part ? part.documents.map(({ value }) => value) : []));
}

function objectsAmong(documents: readonly unknown[] = []): KubeObject[] {
  return documents.filter((one): one is KubeObject => objectFindings(one).length === 0);
}

function isData({ apiVersion, kind }: KubeObject): boolean {
  return apiVersion === 'v1' && (kind === 'Secret' || kind === 'ConfigMap');
}

function nameOf({ kind, metadata }: KubeObject): string {
  return `${kind} ${metadata.name}`;
}

function base64(bytes: string): string {
  return Buffer.from(bytes, 'latin1').toString('base64');
}

function textsIn(map: unknown): [string, string][] {
  return Object.entries(isMap(map) ? map : {}).filter(
    (entry): entry is [string, string] => typeof entry[1] === 'string',
  );
}

/** A Secret with all its values in `data`, with one character for each byte. */
function readable(object: KubeObject): KubeObject {
  if (!isSecretObject(object)) return object;
  const { data, stringData, ...rest } = object;
  const bytes = (map: unknown, encoding: 'base64' | 'utf8'): [string, string][] =>
    textsIn(map).map(([key, text]) => [key, Buffer.from(text, encoding).toString('latin1')]);
  return { ...rest, data: Object.fromEntries([...bytes(data, 'base64'), ...bytes(stringData, 'utf8')]) };
}

function written(made: KubeObject, document: KubeObject): KubeObject {
  if (!isSecretObject(made)) return made;
  const data = Object.fromEntries(textsIn(made['data']).map(([key, text]) => [key, base64(text)]));
  const others = (map: unknown): object =>
    Object.fromEntries(Object.entries(isMap(map) ? map : {}).filter(([key]) => !Object.hasOwn(data, key)));
  return {
    ...made,
    data: { ...others(document['data']), ...data },
    stringData: others(document['stringData']),
  };
}
