// The difference between two versions of a Release.
import { describe } from '../../api/object.ts';
import { count } from '../../api/text.ts';
import type { HistoryDiff } from '../history/renders.ts';
import { diffLines } from './diffLines.ts';
import { headline, joinSections, type Page } from './page.ts';
import { printable, shortDigest, wrap, type Tone } from '../text/text.ts';
import type { Named, RenderedDiff } from '../history/stored.ts';

const TONES: Readonly<Record<RenderedDiff['action'], Tone>> = {
  added: 'good',
  removed: 'bad',
  changed: 'warn',
  unchanged: 'plain',
};

/** The page of `release history diff`: each object that differs, then a summary. */
export function historyDiffPage({ before, after, objects, notes }: HistoryDiff, page: Page): string[] {
  const names = { before: nameOf(before), after: nameOf(after) };
  const shown = objects.filter(({ action }) => action !== 'unchanged');
  return joinSections([
    ...shown.map((object) => [
      ...headline(page, describe(object.key), `: ${object.action}`, TONES[object.action]),
      ...diffLines(object, names, page),
    ]),
    notes.flatMap((note) => wrap(`note: ${printable(note)}`, page.width)),
    [closing(objects, names)],
  ]);
}

function closing(objects: readonly RenderedDiff[], { before, after }: Record<'before' | 'after', string>) {
  const counts = (['added', 'removed', 'changed'] as const).flatMap((action) => {
    const number = objects.filter((object) => object.action === action).length;
    return number === 0 ? [] : [`${number} ${action}`];
  });
  const same = objects.filter(({ action }) => action === 'unchanged').length;
  if (counts.length === 0) return `no difference between ${before} and ${after}: ${count(same, 'object')}`;
  return `${counts.join(', ')} from ${before} to ${after}; ${count(same, 'object')} unchanged`;
}

/** A name such as `history 3 (sha256:9f2b5c0de1a4)`. */
function nameOf({ renderRef, number }: Named): string {
  const digest = shortDigest(renderRef);
  return number === undefined ? digest : `history ${number} (${digest})`;
}
