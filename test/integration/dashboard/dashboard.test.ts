import { execFile } from 'node:child_process';
import { request } from 'node:http';
import { networkInterfaces } from 'node:os';
import { promisify } from 'node:util';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { parseDuration } from '../../../api/duration.ts';
import { useCluster, useNamespace } from '../../controlplane/fixture.ts';
import {
  configMapYaml,
  createRelease,
  patchRelease,
  releasesPath,
  waitForReady,
} from '../../support/releases.ts';
import { CANARY } from '../../support/canary.ts';
import { useController } from '../../support/useController.ts';
import { FLEET_VERBS, RELEASE_VERBS, type Verb } from '../../../client/dashboard/userAction.ts';
import { useConvoy } from '../plugin/plugin.ts';
import type { Dashboard } from './address.ts';
import { usePages } from './browser.ts';
import { expectWithin } from '../../support/timeLimits.ts';
import { LONG_ONLY, someOf } from '../../support/size.ts';

const cluster = useCluster();
const namespace = useNamespace(cluster);
const controller = useController(cluster);
const convoy = useConvoy(cluster);
const pages = usePages(convoy);

const at = (name = 'shop') => ({ namespace: namespace(), name });
const pathOf = (name = 'shop') => `/releases/${namespace()}/${name}`;

/** A Deployment, and a ConfigMap in a second wave that waits until it is healthy. */
function gated(fail: string, timeout = '5m'): string {
  const annotations = {
    'convoy.kumodo.io/sync-wave': '1',
    'convoy.kumodo.io/sync-strategy': 'waitForHealthyWithTimeout',
    'convoy.kumodo.io/sync-timeout': timeout,
  };
  const labels = { app: 'payment' };
  const metadata = { labels, annotations: fail === '' ? {} : { 'convoy.kumodo.io/test-fail': fail } };
  const containers = [{ name: 'main', image: 'example.com/payment:1' }];
  const payment = { selector: { matchLabels: labels }, template: { metadata, spec: { containers } } };
  return [
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'payment' }, spec: payment },
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'frontend', annotations } },
  ]
    .map((object) => JSON.stringify(object))
    .join('\n---\n');
}

/** A Release whose first wave does not become healthy, after a version that was. */
async function troubled(): Promise<void> {
  await createRelease(cluster.api, {
    ...at(),
    spec: { source: { inline: gated('') }, healthAssessment: {} },
  });
  await waitForReady(cluster.api, at(), 'Applied');
  await patchRelease(cluster.api, at(), { spec: { source: { inline: gated('crash') } } });
  await waitForReady(cluster.api, at(), 'WaitingForWaveHealth');
}

async function simple(name = 'shop'): Promise<void> {
  await createRelease(cluster.api, { ...at(name), spec: { source: { inline: configMapYaml(name) } } });
  await waitForReady(cluster.api, at(name), 'Applied');
}

const open = async (dashboard: Dashboard, path: string, options = {}): Promise<Page> =>
  await pages.open(`${dashboard.origin}${path}#token=${dashboard.token}`, options);

test('The page of a Release follows it through its waves while it is open', async () => {
  await troubled();
  const page = await open(await pages.start(), pathOf());
  await page.getByRole('heading', { name: 'Wave 1 starts when wave 0 is healthy.' }).waitFor();
  await page.getByText('Deployment payment: ').first().waitFor();
  await page.getByText(/then: the (?:wave|rollout) fails/).waitFor();
  await page.getByRole('button', { name: 'WaitingForWaveHealth ?' }).click();
  await page.getByText('If you do nothing: The wave is applied as soon as').waitFor();
  await page.keyboard.press('Escape');
  const source = { inline: configMapYaml('web') };
  await patchRelease(cluster.api, at(), { spec: { source } });
  await page.getByRole('heading', { name: 'healthy.' }).getByText('Its object is healthy.').waitFor();
  await expect.poll(() => page.getByRole('status').textContent()).toBe('Healthy: Its object is healthy.');
});

test(
  'If the deadline of the rollout ends before the limit of the gate, both pages count down to the rollback',
  LONG_ONLY,
  async () => {
    const spec = {
      healthAssessment: { deadline: '1h' },
      failurePolicy: { rollback: 'OnReleaseFailure' },
      syncPolicy: { prune: { orphaned: true } },
    } as const;
    await createRelease(cluster.api, { ...at(), spec: { ...spec, source: { inline: gated('', '2h') } } });
    await waitForReady(cluster.api, at(), 'Applied');
    await patchRelease(cluster.api, at(), { spec: { source: { inline: gated('image-pull', '2h') } } });
    await waitForReady(cluster.api, at(), 'WaitingForWaveHealth');
    const page = await open(await pages.start(['-n', namespace()]), '/');
    await page.getByText(/^5\dm left/).waitFor();
    await page.getByRole('link', { name: `${namespace()}/shop` }).click();
    const state = page.getByRole('region', { name: 'State' });
    await state.getByText('then: the Release is rolled back to #1 of its history').waitFor();
    await state.getByText(/ImagePullBackOff: .*example.com\/payment:1/).waitFor();
  },
);

