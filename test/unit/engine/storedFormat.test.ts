import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import type { KubeObject } from '../../../api/object.ts';
import { storedFormatOf } from '../../../engine/migrate/crds.ts';
import { LAST_FORMAT } from '../../compatibility/formats.ts';
import { ROOT } from '../../support/pages.ts';

const WITHOUT_NUMBER = [1, 2, 3, 4, 5, 6, 7];
const current = parse(readFileSync(`${ROOT}/manifests/crds/releases.yaml`, 'utf8')) as KubeObject;

test.each(WITHOUT_NUMBER)('The CRD of format %i is known by its fields', (format) => {
  const text = readFileSync(`${ROOT}/test/compatibility/format-${format}/crds.txt`, 'utf8');
  const names = Array.from(text.matchAll(/^Release\/v1alpha1\.status\.(\w+)/gm), ([, name = '']) => name);
  const status = { properties: Object.fromEntries(names.map((name) => [name, {}])) };
  const spec = { versions: [{ schema: { openAPIV3Schema: { properties: { status } } } }] };
  expect(storedFormatOf([{ ...current, spec }])).toBe(format);
});

test('The CRD of this version has the format after the last released one', () => {
  expect(existsSync(`${ROOT}/test/compatibility/format-${LAST_FORMAT + 1}`)).toBe(false);
  expect([storedFormatOf([current]), storedFormatOf([])]).toEqual([LAST_FORMAT + 1, undefined]);
});
