import { describe, expect, it } from 'vitest';
import { plain } from '../../../../plugin/cli/paint.ts';
import type { Paint } from '../../../../client/lines/text.ts';
import { headline } from '../../../../client/lines/page.ts';
import { NOW } from '../release.ts';

const marked: Paint = (text, tone) => `<${tone}>${text}</>`;
const page = (width: number, paint: Paint = plain) => ({ now: NOW, width, paint });

describe('headline', () => {
  it('shows the subject in bold and the text in its color on every line', () => {
    expect(headline(page(30, marked), 'Release a in b', ': not ready, for a long time', 'bad')).toEqual([
      '<strong>Release a in b</><bad>: not ready,</>',
      '  <bad>for a long time</>',
    ]);
  });

  it('is not wrapped without a terminal, and not colored without a tone', () => {
    expect(headline(page(Infinity, marked), 'Release a in b', ' waits')).toEqual([
      '<strong>Release a in b</> waits',
    ]);
  });

  it('splits a name that is longer than the line', () => {
    expect(headline(page(30), `Release ${'x'.repeat(60)}`, ': ready')).toEqual([
      'Release',
      `  ${'x'.repeat(27)}`,
      `  ${'x'.repeat(27)}`,
      `  ${'x'.repeat(6)}: ready`,
    ]);
  });

  it('replaces control characters', () => {
    expect(headline(page(80), 'Release a', ': \u001b[2J')).toEqual(['Release a: \ufffd[2J']);
  });
});
