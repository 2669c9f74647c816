// Finds any number of texts in one pass over another one.

/** Texts with a common beginning. A branch is split when a search first reaches it, so texts that never occur cost little. */
interface Branch {
  texts: string[];
  split?: Split;
}

interface Split {
  /** What all its texts begin with. */
  shared: string;
  /** Whether that is one of the texts. */
  isWhole: boolean;
  /** By the code of the next sign. */
  next: Map<number, Branch>;
}

export interface Match {
  start: number;
  end: number;
  /** The text that stands there; undefined if only the beginning of one does. */
  whole: string | undefined;
}

/** A longer text is not searched again within its own match, since that costs its length for each sign of `aaaa…`. */
const LONG = 64;

export class TextIndex {
  readonly #root: Branch;

  constructor(texts: Iterable<string>) {
    this.#root = { texts: [...texts] };
  }

  /** Where a text has one of them, and at each place the longest beginning of one, if that has at least `shortest` signs. */
  matchesIn(text: string, shortest = Infinity): Match[] {
    const matches: Match[] = [];
    const foundUntil = new Map<Split, number>();
    if (this.#root.texts.length === 0) return matches;
    for (let start = 0; start < text.length; start++) {
      let length = 0;
      for (let branch: Branch | undefined = this.#root; branch !== undefined;) {
        const split: Split = (branch.split ??= splitOf(branch.texts, length));
        const { shared, isWhole, next } = split;
        if (shared.length > LONG && start < (foundUntil.get(split) ?? 0) - LONG) break;
        while (length < shared.length && text.charCodeAt(start + length) === shared.charCodeAt(length))
          length++;
        if (length < shared.length) break;
        if (isWhole) matches.push({ start, end: start + length, whole: shared });
        if (isWhole && length > LONG) foundUntil.set(split, start + length);
        branch = next.get(text.charCodeAt(start + length));
      }
      if (length >= shortest) matches.push({ start, end: start + length, whole: undefined });
    }
    return matches;
  }
}

/** Those of the texts that another one contains. */
export function containedIn(text: string, texts: Iterable<string>): Set<string | undefined> {
  return new Set(new TextIndex(texts).matchesIn(text).map(({ whole }) => whole));
}

/** @param known so many signs are the same in all texts */
function splitOf(texts: readonly string[], known: number): Split {
  const [first = ''] = texts;
  let length = first.length;
  for (const text of texts.slice(1)) {
    let same = known;
    while (same < length && text.charCodeAt(same) === first.charCodeAt(same)) same++;
    length = same;
  }
  const longer = texts.filter((text) => text.length > length);
  const groups = Map.groupBy(longer, (text) => text.charCodeAt(length));
  const next = new Map(Array.from(groups, ([sign, own]) => [sign, { texts: own }]));
  return { shared: first.slice(0, length), isWhole: longer.length < texts.length, next };
}
