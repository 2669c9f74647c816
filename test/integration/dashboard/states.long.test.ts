import { expect, test } from 'vitest';
import type { ReadyReason } from '../../../api/conditions.ts';
import { resourcePath } from '../../../kube/resource.ts';
import { RESOURCES } from '../../../api/group.ts';
import type { Release } from '../../../api/release.ts';
import { summaryOf } from '../../../engine/summary/listedState.ts';
import { useCluster, useNamespace } from '../../controlplane/fixture.ts';
import { applied, condition, digest, entry, health } from '../../unit/plugin/release.ts';
import { createHandmade } from '../plugin/handmade.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { barriersOf, usePages } from './browser.ts';

const cluster = useCluster();
const namespace = useNamespace(cluster);
const convoy = useConvoy(cluster);
const pages = usePages(convoy);
const LIMIT_MS = 180_000;

/** One reason for each state. */
const REASONS: readonly ReadyReason[] = [
  'DryRunFailed',
  'Degraded',
  'AssessmentUnknown',
  'RolledBack',
  'WaitingForWaveHealth',
  'Progressing',
  'Suspended',
  'Pinned',
  'Applied',
];

/** A Release that a controller has left in this state. */
async function createIn(reason: ReadyReason): Promise<{ name: string; summary: string }> {
  const name = reason.toLowerCase();
  const counts = { healthy: 1, progressing: 0, degraded: 1, unknown: 0 };
  const status = { health: counts, inventory: { entries: 2, shards: 1 } };
  const summary = summaryOf({ spec: { healthAssessment: {} }, status } as Release, reason);
  const isReady = reason === 'Applied' || reason === 'Pinned';
  await createHandmade(cluster.api, {
    ...{ namespace: namespace(), name, spec: { healthAssessment: {} } },
    status: {
      ...status,
      conditions: [condition('Ready', isReady ? 'True' : 'False', reason, `${summary}\nmore about it`)],
      lastAttempted: { renderRef: digest('a'), at: new Date().toISOString() },
      history: [{ number: 1, renderRef: digest('b'), revision: 'one', appliedAt: new Date().toISOString() }],
      waves: [applied(0)],
    },
    entries: [entry({ name: 'a' }), entry({ name: 'b', health: health('Degraded') })],
  });
  return { name, summary };
}

test(
  'For each state, the same sentence is on the page, in `release why` and its JSON, and at the beginning of the message',
  async () => {
    const dashboard = await pages.start(['-n', namespace()]);
    const page = await pages.open(dashboard.url);
    for (const reason of REASONS) {
      const { name, summary } = await createIn(reason);
      await page.goto(`${dashboard.origin}/releases/${namespace()}/${name}`);
      await page.getByRole('heading', { name: summary, exact: true }).waitFor();
      const why = ['release', 'why', name, '-n', namespace()];
      expect((await convoy(why)).stdout.split('\n')[1]).toBe(summary);
      const data = JSON.parse((await convoy([...why, '-o', 'json'])).stdout) as { standing: object };
      expect(data.standing).toMatchObject({ summary });
      const path = resourcePath(RESOURCES.Release, namespace(), name);
      const { status } = (await cluster.api.must('GET', path)) as unknown as Release;
      expect(status?.conditions?.[0]?.message).toMatch(new RegExp(`^${summary}\n`));
    }
  },
  LIMIT_MS,
);

const SIZES = [1280, 360, 320];
const COLORS = [
  { colorScheme: 'light' },
  { colorScheme: 'dark' },
  { colorScheme: 'light', forcedColors: 'active' },
] as const;

test(
  'Axe finds no barrier in any state, size or color scheme, and only logs and YAML scroll sideways',
  async () => {
    const names = (await Promise.all(REASONS.map(createIn))).map(({ name }) => name);
    const dashboard = await pages.start(['-n', namespace()]);
    const looks = SIZES.flatMap((width) => COLORS.map((colors) => ({ width, colors })));
    for (const [index, { width, colors }] of looks.entries()) {
      const page = await pages.open(dashboard.url, { ...colors, viewport: { width, height: 720 } });
      // The list shows all states, and each look has the page of another one.
      for (const [path, text] of [
        ['/', '1 suspended'],
        [`/releases/${namespace()}/${names[index] ?? ''}`, 'History'],
      ] as const) {
        await page.goto(`${dashboard.origin}${path}`);
        await page.getByText(text).first().waitFor();
        const where = `${path} ${width} ${JSON.stringify(colors)}`;
        expect(await barriersOf(page), where).toEqual([]);
        const content = await page.evaluate('document.documentElement.scrollWidth');
        expect(content, where).toBeLessThanOrEqual(width);
      }
    }
  },
  LIMIT_MS,
);
