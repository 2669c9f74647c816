import { expect, onTestFinished, test } from 'vitest';
import { MemoryGuard } from '../../../../runtime/sandbox/memoryGuard.ts';
import { Sandboxes } from '../../../../runtime/sandbox/sandboxes.ts';
import { DEFAULT_BUDGET, fitted, raiseAdvice } from '../../../../source/programs/budget.ts';
import type { TestJob } from './testJobs.ts';

test('a job is ended before the container is full, and the next one runs', async () => {
  let usedMiB = 1000;
  const guard = new MemoryGuard({ limitMiB: 1024, usedMiB: () => usedMiB }, () => void sandboxes.evict());
  const file = new URL('testJobs.ts', import.meta.url);
  const sandboxes = new Sandboxes<TestJob, unknown>({
    file,
    guard,
    places: 1,
    heapMiB: 64,
    timeoutMs: 600_000,
    idleMs: 0,
  });
  onTestFinished(() => sandboxes.close());
  await expect(sandboxes.run({ do: 'loop' }, { group: 'one' })).rejects.toMatchObject({ limit: 'container' });
  usedMiB = 800;
  expect(await sandboxes.run({ do: 'echo', value: 1 }, { group: 'one' })).toBe(1);
});

test.for([
  [undefined, 512],
  [4096, 512],
  [1024, 512],
  [768, 384],
  [256, 96],
] as const)('in a container of %s MiB, a program may use %s', ([containerMiB, memoryMiB]) => {
  expect(fitted(DEFAULT_BUDGET, containerMiB).memoryMiB).toBe(memoryMiB);
});

test('the advice to raise the budget names the limit of the container', () => {
  expect(raiseAdvice('memory', fitted(DEFAULT_BUDGET, 768))).toContain('its container, now 768Mi');
});
