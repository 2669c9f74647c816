import { expect, onTestFinished, test, vi } from 'vitest';
import { ReleaseReport, type ReleaseReportOptions } from '../../../controller/reports/releaseReport.ts';
import { RemoteSources } from '../../../controller/source/remoteSources.ts';
import { fetchOptions } from '../../sources/standIn.ts';

const YEAR_MS = 365 * 86_400_000;

/** Node fires a timer after 1 ms if its time does not fit into 31 bits. */
async function longestTimerOf(start: () => unknown): Promise<number> {
  const timers = vi.spyOn(globalThis, 'setTimeout');
  onTestFinished(() => timers.mockRestore());
  await start();
  return Math.max(...timers.mock.calls.map(([, ms = 0]) => ms));
}

test('a source with an interval of a year is not due at once', async () => {
  const { networks, signal } = await fetchOptions();
  const sources = new RemoteSources({
    networks,
    wake: () => undefined,
    onLeftover: (error) => expect.unreachable(String(error)),
  });
  onTestFinished(() => sources.stop());
  const fetch = () => Promise.resolve({ revision: 'one', files: [], archives: [] });
  const reader = { release: 'shop/web', namespace: 'shop', maxAgeMs: YEAR_MS, request: undefined };
  expect(await longestTimerOf(() => sources.read({ id: 'web', label: 'web', fetch }, reader, signal))).toBe(
    2 ** 31 - 1,
  );
});

test('pods with a report interval of a year are not asked without a pause', async () => {
  const report = new ReleaseReport({
    release: {},
    wanted: { interval: '8760h' },
    watches: { follow: (_: unknown, { onSynced }: { onSynced: () => void }) => onSynced() },
    rateLimiter: { leave: () => undefined },
  } as unknown as ReleaseReportOptions);
  const half = vi.spyOn(Math, 'random').mockReturnValue(0.5);
  onTestFinished(() => half.mockRestore());
  const longest = await longestTimerOf(() => {
    report.run();
    report.stop();
  });
  expect(longest).toBe(2 ** 31 - 1);
});
