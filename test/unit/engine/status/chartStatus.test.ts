import { expect, test } from 'vitest';
import type { ReleaseStatus } from '../../../../api/release.ts';
import { defined } from '../../../../engine/objects/value.ts';
import { chartStatusOf, knownRender } from '../../../../engine/status/chartStatus.ts';
import { asksCluster, helmActionOf, withoutInstallation } from '../../../../engine/status/installation.ts';
import { migratedStatus } from '../../../../engine/migrate/migrate.ts';

const render = (revision: number) => ({ input: `in-${revision}`, revision, renderRef: `ref-${revision}` });
const record = (revision: number) => ({ renderRef: `ref-${revision}`, revision: '', at: '' });
const chart = { revision: 3, renders: [render(3), render(2), render(1)] };
const status = { chart, lastSuccessful: record(2), lastHealthy: record(1) };
const elsewhere = { ...status, chart: { ...chart, renders: [{ ...render(2), installation: 'apps/old' }] } };

test.each([
  ['a new input', render(4), { revision: 4, renders: [4, 2, 1].map(render) }],
  ['the input that is applied', render(2), { revision: 3, renders: [2, 1].map(render) }],
  ['content that is no chart', undefined, { revision: 3, renders: [2, 1].map(render) }],
])('With %s, the applied and the healthy render stay known', (_, current, expected) => {
  expect(chartStatusOf(status, current && { render: current, rerender: undefined })).toEqual(expected);
});

test('The generated keys of a render that has stopped half-way stay known until another one is applied', () => {
  const next = (from: ReleaseStatus, revision: number, applied = {}) => {
    const current = { render: { ...render(revision), generated: ['db/all'] }, rerender: undefined };
    return defined({ ...from, chart: chartStatusOf({ ...from, ...applied }, current, from) });
  };
  const stopped = { ...render(3), generated: ['db/all', 'db/new'] };
  const later = next(next({ ...status, chart: { ...chart, renders: [stopped, render(2)] } }, 4), 5);
  expect(later.chart.generatedBefore).toEqual(['db/new']);
  const applied = next(later, 5, { lastSuccessful: record(5) });
  expect(applied.chart.generatedBefore).toBeUndefined();
});

test('The record of a chart ends when nothing of it is applied', () => {
  expect(chartStatusOf({ chart, lastSuccessful: record(9) }, undefined)).toBeUndefined();
});

test.each([
  ['a new Release', {}, undefined, 1, 'Install'],
  ['an install that never succeeded', { chart }, undefined, 1, 'Install'],
  ['an upgrade', status, undefined, 4, 'Upgrade'],
  ['a takeover of the same chart', {}, { revision: 5, isSame: true }, 5, 'None'],
  ['a takeover with other values', {}, { revision: 5, isSame: false }, 6, 'Upgrade'],
  ['a takeover after `helm rollback`', {}, { revision: 2, latest: 5, isSame: true }, 2, 'None'],
  ['such a takeover with other values', {}, { revision: 2, latest: 5, isSame: false }, 6, 'Upgrade'],
  ['another name', elsewhere, undefined, 1, 'Install'],
  ['another name whose objects exist', elsewhere, { revision: 1, isSame: false }, 2, 'Upgrade'],
  ['a rebuilt target', withoutInstallation(status), undefined, 1, 'Install'],
  [
    'a rebuilt target that a restore has filled',
    withoutInstallation(status),
    { revision: 1, isSame: true },
    1,
    'None',
  ],
  [
    'a rebuilt target that a rollback has filled',
    { ...withoutInstallation(status), lastSuccessful: record(1) },
    { revision: 1, isSame: false },
    1,
    'Install',
  ],
  [
    'an unfinished install',
    { chart: { ...chart, installing: 'apps/shop' } },
    { revision: 1, isSame: false },
    1,
    'Install',
  ],
])('The revision and the hooks of %s', (_, given, helm, revision, hooks) => {
  expect(
    helmActionOf(given, { installation: 'apps/shop', known: undefined, isAbandoned: false }, helm),
  ).toEqual({ revision, hooks, format: hooks && 5 });
});

test.each([{ lastSuccessful: record(1) }, { lastAttempted: record(1) }])(
  'A chart from before `status.chart` keeps revision 1 and all its hooks: %#',
  (stored) => {
    const status = migratedStatus({ spec: { source: {}, content: { type: 'helm' } }, status: stored });
    const known = knownRender(status, { input: 'any', formerInputs: [] });
    const { revision, hooks, format } = helmActionOf(
      status,
      { installation: 'apps/shop', known, isAbandoned: false },
      undefined,
    );
    expect([revision, hooks, format]).toEqual([1, undefined, undefined]);
  },
);

test('Plain manifests that become a chart ask the cluster whether it is installed', () => {
  const wanted = { installation: 'apps/shop', known: undefined, isAbandoned: false };
  expect(asksCluster({ format: 8, lastSuccessful: record(1) }, wanted)).toBe(true);
});
