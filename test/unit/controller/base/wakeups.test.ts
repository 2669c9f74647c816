import { setImmediate, setTimeout } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { Wakeups } from '../../../../controller/base/wakeups.ts';

test('A wait that fails warns and wakes its Release, and one that is canceled does neither', async () => {
  const [wake, warn] = [vi.fn<(release: string) => void>(), vi.fn<() => void>()];
  const wakeups = new Wakeups(wake, { warn } as never);
  wakeups.add('a/failed', () => Promise.reject(new Error('refused')));
  wakeups.add('a/canceled', (signal) => setTimeout(60_000, undefined, { signal }));
  wakeups.forget('a/canceled');
  await setImmediate();
  expect(wake.mock.calls).toEqual([['a/failed']]);
  expect(warn.mock.calls).toMatchObject([[{ release: 'a/failed' }, expect.any(String)]]);
});
