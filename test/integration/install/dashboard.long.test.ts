import { expect, test } from 'vitest';
import { useEmptyCluster } from './installed.ts';

const cluster = useEmptyCluster();
const kubectl = (line: string) => cluster.plane.kubectl('-n', 'convoy-system', ...line.split(' '));

async function convoy(line: string, expected = 0): Promise<string> {
  const { code, stdout, stderr } = await cluster.convoy(line.split(' '));
  expect(code, stdout + stderr).toBe(expected);
  return stdout + stderr;
}

async function ofDashboard(): Promise<string[]> {
  const all = await kubectl(
    'get deploy,svc,sa,secret,role,rolebinding,clusterrole,clusterrolebinding -o name',
  );
  return all.split('\n').filter((name) => name.includes('convoy-dashboard'));
}

test('The dashboard is off by default, runs from the image, survives an upgrade, and goes without a trace', async () => {
  const on =
    'upgrade --dashboard https://localhost --oidc-issuer https://localhost --oidc-secret login --dashboard-group sre';
  await convoy('install --grant edit');
  expect(await convoy(`${on} --dashboard-group system:masters`, 2)).toContain('system:masters');
  expect(await ofDashboard()).toEqual([]);

  expect(await convoy(on)).toContain('create secret generic login');
  expect(await convoy('doctor', 1)).toContain('Nobody can log in');
  await kubectl('create secret generic login --from-literal=client-id=a --from-literal=client-secret=b');
  const key = () => kubectl('get secret convoy-dashboard -o jsonpath={.data.cookie-key}');
  const first = await key();
  expect(first).toHaveLength(44);

  await convoy('upgrade --dashboard-group shop');
  expect(await key()).toBe(first);
  expect(await kubectl('get clusterrole convoy-dashboard -o jsonpath={.rules[0].resourceNames}')).toBe(
    '["shop"]',
  );
  expect(await convoy('doctor')).toMatch(/^The installed CRDs .*\n✔ \d+ checks passed\n$/);

  await convoy('upgrade --dashboard off');
  await expect.poll(ofDashboard, { interval: 1_000 }).toEqual([]);
  await convoy(on);
  await convoy('uninstall');
  await expect.poll(ofDashboard, { interval: 1_000 }).toEqual([]);
});
