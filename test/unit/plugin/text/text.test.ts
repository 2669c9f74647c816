import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { cut, pad, printable, printableLines, textWidth, wrap } from '../../../../client/text/text.ts';

describe('printable', () => {
  it.each([
    ['plain', 'plain'],
    ['two\nlines', 'two; lines'],
    ['two  \r\n  lines\n', 'two; lines'],
    ['both:\n\n  a\n  b', 'both: a; b'],
    ['a\tb', 'a b'],
    ['\u001b[31mred\u001b[0m', '\ufffd[31mred\ufffd[0m'],
    ['title\u0007', 'title\ufffd'],
    ['abc\u202edef', 'abc\ufffddef'],
    ['Zürich 日本', 'Zürich 日本'],
  ])('converts %j to %j', (text, expected) => {
    expect(printable(text)).toBe(expected);
  });

  it('has a variant that keeps separate lines', () => {
    expect(printableLines('a \r\n\tb\u001b\n')).toEqual(['a', '  b\ufffd', '']);
  });
});

describe('the width of text', () => {
  it.each([
    ['abc', 3],
    ['Zürich', 6],
    ['日本', 4],
    ['u\u0308', 1],
    ['🚢', 2],
    ['', 0],
  ])('of %j is %i columns', (text, width) => {
    expect(textWidth(text)).toBe(width);
  });

  it.each([
    ['abcdef', 6, 'abcdef'],
    ['abcdef', 4, 'abc…'],
    ['ab cdef', 4, 'ab…'],
    ['日本語', 4, '日…'],
    ['abc', 0, ''],
  ])('is limited by cut: %j in %i columns is %j', (text, width, expected) => {
    expect(cut(text, width)).toBe(expected);
  });

  it('is counted in columns, not in characters, by pad', () => {
    expect(pad('日', 4)).toBe('日  ');
    expect(pad('long', 2)).toBe('long');
  });
});

describe('wrap', () => {
  it('breaks lines between words and indents them', () => {
    expect(wrap('the quick brown fox jumps', 22, '  ')).toEqual(['  the quick brown fox', '  jumps']);
  });

  it('does not break lines without a terminal', () => {
    const text = 'word '.repeat(500).trim();
    expect(wrap(text, Infinity)).toEqual([text]);
  });

  it('keeps multiple spaces within a line', () => {
    expect(wrap('tried    sha256:abc', 80, '  ')).toEqual(['  tried    sha256:abc']);
  });

  it('never exceeds the width and never loses a character', async () => {
    const words = fc.array(fc.string({ unit: 'grapheme-ascii', maxLength: 120 }), { maxLength: 20 });
    await fc.assert(
      fc.property(words, fc.integer({ min: 30, max: 120 }), (parts, width) => {
        const text = parts.join(' ');
        const lines = wrap(text, width, '    ');
        expect(Math.max(...lines.map(textWidth))).toBeLessThanOrEqual(width);
        expect(lines.join('').replaceAll(' ', '')).toBe(text.replaceAll(' ', ''));
      }),
    );
  });
});
