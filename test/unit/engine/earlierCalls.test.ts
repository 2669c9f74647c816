import { expect, test } from 'vitest';
import type { FleetWindow } from '../../../api/fleet/window.ts';
import type { ReleaseSet } from '../../../api/set.ts';
import { decideSet } from '../../../engine/sets/decide.ts';
import { closureAt } from '../../../engine/time/windows.ts';
import { expandSet, type SetReader } from '../../../source/sets/expandSet.ts';

// A cache in engine/ must not let a result depend on an earlier call.

test('Closed windows name the same window, whenever they were asked before', () => {
  const day = (number: number) => `2026-03-0${number}T00:00:00Z`;
  const windows = (): FleetWindow[] => [
    { kind: 'Deny', name: 'audit', from: day(2), to: day(3) },
    { kind: 'Allow', name: 'release', from: day(5), to: day(6) },
  ];
  const asked = windows();
  closureAt(asked, Date.parse(day(1)));
  expect(closureAt(asked, Date.parse(day(2)))).toEqual(closureAt(windows(), Date.parse(day(2))));
});

test('A set takes the name of a stored revision, also after a decision that did not know it', async () => {
  const set = {
    apiVersion: 'core.convoy.kumodo.io/v1alpha1',
    kind: 'ReleaseSet',
    metadata: { name: 'shops', namespace: 'apps' },
    spec: {
      generators: [{ list: [{ name: 'a' }] }],
      template: { metadata: { name: 'shop' }, spec: { source: { inline: 'kind: x' } } },
    },
  } as unknown as ReleaseSet;
  const latest = await expandSet(set, {} as SetReader);
  const situation = { set, latest, releases: new Map(), fleet: undefined, now: new Date(0) };
  decideSet({ ...situation, revisions: new Map() });
  const revisions = new Map([['stored', { version: 'stored', releases: latest.releases }]]);
  expect(decideSet({ ...situation, revisions }).generated).toBe('stored');
});
