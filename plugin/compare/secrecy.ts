import { keyOf, keyString, type KubeObject } from '../../api/object.ts';
import { isSecretObject, withoutSecretValues } from '../../engine/source/secretObject.ts';
import type { LiveRender } from '../render/renderRelease.ts';
import { maskPair, maskSecretObject, type Pair, type Taint, taintOf } from './mask.ts';

/** Shorter values appear in many texts by chance, so they are hidden only if they are the whole text. */
const SHORTEST_PART = 4;

/** Hides values of Secrets in everything that a command prints (docs/diff.md, "Values of Secrets"). */
export class Secrecy {
  readonly #values: readonly string[];
  /** The values in plain text and in base64, and their parts. */
  readonly #texts: readonly string[];
  readonly #blind: ReadonlyMap<string, KubeObject> | undefined;
  readonly #source: ReadonlyMap<string, KubeObject> | undefined;

  /**
   * @param values of the Secrets that the source refers to
   * @param blind the same render with other text in place of these values, by keyString; undefined if it could not be
   * rendered: then all objects are hidden completely
   * @param source the current render, by keyString, if the printed objects are from another one: objects that are not in it are
   * hidden completely
   */
  constructor(
    values: readonly string[],
    blind: ReadonlyMap<string, KubeObject> | undefined,
    source?: ReadonlyMap<string, KubeObject>,
  ) {
    this.#values = values;
    this.#texts = withEncoded(values);
    this.#blind = blind;
    this.#source = source;
  }

  /** Whether the name or namespace of the object comes from a Secret. */
  hasSecretName(id: string): boolean {
    return this.#values.length > 0 && this.#blind?.has(id) !== true;
  }

  /** Hides secret values in the two states of an object. */
  mask(id: string, pair: Pair, rendered: KubeObject): Pair {
    const source = this.#source === undefined ? rendered : this.#source.get(id);
    const taint = source === undefined ? 'all' : this.#taintOf(id, source);
    const masked = maskPair(pair, { taint, rendered: source, isSecret: (text) => this.#isSecret(text) });
    return isSecretObject(rendered) ? maskSecretObject(masked, pair, rendered) : masked;
  }

  /** Hides secret values in a text about objects, including the values of the objects themselves if they are Secrets. */
  say(text: string, objects: readonly (KubeObject | undefined)[] = []): string {
    return withoutSecretValues(
      text,
      objects.filter((object) => object !== undefined),
      this.#texts,
    );
  }

  #taintOf(id: string, rendered: KubeObject): Taint | undefined {
    if (this.#values.length === 0) return undefined;
    const blind = this.#blind?.get(id);
    return blind === undefined ? 'all' : taintOf(rendered, blind);
  }

  #isSecret(text: string): boolean {
    return this.#texts.some((value) =>
      value.length < SHORTEST_PART ? text === value : text.includes(value),
    );
  }
}

function withEncoded(values: readonly string[]): string[] {
  return values
    .flatMap((value) => [value, Buffer.from(value).toString('base64'), ...partsOf(value)])
    .filter((value) => value !== '');
}

/** What is left of a value that is indented, quoted or escaped within a larger text, such as a configuration file. */
function partsOf(value: string): string[] {
  return value
    .split(/[\p{Cc}"'\\<>&]/u)
    .map((part) => part.trim())
    .filter((part) => part !== value && part.length >= SHORTEST_PART);
}

export function secrecyOf({ blind, secrets, source }: Omit<LiveRender, 'render'>): Secrecy {
  return new Secrecy(secrets, byKey(blind?.objects), byKey(source));
}

function byKey(objects: readonly KubeObject[] | undefined): Map<string, KubeObject> | undefined {
  return objects && new Map(objects.map((object) => [keyString(keyOf(object)), object]));
}
