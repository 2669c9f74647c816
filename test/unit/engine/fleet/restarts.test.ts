import { expect, test } from 'vitest';
import type { Member } from '../../../../engine/fleet/members/member.ts';
import { SECOND } from './server.ts';
import { MINUTE, World } from './world.ts';

/** Like a real controller, a new one knows nothing at first, then the pods, and only then their reports. */
class LearningWorld extends World {
  startedMs = -Infinity;

  override restart(): void {
    super.restart();
    this.startedMs = this.nowMs;
  }

  protected override observeMembers(): Member[] {
    const upMs = this.nowMs - this.startedMs;
    if (upMs >= 2 * SECOND) return super.observeMembers();
    const report = { ready: true, stale: false, pods: 1, reporting: 0 };
    const sample = upMs < SECOND ? undefined : { report, seenMs: this.nowMs };
    return super.observeMembers().map((member) => ({ ...member, sample }));
  }
}

function rollingOut(): World {
  const soak = '5s';
  const world = new LearningWorld({
    spec: { ownAccounts: ['own'], canary: { soak }, waves: [{ soak }] },
    behaviour: () => ({ updateMs: 20 * SECOND }),
  });
  for (const account of ['own', 'a', 'b']) world.add(account, { version: '1.0.0' });
  world.run(MINUTE);
  world.runningTickMs = SECOND;
  world.edit({ version: '1.1.0' });
  return world;
}

test('a controller that dies after each write, and has to learn the reports each time, completes a rollout', () => {
  const world = rollingOut();
  world.maxWrites = 1;
  world.run(10 * MINUTE, () => world.state === 'Completed');
  expect(world.state).toBe('Completed');
});

test('a restart during an update does not make the rollout say less about its members', () => {
  const world = rollingOut();
  world.run(5 * SECOND);
  const before = world.rollout.status;
  expect(before).toMatchObject({ step: 'Updating', signals: 8 });
  world.restart();
  world.run(5 * SECOND);
  expect(world.rollout.status).toEqual(before);
});

test('if the reports stay away after a restart, the rollout says so', () => {
  const world = rollingOut();
  world.behaviour = () => ({ updateMs: Infinity });
  world.run(5 * SECOND);
  for (const member of world.members.values()) member.reports = false;
  world.restart();
  world.run(MINUTE);
  expect(world.rollout.status?.signals).toBe(1);
});
