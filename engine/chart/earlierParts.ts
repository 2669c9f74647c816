// Finds the random parts of a text in an earlier version of it, whose other words may differ.
import { base64 } from './output.ts';
import { joined, PEM, randomParts, type RandomText } from './randomText.ts';

/** `null`: the earlier text has no such part. `undefined`: it cannot be told which one it is. */
export type EarlierPart = string | null | undefined;

const WORD = /[A-Za-z0-9]/;
const MAX_CONTEXT = 200;

/** What an earlier text has in the places of the random parts, which are found by the text before them and the sign after them. */
export function partsIn(earlier: string, text: RandomText): EarlierPart[] {
  const own = joined(text);
  let position = 0;
  /** Where the part before has ended in the earlier text. */
  let end: number | null | undefined = 0;
  return text.random.map((made, index) => {
    const [before = '', after = ''] = text.fixed.slice(index);
    const at = position + before.length;
    position = at + made.length;
    const place = WORD.test(before)
      ? placeOf({ own, earlier }, { at, before, made })
      : behind(earlier, end, before);
    end = typeof place === 'number' ? endOf(earlier, place, { made, after }) : place;
    return typeof place === 'number' && typeof end === 'number'
      ? earlier.slice(place, end)
      : (end as null | undefined);
  });
}

/** A sign alone marks the place only directly after the part before it. */
function behind(earlier: string, end: number | null | undefined, signs: string): number | null | undefined {
  if (typeof end !== 'number') return end;
  return earlier.startsWith(signs, end) ? end + signs.length : undefined;
}

type Texts = Record<'own' | 'earlier', string>;

/** Tries the beginning of its line, and then its last word. In a single line, such as a URL, the sign before it is enough. */
function placeOf(
  texts: Texts,
  { at, before, made }: { at: number; before: string; made: string },
): number | null | undefined {
  const tail = before.slice(-MAX_CONTEXT);
  const line = /\n?[^\n]*$/.exec(tail)?.[0] ?? '';
  const word = /[\w.-]*[^A-Za-z0-9]*$/.exec(tail)?.[0] ?? '';
  for (const mark of [line, word].filter((one) => WORD.test(one))) {
    const place = placeBy(texts, at, mark);
    if (place !== null) return place;
  }
  if (texts.own.trimEnd().includes('\n') || WORD.test(tail.slice(-1))) return null;
  const place = placeBy(texts, at, tail.slice(-1));
  const next = texts.own.charAt(at + made.length);
  return typeof place !== 'number' || texts.earlier.charAt(place + made.length) === next ? place : undefined;
}

/** Pairs the places of a mark in both texts: first those with the same two lines before them, and then the others by their order. */
function placeBy({ own, earlier }: Texts, at: number, mark: string): number | null | undefined {
  const [ours, theirs] = [placesIn(own, mark), placesIn(earlier, mark)];
  const context = ours.get(at);
  const known = new Set(theirs.values());
  const other = known.has(context ?? '')
    ? undefined
    : new Set([...ours.values()].filter((one) => known.has(one)));
  const [left = [], right = []] = [ours, theirs].map((places) =>
    [...places].flatMap(([place, one]) =>
      (other === undefined ? one === context : !other.has(one)) ? place : [],
    ),
  );
  if (right.length === 0) return null;
  return left.length === right.length ? right[left.indexOf(at)] : undefined;
}

/** The text before each place at which the mark ends. A mark that begins with a word is not the end of a longer one. */
function placesIn(text: string, mark: string): Map<number, string> {
  const places = new Map<number, string>();
  for (let at = text.indexOf(mark); at >= 0; at = text.indexOf(mark, at + 1)) {
    if (/^\w\w/.test(text.charAt(at - 1) + mark)) continue;
    const end = at + mark.length;
    places.set(
      end,
      text
        .slice(Math.max(0, end - MAX_CONTEXT), end)
        .split('\n')
        .slice(-2)
        .join('\n'),
    );
  }
  return places;
}

/** The value may have the sign that follows it, but mostly has the same length. It ends with its line, unless it is a block of PEM. */
function endOf(
  earlier: string,
  at: number,
  { made, after }: { made: string; after: string },
): number | null | undefined {
  const rest = earlier.slice(at);
  const block = new RegExp(`^${PEM.source}`).exec(rest)?.[0];
  if (block !== undefined) return at + block.length;
  const [line = ''] = made.includes('\n') ? [rest] : rest.split('\n', 1);
  const [ending = ''] = after.split('\n', 1);
  if (line === '') return null;
  if (ending === '') return at + line.length;
  const sign = ending.charAt(0);
  const length = [
    line.charAt(made.length) === sign ? made.length : -1,
    WORD.test(ending) && line.endsWith(ending) ? line.length - ending.length : -1,
    line.indexOf(sign, 1),
  ].find((one) => one > 0);
  return length === undefined ? undefined : at + length;
}

/** The text that a value has in base64; undefined for any other value. */
export function decoded(value: string): string | undefined {
  const text = Buffer.from(value, 'base64').toString('latin1');
  return base64(text) === value && /^[ -~\s]+$/.test(text) ? text : undefined;
}

/** An earlier value in the place of a random one. In base64, such as a header with a user and a password, only its random parts stay. */
export function keptValue(own: string, twin: string, earlier: string): string | undefined {
  const [first, second, old] = [own, twin, earlier].map(decoded);
  if (first === undefined || second === undefined || old === undefined) return earlier;
  const text = randomParts(first, second);
  if (text === undefined) return undefined;
  if (!WORD.test(text.fixed.join(''))) return earlier;
  const parts = partsIn(old, text);
  return parts.includes(undefined) ? undefined : base64(joined(text, parts));
}
