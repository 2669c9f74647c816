import { expect, onTestFinished, test } from 'vitest';
import { PINNED_BY, SUSPENDED_BY, SYNC_REQUESTED_BY } from '../../../api/annotations.ts';
import { DASHBOARD_USER } from '../../../api/dashboard.ts';
import { dataRoutes } from '../../../client/dashboard/routes.ts';
import { openHome } from '../../../dashboard/data/identity.ts';
import { Teams } from '../../../dashboard/data/teams.ts';
import { loadConfig } from '../../../kube/config/config.ts';
import { freePorts } from '../../controlplane/ports.ts';
import { chartArchive } from '../../sources/chart.ts';
import { FileServer } from '../../sources/fileServer.ts';
import { CANARY, refuseCanary } from '../../support/canary.ts';
import { configMapYaml } from '../../support/releases.ts';
import { LONG_ONLY } from '../../support/size.ts';
import { NAME, releasesOn } from '../controller/fixture.ts';
import { useAdmission } from '../webhook/fixture.ts';
import { OF_SHOP, startTeams } from './fixture.ts';
import { NEEDS_SECRETS } from '../../../client/dashboard/protocol.ts';

const shop = releasesOn(useAdmission().cluster);
const ROUTES = Object.keys(dataRoutes(...([] as unknown as Parameters<typeof dataRoutes>)));

async function start() {
  const { dashboard, bank } = await startTeams(shop, `https://127.0.0.1:${(await freePorts(1)).join()}`);
  const as = (group: string, seconds?: number) =>
    dashboard.headersOf({ name: `${group}-ö@example.com`, groups: [group] }, seconds);
  const at = { namespace: shop.namespace, name: NAME };
  const usual = {
    ...at,
    page: 'release',
    from: '2',
    to: '1',
    version: '1',
    object: `apps|Deployment|${at.namespace}|${OF_SHOP}`,
  };
  const ask = async (route: string, headers: Record<string, string>, more: object = {}) => {
    const [method = '', path = ''] = route.split(' ');
    const action = {
      wish: { verb: 'release sync', ...at, ...more },
      generation: String((await shop.get()).metadata.generation),
    };
    const query = new URLSearchParams({ ...usual, ...more });
    const answer = await fetch(`${dashboard.url}${path}?${query.toString()}`, {
      method,
      headers,
      body: method === 'GET' ? null : JSON.stringify(action),
    });
    let text = `${answer.status} `;
    for await (const part of answer.body?.pipeThrough(new TextDecoderStream()) ?? [])
      if (/"type":"(?:release|overview|gone)".*\n/.test((text += part))) break;
    refuseCanary(route, text);
    return text;
  };
  return { dashboard, bank, as, ask };
}

test('Each route answers the own team, and gives nothing to a stranger or another team', async () => {
  const { as, ask, dashboard, bank } = await start();
  const own = await as('shop');
  const forged = { ...own, cookie: own.cookie.replace(/\.[\w-]{8}(?=[\w-]*\.[\w-]+$)/, '.AAAAAAAA') };
  for (const route of ROUTES) {
    for (const headers of [{ ...own, cookie: '' }, forged, await as('shop', -1), await as('unlisted')])
      expect(await ask(route, headers), route).toMatch(/^401 You are not logged in/);
    for (const headers of [
      { ...own, origin: 'https://other.example' },
      { cookie: own.cookie, origin: own.origin },
    ])
      expect(await ask(route, headers), route).toMatch(/^403 Only the page/);
    const done = route.startsWith('GET') ? OF_SHOP : '"ok":true';
    expect(await ask(route, await as('bank')), route).not.toContain(done);
    // That route is about a set, and this team has only a Release.
    expect(await ask(route, own), route).toContain(
      route === 'GET /api/moves' ? 'The set does not exist' : done,
    );
    expect(await ask(route, own, { name: '../secrets\n' }), route).toMatch(/^400 |"ok":false/);
  }
  const listOf = async (group: string) => await ask('GET /api/stream', await as(group), { page: 'overview' });
  expect(await listOf('shop')).not.toContain(bank.namespace);
  expect(await listOf('audit')).toContain('"total":2');
  expect(await listOf('new')).toContain('"total":0');

  const act = async (group: string, wish: object) => await ask('POST /api/action', await as(group), wish);
  expect(await act('audit', { verb: 'release suspend' })).toContain('"ok":false');
  expect((await shop.get()).spec.suspend).toBeUndefined();
  await act('shop', { verb: 'release pin', to: 1, reason: 'incident' });
  await expect.poll(() => act('shop', { verb: 'release suspend' })).toContain('"ok":true');
  const person = 'shop-ö@example.com (dashboard)';
  expect((await shop.get()).metadata.annotations).toMatchObject({
    [SYNC_REQUESTED_BY]: person,
    [PINNED_BY]: person,
    [SUSPENDED_BY]: person,
  });
  await shop.patch({ metadata: { annotations: { [PINNED_BY]: 'another' } }, spec: { suspend: null } });
  const { annotations = {} } = (await shop.get()).metadata;
  expect([annotations[PINNED_BY], annotations[SUSPENDED_BY]]).toEqual([person, undefined]);

  const list = (...flags: string[]) =>
    shop.cluster
      .kubectl('get', 'releases', '-n', shop.namespace, `--kubeconfig=${dashboard.kubeconfig}`, ...flags)
      .catch(String);
  expect(await list(`--as=${DASHBOARD_USER}`, '--as-group=shop')).toMatch(/^app /m);
  expect(await list(`--as=${DASHBOARD_USER}`, '--as-group=system:masters')).toContain(
    'cannot impersonate resource "groups"',
  );
  expect(await list('--as=admin')).toContain('cannot impersonate resource "users"');
  expect(await list()).toContain('cannot list');

  expect(await ask('GET /', forged)).toMatch(/^401 [^]*Your login is not valid/);
  expect(await ask('GET /', {})).toMatch(/^503 [^]*The login is not set up/);
  await dashboard.setClient('convoy', CANARY);
  expect(await ask('GET /', {})).toMatch(/^502 [^]*The login provider is not available/);
  expect(await ask('GET //other.example/', {})).toMatch(/^404 /);
  expect(await ask('GET /auth/callback', {}, { state: 'a', code: 'b' })).toMatch(
    /^400 [^]*cannot be completed/,
  );
});

