/** Shorter values are not redacted, because they would also match normal words. */
export const SHORTEST = 4;
/** So much of a value is recognized on its own. */
export const FRAGMENT = 8;

/** How a text is written within quotes: in JSON, in the JSON of Go, by its `%q`, and in the single quotes of YAML. */
const QUOTINGS: readonly ((text: string) => string)[] = [
  json,
  (text) => json(text).replaceAll(/[<>&]/g, (sign) => `\\u00${sign.charCodeAt(0).toString(16)}`),
  (text) => json(text).replaceAll(/\\u00([01][\da-f])/g, '\\x$1'),
  (text) => text.replaceAll("'", "''"),
];
/** What some way of quoting, escaping or folding changes. */
const SPECIAL = /[\p{Cc}"'\\<>&]/u;

function json(text: string): string {
  return JSON.stringify(text).slice(1, -1);
}

/** What is left of a value however often it is quoted or indented. The keys of JSON, such as `"password":`, are no secret. */
export function piecesOf(value: string): string[] {
  return value
    .replaceAll(/"[^"\\\n]*": ?/g, '"')
    .split(SPECIAL)
    .map((piece) => piece.trim());
}

/** The forms in which a value may appear in a message or an object. */
export function formsOf(value: string): string[] {
  const plain = [value, value.trim(), value.replaceAll(/[\s\p{Cc}]+/gu, ' ').trim()];
  if (SPECIAL.test(value)) {
    const quoted = (texts: readonly string[]): string[] =>
      texts.flatMap((text) => QUOTINGS.map((quoting) => quoting(text)));
    const once = [...new Set(quoted([value]))];
    const lines = value.split('\n').map((line) => line.trim());
    for (const text of [...once, ...quoted(once), ...lines, ...lines.map(json)]) plain.push(text);
    for (const piece of piecesOf(value)) if (piece.length >= FRAGMENT) plain.push(piece);
  }
  // Templates change the case of a password, but not of a file.
  if (value.length >= FRAGMENT && !value.trim().includes('\n'))
    plain.push(value.trim().toUpperCase(), value.trim().toLowerCase());
  const escaped = encodeURIComponent(value.toWellFormed());
  // Go, and so helm's `urlquery`, escapes more signs than JavaScript. Python leaves the slash.
  const strict = escaped.replaceAll(
    /[!'()*]/g,
    (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`,
  );
  const inUrls = [value.replaceAll(' ', '+'), escaped, strict, strict.replaceAll('%2F', '/')].flatMap(
    (text) => [text, text.replaceAll('%20', '+')],
  );
  const all = [...plain, ...inUrls, ...inBase64(value)];
  return [...new Set(all)].filter((text) => text.length >= SHORTEST);
}

/** Alone, and within a longer text, where it can start at three positions of a group. */
function inBase64(value: string): string[] {
  const bytes = Buffer.from(value);
  const within = [0, 1, 2].map((skipped) => {
    const rest = bytes.subarray(skipped);
    return rest.subarray(0, rest.length - (rest.length % 3)).toString('base64');
  });
  return [bytes.toString('base64'), ...within.filter((text) => text.length >= FRAGMENT)];
}

const RUN = new RegExp(`[A-Za-z\\d]{${FRAGMENT},}`, 'g');

/** The runs of letters and digits in a text that are long enough to have a fragment. */
export function runsIn(text: string): IterableIterator<RegExpExecArray> {
  return text.matchAll(RUN);
}

/** Each part of a run that has the length of a fragment. */
export function fragmentsOf(run: string): string[] {
  return Array.from({ length: run.length - FRAGMENT + 1 }, (_, at) => run.slice(at, at + FRAGMENT));
}

/** Whether a fragment is from a generated password or token, and not from words such as `production`, `ConfigMap` or `v1alpha1`. */
export function looksGenerated(fragment: string): boolean {
  if (/alpha\d|beta\d|\d(?:alpha|beta)/.test(fragment)) return false;
  return /\d/.test(fragment) || (/[a-z]/.test(fragment) && /(?:[A-Z][a-z]*){3}/.test(fragment));
}
