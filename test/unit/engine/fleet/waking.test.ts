// Members that an autoscaler takes to zero and back.
import { expect, test } from 'vitest';
import type { FleetSpec } from '../../../../api/fleet/fleet.ts';
import type { FleetWave } from '../../../../api/fleet/wave.ts';
import { endText } from '../../../../client/text/wait.ts';
import { MINUTE, SECOND, START } from './server.ts';
import { Estate, FIRST } from './truth/estate.ts';
import { KINDS } from './truth/instance.ts';

/** `own-1` and `a-1` can sleep, and the pods of the members in `crashing` crash with the new version. */
function inRollout(spec: Partial<FleetSpec>, asleep: string[] = []) {
  const crashing = new Set<string>();
  const estate = new Estate(
    { version: FIRST, members: KINDS.Workload, ownAccounts: ['own'], canary: { soak: '2m' }, ...spec },
    {
      ...({ kind: 'Workload', strategy: 'Recreate' } as const),
      symptomOf: ({ version }, { name }) => (version !== FIRST && crashing.has(name) ? 'crash' : undefined),
    },
  );
  for (const name of ['own-0', 'own-1', 'a-0', 'a-1', 'z-0'])
    estate.addRunning(name, FIRST).replicas = asleep.includes(name) ? 0 : 1;
  estate.run(MINUTE);
  estate.edit({ version: '1.1.0' });
  const scale = (name: string, replicas: number) =>
    Object.assign(estate.instances.get(name) ?? {}, { replicas });
  return { estate, crashing, scale };
}

const WAVES = [{ percent: 50, soak: '2m' }, { soak: '1s' }];

test.for([
  [0, 'Running 1 Soaking'],
  [1, 'Completed'],
] as const)(
  'With maxFailing %d, a member that wakes up and crashes leaves the rollout %s',
  ([maxFailing, state]) => {
    const { estate, crashing, scale } = inRollout({ waves: WAVES, gate: { maxFailing } }, ['a-1']);
    estate.run(10 * MINUTE, () => estate.state === 'Running 1 Soaking');
    crashing.add('a-1');
    scale('a-1', 1);
    estate.run(5 * MINUTE);
    expect(estate.state).toBe(state);
  },
);

test('Waking delays the end of a soak, which names the member, and does not start again', () => {
  const { estate, scale } = inRollout({ waves: WAVES }, ['a-1']);
  estate.run(10 * MINUTE, () => estate.state === 'Running 1 Soaking');
  estate.run(100 * SECOND);
  scale('a-1', 1);
  estate.run(20 * SECOND);
  const { waiting } = estate.rollout.status ?? {};
  expect([waiting?.message, endText(waiting, new Date(START + estate.nowMs))]).toEqual([
    'the new pods of fleets/a-1 must get ready',
    '',
  ]);
  estate.run(40 * SECOND);
  expect(estate.state).toBe('Completed');
});

test.for([
  ['half a soak', 1, 'Paused', false],
  ['a whole soak', 3, 'Running 1 Waiting', false],
  ['a whole soak, with a record of format 6', 3, 'Running 1 Waiting', true],
] as const)('A member of the canary that sleeps %s after a failure', ([, minutes, state, isOld]) => {
  const { estate, crashing, scale } = inRollout({ waves: [{ approval: 'Required' }] });
  estate.run(5 * MINUTE);
  crashing.add('own-1');
  estate.run(30 * SECOND);
  crashing.clear();
  estate.run(20 * SECOND);
  const lapses = estate
    .list<FleetWave>('FleetWave')
    .flatMap(({ spec }) => spec.members.flatMap(({ lapse }) => lapse ?? []));
  expect(lapses).toHaveLength(1);
  if (isOld) delete lapses[0]?.clock;
  estate.run(minutes * MINUTE);
  scale('own-1', 0);
  estate.run(MINUTE);
  expect(estate.state).toBe(state);
});

test.for(['scaled to zero', 'held'])('A member for which a soak waits still counts when it is %s', (how) => {
  const { estate, crashing, scale } = inRollout({ waves: WAVES }, ['a-1']);
  estate.run(10 * MINUTE, () => estate.state === 'Running 1 Soaking');
  crashing.add('a-1');
  const one = scale('a-1', 1);
  estate.run(4 * MINUTE);
  Object.assign(one, how === 'held' ? { isHeld: true } : { replicas: 0 });
  estate.run(MINUTE);
  expect(estate.rollout.status?.pause).toMatchObject({ signal: 'Inconclusive', member: 'fleets/a-1' });
});

test('Members that fail and members that wake up share one budget', () => {
  const { estate, crashing, scale } = inRollout({ waves: WAVES, gate: { maxFailing: 1 } }, ['a-1']);
  estate.run(10 * MINUTE, () => estate.state === 'Running 1 Soaking');
  crashing.add('a-1').add('own-1');
  scale('a-1', 1);
  estate.run(5 * MINUTE);
  expect(estate.state).toBe('Running 1 Soaking');
});
