import { expect, test } from 'vitest';
import { jsonIn, jsonObjectIn } from '../../../api/json.ts';

test.each([
  ['{"a":1}', { a: 1 }, { a: 1 }],
  ['[1]', [1], undefined],
  ['null', null, undefined],
  ['"text"', 'text', undefined],
  ['{"password":', undefined, undefined],
  ['', undefined, undefined],
])('The text %j is read without an error that could quote it', (text, value, object) => {
  expect([jsonIn(text), jsonObjectIn(text)]).toEqual([value, object]);
});
