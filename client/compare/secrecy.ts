import { byKey, type KubeObject, type ObjectKey } from '../../api/object.ts';
import { isSecretObject, withoutSecretValues } from '../../engine/source/secretObject.ts';
import { maskPair, maskSecretObject, type Pair, type Taint, taintOf } from './mask.ts';
import { Redaction } from '../../engine/source/redaction.ts';
import { piecesOf } from '../../engine/source/secretForms.ts';

/** What is known about the values of Secrets in the objects that a command prints. */
export interface Known {
  /** Values of the Secrets that the source refers to. */
  secrets: readonly string[];
  /** See LiveRender. */
  listed?: readonly string[];
  /** The same render with other text in place of `secrets`; undefined if it could not be rendered: then all objects are hidden completely. */
  blind: { objects: readonly KubeObject[] } | undefined;
  /** The current render, if the printed objects are from another one: objects that are not in it are hidden completely. */
  source?: readonly KubeObject[] | undefined;
}

/** Hides values of Secrets in everything that a command prints (docs/guides/diff.md, "Values of Secrets"). */
export class Secrecy {
  readonly #hasSecrets: boolean;
  readonly #values: ReadonlySet<string>;
  readonly #redaction: Redaction;
  /** Also finds the shorter parts of the values of the source. */
  readonly #inObjects: Redaction;
  readonly #blind: ReadonlyMap<string, KubeObject> | undefined;
  readonly #source: ReadonlyMap<string, KubeObject> | undefined;

  constructor({ secrets, listed = [], blind, source }: Known) {
    const all = [...secrets, ...listed];
    this.#hasSecrets = secrets.length > 0;
    this.#values = new Set(all.filter((value) => value !== ''));
    this.#redaction = new Redaction(all);
    this.#inObjects = new Redaction([...all, ...secrets.flatMap(piecesOf)]);
    this.#blind = blind && byKey(blind.objects);
    this.#source = source && byKey(source);
  }

  /** Whether the name or namespace of the object comes from a Secret. */
  hasSecretName(id: string): boolean {
    return this.#hasSecrets && this.#blind?.has(id) !== true;
  }

  /** Hides secret values in the two states of an object. */
  mask(id: string, pair: Pair, rendered: KubeObject): Pair {
    const source = this.#source === undefined ? rendered : this.#source.get(id);
    const taint = source === undefined ? 'all' : this.#taintOf(id, source);
    // Only a comparison with the blind render shows that a text is in the source itself.
    const plain = this.#blind === undefined && this.#values.size > 0 ? identityOf(rendered) : source;
    const isSecret = (text: string): boolean => this.#values.has(text) || this.#inObjects.isIn(text);
    const masked = maskPair(pair, { taint, rendered: plain, isSecret });
    return isSecretObject(rendered) ? maskSecretObject(masked, pair, rendered) : masked;
  }

  /** Hides secret values in a text about objects, including the values of the objects themselves if they are Secrets. */
  say(text: string, objects: readonly (KubeObject | undefined)[] = []): string {
    const quoted = objects.filter((object) => object !== undefined);
    return this.#redaction.apply(quoted.length === 0 ? text : withoutSecretValues(text, quoted));
  }

  sayKey({ group, kind, namespace, name }: ObjectKey): ObjectKey {
    return { group, kind, namespace: this.say(namespace), name: this.say(name) };
  }

  #taintOf(id: string, rendered: KubeObject): Taint | undefined {
    if (!this.#hasSecrets) return undefined;
    const blind = this.#blind?.get(id);
    return blind === undefined ? 'all' : taintOf(rendered, blind);
  }
}

/** The status and the inventory name it anyway. */
function identityOf({ apiVersion, kind, metadata: { name, namespace } }: KubeObject): object {
  return { apiVersion, kind, metadata: { name, namespace } };
}
