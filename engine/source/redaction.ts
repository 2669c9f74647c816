import { unescaped } from './escapes.ts';
import { formsOf, FRAGMENT, fragmentsOf, looksGenerated, runsIn, SHORTEST } from './secretForms.ts';
import { withoutUrlSecrets } from './urlSecrets.ts';

const SHOWN_AS = '(a value from a Secret)';
/** Looking for more in each message would take too long. */
const MAX = { forms: 20_000, fragments: 50_000 };
const ALL_HIDDEN = '(not shown: the Secrets of the Release have too many lines to look for their values)';
/** A text of this length may have been cut without a mark. */
const MAY_BE_CUT = 100;

/** Such as an address in an address, in JSON. */
const LAYERS_OF_ESCAPES = 3;

type Span = readonly [start: number, end: number];

/**
 * Removes the values of Secrets from texts, because the API server, for example, quotes what it rejects. It finds a value in each of
 * its forms, what a cut has left of it, and any fragment of a generated one (docs/guides/diff.md, "Values of Secrets").
 */
export class Redaction {
  readonly #values = new Set<string>();
  /** Values that are not indexed yet: most reconciles have no message. */
  #waiting: string[] = [];
  readonly #forms = new Set<string>();
  readonly #fragments = new Set<string>();

  constructor(values: Iterable<string> = []) {
    this.hide(values);
  }

  /** Adds values to redact. */
  hide(values: Iterable<string>): void {
    for (const value of values) {
      if (!this.#values.has(value)) this.#waiting.push(value);
      this.#values.add(value);
    }
  }

  apply(message: string): string {
    return this.#without(message, () => true);
  }

  /** A log is free text, in which a short value such as `postgres` is also a part of other words. So that is hidden only as a whole word. */
  applyToLog(line: string): string {
    return this.#without(
      line,
      ([start, end]) =>
        end - start > FRAGMENT || !/[\p{L}\d]/u.test(`${line[start - 1] ?? ''}${line[end] ?? ''}`),
    );
  }

  #without(message: string, isHidden: (span: Span) => boolean): string {
    if (message === '') return message;
    const spans = this.#spansIn(message)?.filter(isHidden);
    if (spans === undefined) return ALL_HIDDEN;
    let [redacted, done] = ['', 0];
    for (const [start, end] of spans.sort((a, b) => a[0] - b[0])) {
      // A text can pass here twice, and a value can be a word of the replacement.
      if (message.slice(Math.max(0, end - SHOWN_AS.length), start + SHOWN_AS.length).includes(SHOWN_AS))
        continue;
      if (start > done || redacted === '') redacted += message.slice(done, start) + SHOWN_AS;
      done = Math.max(done, end);
    }
    return withoutUrlSecrets(redacted + message.slice(done));
  }

  /** Whether a text has one of the values, or may have one. */
  isIn(text: string): boolean {
    return this.#spansIn(text)?.length !== 0;
  }

  /** @returns undefined if there are too many values */
  #spansIn(text: string): Span[] | undefined {
    this.#index();
    if (this.#forms.size > MAX.forms) return undefined;
    return this.#forms.size === 0 ? [] : this.#spansBelow(text, LAYERS_OF_ESCAPES);
  }

  #spansBelow(text: string, layers: number): Span[] {
    const spans = this.#plainSpansIn(text);
    const inner = layers === 0 ? undefined : unescaped(text);
    if (inner === undefined) return spans;
    for (const [start, end] of this.#spansBelow(inner.text, layers - 1))
      spans.push([inner.origins[start] ?? 0, inner.origins[end] ?? text.length]);
    return spans;
  }

  #plainSpansIn(text: string): Span[] {
    const spans: Span[] = [];
    const hasCut = text.includes('…');
    for (const form of this.#forms) {
      addFromStart(spans, form, text);
      if (hasCut) addToEnd(spans, form, text);
    }
    for (const { 0: run, index } of this.#fragments.size === 0 ? [] : runsIn(text))
      if (fragmentsOf(run).some((fragment) => this.#fragments.has(fragment.toLowerCase())))
        spans.push([index, index + run.length]);
    return spans;
  }

  #index(): void {
    // Short values first: long ones are files, and may use up the room for fragments.
    for (const value of this.#waiting.sort((a, b) => a.length - b.length)) {
      if (this.#forms.size > MAX.forms) break;
      for (const form of formsOf(value)) this.#forms.add(form);
      const room = MAX.fragments - this.#fragments.size;
      for (const fragment of generatedFragments(value.slice(0, Math.max(room, 0))))
        this.#fragments.add(fragment);
    }
    this.#waiting = [];
  }
}

/** Adds where the text has the whole form, or its beginning up to a cut. */
function addFromStart(spans: Span[], form: string, text: string): void {
  const head = form.slice(0, FRAGMENT);
  for (let start = text.indexOf(head); start !== -1;) {
    let end = start + head.length;
    while (end < text.length && text[end] === form[end - start]) end++;
    const isCut =
      /^(?:…|\.\.\.)/.test(text.slice(end, end + 3)) || (end === text.length && end >= MAY_BE_CUT);
    const isFound = end - start === form.length || isCut;
    if (isFound) spans.push([start, end]);
    start = text.indexOf(head, isFound ? end : start + 1);
  }
}

/** Adds where the text has the end of the form after a cut. */
function addToEnd(spans: Span[], form: string, text: string): void {
  const tail = form.slice(-FRAGMENT);
  for (let at = text.indexOf(tail); at !== -1; at = text.indexOf(tail, at + tail.length)) {
    const end = at + tail.length;
    let start = at;
    while (start > 0 && text[start - 1] === form[form.length - (end - start) - 1]) start--;
    if (text[start - 1] === '…') spans.push([start, end]);
  }
}

/** In lower case, since templates change the case. */
function generatedFragments(value: string): string[] {
  return [...runsIn(value)]
    .flatMap(([run]) => fragmentsOf(run))
    .filter(looksGenerated)
    .map((fragment) => fragment.toLowerCase());
}

/** Those values of which a JSON text contains something. Only they are stored with it. */
export function valuesIn(json: string, values: readonly string[]): string[] {
  if (values.length === 0) return [];
  const lower = json.toLowerCase();
  const isIn = (value: string): boolean => {
    if (value.length < SHORTEST) return value !== '' && json.includes(JSON.stringify(value));
    const hasForm = formsOf(value).some((form) => json.includes(JSON.stringify(form).slice(1, -1)));
    return (
      hasForm || generatedFragments(value.slice(0, SEARCHED)).some((fragment) => lower.includes(fragment))
    );
  };
  return [...new Set(values)].filter(isIn);
}

/** Each fragment is a search through the whole text, so only those of the beginning are used. */
const SEARCHED = 64;