const SCREENS: [number, number][] = [
  [1280, 720],
  [360, 640],
];

test.each(someOf(SCREENS, { short: 1, long: SCREENS.length }))(
  'At %i × %i, the page shows what is wrong and two actions without scrolling',
  async (width, height) => {
    await troubled();
    const page = await open(await pages.start(), pathOf(), { viewport: { width, height } });
    for (const text of [
      /^test$/,
      /^kubernetes-admin$/,
      /Waiting/,
      /^Wave 1 starts/,
      /^Deployment payment: /,
      /then: /,
    ])
      await expect.poll(() => isInView(page, text), { message: String(text) }).toBe(true);
    for (const name of ['What changed', 'Go back to #1…'])
      expect(await page.getByRole('button', { name }).boundingBox()).toMatchObject({
        y: expect.toSatisfy((y: number) => y < height - 30) as unknown,
      });
  },
);

async function isInView(page: Page, text: RegExp): Promise<boolean> {
  const box = await page.getByText(text).first().boundingBox();
  return box !== null && box.y >= 0 && box.y + box.height <= (page.viewportSize()?.height ?? 0);
}

test('The overview lists what needs somebody first, and finds Releases by name', LONG_ONLY, async () => {
  await troubled();
  await simple('calm');
  const page = await open(await pages.start(['-n', namespace()]), '/');
  await page.getByText(`Only the namespace ${namespace()} is shown.`).waitFor();
  await page.getByRole('link', { name: `${namespace()}/shop` }).waitFor();
  await page.getByText(/^1 \w+ · 1 healthy/).waitFor();
  await page.keyboard.press('/');
  await page.keyboard.type('calm');
  await page.getByRole('link', { name: `${namespace()}/calm` }).click();
  await page.getByRole('heading', { name: 'Its object is healthy.' }).waitFor();
});

