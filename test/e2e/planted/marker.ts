import { randomFrom } from '../../support/random.ts';

const LOWER = 'abcdefghijklmnopqrstuvwxyz';
const MIXED = `${LOWER}${LOWER.toUpperCase()}0123456789`;
const WINDOW = 8;

/** A password that no output may show any part of. */
export class Marker {
  readonly text: string;
  readonly #parts: string[];

  constructor(seed: number) {
    const random = randomFrom(seed);
    const pick = (from: string | readonly string[]): string => from[Math.floor(random() * from.length)] ?? '';
    // Words without digits and capitals cannot be told from other text by their looks.
    const word = (letters = pick([LOWER, MIXED])): string =>
      Array.from({ length: 12 + Math.floor(random() * 30) }, () => pick(letters)).join('');
    const signs = ['"', '\\', "'", '\n', pick(['\r\n', '\n\n', '\t', ' <', '\\n', '&'])].sort(
      () => random() - 0.5,
    );
    this.text = `*${word(LOWER)}${signs.map((sign) => sign + word()).join('')}`;
    const bytes = Buffer.from(this.text);
    const encoded = [0, 1, 2].map((skipped) => bytes.subarray(skipped).toString('base64').slice(0, -4));
    this.#parts = [...windowsOf(this.text, WINDOW), ...encoded.flatMap((form) => windowsOf(form, 12))];
  }

  /** The text around a part of it; undefined if there is none. */
  foundIn(output: string): string | undefined {
    const at = this.#parts.map((part) => output.indexOf(part)).find((index) => index >= 0);
    return at === undefined ? undefined : output.slice(Math.max(0, at - 150), at + 100);
  }
}

function windowsOf(text: string, length: number): string[] {
  return Array.from({ length: text.length - length + 1 }, (_, at) => text.slice(at, at + length));
}
