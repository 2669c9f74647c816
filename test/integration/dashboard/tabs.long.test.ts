import { expect, test } from 'vitest';
import { useAuditedCluster } from '../../controlplane/fixture.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { usePages } from './browser.ts';
import { expectWithin } from '../../support/timeLimits.ts';

const TABS = 8;
const cluster = useAuditedCluster();
const pages = usePages(useConvoy(cluster));

/** A browser without a window never hides a page, so the page is told that it is. */
const setHidden = (isHidden: boolean): string => `
  Object.defineProperty(document, 'hidden', { configurable: true, get: () => ${isHidden} });
  document.dispatchEvent(new Event('visibilitychange'));`;

test('Of eight tabs only visible ones have a stream, each is live again when it is shown, and no tab causes a list request', async () => {
  const dashboard = await pages.start();
  const first = await pages.open(dashboard.url);
  await first.getByText('● live').waitFor();
  const tail = await cluster.audit.tail();
  for (let tab = 1; tab < TABS; tab++) {
    const page = await pages.open(dashboard.url);
    const ended = page.waitForEvent('requestfailed', (request) => request.url().includes('/api/stream'));
    await page.getByText('● live').waitFor();
    await page.evaluate(setHidden(true));
    await ended;
    const since = performance.now();
    const answered = page.waitForResponse((response) => response.url().includes('/api/stream'));
    await page.evaluate(setHidden(false));
    await answered;
    expectWithin('until a tab is live (ms)', performance.now() - since, 1_000);
    await page.evaluate(setHidden(true));
  }
  const lists = (await tail.read()).filter(
    ({ verb, userAgent = '' }) => verb === 'list' && userAgent.startsWith('kubectl-convoy'),
  );
  expect(lists).toEqual([]);
});
