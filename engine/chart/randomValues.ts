import type { KubeObject } from '../../api/object.ts';
import { helmPhasesOf } from '../objects/helmAnnotations.ts';
import { sameJson } from '../objects/value.ts';
import type { TextFile } from '../source/files.ts';
import { isSecretObject } from '../source/secretObject.ts';
import { type Leaf, mapLeaves } from './leaves.ts';
import type { Lookup } from './lookups.ts';
import {
  base64,
  idOf,
  isConfig,
  lookupOf,
  objectsAmong,
  objectsIn,
  parsed,
  type ParsedFile,
  readable,
  textsWith,
  written,
} from './output.ts';
import { type EarlierPart, keptValue, partsIn } from './earlierParts.ts';
import { joined, randomParts } from './randomText.ts';

/** An object of the chart, with its Secret values as text. */
export interface Rendered {
  object: KubeObject;
  /** The same in the second render. */
  twin: unknown;
  /** The document in its file. */
  document: KubeObject;
}

/** What differs between a takeover from Helm, and a new render of an earlier input. */
export interface Keeping {
  /** The value of a leaf as a whole; undefined to keep only its random parts. */
  whole: (leaf: Leaf, object: KubeObject) => unknown;
  /** Whether a random annotation of pods has to change with the ConfigMaps and Secrets. */
  isChecksum: (leaf: Leaf) => boolean;
  /**
   * A random part cannot be found in the earlier object.
   * @param isAbsent that certainly has no such part
   * @returns the value of the leaf; undefined for a new part
   */
  lost: (leaf: Leaf, object: KubeObject, isAbsent: boolean) => unknown;
  /** The twin of a leaf, with the parts of its own value that are not to be kept. */
  twinOf?: (leaf: Leaf, object: KubeObject) => unknown;
}

/** Shorter random parts are too likely to be the same by chance. */
const MIN_SHARED = 6;

/** The random values of an output: what differs between two renders of the same input. */
export class RandomValues {
  readonly rendered: readonly Rendered[];
  readonly namespace: string;
  readonly #texts: readonly TextFile[];
  readonly #files: ParsedFile[];
  /** The earlier values, by those of the render. */
  readonly #known = new Map<string, string>();

  constructor(texts: readonly TextFile[], second: readonly TextFile[], namespace: string) {
    this.#texts = texts;
    this.namespace = namespace;
    this.#files = parsed(texts);
    const pathOf = ({ path, formerPath = '' }: TextFile): string => `${path}\n${formerPath}`;
    const others = new Map(second.map((file) => [pathOf(file), file.text]));
    this.rendered = this.#files.flatMap(({ file, documents }) => {
      const text = others.get(pathOf(file)) ?? '';
      const own = objectsAmong(documents);
      const twins = text === file.text ? own : objectsIn([{ text }]);
      return own.map((document, index) => {
        const beside = twins[index] ?? document;
        const twin = this.#isSame(beside, document)
          ? beside
          : (twins.find((one) => this.#isSame(one, document)) ?? beside);
        return { document, object: readable(document), twin: readable(twin) };
      });
    });
  }

  /** The objects that have any. */
  holders(): Lookup[] {
    return this.rendered
      .filter(({ object, twin }) => !sameJson(object, twin))
      .map(({ object }) => lookupOf(object, this.namespace));
  }

