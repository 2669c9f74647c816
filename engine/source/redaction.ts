/** Shorter values are not redacted, because they would also match normal words. */
const SHORTEST = 4;
const SHOWN_AS = '(a value from a Secret)';
/** Looking for more texts in each message would take too long. */
const MAX_TEXTS = 2_000;
const ALL_HIDDEN = '(not shown: the Secrets of the Release have too many lines to look for their values)';

/** Returns the forms in which a value may appear in a message. */
function formsOf(value: string): string[] {
  const json = JSON.stringify(value).slice(1, -1);
  const forms = [
    value,
    value.trim(),
    ...value.split('\n'),
    json,
    // As Go writes JSON, and as YAML is written in single quotes.
    json.replaceAll(/[<>&]/g, (sign) => `\\u00${sign.charCodeAt(0).toString(16)}`),
    value.replaceAll("'", "''"),
    Buffer.from(value).toString('base64'),
  ];
  return forms.filter((text) => text.length >= SHORTEST);
}

/** Whether a text contains the value or one of its lines. */
export function isTold(value: string, text: string): boolean {
  return formsOf(value).some((form) => text.includes(form));
}

/** Removes the values of Secrets from messages, because the API server, for example, quotes what it rejects. */
export class Redaction {
  #texts: string[] = [];
  #hidesAll = false;

  /** Adds values to redact. */
  hide(values: Iterable<string>): void {
    const long = new Set(this.#texts);
    for (const value of values) {
      for (const form of formsOf(value)) long.add(form);
      this.#hidesAll ||= long.size > MAX_TEXTS;
      if (this.#hidesAll) return;
    }
    // Longer values come first, because they may contain shorter ones.
    this.#texts = [...long].sort((a, b) => b.length - a.length);
  }

  apply(message: string): string {
    if (this.#hidesAll) return message === '' ? '' : ALL_HIDDEN;
    return this.#texts.reduce((redacted, text) => redacted.replaceAll(text, SHOWN_AS), message);
  }
}
