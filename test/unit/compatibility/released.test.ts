import { expect, test } from 'vitest';
import { CLIENT_VERSION } from '../../../client/base/version.ts';
import { isHigher } from '../../../engine/source/semver.ts';
import { incompatibilities } from '../../compatibility/crdFields.ts';
import { LAST_FORMAT, LAST_VERSION, recordedLines } from '../../compatibility/formats.ts';
import { interfaceOf } from '../../compatibility/interface.ts';
import { ROOT } from '../../support/pages.ts';

test('Each command, flag, annotation, reason and metric of the last release still exists', async () => {
  const current = new Set(await interfaceOf(ROOT));
  const released = recordedLines(LAST_FORMAT, 'interface.txt');
  expect(released.length).toBeGreaterThan(300);
  expect(released.filter((line) => !current.has(line))).toEqual([]);
});

test('The version is higher than that of the last release, since an upgrade would otherwise keep its image', () => {
  expect(isHigher(CLIENT_VERSION, LAST_VERSION)).toBe(true);
});

const RELEASED = [
  'A.spec object',
  'A.spec.size optional',
  'A.spec.size integer',
  'A.spec.mode required',
  'A.spec.mode = "On"',
];
const changed = (from: string, ...to: string[]) => RELEASED.flatMap((line) => (line === from ? to : [line]));

test.each([
  ['a field is removed', changed('A.spec.size integer')],
  ['a field has another type', changed('A.spec.size integer', 'A.spec.size boolean')],
  ['a value is removed', changed('A.spec.mode = "On"')],
  ['a field becomes required', changed('A.spec.size optional', 'A.spec.size required')],
  ['a new field is required', [...RELEASED, 'A.spec.color required']],
])('The check of the CRDs fails if %s', (_, current) => {
  expect(incompatibilities(RELEASED, current)).toHaveLength(1);
});

test.each([
  ['a field becomes optional', changed('A.spec.mode required', 'A.spec.mode optional')],
  [
    'a new optional field has a required one',
    [...RELEASED, 'A.spec.b optional', 'A.spec.b object', 'A.spec.b.c required'],
  ],
])('The check of the CRDs passes if %s', (_, current) => {
  expect(incompatibilities(RELEASED, current)).toEqual([]);
});
