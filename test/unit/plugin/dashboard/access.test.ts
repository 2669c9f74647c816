import { expect, onTestFinished, test } from 'vitest';
import { Access } from '../../../../plugin/dashboard/access.ts';
import { portOf, serve } from '../../../../plugin/dashboard/server.ts';

test('a code is exchanged for the token once', async () => {
  const access = new Access();
  const server = await serve({ files: {}, data: {} }, access, undefined);
  onTestFinished(() => void server.close());
  const login = (body: string): Promise<Response> =>
    fetch(`http://127.0.0.1:${portOf(server)}/api/login`, { method: 'POST', body });
  const code = access.code();
  const first = await login(code);
  expect([first.status, await first.text()]).toEqual([200, access.token]);
  expect((await login(code)).status).toBe(401);
});

test('a long request is refused, also if it does not state its length', async () => {
  const server = await serve({ files: {}, data: {} }, new Access(), 0);
  onTestFinished(() => void server.close());
  const body = new Blob(['x'.repeat(65 * 1024)]).stream();
  const url = `http://127.0.0.1:${portOf(server)}/api/login`;
  expect(await (await fetch(url, { method: 'POST', body, duplex: 'half' })).text()).toBe(
    'the request is too long',
  );
});
