import { isMap, isRawNumber } from '../objects/value.ts';

/**
 * What has become of a field that the Release has no field for:
 * - `same`: Convoy behaves like that anyway
 * - `note`: the Release works as before, in a way that the user should know
 * - `differs`: the Release works, but not quite as before
 * - `unchecked`: the Release could not be rendered here, so it may be wrong
 * - `edit`: the Release is wrong or missing until somebody edits it
 */
export type Fate = 'same' | 'note' | 'differs' | 'unchecked' | 'edit';

export interface Finding {
  field: string;
  fate: Fate;
  why: string;
}

interface FieldRecord {
  read: Set<string>;
  /** The maps and lists that are known, although not all in them may be. */
  opened: Set<string>;
  findings: Finding[];
}

/** Names, paths and patterns are combined with each other, so their size and number have limits. */
const MAX_TEXT = 2048;
const MAX_ITEMS = 10_000;
/** Fields with a document, an expression or a value of the user, which may have any length. */
const FREE_TEXT: ReadonlySet<string> = new Set([
  'values',
  'values.yaml',
  'value',
  'patch',
  'ignore',
  'current',
  'failed',
  'inProgress',
]);
/** Known maps that are read only together with other settings. Otherwise, what is empty in them says nothing. */
const SOMETIMES_READ =
  /\.(?:source|helm|kustomize|managedNamespaceMetadata|template|chart\.(?:metadata|spec\.(?:sourceRef|verify)))$/;
const MAX_PATH = 300;
const UNKNOWN = 'Convoy has no such setting: check that the Release can do without it';

/** A map in an object of another tool. It records which fields are read, so that none is dropped without a word. */
export class Fields {
  readonly path: string;
  readonly #map: Record<string, unknown>;
  readonly #record: FieldRecord;

  /** @param findings receives those of this map and all below it */
  static of(value: unknown, path: string, findings: Finding[]): Fields {
    return new Fields(value, path, { read: new Set(), opened: new Set(), findings });
  }

  private constructor(value: unknown, path: string, record: FieldRecord) {
    this.#map = isMap(value) ? value : {};
    this.path = path;
    this.#record = record;
    record.opened.add(path);
  }

  has(name: string): boolean {
    return (this.#map[name] ?? undefined) !== undefined;
  }

  at(name: string): Fields {
    return new Fields(this.#map[name], `${this.path}.${name}`, this.#record);
  }

  list(name: string): Fields[] {
    this.#record.opened.add(`${this.path}.${name}`);
    return this.#items(name).map(
      (item, index) => new Fields(item, `${this.path}.${name}[${index}]`, this.#record),
    );
  }

  /** The field, which does not count as read. */
  peek(name: string): unknown {
    return this.#map[name];
  }

  /** The field with everything below it, as it is. */
  take(name: string): unknown {
    this.#record.read.add(`${this.path}.${name}`);
    return this.#map[name] ?? undefined;
  }

  /** Leaves the whole map to somebody else. */
  skip(): void {
    this.#record.read.add(this.path);
  }

  /** Undefined if it is empty. */
  text(name: string): string | undefined {
    const text = scalarText(this.#map[name]);
    if (text !== undefined) this.take(name);
    return text === undefined || text === '' || !this.#fits(name, text) ? undefined : text;
  }

  texts(name: string): string[] {
    this.take(name);
    const items = this.#items(name).filter((item) => item !== null);
    const texts = items.flatMap((item) => scalarText(item) ?? []);
    if (texts.length < items.length) this.report('edit', name, 'it must be a list of strings');
    return texts.filter((text) => this.#fits(name, text));
  }

  /** A map of texts; undefined if it is empty. */
  textMap(name: string): Record<string, string> | undefined {
    const map = this.take(name);
    if (map !== undefined && !isMap(map)) this.report('edit', name, 'it must be a map');
    const entries = Object.entries(isMap(map) ? map : {}).map(([key, value]) => {
      const text = scalarText(value ?? '');
      if (text === undefined) this.report('edit', `${name}.${key}`, 'it must be a string');
      return [key, text ?? ''] as const;
    });
    return entries.length === 0 ? undefined : Object.fromEntries(entries);
  }

  flag(name: string): boolean | undefined {
    return typeof this.#map[name] === 'boolean' ? (this.take(name) as boolean) : undefined;
  }

  /** Reports the fields that are set. */
  note(fate: Fate, names: string | readonly string[], why: string): void {
    for (const name of [names].flat()) {
      const value = this.take(name);
      if (value !== undefined) this.report(value === false ? 'same' : fate, name, why);
    }
  }

  report(fate: Fate, name: string, why: string): void {
    this.#record.findings.push({ field: name === '' ? this.path : `${this.path}.${name}`, fate, why });
  }

  /** Reports the fields below this map that nothing has read. */
  reportRest(): void {
    const visit = (value: unknown, path: string, isInUnused = false): void => {
      if (value === null || this.#record.read.has(path)) return;
      const isOpened = this.#record.opened.has(path);
      const isUnused = isInUnused || (!isOpened && SOMETIMES_READ.test(path));
      if (path.length > this.path.length + MAX_PATH)
        this.#record.findings.push({ field: `${path.slice(0, MAX_PATH)}…`, fate: 'edit', why: UNKNOWN });
      // An empty map may switch something on.
      else if (isEmpty(value) && !isOpened && !isUnused)
        this.#record.findings.push({ field: path, fate: 'edit', why: UNKNOWN });
      else if (Array.isArray(value))
        value.forEach((item, index) => visit(item, `${path}[${index}]`, isUnused));
      else if (isMap(value))
        for (const [name, field] of Object.entries(value)) visit(field, `${path}.${name}`, isUnused);
      else this.#record.findings.push({ field: path, fate: 'edit', why: UNKNOWN });
    };
    visit(this.#map, this.path);
  }

  #items(name: string): unknown[] {
    const items = this.#map[name] ?? [];
    if (Array.isArray(items) && items.length <= MAX_ITEMS) return items;
    this.note(
      'edit',
      name,
      Array.isArray(items) ? `it has more than ${MAX_ITEMS} items` : 'it must be a list',
    );
    return [];
  }

  #fits(name: string, text: string): boolean {
    if (text.length <= MAX_TEXT || FREE_TEXT.has(name)) return true;
    this.report('edit', name, `it is longer than ${MAX_TEXT} characters`);
    return false;
  }
}

function isEmpty(value: unknown): boolean {
  return (Array.isArray(value) || isMap(value)) && Object.keys(value).length === 0;
}

function scalarText(value: unknown): string | undefined {
  if (isRawNumber(value)) return value.rawJSON;
  return ['string', 'number', 'boolean'].includes(typeof value) ? String(value) : undefined;
}