test('A viewer is advised no right to Secrets, and a logout ends the streams and the cookie of its login', async () => {
  const { dashboard, as, ask } = await start();
  const [viewer, other] = [await as('audit'), await as('audit')];
  for (const route of ['changes', 'differences', 'objects', 'preview'])
    expect(await ask(`GET /api/${route}`, viewer)).toBe(
      `200 ${JSON.stringify({ ok: false, text: NEEDS_SECRETS })}`,
    );
  const stream = await fetch(`${dashboard.url}/api/stream`, { headers: viewer });
  const cut = expect(stream.text()).rejects.toThrow('terminated');
  await ask('POST /api/logout', viewer);
  await cut;
  expect(await ask('GET /api/stream', viewer)).toMatch(/^401 /);
  expect(await ask('GET /api/stream', other)).toMatch(/^200 /);
});

test(
  'A preview renders a chart, but does not fetch from an address that the controller would refuse',
  LONG_ONLY,
  async () => {
    const [{ as, ask }, server] = [await start(), await FileServer.start()];
    await shop.createConfigMap('chart', {
      binaryData: { 'chart.tgz': chartArchive(configMapYaml('of-chart')).toString('base64') },
    });
    await shop.patch({
      spec: {
        suspend: true,
        source: { inline: null, configMap: { name: 'chart' } },
        content: { type: 'helm', variablesFrom: null },
      },
    });
    expect(await ask('GET /api/preview', await as('shop'), { to: '' })).toContain('ConfigMap of-chart (new)');
    for (const source of [
      { http: { url: `${server.url}/a.tgz` } },
      { http: null, git: { url: `${server.url.replace('http', 'https')}/a.git` } },
    ]) {
      await shop.patch({ spec: { source: { configMap: null, ...source } } });
      expect(await ask('GET /api/preview', await as('shop'), { to: '' })).toContain('loopback');
    }
    expect(server.answered).toEqual([]);
  },
);

test('Another replica accepts a login, and its stream ends with the login', LONG_ONLY, async () => {
  const { dashboard, as } = await start();
  const replica = await dashboard.startReplica();
  onTestFinished(async () => {
    await replica.stop();
  });
  const stream = await fetch(`${await replica.url}/api/stream`, { headers: await as('shop', 10) });
  expect(stream.status).toBe(200);
  await expect(stream.text()).rejects.toThrow('terminated');
});

test(
  'People with the same groups share watches, which end with their rights or after the last tab',
  LONG_ONLY,
  async () => {
    const { dashboard, bank } = await start();
    const home = openHome(await loadConfig(dashboard), {
      sources: { local: false },
      clusters: { local: false },
    });
    const teams = new Teams(home, { only: undefined, warn: () => undefined, lingerMs: 1, recheckMs: 200 });
    onTestFinished(async () => {
      teams.close();
      await home.transport.close();
    });
    let ended = 0;
    const join = () =>
      teams.join(['audit'], () => {
        ended++;
      });
    const [one, other] = [join(), join()];
    expect(await one.watched).toBe(await other.watched);
    expect((await one.watched).release(shop.namespace, NAME)).toBeDefined();
    await shop.cluster.kubectl('delete', 'rolebinding', 'audit', '-n', shop.namespace);
    await expect.poll(() => ended).toBe(2);
    const next = join();
    const watched = await next.watched;
    expect([shop, bank].map(({ namespace }) => watched.release(namespace, NAME) !== undefined)).toEqual([
      false,
      true,
    ]);
    next.leave();
    await watched.ended();
  },
);
