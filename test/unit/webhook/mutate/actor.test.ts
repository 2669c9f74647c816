import { expect, test } from 'vitest';
import { DASHBOARD_USER, PERSON_FIELD } from '../../../../api/dashboard.ts';
import { API_VERSION, GROUP } from '../../../../api/group.ts';
import { mutate, type MutateServices } from '../../../../webhook/mutate/mutate.ts';

const services = {
  controllerUsers: [],
  fleets: { named: () => undefined, owningFleetOf: () => undefined },
} as unknown as MutateServices;
const extra = { [PERSON_FIELD]: ['oncall@example.com'] };

test.each([
  [DASHBOARD_USER, { extra }, 'oncall@example.com (dashboard)'],
  [DASHBOARD_USER, {}, DASHBOARD_USER],
  ['pipeline', { extra }, 'pipeline'],
])('An approval by %s with %j is recorded for %s', async (user, identity, value) => {
  const request = {
    ...{
      user,
      identity,
      uid: 'a',
      namespace: 'shop',
      name: 'a',
      oldObject: undefined,
      fieldManager: undefined,
      isDryRun: false,
    },
    ...({ operation: 'CREATE', fleetVerb: 'approve' } as const),
    kind: { group: GROUP, version: 'v1alpha1', kind: 'FleetAction' },
    object: { apiVersion: API_VERSION, kind: 'FleetAction', metadata: { name: 'a' } },
  };
  expect(await mutate(request, services)).toMatchObject({ patch: [{ path: '/spec/actor', value }] });
});