  /**
   * Gives the output the random values of earlier objects. Nothing else is taken from them.
   * @returns the same texts if nothing changes, and the ids of their objects
   */
  keep(earlier: readonly KubeObject[], keeping: Keeping): { texts: readonly TextFile[]; ids: Set<string> } {
    const pairs = this.rendered
      .map((one) => ({ ...one, twin: twinFor(one, keeping), others: this.#counterpart(one, earlier) }))
      .sort((a, b) => Number(isSecretObject(b.object)) - Number(isSecretObject(a.object)));
    for (const { object, twin, others } of pairs)
      mapLeaves({ path: '', own: object, twin, others }, (leaf) => this.#learn(leaf));
    const kept = new Map<unknown, KubeObject>();
    const ids = new Set<string>();
    let isConfigChanged = false;
    // Pods come last: if what they read changes, the checksum in their template has to change too.
    for (const { object, twin, others, document } of pairs.sort(
      (a, b) => Number(isConfig(b.object)) - Number(isConfig(a.object)),
    )) {
      const isNew = (leaf: Leaf): boolean =>
        isConfigChanged && leaf.path.includes('.template.metadata.annotations.') && keeping.isChecksum(leaf);
      const made = mapLeaves({ path: '', own: object, twin, others }, (leaf) =>
        isNew(leaf) ? leaf.own : this.#valueOf(leaf, object, keeping),
      ) as KubeObject;
      const before = (others[0] as KubeObject | undefined)?.['data'];
      isConfigChanged ||=
        isConfig(made) && helmPhasesOf(made).length === 0 && !sameJson(made['data'] ?? {}, before ?? {});
      if (!sameJson(made, object)) kept.set(document, written(made, document));
      ids.add(idOf(made, this.namespace));
    }
    return { texts: kept.size === 0 ? this.#texts : textsWith(this.#files, kept), ids };
  }

  #counterpart({ object, twin }: Rendered, all: readonly KubeObject[]): unknown[] {
    const nameOf = (one: KubeObject): string => lookupOf(one, this.namespace).name;
    const [name, other] = [nameOf(object), nameOf(twin as KubeObject)];
    const [start = ''] = other === name ? [] : (randomParts(name, other)?.fixed ?? []);
    const named = all.filter((one) =>
      start === '' ? this.#isSame(one, object) : one.kind === object.kind && nameOf(one).startsWith(start),
    );
    // Of `migrate-x7k2p` and `migrate-users-b9d4q`, only one has the length of the name.
    const found = named.find((one) => nameOf(one).length === name.length) ?? named[0];
    return found === undefined ? [] : [readable(found)];
  }

  #learn({ own, twin, others }: Leaf): unknown {
    const text =
      typeof own === 'string' && typeof twin === 'string' && own !== twin
        ? randomParts(own, twin)
        : undefined;
    for (const earlier of others.length === 1 ? others : []) {
      const parts = text !== undefined && typeof earlier === 'string' ? partsIn(earlier, text) : [];
      for (const [index, part] of parts.entries()) {
        const made = text?.random[index] ?? '';
        if (typeof part !== 'string' || made.length < MIN_SHARED || this.#known.has(made)) continue;
        this.#known.set(made, part).set(base64(made), base64(part));
      }
    }
    return own;
  }

  #valueOf(given: Leaf, object: KubeObject, { whole, lost }: Keeping): unknown {
    const { own, twin } = given;
    const others = given.others.filter((value) => typeof value === typeof own && value !== '');
    const leaf = { ...given, others };
    const decided = whole(leaf, object);
    if (decided !== undefined || sameJson(own, twin)) return decided ?? own;
    if (typeof own !== 'string') return others[0] ?? own;
    const text = randomParts(own, String(twin));
    const found = text === undefined ? [] : (others as string[]).map((earlier) => partsIn(earlier, text));
    const twins = randomParts(String(twin), own)?.random ?? [];
    const partAt = (made: string, index: number): EarlierPart => {
      const candidates = found.map((one) => one[index]);
      const part =
        (others.length === 1 ? undefined : this.#known.get(made)) ??
        candidates.find((one) => typeof one === 'string') ??
        this.#known.get(made);
      if (part === undefined) return candidates.includes(undefined) ? undefined : null;
      return keptValue(made, twins[index] ?? '', part);
    };
    const parts = text?.random.map(partAt);
    const isLost = others.length > 0 && parts?.every((part) => typeof part === 'string') !== true;
    const isAbsent = parts?.includes(undefined) === false;
    return (isLost ? lost(leaf, object, isAbsent) : undefined) ?? (text && joined(text, parts)) ?? own;
  }

  #isSame(a: KubeObject, b: KubeObject): boolean {
    return a.metadata.name === b.metadata.name && idOf(a, this.namespace) === idOf(b, this.namespace);
  }
}

function twinFor({ object, twin }: Rendered, { twinOf }: Keeping): unknown {
  if (twinOf === undefined || sameJson(object, twin)) return twin;
  return mapLeaves({ path: '', own: object, twin, others: [] }, (leaf) => twinOf(leaf, object));
}
