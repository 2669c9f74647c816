import {
  COLLECTION_STYLE,
  type Event,
  EVENT_ID,
  getScalarValue,
  parseEvents,
  SCALAR_STYLE,
  type ScalarEvent,
  YAMLException,
} from 'js-yaml';
import { FORBIDDEN_KEY } from '../objects/syntax.ts';
import type { DocumentLimits } from './libraryYaml.ts';
import { resolvePlain, type Scalar } from './scalar.ts';

/** What the two libraries may read differently. Renders are known by their digests, so the result must be the same. */
const DISPUTED = [
  /[\t\u0085\u2028\u2029\ufeff]|\\[\nU]/,
  // Directives, the end of a document, and keys with `?`.
  /^(?:%|\.\.\.| *(?:- +)*[?:][ \n])/m,
  // Text with a stated indentation.
  /[|>][-+]?\d[-+]?(?: *\n| +#)/,
];
/** What may precede a key or an item on its line. `js-yaml` also accepts them after a closing quote or bracket. */
const LINE_START = /^[ -]*(?:["']?$|[|>])/;
const TIGHT_COLON = /[ \n]*:[^ \n]/y;
/** The longest key that YAML allows without `?`. */
const MAX_KEY = 1000;

/**
 * Parses a map in ordinary YAML with `js-yaml`, which is ten times as fast as `yaml`. It has no rules and no messages of its own.
 * @returns what parseLibraryYaml returns; undefined if that must decide, as for errors, anchors, tags and unusual keys
 */
export function parseFastYaml(
  text: string,
  limits: DocumentLimits,
): { value: unknown; offset: number }[] | undefined {
  if (text.length > limits.document || DISPUTED.some((one) => one.test(text))) return undefined;
  const events = eventsOf(text, limits.depth);
  const root = events[1];
  if (root?.type !== EVENT_ID.MAPPING) return undefined;
  const reader = new EventReader(text, events, limits.depth);
  const value = reader.read(0, false);
  return value === undefined || !reader.isAtEnd ? undefined : [{ value, offset: root.start }];
}

/** None if the library rejects the text. */
function eventsOf(text: string, maxDepth: number): Event[] {
  try {
    return parseEvents(text, { maxDepth });
  } catch (error) {
    if (error instanceof YAMLException) return [];
    throw error;
  }
}

/** Converts the events of a document to JSON values. Each method returns undefined for what is not ordinary. */
class EventReader {
  readonly #text: string;
  readonly #events: readonly Event[];
  readonly #maxDepth: number;
  /** After the start of the document. */
  #next = 1;

  constructor(text: string, events: readonly Event[], maxDepth: number) {
    this.#text = text;
    this.#events = events;
    this.#maxDepth = maxDepth;
  }

  /** Whether only the end of the document is left. */
  get isAtEnd(): boolean {
    return this.#next === this.#events.length - 1;
  }

  read(depth: number, isInBrackets: boolean): unknown {
    const event = this.#events[this.#next++];
    if (event === undefined || !('tagStart' in event) || event.tagStart >= 0 || event.anchorStart >= 0)
      return undefined;
    if (event.type === EVENT_ID.SCALAR) return this.#scalar(event, isInBrackets);
    if (depth >= this.#maxDepth) return undefined;
    const isFlow = event.style === COLLECTION_STYLE.FLOW;
    return event.type === EVENT_ID.MAPPING ? this.#map(depth + 1, isFlow) : this.#list(depth + 1, isFlow);
  }

  #map(depth: number, isFlow: boolean): Record<string, unknown> | undefined {
    const map: Record<string, unknown> = {};
    while (!this.#ends()) {
      const key = isFlow || this.#startsLine() ? this.read(depth, isFlow) : undefined;
      if (typeof key !== 'string' || key.length > MAX_KEY) return undefined;
      if (key === '<<' || key === FORBIDDEN_KEY || Object.hasOwn(map, key)) return undefined;
      const value = this.read(depth, isFlow);
      if (value === undefined) return undefined;
      map[key] = value;
    }
    return map;
  }

  #list(depth: number, isFlow: boolean): unknown[] | undefined {
    const list: unknown[] = [];
    while (!this.#ends()) {
      const item = isFlow || this.#startsLine() ? this.read(depth, isFlow) : undefined;
      if (item === undefined) return undefined;
      list.push(item);
    }
    return list;
  }

  #ends(): boolean {
    const ends = this.#events[this.#next]?.type === EVENT_ID.POP;
    if (ends) this.#next++;
    return ends;
  }

  #startsLine(): boolean {
    const event = this.#events[this.#next];
    if (event === undefined || !('style' in event)) return false;
    const start = event.type === EVENT_ID.SCALAR ? event.valueStart : event.start;
    // Text after `|` or `>` begins on the next line.
    const end = event.style >= SCALAR_STYLE.LITERAL_BLOCK ? start - 1 : start;
    if (end <= 0) return start === 0;
    return LINE_START.test(this.#text.slice(this.#text.lastIndexOf('\n', end - 1) + 1, end));
  }

  #scalar(event: ScalarEvent, isInBrackets: boolean): Scalar | undefined {
    const text = getScalarValue(this.#text, event);
    if (event.style !== SCALAR_STYLE.PLAIN) return text;
    // Kubernetes splits such text differently (lexer.ts).
    TIGHT_COLON.lastIndex = event.valueEnd;
    if (isInBrackets && (/^$|[:?]/.test(text) || TIGHT_COLON.test(this.#text))) return undefined;
    const value = resolvePlain(text);
    return typeof value === 'number' && !Number.isFinite(value) ? undefined : value;
  }
}
