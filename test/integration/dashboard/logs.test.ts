import { expect, test } from 'vitest';
import { useCluster, useNamespace } from '../../controlplane/fixture.ts';
import { createCrashingPod, startLogServer } from '../plugin/crashingPod.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { usePages } from './browser.ts';
import { CANARY } from '../../support/canary.ts';

const cluster = useCluster();
const namespace = useNamespace(cluster);
const pages = usePages(useConvoy(cluster));

test('With two keys you read the log of a failing object, without values of Secrets, and markup in it appears as text', async () => {
  const log = `with ${CANARY}\nstarting\n<b>panic:</b>\u001b[31m\u202e no database\n`;
  const { port } = await startLogServer(cluster, log);
  const secret = { metadata: { name: 'db' }, stringData: { PASSWORD: CANARY } };
  await cluster.api.must('POST', `/api/v1/namespaces/${namespace()}/secrets`, secret);
  const content = { variablesFrom: [{ kind: 'Secret' as const, name: 'db' }] };
  await createCrashingPod(cluster.api, { namespace: namespace(), port, content });
  const dashboard = await pages.start(['release/shop', '-n', namespace()]);
  const page = await pages.open(dashboard.url, { viewport: { width: 360, height: 640 } });
  await page.getByText('CrashLoopBackOff, exit code 1').first().waitFor();
  expect(await page.locator('.last').textContent()).toMatch(/^<b>panic:<\/b>.* no database$/);
  await page.keyboard.press('l');
  await page.keyboard.press('Tab');
  const isLog = 'document.activeElement?.getAttribute("aria-label") === "Log of web"';
  expect(await page.evaluate(isLog)).toBe(true);
  expect(await page.getByLabel('Log of web').textContent()).toContain(
    'with (a value from a Secret)\nstarting\n<b>panic:</b>',
  );
  expect(await page.locator('main pre b').count()).toBe(0);
});
