import { expect, test } from 'vitest';
import { PREFIX } from '../../../../api/annotations.ts';
import {
  type InvalidAnnotation,
  type ObjectAnnotations,
  readAnnotations,
} from '../../../../engine/plan/annotations.ts';
import { defaultStrategyOf } from '../../../../engine/plan/plan.ts';
import { sketch } from './support.ts';

const read = (annotations: Record<string, string>) => {
  const invalid: InvalidAnnotation[] = [];
  const values = readAnnotations(sketch({ kind: 'ConfigMap', annotations }), invalid);
  return { values, invalid };
};

const DEFAULTS: ObjectAnnotations = {
  restart: undefined,
  wave: 0,
  strategy: undefined,
  timeoutMs: 30_000,
  applyOrder: undefined,
  deleteOrder: 0,
  purgeOrder: undefined,
  hook: undefined,
  chartPhases: undefined,
  pruneDisabled: false,
  updatePolicy: 'Apply',
  adoptionPolicy: 'IfUnowned',
  healthIgnored: false,
};

test('An object without annotations has default settings', () => {
  expect(read({})).toEqual({ values: DEFAULTS, invalid: [] });
});

const VALID: readonly (readonly [annotation: string, value: string, read: Partial<ObjectAnnotations>])[] = [
  ['sync-wave', '5', { wave: 5 }],
  ['sync-wave', '-32768', { wave: -32768 }],
  ['sync-wave', '32767', { wave: 32767 }],
  ['sync-wave', '-0', { wave: 0 }],
  ['sync-strategy', 'waitForHealthyWithTimeout', { strategy: 'waitForHealthyWithTimeout' }],
  ['sync-timeout', '1m30s', { timeoutMs: 90_000 }],
  ['apply-order', '3', { wave: 3, applyOrder: 3 }],
  ['delete-order', '-2', { deleteOrder: -2 }],
  ['purge-order', '7', { purgeOrder: 7 }],
  ['hook', 'preSync', { hook: 'preSync' }],
  ['prune', 'disabled', { pruneDisabled: true }],
  ['update-policy', 'Recreate', { updatePolicy: 'Recreate' }],
  ['adoption-policy', 'Never', { adoptionPolicy: 'Never' }],
  ['health', 'ignore', { healthIgnored: true }],
];

test.each(VALID)('The annotation %s accepts the value %s', (annotation, value, expected) => {
  expect(read({ [annotation]: value })).toEqual({ values: { ...DEFAULTS, ...expected }, invalid: [] });
});

test.each([
  ['sync-wave', '32768'],
  ['sync-wave', '-32769'],
  ['sync-wave', '1.5'],
  ['sync-wave', ' 1'],
  ['sync-wave', '1e3'],
  ['sync-wave', ''],
  ['sync-wave', '99999999999999999999'],
  ['sync-strategy', 'waitforhealthy'],
  ['sync-timeout', '0s'],
  ['sync-timeout', '30'],
  ['sync-timeout', '-1s'],
  ['delete-order', 'first'],
  ['purge-order', 'x'],
  ['hook', 'SyncFail'],
  ['update-policy', 'Replace'],
  ['adoption-policy', 'yes'],
  ['health', 'ignored'],
])(
  'The annotation %s with the invalid value %j is reported, and its default is used',
  (annotation, value) => {
    const { values, invalid } = read({ [annotation]: value });
    expect(values).toEqual(DEFAULTS);
    expect(invalid).toMatchObject([
      { annotation: `${PREFIX}${annotation}`, value, key: { kind: 'ConfigMap' } },
    ]);
  },
);

test('The annotation sync-wave takes precedence over apply-order', () => {
  expect(read({ 'sync-wave': '1', 'apply-order': '2' }).values).toMatchObject({ wave: 1, applyOrder: 2 });
});

test('The annotation apply-order is used if sync-wave is invalid', () => {
  expect(read({ 'sync-wave': 'x', 'apply-order': '2' }).values.wave).toBe(2);
});

test('The default strategy comes from the Release, or otherwise depends on apply-order', () => {
  const plain = read({}).values;
  const ordered = read({ 'apply-order': '1' }).values;
  expect(defaultStrategyOf([plain], undefined)).toBe('waitForApplied');
  expect(defaultStrategyOf([plain, ordered], undefined)).toBe('waitForHealthy');
  expect(defaultStrategyOf([ordered], 'waitForApplied')).toBe('waitForApplied');
});

test.each(['PreSync', 'presync', 'PRESYNC'])('The hook %s runs before the sync', (value) => {
  expect(read({ hook: value })).toMatchObject({ values: { hook: 'preSync' }, invalid: [] });
});
