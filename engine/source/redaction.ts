import { unescaped } from './escapes.ts';
import { formsOf, FRAGMENT, fragmentsOf, looksGenerated, runsIn, SHORTEST } from './secretForms.ts';
import { withoutUrlSecrets } from './urlSecrets.ts';
import { containedIn, TextIndex } from './textIndex.ts';

const SHOWN_AS = '(a value from a Secret)';
/** Fragments take much memory. A value beyond these is still found in each of its forms. */
const MAX_FRAGMENTS = 50_000;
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
  #forward = new TextIndex([]);
  /** Of the reversed forms. Only a text that is cut at its start needs it. */
  #backward: TextIndex | undefined;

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
    const spans = this.#spansIn(message).filter(isHidden);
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

  isIn(text: string): boolean {
    return this.#spansIn(text).length > 0;
  }

  #spansIn(text: string): Span[] {
    if (this.#waiting.length > 0) this.#index();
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
    const spans = spansUpToCuts(this.#forward, text, /…|\.\.\./);
    if (text.includes('…')) {
      this.#backward ??= new TextIndex(this.#forms.values().map(reversed));
      for (const [start, end] of spansUpToCuts(this.#backward, `${reversed(text)}\0`, /…/))
        spans.push([text.length - end, text.length - start]);
    }
    for (const { 0: run, index } of this.#fragments.size === 0 ? [] : runsIn(text))
      if (fragmentsOf(run).some((fragment) => this.#fragments.has(fragment.toLowerCase())))
        spans.push([index, index + run.length]);
    return spans;
  }

  #index(): void {
    // Short values first: long ones are files, and may use up the room for fragments.
    for (const value of this.#waiting.sort((a, b) => a.length - b.length)) {
      for (const form of formsOf(value)) this.#forms.add(form);
      const room = MAX_FRAGMENTS - this.#fragments.size;
      for (const fragment of generatedFragments(value.slice(0, Math.max(room, 0))))
        this.#fragments.add(fragment);
    }
    this.#waiting = [];
    this.#forward = new TextIndex(this.#forms);
    this.#backward = undefined;
  }
}

/** Where the text has a whole form, or the beginning of one up to a cut. */
function spansUpToCuts(forms: TextIndex, text: string, mark: RegExp): Span[] {
  return forms.matchesIn(text, FRAGMENT).flatMap(({ start, end, whole }): Span[] => {
    if (whole !== undefined || (end === text.length && end >= MAY_BE_CUT)) return [[start, end]];
    // The form itself may go on with the first dots of the mark.
    const from = Math.max(start + FRAGMENT, end - 3);
    const cut = text.slice(from, end + 3).search(mark);
    return cut >= 0 && from + cut <= end ? [[start, from + cut]] : [];
  });
}

function reversed(text: string): string {
  return text.split('').reverse().join('');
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
  const searched = [...new Set(values)].map((value) => ({
    value,
    forms:
      value.length < SHORTEST
        ? [JSON.stringify(value)]
        : formsOf(value).map((form) => JSON.stringify(form).slice(1, -1)),
    fragments: generatedFragments(value.slice(0, SEARCHED)),
  }));
  const forms = containedIn(
    json,
    searched.flatMap((one) => one.forms),
  );
  const fragments = containedIn(
    json.toLowerCase(),
    searched.flatMap((one) => one.fragments),
  );
  return searched.flatMap((one) =>
    one.value !== '' &&
    (one.forms.some((form) => forms.has(form)) || one.fragments.some((part) => fragments.has(part)))
      ? one.value
      : [],
  );
}

/** Only the fragments of the beginning are used, since a file has very many. */
const SEARCHED = 64;
