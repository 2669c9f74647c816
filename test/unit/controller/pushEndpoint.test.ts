import { createHmac } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { PushEndpoint } from '../../../controller/push/endpoint.ts';
import { hasPath, payloadIn, repositoryPath } from '../../../engine/source/pushes.ts';

const SECRET = 'a-secret-that-is-long-enough';
const BEARER = { authorization: `Bearer ${SECRET}` };
const GITHUB = JSON.stringify({ repository: { full_name: 'Acme/Shop' } });
const GITLAB = JSON.stringify({
  project: { path_with_namespace: 'acme/team/shop' },
  repository: { name: 'shop' },
});
const FORM = `payload=${encodeURIComponent(GITHUB)}`;
const signed = (body: string, key = SECRET) => ({
  'x-hub-signature-256': `sha256=${createHmac('sha256', key).update(body).digest('hex')}`,
});
const asBitbucket = (headers: ReturnType<typeof signed>) => ({
  'x-hub-signature': headers['x-hub-signature-256'],
});

function endpoint(secret: string | undefined) {
  const relayed: string[] = [];
  const made = new PushEndpoint({
    secret: () => secret,
    relay: (path) => Promise.resolve(void relayed.push(path)),
    now: () => 0,
  });
  const post = async (url: string, headers: object, body = '') => {
    const request = Object.assign(Readable.from([Buffer.from(body)]), { method: 'POST', url, headers });
    return (await made.answer(request as unknown as IncomingMessage)).status;
  };
  return { relayed, post };
}

test.for<[string, string, object, string, number, string?]>([
  ['a signed payload', '/push', signed(GITHUB), GITHUB, 202, 'acme/shop'],
  ['a signed form', '/push/', signed(FORM), FORM, 202, 'acme/shop'],
  ['a form of Gitea, which signs its value', '/push', signed(GITHUB), FORM, 202, 'acme/shop'],
  ['such a form and a path', '/push/a/b', signed(GITHUB), FORM, 202, 'a/b'],
  ['a form with a wrong key', '/push', signed(GITHUB, 'guess'), FORM, 401],
  ['a form with a million fields', '/push', signed('', 'guess'), `payload=${'&a'.repeat(2e6)}`, 401],
  ['a payload of GitLab', '/push', { 'x-gitlab-token': SECRET }, GITLAB, 202, 'acme/team/shop'],
  ['a path with any body', '/push/Acme/chart.git?a=b', BEARER, GITHUB, 202, 'acme/chart'],
  ['an encoded path', '/push/acme%2Fmy%20shop%2B', BEARER, '', 202, 'acme/my shop+'],
  ['a path that stays encoded', '/push/a/%C3%A4%28%252F%0A', BEARER, '', 202, 'a/%c3%a4%28%252f%0a'],
  ['a signature of Bitbucket', '/push', asBitbucket(signed(GITHUB)), GITHUB, 202, 'acme/shop'],
  ['a wrong key of Bitbucket', '/push', asBitbucket(signed(GITHUB, 'guess')), GITHUB, 401],
  [
    'both signatures of GitHub',
    '/push',
    { ...signed(GITHUB), 'x-hub-signature': 'sha1=0' },
    GITHUB,
    202,
    'acme/shop',
  ],
  ['the ping of an organization', '/push', { ...signed('{}'), 'x-github-event': 'ping' }, '{}', 202],
  ['a ping with a wrong key', '/push', { ...signed('{}', 'guess'), 'x-github-event': 'ping' }, '{}', 401],
  ['no secret', '/push/a/b', {}, '', 401],
  ['a wrong token', '/push/a/b', { 'x-gitlab-token': 'guess' }, '', 401],
  ['a wrong key', '/push', signed(GITHUB, 'guess'), GITHUB, 401],
  ['a changed body', '/push', signed(GITHUB), `${GITHUB} `, 401],
  ['a large body', '/push/a/b', BEARER, 'x'.repeat(6 * 1024 * 1024), 413],
  ['an announced large body', '/push/a/b', { ...BEARER, 'content-length': '99999999' }, '', 413],
  ['a payload without a repository', '/push', BEARER, '{"repository":', 400],
  ['another route', '/pushes', BEARER, '', 404],
])('A push with %s', async ([, url, headers, body, status, path]) => {
  const { relayed, post } = endpoint(SECRET);
  expect(await post(url, headers, body)).toBe(status);
  expect(relayed).toEqual(path === undefined ? [] : [path]);
});

test.for(['a+b%20c%2Bd', '%C3%A4%c3%a4ä', '100%', '%2', '%zz%4', 'a&b=c', 'a=b', ''])(
  'The field %j of a form is read as by URLSearchParams',
  (value) => {
    const form = `payload=${value}`;
    expect(payloadIn(Buffer.from(form)).toString()).toBe(new URLSearchParams(form).get('payload'));
  },
);

test('Without a secret, nothing is accepted', async () => {
  expect(await endpoint(undefined).post('/push/a/b', signed('', ''))).toBe(503);
});

test('A flood is refused, and one of strangers does not keep a real push out', async () => {
  const { relayed, post } = endpoint(SECRET);
  const flood = (headers: object) =>
    Promise.all(Array.from({ length: 300 }, () => post('/push/a/b', headers)));
  expect(new Set(await flood(signed('', 'guess')))).toEqual(new Set([401]));
  expect(new Set(await flood(BEARER))).toEqual(new Set([202, 429]));
  expect(relayed).toHaveLength(200);
});

test('Large bodies that arrive together are refused above a limit, and later ones are accepted again', async () => {
  const { post } = endpoint(SECRET);
  const large = () => post('/push/a/b', BEARER, 'x'.repeat(5 * 1024 * 1024));
  expect(new Set(await Promise.all(Array.from({ length: 20 }, large)))).toEqual(new Set([202, 429]));
  expect(await large()).toBe(202);
});

test.for<[string, boolean]>([
  ['https://github.com/Acme/Shop.git', true],
  ['https://mirror.example:8443/scm/acme/shop/', true],
  ['git@github.com:acme/shop.git', true],
  ['ssh://git@github.com:22/acme/shop', true],
  ['https://git.example/acme%2Fshop.git', true],
  ['https://git.example/100%/%ff/acme%2f%53hop', true],
  ['oci://ghcr.io/acme/shop', true],
  ['https://charts.example/acme/shop/index.yaml', true],
  ['https://github.com/acme/shop-2', false],
  ['https://github.com/not-acme/shop', false],
  ['https://acme/shop', false],
])('%s has the path acme/shop: %s', ([url, expected]) => {
  expect(hasPath(url, repositoryPath('acme/shop') ?? '')).toBe(expected);
});
