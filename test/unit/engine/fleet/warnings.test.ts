import { expect, test } from 'vitest';
import type { Fleet, FleetSpec } from '../../../../api/fleet/fleet.ts';
import { idleSettings } from '../../../../engine/admission/idleSettings.ts';
import { accountWarnings, lateEdits } from '../../../../engine/fleet/warnings.ts';

const members = { apiVersion: 'apps/v1', kind: 'Deployment', selector: {}, container: 'main' };
const BASE: FleetSpec = { version: '2', members, waves: [{ percent: 10 }, { approval: 'Required' }] };
const signal = { name: 'a', member: '1', max: 1 };

test.for<[Partial<FleetSpec>, string[]]>([
  [{}, []],
  [{ canary: { soak: '1h' } }, ['spec.canary']],
  [{ canary: { soak: '1h' }, ownAccounts: ['own'] }, []],
  [
    { mode: 'Expedited', gate: { signals: [signal] }, pace: { maxConcurrent: 1 } },
    ['spec.gate.signals', 'spec.pace.maxConcurrent'],
  ],
  [{ members: { ...members, reportPath: '/status/a' } }, ['spec.members.reportPath']],
  [{ gate: { signals: [{ ...signal, type: 'Counter', min: 1 }] } }, ['spec.gate.signals[a].min']],
])('Of %j, these do nothing: %j', ([spec, fields]) => {
  expect(idleSettings({ ...BASE, ...spec }).map((text) => text.split(' ')[0])).toEqual(fields);
});

test.for<[string, Partial<FleetSpec>, string[]]>([
  ['Running', { waves: [{ percent: 10, approval: 'Required' }, { approval: 'Required' }] }, []],
  ['Running', { pace: { maxConcurrent: 1 } }, []],
  ['Running', { waves: [{ percent: 10 }, {}] }, ['an approval that is removed still holds']],
  ['Paused', { ownAccounts: ['own'] }, ['spec.ownAccounts: the change applies from the next rollout on']],
  ['Paused', { ownAccounts: ['own'], version: '3' }, []],
  ['Completed', { ownAccounts: ['own'] }, []],
])('While a rollout is %s, the edit %j gets the warnings %j', ([reason, spec, starts]) => {
  const before = { spec: BASE, status: { conditions: [{ type: 'Converged', reason }] } } as Fleet;
  expect(lateEdits({ ...before, spec: { ...BASE, ...spec } }, before)).toEqual(
    starts.map((start) => expect.stringContaining(start) as string),
  );
});

test('An own account that no member has is named', () => {
  expect(accountWarnings({ ...BASE, ownAccounts: ['own', 'onw'] }, [{ account: 'own' }])).toEqual([
    'spec.ownAccounts: no member has the account onw',
  ]);
});

test.for<[object, number]>([
  [{ member: 'status.ms / 1000' }, 1],
  [{ member: 'status.ms / 1000', name: 'b' }, 0],
  [{ max: 2 }, 0],
])('During a rollout, the edit %j of a signal with a baseline gets %i warnings', ([edit, warnings]) => {
  const specOf = (more: object) => ({
    ...BASE,
    gate: { signals: [{ ...signal, tolerance: { percent: 1 }, ...more }] },
  });
  const before = {
    spec: specOf({}),
    status: { conditions: [{ type: 'Converged', reason: 'Paused' }] },
  } as Fleet;
  expect(lateEdits({ ...before, spec: specOf(edit) }, before)).toHaveLength(warnings);
});
