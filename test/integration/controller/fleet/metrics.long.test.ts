import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { usePrometheus } from '../../../prometheus/server.ts';
import { useFleet } from './fixture.ts';

const MANIFESTS = join(import.meta.dirname, '../../../../manifests');

const prometheus = usePrometheus();
const fleet = useFleet({}, ['--fleet-member-metrics']);

interface Panel {
  title?: string;
  targets?: { expr: string }[];
}

/** The queries of the dashboard for this Fleet, by panel. */
async function panelQueries(): Promise<[string, string][]> {
  const text = await readFile(join(MANIFESTS, 'dashboards/fleet.json'), 'utf8');
  const { panels } = JSON.parse(text) as { panels: Panel[] };
  const values = { namespace: fleet.releases.namespace, fleet: 'kura', __rate_interval: '1m' };
  return panels.flatMap(({ title = '', targets = [] }) =>
    targets.map(({ expr }): [string, string] => [
      title,
      Object.entries(values).reduce((query, [name, value]) => query.replaceAll(`$${name}`, value), expr),
    ]),
  );
}

/** Panels that have had a value at least once. */
async function answered(panels: readonly [string, string][]): Promise<string[]> {
  const results = await Promise.all(
    panels.map(async ([title, query]) => ((await prometheus().query(query)).length > 0 ? [title] : [])),
  );
  return results.flat();
}

test('every metric that alerts and dashboard use exists; a member with two pods counts once', async () => {
  await fleet.releases.inline(twoPods(await fleet.releases.get('own')), 'own');
  await fleet.releases.until(({ status }) => status?.report?.pods === 2, 'own');
  const { controller } = fleet.releases;
  await prometheus().scrape(new URL(await controller.url).host);
  const panels = await panelQueries();
  const seen = new Set<string>();
  fleet.members.behaviour = (version) => (version === '1.1.0' ? { outbox_messages: 500 } : {});
  await fleet.edit({ version: '1.0.1', canary: { soak: '4s' } });
  await fleet.rollout('1.0.1', 'Running');
  await expect
    .poll(async () => {
      for (const title of await answered(panels)) seen.add(title);
      return [...seen];
    })
    .toContain('The gate has held for');
  await fleet.rollout('1.0.1', 'Completed');
  await fleet.edit({ version: '1.1.0' });
  await fleet.act('Pause');
  await fleet.act('Resume');
  await fleet.rollout('1.1.0', 'Paused');
  const titles = [...new Set(panels.map(([title]) => title))].sort();
  await expect
    .poll(async () => {
      for (const title of await answered(panels)) seen.add(title);
      return [...seen].sort();
    })
    .toEqual(titles);

  const metrics = await controller.metrics();
  const rules = await readFile(join(MANIFESTS, 'alerts/fleet.yaml'), 'utf8');
  const named = new Set([...rules.matchAll(/\bconvoy_\w+(?=[\s)[{])/g)].map(([name]) => name));
  expect([...named].filter((name) => !metrics.includes(`# TYPE ${name} `))).toEqual([]);

  const selector = `{namespace="${fleet.releases.namespace}"}`;
  const total = async (metric: string): Promise<string | undefined> =>
    (await prometheus().query(`sum(convoy_fleet_${metric}${selector})`))[0]?.value[1];
  expect(await total('members')).toBe('5');
  expect(await total('wave_members')).toBe('5');
  const [pause] = await prometheus().query(`convoy_fleet_pause_info${selector}`);
  expect(pause?.metric).toMatchObject({
    wave: '0',
    signal: 'outboxDepth',
    member: `${fleet.releases.namespace}/own`,
  });
});

function twoPods({ spec }: { spec: { source: { inline?: string } } }): string {
  return (spec.source.inline ?? '').replace('"replicas":1', '"replicas":2');
}
