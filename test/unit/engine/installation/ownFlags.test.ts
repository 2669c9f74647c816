import { expect, test } from 'vitest';
import { mergedFlags } from '../../../../engine/installation/ownFlags.ts';

const split = (text: string) => text.split(' ').filter((word) => word !== '');

test.each([
  ['a flag of the user stays', '--a=1', '--a=1 --b 2', '--a=1', '', '--a=1 --b 2'],
  ['a value of the user stays', '--a=1', '--a=2', '--a=1', '', '--a=2'],
  ['a flag that the user has removed stays away', '--a=1', '--b', '--a=1', '', '--b'],
  ['a changed setting replaces its flag', '--a=1', '--a=1 --b', '--a=2', '', '--b --a=2'],
  ['a setting that ends takes its flag along', '--a=1', '--a=1 --b', '', '', '--b'],
  ['given flags replace all of their name', '', '--p x --p=y --b', '', '--p=1 --p=2', '--b --p=1 --p=2'],
  [
    'a flag replaces its opposite',
    '',
    '',
    '--default-service-account=a',
    '--act-as-controller',
    '--act-as-controller',
  ],
  [
    'also the other way',
    '',
    '--act-as-controller',
    '',
    '--default-service-account=a',
    '--default-service-account=a',
  ],
  [
    'but its removal does not',
    '',
    '--default-service-account=a',
    '',
    '--act-as-controller-',
    '--default-service-account=a',
  ],
  ['a dash removes a flag', '--a=1', '--a=1 --b 2', '--a=1', '--b-', '--a=1'],
])('At an upgrade, %s', (_, ...texts) => {
  const [before = [], live = [], shipped = [], given = [], expected] = texts.map(split);
  expect(mergedFlags({ before, live, shipped, given })).toEqual(expected);
});
