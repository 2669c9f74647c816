import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { annotationPatch } from '../../../../webhook/review/jsonPatch.ts';

it.each([
  ['unchanged annotations', { a: '1' }, { a: '1' }, []],
  ['no wanted annotations', undefined, {}, []],
  ['the removal of a missing annotation', undefined, { a: undefined }, []],
  [
    'an object without annotations',
    undefined,
    { a: '1', b: undefined },
    [{ op: 'add', path: '/metadata/annotations', value: { a: '1' } }],
  ],
  ['a new annotation', {}, { a: '1' }, [{ op: 'add', path: '/metadata/annotations/a', value: '1' }]],
  [
    'a changed value',
    { a: '1', b: '2' },
    { a: '3' },
    [{ op: 'add', path: '/metadata/annotations/a', value: '3' }],
  ],
  ['a removed annotation', { a: '1' }, { a: undefined }, [{ op: 'remove', path: '/metadata/annotations/a' }]],
  [
    'names with / and ~',
    {},
    { 'x.io/a~1b': '1' },
    [{ op: 'add', path: '/metadata/annotations/x.io~1a~01b', value: '1' }],
  ],
  [
    'a name that every JavaScript object has',
    {},
    { constructor: '1' },
    [{ op: 'add', path: '/metadata/annotations/constructor', value: '1' }],
  ],
])('annotationPatch handles %s', (_, present, wanted, patch) => {
  expect(annotationPatch(present, wanted)).toEqual(patch);
});

/** Applies a JSON Patch (RFC 6902) to annotations, independently of the tested code. */
function patched(present: Record<string, string> | undefined, patch: ReturnType<typeof annotationPatch>) {
  const annotations = new Map(Object.entries(present ?? {}));
  for (const operation of patch) {
    if (operation.path === '/metadata/annotations' && operation.op !== 'remove') {
      for (const [name, value] of Object.entries(operation.value as Record<string, string>))
        annotations.set(name, value);
      continue;
    }
    const name = operation.path
      .slice('/metadata/annotations/'.length)
      .replaceAll('~1', '/')
      .replaceAll('~0', '~');
    if (operation.op === 'remove') annotations.delete(name);
    else annotations.set(name, String(operation.value));
  }
  return Object.fromEntries(annotations);
}

it('annotationPatch sets the wanted annotations, keeps the others, and is idempotent', async () => {
  const name = fc.constantFrom('a', 'b', 'x.io/a', 'x~0/b', '~1');
  const value = fc.constantFrom('', '1', '2');
  const present = fc.option(fc.dictionary(name, value), { nil: undefined });
  await fc.assert(
    fc.property(present, fc.dictionary(name, fc.option(value, { nil: undefined })), (before, wanted) => {
      const after = patched(before, annotationPatch(before, wanted));
      const expected = Object.entries({ ...before, ...wanted }).filter(([, one]) => one !== undefined);
      expect(after).toEqual(Object.fromEntries(expected));
      expect(annotationPatch(after, wanted)).toEqual([]);
    }),
  );
});
