import { expect, test } from 'vitest';
import type { Fleet } from '../../../../api/fleet/fleet.ts';
import type { FleetRollout } from '../../../../api/fleet/rollout.ts';
import { fleetOffers } from '../../../../plugin/dashboard/offers.ts';

test.for([
  [{ wave: 1 }, ['reason', 'skipCanary']],
  [{ wave: 0, provenBy: 'fleets/own' }, ['reason']],
] as const)('In wave 1 with the canary %j, "Update all now" asks for %j', ([canary, asks]) => {
  const fleet = { metadata: { name: 'kura' } } as Fleet;
  const rollout = {
    spec: { version: '2', completedBefore: false },
    status: { state: 'Running', mode: 'Progressive', wave: 1, canary },
  } as FleetRollout;
  const offer = fleetOffers(fleet, rollout, []).find(({ label }) => label === 'Update all now');
  expect(offer?.asks).toEqual(asks);
});
