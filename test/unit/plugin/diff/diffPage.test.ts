import { describe, expect, test } from 'vitest';
import type { ObjectKey } from '../../../../api/object.ts';
import { plain } from '../../../../plugin/cli/paint.ts';
import { diffData, diffPage } from '../../../../plugin/diff/page.ts';
import { type DiffReport, isUnverified, type ObjectDiff } from '../../../../client/diff/report.ts';

const KEY: ObjectKey = { group: '', kind: 'ConfigMap', namespace: 'apps', name: 'a' };

function object(changes: Partial<ObjectDiff>): ObjectDiff {
  return {
    key: KEY,
    wave: 0,
    action: 'unchanged',
    remarks: [],
    before: undefined,
    after: undefined,
    ...changes,
  };
}

function report(objects: ObjectDiff[], changes: Partial<DiffReport> = {}): DiffReport {
  const release = { namespace: 'apps', name: 'shop' };
  return { release, objects, notes: [], gaps: [], missing: [], ...changes };
}

const page = (of: DiffReport, width = Infinity): string[] =>
  diffPage(of, { now: new Date(0), width, paint: plain });

describe('The last line counts the objects', () => {
  const same = object({});
  test.each<[string, ObjectDiff[], string]>([
    ['nothing', [same, same], 'no difference: a sync would change none of 2 objects'],
    ['no object at all', [], 'no difference: a sync would change none of 0 objects'],
    [
      'one of each',
      [object({ action: 'create' }), object({ action: 'change' }), object({ action: 'recreate' }), same],
      '1 would be created, 1 would change, 1 would be deleted and created again; 1 object would not change',
    ],
    [
      'what goes',
      [object({ action: 'delete' }), object({ action: 'leave' }), same, same],
      '1 would be deleted, 1 would stay; 2 objects would not change',
    ],
    ['a refusal', [object({ action: 'refused' })], 'A sync applies nothing until every object is accepted.'],
    ['what may not be asked', [object({ action: 'unknown' })], '1 could not be checked'],
  ])('%s', (_, objects, line) => {
    expect(page(report(objects)).at(-1)).toBe(line);
  });

  test('and claims nothing about deletions if the inventory cannot be read', () => {
    expect(page(report([], { gaps: ['it cannot be read'] })).join('\n')).not.toContain('no difference');
  });
});

test('Each object has a heading, its remarks and its changes', () => {
  const changed = object({
    action: 'change',
    wave: 3,
    remarks: ['adopted'],
    before: { a: 1 },
    after: { a: 2 },
  });
  expect(page(report([changed]))).toEqual([
    'ConfigMap a in apps (wave 3): would change',
    '  adopted',
    '--- live',
    '+++ after a sync',
    '@@ -1,1 +1,1 @@',
    '-a: 1',
    '+a: 2',
    '',
    '1 would change',
  ]);
});

test('Objects that would not change are shown only if there is a remark about them', () => {
  const lines = page(report([object({ remarks: ['left (Once)'] }), object({})]));
  expect(lines.slice(0, 2)).toEqual(['ConfigMap a in apps (wave 0): would not change', '  left (Once)']);
  expect(lines.join('\n').match(/ConfigMap/g)).toHaveLength(1);
});

test('The page contains no control characters, and no heading is wider than the terminal', () => {
  const hostile = 'x\u001b[2J\u202e';
  const objects = [
    object({
      action: 'refused',
      key: { ...KEY, name: hostile },
      remarks: [`${hostile} ${'word '.repeat(40)}`],
    }),
    object({ action: 'change', before: { [hostile]: hostile }, after: {} }),
  ];
  const lines = page(report(objects, { notes: [hostile] }), 80);
  expect(lines.join('')).not.toMatch(/[\u001b\u202e]/);
  expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(80);
});

test('The data contains each changed field, but no objects that would not change', () => {
  const data = diffData(
    report([object({}), object({ action: 'change', before: { a: 1 }, after: { a: 2 } })]),
  );
  expect(data).toEqual({
    release: { namespace: 'apps', name: 'shop' },
    differs: true,
    items: [{ object: KEY, wave: 0, action: 'change', changes: [{ path: '/a', before: 1, after: 2 }] }],
    unchanged: 1,
    notes: [],
  });
});

test.each<[ObjectDiff['action'], boolean]>([
  ['change', false],
  ['leave', false],
  ['refused', true],
  ['unknown', true],
])('of %s, in doubt is %s', (action, doubt) => {
  expect(isUnverified(report([object({ action })]))).toBe(doubt);
});
