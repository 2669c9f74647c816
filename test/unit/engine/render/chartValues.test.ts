import { expect, test } from 'vitest';
import { merged } from '../../../../engine/chart/helmRecord.ts';
import { maskedValues, scalarsIn } from '../../../../engine/render/chartValues.ts';

test('A values file can have what helm accepts: a repeated key, and one that YAML reads as a boolean', () => {
  const text = 'n: 4711\nname: old\nname: new\n';
  expect(scalarsIn(text, { kind: 'Secret', name: 'a' })).toEqual(['4711', 'new']);
  expect(JSON.parse(maskedValues(text))).toEqual({ false: 1122, name: 'xxx' });
  expect(merged([text])).toEqual({ false: 4711, name: 'new' });
});
