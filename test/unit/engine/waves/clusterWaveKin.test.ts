import { expect, test } from 'vitest';
import { judgeClusterWave } from '../../../../engine/waves/clusterWave.ts';

test('A Release waits for lower waves, but not for the Releases that apply it', () => {
  const waiting = { wave: 0, isApplied: false, isHealthy: false, changedAt: 0, why: '' };
  const others = [
    { ...waiting, name: 'root', parent: 'root' },
    { ...waiting, name: 'team', parent: 'root' },
    { ...waiting, name: 'db', parent: 'team' },
  ];
  const verdict = judgeClusterWave({ wave: 1, strategy: 'waitForHealthy', parent: 'team' }, others, 0);
  expect(verdict).toMatchObject({ failing: [{ name: 'db' }] });
});

test.each([
  ['runs the same version', { a: '2' }, true, 'open'],
  ['has other inputs', { b: '1' }, false, 'open'],
  ['has not seen the version', { a: '1' }, true, 'hold'],
  ['was rolled back from it', { a: '2' }, false, 'hold'],
])(
  'If a healthy lower Release %s, the gate for a new render is as expected',
  (_, versions, isRunning, gate) => {
    const db = {
      name: 'db',
      wave: 0,
      isApplied: true,
      isHealthy: true,
      changedAt: 0,
      why: '',
      inputs: { versions, isRunning },
    };
    expect(judgeClusterWave({ wave: 1, strategy: 'waitForHealthy', inputs: { a: '2' } }, [db], 0).gate).toBe(
      gate,
    );
  },
);
