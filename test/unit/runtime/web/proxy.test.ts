import { createServer } from 'node:http';
import { networkInterfaces } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { listenAt } from '../../../../runtime/web/listen.ts';
import { proxyFor } from '../../../../runtime/web/proxy.ts';
import { retryAfterMs } from '../../../../runtime/web/retryAfter.ts';

test.each([
  ['', 'https://git.example', true],
  ['', 'https://localhost:8443', false],
  ['', 'https://[::1]', false],
  ['*', 'https://git.example', false],
  ['example', 'https://git.example', false],
  ['ample', 'https://git.example', true],
  ['other, GIT.example', 'https://git.example', false],
  ['.git.example', 'https://git.example', true],
  ['*.example', 'https://git.example', false],
  ['git.example:443', 'https://git.example', false],
  ['git.example:8443', 'https://git.example', true],
  ['10.0.0.0/8', 'https://10.1.2.3:6443', false],
  ['10.0.0.0/8', 'https://11.1.2.3', true],
  ['10.1.2.3:6443', 'https://10.1.2.3:6443', false],
  ['2.3', 'https://10.1.2.3', true],
  ['fd00::/8', 'https://[fd00::1]', false],
  ['fd00:0::1', 'https://[fd00::1]', false],
  ['[fd00::1]:443', 'https://[fd00::1]', false],
  ['10.0.0.0/99,,', 'https://10.1.2.3', true],
])('With NO_PROXY=%s, %s uses the proxy: %s', (no_proxy, url, isProxied) => {
  expect(proxyFor(new URL(url), { https_proxy: 'proxy:3128', no_proxy })?.href).toBe(
    isProxied ? 'http://proxy:3128/' : undefined,
  );
});

test('Each scheme has its own variable, and an invalid one is named without its value', () => {
  expect(proxyFor(new URL('http://git.example'), { HTTPS_PROXY: 'proxy' })).toBeUndefined();
  expect(() => proxyFor(new URL('http://git.example'), { HTTP_PROXY: 'ftp://a:secret@proxy' })).toThrow(
    /^HTTP_PROXY is not the URL of a proxy(?!.*secret)/,
  );
});

test.each([
  ['60', 60_000],
  ['Thu, 01 Jan 1970 00:02:00 GMT', 120_000],
  ['999999999999', 3_600_000],
  ['soon', undefined],
  [undefined, undefined],
])('Retry-After: %s is %s ms', (header, ms) => {
  expect(retryAfterMs(header, 0)).toBe(ms);
});

test('A server without a host answers on each family of addresses that the machine has', async () => {
  const server = createServer((_, response) => response.end('ok'));
  onTestFinished(() => void server.close());
  const port = (await listenAt(server, { host: '', port: 0 })).split(':').at(-1) ?? '';
  const hasIpv6 = Object.values(networkInterfaces())
    .flat()
    .some((one) => one?.address === '::1');
  for (const host of ['127.0.0.1', ...(hasIpv6 ? ['[::1]'] : [])])
    expect(await (await fetch(`http://${host}:${port}`)).text()).toBe('ok');
});
