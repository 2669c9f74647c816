import { describe } from '../../api/object.ts';
import { count, firstLines } from '../../api/text.ts';
import { fieldChanges } from '../../client/compare/compare.ts';
import { diffLines } from '../../client/lines/diffLines.ts';
import { headline, joinSections, type Page } from '../../client/lines/page.ts';
import { printable, wrap, type Tone } from '../../client/text/text.ts';
import { type DiffAction, differs, type DiffReport, type ObjectDiff } from '../../client/diff/report.ts';

/** What `release diff -o json` prints. */
export function diffData(report: DiffReport): unknown {
  const { release, objects, hooks = [], notes, gaps } = report;
  const items = objects.filter(({ action }) => action !== 'unchanged');
  return {
    release,
    differs: differs(report),
    items: items.map(objectData),
    unchanged: objects.length - items.length,
    ...(hooks.length > 0 && { hooks }),
    notes: [...notes, ...gaps],
  };
}

function objectData({ key, wave, action, remarks, before, after }: ObjectDiff): unknown {
  return {
    object: key,
    wave,
    action,
    ...(remarks.length === 0 ? {} : { message: remarks.join('; ') }),
    changes: fieldChanges(before, after),
  };
}

interface ActionText {
  /** After the name of the object. */
  says: string;
  tone: Tone;
  /** In the last line, after the number of objects. */
  counted: string;
}

/** In the order of the last line. */
const ACTIONS: Readonly<Record<DiffAction, ActionText>> = {
  create: { says: 'would be created', tone: 'good', counted: 'would be created' },
  change: { says: 'would change', tone: 'warn', counted: 'would change' },
  recreate: {
    says: 'would be deleted and created again',
    tone: 'bad',
    counted: 'would be deleted and created again',
  },
  delete: {
    says: 'would be deleted: it is no longer in the source',
    tone: 'bad',
    counted: 'would be deleted',
  },
  leave: {
    says: 'would stay on the cluster, although it is no longer in the source',
    tone: 'warn',
    counted: 'would stay',
  },
  refused: { says: 'would be rejected', tone: 'bad', counted: 'would be rejected' },
  unknown: { says: 'could not be checked', tone: 'bad', counted: 'could not be checked' },
  unchanged: { says: 'would not change', tone: 'plain', counted: 'would not change' },
};

/** The page of `release diff`: each object that a sync would change, with its changes, and a summary at the end. */
export function diffPage(report: DiffReport, page: Page): string[] {
  const shown = report.objects.filter(({ action, remarks }) => action !== 'unchanged' || remarks.length > 0);
  return joinSections([
    ...shown.map((object) => objectSection(object, page)),
    report.notes.flatMap((note) => noteLines(note, page)),
    report.gaps.flatMap((gap) => noteLines(gap, page)),
    closing(report, page),
  ]);
}

function objectSection(object: ObjectDiff, page: Page): string[] {
  const { key, wave, action, remarks } = object;
  const { says, tone } = ACTIONS[action];
  const about = action === 'refused' || action === 'unknown' ? `${says}: ${remarks.join('; ')}` : says;
  return [
    ...headline(page, `${describe(key)} (wave ${wave})`, `: ${about}`, tone),
    ...(about === says ? remarks.flatMap((remark) => wrap(printable(remark), page.width, '  ')) : []),
    ...diffLines(object, { before: 'live', after: 'after a sync' }, page),
  ];
}

function noteLines(note: string, { width, paint }: Page): string[] {
  const [first = '', ...rest] = wrap(`note: ${printable(note)}`, width);
  return [first.replace('note:', paint('note:', 'warn')), ...rest.map((line) => `  ${line}`)];
}

/** The summary, such as `1 would be created, 2 would change; 4 objects would not change`. */
function closing({ objects, gaps, hooks = [] }: DiffReport, { paint }: Page): string[] {
  const same = objects.filter(({ action }) => action === 'unchanged').length;
  const counts = Object.entries(ACTIONS).flatMap(([action, { counted, tone }]) => {
    const number = objects.filter((object) => object.action === action).length;
    return number === 0 || action === 'unchanged' ? [] : [paint(`${number} ${counted}`, tone)];
  });
  if (hooks.length > 0)
    counts.push(
      paint(
        `${count(hooks.length, 'hook')} would run (${printable(firstLines(hooks, 3).join(', '))})`,
        'warn',
      ),
    );
  if (counts.length === 0 && gaps.length === 0)
    return [`${paint('no difference', 'good')}: a sync would change none of ${count(same, 'object')}`];
  const rest =
    same === 0 ? '' : `${counts.length === 0 ? '' : '; '}${count(same, 'object')} would not change`;
  const first = counts.join(', ') + rest;
  return objects.some(({ action }) => action === 'refused')
    ? [first, 'A sync applies nothing until every object is accepted.']
    : [first];
}