test('Going back in the dialog makes the same change as the command that it shows', LONG_ONLY, async () => {
  await troubled();
  const page = await open(await pages.start(), pathOf());
  await page.getByRole('button', { name: 'Go back to #1…' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Reason').fill("it's INC-1234");
  const command = (await dialog.locator('.command code').textContent()) ?? '';
  await dialog.getByRole('button', { name: 'Go back to #1' }).click();
  await dialog.waitFor({ state: 'detached' });
  const pinned = async () => (await cluster.api.must('GET', `${releasesPath(namespace())}/shop`))['spec'];
  const byButton = await pinned();
  expect(byButton).toMatchObject({ pin: { reason: "it's INC-1234" } });
  await patchRelease(cluster.api, at(), { spec: { pin: null } });
  const env = convoy.environment();
  await promisify(execFile)('sh', ['-c', command], {
    env: { ...env, PATH: `${cluster.binDir}:${env['PATH'] ?? ''}` },
  });
  expect(await pinned()).toEqual(byButton);
});

test('A dialog does not act on a Release that has changed since it opened', async () => {
  await simple();
  const page = await open(await pages.start(), pathOf());
  await page.getByRole('button', { name: 'Suspend' }).click();
  await patchRelease(cluster.api, at(), { spec: { source: { inline: configMapYaml('other') } } });
  await page.getByText('YAML of #2').waitFor();
  await page.getByRole('dialog').getByRole('button', { name: 'Suspend' }).click();
  await page.getByRole('alert').getByText('has changed since this dialog opened').waitFor();
  expect((await cluster.api.must('GET', `${releasesPath(namespace())}/shop`))['spec']).not.toHaveProperty(
    'suspend',
  );
});

test('Without the right to change Releases, each action names the missing right, and a request by hand is rejected', async () => {
  await simple();
  const name = `reader-${namespace()}`;
  const reads = [
    '--verb=get,list,watch',
    '--resource=releases.core.convoy.kumodo.io,releaseinventories.core.convoy.kumodo.io',
  ];
  await cluster.kubectl('create', 'clusterrole', name, ...reads);
  await cluster.kubectl('create', 'clusterrolebinding', name, `--clusterrole=${name}`, `--user=${name}`);
  const kubeconfig = await cluster.kubeconfigFor(name);
  const dashboard = await pages.start([], { kubeconfig });
  const page = await open(dashboard, pathOf());
  const button = page.getByRole('button', { name: /^Sync/ });
  await button.getByText(`Needs: patch releases in ${namespace()}`).waitFor();
  await button.focus();
  expect(await button.getAttribute('aria-disabled')).toBe('true');
  const answer = await send(dashboard, 'release suspend');
  expect(answer).toMatchObject({ ok: false, text: expect.stringContaining('cannot patch') as unknown });
});

test('With --read-only, every action is rejected, also one sent by hand', async () => {
  await simple();
  const dashboard = await pages.start(['--read-only']);
  const page = await open(dashboard, pathOf());
  await page.getByRole('button', { name: /^Sync/ }).getByText('Started with --read-only').waitFor();
  for (const verb of [...RELEASE_VERBS, ...FLEET_VERBS])
    expect(await send(dashboard, verb)).toMatchObject({
      ok: false,
      text: 'The dashboard was started with --read-only.',
    });
});

async function send({ origin, token }: Dashboard, verb: Verb): Promise<unknown> {
  const body = JSON.stringify({ wish: { ...at(), verb }, generation: '1' });
  const answer = await fetch(`${origin}/api/action`, {
    method: 'POST',
    body,
    headers: { 'x-convoy-token': token },
  });
  return await answer.json();
}

test('Requests from other pages, without the token, or to other addresses of the machine are not answered', async () => {
  const { origin, token } = await pages.start();
  const { port } = new URL(origin);
  const paths = [
    '/',
    '/page.js',
    '/api/stream',
    '/api/changes',
    '/api/preview',
    '/api/objects',
    '/api/differences',
    '/api/pods',
    '/api/action',
    '/api/login',
  ];
  const status = (
    path: string,
    headers: Record<string, string>,
    host = '127.0.0.1',
  ): Promise<number | string> =>
    new Promise((resolve) => {
      const isPost = /action|login/.test(path);
      const message = request({ host, port, path, headers, method: isPost ? 'POST' : 'GET' });
      message.on('response', (response) => {
        response.destroy();
        resolve(response.statusCode ?? 0);
      });
      message.on('error', (error) => resolve((error as NodeJS.ErrnoException).code ?? ''));
      message.end(isPost ? 'wrong' : undefined);
    });
  for (const path of paths) {
    expect(await status(path, { host: `evil.example:${port}`, 'x-convoy-token': token }), path).toBe(403);
    expect(await status(path, { origin: 'http://evil.example', 'x-convoy-token': token }), path).toBe(403);
  }
  for (const path of paths.slice(2)) expect(await status(path, { 'x-convoy-token': 'x' }), path).toBe(401);
  const others = Object.values(networkInterfaces()).flatMap((of) => of ?? []);
  const outer = others.find(({ family, internal }) => family === 'IPv4' && !internal)?.address;
  if (outer !== undefined) expect(await status('/', {}, outer)).toBe('ECONNREFUSED');
});

test('HTML, terminal codes and marks that turn text around appear as text', async () => {
  const inline = JSON.stringify({
    apiVersion: 'v1',
    kind: '<b>bold</b>\u001b[31m\u202e',
    metadata: { name: 'a' },
  });
  await createRelease(cluster.api, { ...at(), spec: { source: { inline } } });
  const page = await open(await pages.start(), pathOf());
  await page.getByText('<b>bold</b>').first().waitFor();
  expect(await page.locator('main b', { hasText: 'bold' }).count()).toBe(0);
});

test(
  'With the keyboard alone, you find a Release, open its failing object, and go back',
  LONG_ONLY,
  async () => {
    await troubled();
    const page = await open(await pages.start(['-n', namespace()]), '/');
    const link = page.getByRole('link', { name: `${namespace()}/shop` });
    await link.waitFor();
    await tabTo(page, `${namespace()}/shop`);
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { name: 'Wave 1 starts' }).waitFor();
    await tabTo(page, 'Deployment payment');
    await page.keyboard.press('Enter');
    await page.getByText(/kubectl -n \S+ (logs|describe)/).waitFor();
    await tabTo(page, 'Go back to #1');
    await page.keyboard.press('Enter');
    await page.getByRole('dialog').getByLabel('Reason').waitFor();
    await page.keyboard.press('Escape');
    expect(await focused(page)).toContain('Go back to #1');
  },
);

const focused = (page: Page): Promise<string> => page.evaluate('document.activeElement?.textContent ?? ""');

async function tabTo(page: Page, text: string): Promise<void> {
  for (let presses = 0; presses < 40; presses++) {
    await page.keyboard.press('Tab');
    const isVisible = await page.evaluate('document.activeElement?.matches(":focus-visible")');
    if ((await focused(page)).startsWith(text) && isVisible === true) return;
  }
  throw new Error(`no element with the text ${text} can be reached by Tab`);
}

test('Rows do not move while the pointer is in the list', LONG_ONLY, async () => {
  await simple('a');
  await simple('b');
  const page = await open(await pages.start(['-n', namespace()]), '/');
  const names = () => page.locator('.row .name').allTextContents();
  await expect.poll(names).toEqual([`${namespace()}/a`, `${namespace()}/b`]);
  const link = page.getByRole('link', { name: `${namespace()}/a` });
  await link.hover();
  const place = await link.boundingBox();
  await patchRelease(cluster.api, at('b'), { spec: { source: { inline: 'kind: [' } } });
  await page.getByRole('button', { name: 'The order has changed · show' }).waitFor();
  expect(await names()).toEqual([`${namespace()}/a`, `${namespace()}/b`]);
  expect(await link.boundingBox()).toEqual(place);
  await page.mouse.move(0, 0);
  await expect.poll(async () => (await names())[0]).toBe(`${namespace()}/b`);
});

test(
  'With the clock of the browser 5 minutes wrong, the time left is that of the controller',
  LONG_ONLY,
  async () => {
    await troubled();
    const { stdout } = await convoy(['release', 'why', 'shop', '-n', namespace(), '-o', 'json']);
    const { gate } = JSON.parse(stdout) as { gate: { until: string } };
    const dashboard = await pages.start();
    const page = await pages.open(`${dashboard.origin}/icon.svg`);
    await page.clock.install({ time: Date.now() + 300_000 });
    await page.goto(`${dashboard.origin}${pathOf()}#token=${dashboard.token}`);
    await page.clock.resume();
    const [left = ''] =
      (
        await page
          .getByText(/^\d+m\d+s left/)
          .first()
          .textContent()
      )?.split(' ') ?? [];
    const offMs = Math.abs((parseDuration(left) ?? 0) - (Date.parse(gate.until) - Date.now()));
    expect(offMs, 'much less than the error of the clock').toBeLessThan(150_000);
    expectWithin('the error of the countdown (ms)', offMs, 2_500);
  },
);

test('A change of the state is announced once, and a countdown never', LONG_ONLY, async () => {
  await troubled();
  const page = await open(await pages.start(), pathOf());
  await page.getByRole('status').getByText('Waiting: Wave 1 starts when wave 0 is healthy.').waitFor();
  await page.evaluate(`
    const status = document.querySelector('[role=status]');
    globalThis.announced = [];
    new MutationObserver(() => announced.push(status.textContent)).observe(status, {
      ...{ childList: true, characterData: true, subtree: true },
    });
  `);
  // A busy controller takes its time to report on a change.
  process.kill(controller.process.pid, 'SIGSTOP');
  try {
    await patchRelease(cluster.api, at(), { spec: { suspend: true } });
    await page.getByRole('heading', { name: 'The controller has not reconciled' }).waitFor();
    await page.waitForTimeout(2_500);
  } finally {
    process.kill(controller.process.pid, 'SIGCONT');
  }
  await page.getByRole('heading', { name: 'Nothing is applied until it is resumed.' }).waitFor();
  await expect
    .poll(() => page.evaluate('announced'))
    .toEqual(['Suspended: Nothing is applied until it is resumed.']);
});

test('The value of a Secret is in no answer of the server', async () => {
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'key' }, stringData: { key: CANARY } };
  const spec = { source: { inline: JSON.stringify(secret) } };
  await createRelease(cluster.api, { ...at(), spec });
  await waitForReady(cluster.api, at(), 'Applied');
  secret.stringData.key = `${CANARY}-2`;
  await patchRelease(cluster.api, at(), { spec: { source: { inline: JSON.stringify(secret) } } });
  const page = await open(await pages.start(), pathOf());
  await page.getByText('YAML of #2').click();
  await page.getByLabel('Objects of #2').getByText('kind: Secret').waitFor();
  await page.getByRole('button', { name: 'What changed' }).click();
  await page.getByLabel('Changes').getByText('Secret key').waitFor();
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Go back to #1…' }).click();
  // `pages.open` searches all answers at the end.
  await page.getByText('Changes 1 object: Secret key.').waitFor();
});
