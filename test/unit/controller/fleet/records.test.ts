import { expect, test } from 'vitest';
import type { FleetAction } from '../../../../api/fleet/action.ts';
import type { Fleet } from '../../../../api/fleet/fleet.ts';
import { ofFleet, ofFormer } from '../../../../controller/fleet/records.ts';

const AT = { namespace: 'fleets', creationTimestamp: '2026-03-01T12:00:00Z' };
const FLEET = { metadata: { ...AT, name: 'kura', uid: 'now' } } as Fleet;
const ROLLOUT = { fleet: 'kura', number: 1 };
const ACTION = { fleet: 'kura', verb: 'SetVersion' };

test.each([
  ['its rollout', ROLLOUT, { ownerReferences: [{ uid: 'now' }] }, true],
  ['the rollout of another UID', ROLLOUT, { ownerReferences: [{ uid: 'before' }] }, false],
  ['a rollout that was restored without its owner', ROLLOUT, {}, false],
  ['the action of a user', ACTION, {}, true],
  ['an action that is older than the Fleet', ACTION, { creationTimestamp: '2026-03-01T11:59:59Z' }, false],
  ['an action that Velero has restored', ACTION, { labels: { 'velero.io/restore-name': 'a' } }, false],
])('Whether %s counts for a Fleet', (_, spec, metadata, isOwn) => {
  const records = [{ metadata: { ...AT, name: 'kura-1', ...metadata }, spec } as unknown as FleetAction];
  expect([ofFleet(FLEET, records), ofFormer(FLEET, records)]).toEqual(isOwn ? [records, []] : [[], records]);
});
