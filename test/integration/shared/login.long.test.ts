// People log in with Chromium, at two real providers.
import { once } from 'node:events';
import { createServer } from 'node:https';
import Provider from 'oidc-provider';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { WAIT_LIMIT_MS } from '../../controlplane/limits.ts';
import { freePorts } from '../../controlplane/ports.ts';
import { startGitea } from '../../sources/gitea.ts';
import { CANARY } from '../../support/canary.ts';
import { releasesOn } from '../controller/fixture.ts';
import { barriersOf, usePages } from '../dashboard/browser.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { useAdmission } from '../webhook/fixture.ts';
import { startTeams } from './fixture.ts';

const shop = releasesOn(useAdmission().cluster);
const pages = usePages(useConvoy(shop.cluster));

/** A new browser, which goes to the provider for this link. */
async function visit(url: string): Promise<Page> {
  const context = await pages.browser?.newContext({
    ignoreHTTPSErrors: true,
    viewport: { width: 1100, height: 520 },
  });
  if (context === undefined) throw new Error('no browser');
  onTestFinished(() => context.close());
  const page = await context.newPage();
  page.setDefaultTimeout(WAIT_LIMIT_MS);
  await page.route(
    ({ hostname }) => !['localhost', '127.0.0.1'].includes(hostname),
    (route) => route.abort(),
  );
  await page.goto(url);
  return page;
}

async function expectShown(page: Page, text: string): Promise<void> {
  await page.getByText(text).first().waitFor();
  expect(await barriersOf(page)).toEqual([]);
}

/** Each person is named after their group. */
async function expectTeamsApart(
  logIn: (name: string, path?: string) => Promise<Page>,
  bank: string,
): Promise<Page> {
  const path = `/releases/${shop.namespace}/app`;
  const ofBank = await logIn('bank');
  await expectShown(ofBank, '1 healthy');
  expect(await ofBank.content()).toContain(bank);
  expect(await ofBank.content()).not.toContain(shop.namespace);
  await ofBank.goto(new URL(path, ofBank.url()).href);
  await expectShown(ofBank, 'you need the right to list releases');

  const viewer = await logIn('audit', path);
  await expectShown(viewer, 'Needs: patch releases');
  await viewer.getByText('More', { exact: true }).click();
  expect(await viewer.getByRole('button', { name: /^Suspend/ }).isDisabled()).toBe(true);

  const editor = await logIn('shop', path);
  await editor.getByText('More', { exact: true }).click();
  await editor.getByRole('button', { name: /^Suspend/ }).click();
  await editor
    .getByRole('dialog')
    .getByRole('button', { name: /^Suspend/ })
    .click();
  expect(new URL(editor.url()).pathname).toBe(path);
  expect(await editor.content()).not.toContain(bank);
  await expectShown(viewer, 'by shop@example.com (dashboard)');
  return viewer;
}

test.for(['client_secret_post', 'client_secret_basic'] as const)(
  'With oidc-provider and %s',
  async (method) => {
    const [port = 0] = await freePorts(1);
    const issuer = `https://127.0.0.1:${port}`;
    const { dashboard, bank } = await startTeams(shop, issuer);
    const others = Array.from({ length: 299 }, () => crypto.randomUUID());
    const provider = new Provider(issuer, {
      clients: [
        {
          client_id: 'convoy',
          client_secret: CANARY,
          redirect_uris: [`${dashboard.url}/auth/callback`],
          token_endpoint_auth_method: method,
        },
      ],
      clientAuthMethods: [method],
      pkce: { required: () => true },
      claims: { email: ['email', 'email_verified', 'hasgroups'], groups: ['groups'] },
      conformIdTokenClaims: false,
      findAccount: (_, sub) => ({
        accountId: sub,
        claims: (use) => ({
          ...{ sub, email: `${sub}@example.com`, email_verified: sub !== 'new', hasgroups: true },
          // The groups of this person have to be asked for.
          ...((sub !== 'bank' || use === 'userinfo') &&
            sub !== 'many' && { groups: [...(sub === 'audit' ? others : []), sub] }),
        }),
      }),
    });
    const answer = provider.callback();
    const server = createServer(
      await (await shop.cluster.authority()).issueServer([], ['127.0.0.1']),
      (request, response) => void answer(request, response),
    );
    await once(server.listen(port, '127.0.0.1'), 'listening');
    onTestFinished(() => server.close().closeAllConnections());
    await dashboard.setClient('convoy', CANARY);
    const logIn = async (name: string, path = '/') => {
      const page = await visit(dashboard.url + path);
      await page.locator('[name=login]').fill(name);
      await page.locator('[name=password]').fill('any');
      await page.getByRole('button', { name: 'Sign-in' }).click();
      await page.getByRole('button', { name: 'Continue' }).click();
      return page;
    };

    const page = await expectTeamsApart(logIn, bank.namespace);
    const cookies = await page.context().cookies(dashboard.url);
    expect(cookies).toMatchObject([{ name: '__Host-convoy', httpOnly: true, secure: true, sameSite: 'Lax' }]);
    expect(cookies[0]?.value.length).toBeLessThan(400);

    await page.context().clearCookies({ name: '__Host-convoy' });
    await Promise.all([
      page.waitForRequest(/auth\/callback\?/),
      page.getByRole('link', { name: 'localhost' }).click(),
    ]);
    await expectShown(page, '1 suspended');
    const second = await page.context().newPage();
    await second.goto(dashboard.url);
    await expectShown(second, '1 suspended');
    await page.getByRole('button', { name: 'Log out' }).click();
    for (const window of [page, second]) await expectShown(window, 'You are logged out');
    expect(await page.context().cookies(dashboard.url)).toEqual([]);

    await expectShown(await logIn('<b>guests'), 'these groups for <b>guests@example.com: <b>guests.');
    await expectShown(await logIn('new'), 'Your email address is not verified');
    await expectShown(await logIn('many'), 'You are in too many groups');
  },
);

test('With Gitea, whose organizations are the groups', async () => {
  const gitea = await startGitea(await shop.cluster.authority());
  const { dashboard, bank } = await startTeams(shop, gitea.url);
  const application = {
    name: 'Convoy',
    confidential_client: true,
    redirect_uris: [`${dashboard.url}/auth/callback`],
  };
  const client = (await gitea.api('POST', '/user/applications/oauth2', application)) as Record<
    'client_id' | 'client_secret',
    string
  >;
  await dashboard.setClient(client.client_id, client.client_secret);
  const viewer = await expectTeamsApart(async (group, path = '/') => {
    const [username, password] = [`of-${group}`, crypto.randomUUID()];
    await gitea.api('POST', '/admin/users', {
      username,
      password,
      email: `${group}@example.com`,
      must_change_password: false,
    });
    await gitea.api('POST', `/admin/users/${username}/orgs`, { username: group });
    const page = await visit(dashboard.url + path);
    await page.locator('[name=user_name]').fill(username);
    await page.locator('[name=password]').fill(password);
    await page.locator('[name=password]').press('Enter');
    await page.locator('#authorize-app').click();
    return page;
  }, bank.namespace);
  expect(await viewer.locator('.who').textContent()).toBe('audit@example.com');
});
