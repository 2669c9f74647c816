import { expect } from 'vitest';
import { stateOf, type Fleets } from './fixture.ts';

/** What an operator and a Fleet go through. Each ends in the same way, however often the controller is killed meanwhile. */
export const RUNS: readonly [name: string, run: (fleet: Fleets) => Promise<void>][] = [
  [
    'a version goes out in waves, and Ready does not wait for them',
    async (fleet) => {
      await fleet.edit({ version: '1.1.0' });
      const recorded = await fleet.until(
        ({ status, metadata }) =>
          status?.version === '1.1.0' &&
          status.conditions?.some(
            ({ type, status: is, observedGeneration }) =>
              type === 'Ready' && is === 'True' && observedGeneration === metadata.generation,
          ) === true,
      );
      expect(recorded.status?.members?.updated).toBeLessThan(5);
      const { spec, status } = await fleet.rollout('1.1.0', 'Completed');
      expect(spec).toMatchObject({ sourceVersion: '1.0.0', completedBefore: false });
      expect(status?.waves?.map(({ converged }) => converged)).toEqual([1, 1, 3]);
      expect(await fleet.having('1.1.0')).toEqual(['own', 'a', 'b', 'c', 'd']);
    },
  ],
  [
    'a degraded version that stays Ready is stopped in wave 0, and an earlier one returns in one command',
    async (fleet) => {
      fleet.members.behaviour = (version) => (version === '1.1.0' ? { outbox_messages: 500 } : {});
      await fleet.edit({ version: '1.1.0' });
      const { status } = await fleet.pausedBy('1.1.0', 'outboxDepth');
      expect(status?.pause).toMatchObject({
        by: 'Gate',
        wave: 0,
        signal: 'outboxDepth',
        value: 500,
        baseline: 0,
      });
      expect(await fleet.having('1.1.0')).toEqual(['own']);
      const action = await fleet.act('SetVersion', { version: '1.0.0', expedite: true });
      expect(action.status).toMatchObject({
        result: 'Done',
        sourceVersion: '1.1.0',
        targetVersion: '1.0.0',
        completedBefore: true,
      });
      await fleet.until((now) => stateOf(now) === 'Completed');
      expect(await fleet.having('1.0.0')).toHaveLength(5);
    },
  ],
  [
    'an infrastructure fault that is fixed and resumed lets the same version complete',
    async (fleet) => {
      fleet.members.behaviour = (version, member) =>
        version === '1.1.0' && member === 'a' ? { ready: false } : {};
      await fleet.edit({ version: '1.1.0' });
      const { status } = await fleet.pausedBy('1.1.0', 'ready');
      expect(status?.pause).toMatchObject({ wave: 1, signal: 'ready' });
      fleet.members.behaviour = () => ({});
      expect((await fleet.act('Resume')).status?.result).toBe('Done');
      expect((await fleet.rollout('1.1.0', 'Completed')).status?.attempt).toBe(2);
    },
  ],
  [
    'a new version supersedes a running one; a hotfix soaks in wave 0 before all others get it',
    async (fleet) => {
      await fleet.edit({ version: '1.1.0', canary: { soak: '10m' } });
      await fleet.rollout('1.1.0', 'Running');
      await fleet.act('SetVersion', { version: '1.1.1', expedite: true });
      await fleet.rollout('1.1.0', 'Superseded');
      const { spec, status } = await fleet.rollout('1.1.1', 'Running');
      expect(spec.sourceVersion).toBe('1.1.0');
      expect(status?.mode).toBe('CanaryFirst');
      await fleet.runs('own', '1.1.1');
      expect(await fleet.having('1.1.1')).toEqual(['own']);
      await fleet.act('Expedite', { skipCanary: true });
      await fleet.rollout('1.1.1', 'Completed');
      expect(await fleet.having('1.1.1')).toHaveLength(5);
    },
  ],
  [
    'members are left out while `skipWhen` is true',
    async (fleet) => {
      const skipWhen = "has(metadata.annotations) && 'moving' in metadata.annotations";
      await fleet.edit({ members: { skipWhen } });
      await fleet.patchMember('a', { metadata: { annotations: { moving: '' } } });
      await fleet.until(({ status }) => status?.members?.skipped === 1);
      await fleet.edit({ version: '1.1.0', mode: 'Expedited' });
      await fleet.rollout('1.1.0', 'Completed');
      expect(await fleet.having('1.0.0')).toEqual(['a']);
      await fleet.patchMember('a', { metadata: { annotations: { moving: null } } });
      await fleet.runs('a', '1.1.0');
    },
  ],
  [
    'abort ends a rollout, and members keep what they run',
    async (fleet) => {
      await fleet.edit({ version: '1.1.0', canary: { soak: '10m' } });
      await fleet.runs('own', '1.1.0');
      await fleet.act('Abort');
      await fleet.rollout('1.1.0', 'Aborted');
      expect(await fleet.having('1.1.0')).toEqual(['own']);
    },
  ],
  [
    'critical memory pressure of an updated member pauses the rollout',
    async (fleet) => {
      await fleet.edit({ version: '1.1.0', canary: { soak: '10m' } });
      await fleet.runs('own', '1.1.0');
      fleet.members.behaviour = (version) => (version === '1.1.0' ? { memory_pressure_state: 2 } : {});
      const { status } = await fleet.rollout('1.1.0', 'Paused');
      const member = `${fleet.releases.namespace}/own`;
      expect(status?.pause).toMatchObject({ signal: 'memoryPressure', member });
    },
  ],
];
