import { expect, test } from 'vitest';
import { below } from '../../../../engine/source/below.ts';
import { areRivals, readSharedLogin, sharedLoginFor } from '../../../../engine/source/sharedLogin.ts';
import type { Facts } from '../../../../plugin/doctor/facts.ts';
import { SHARING_CHECKS } from '../../../../plugin/doctor/sharingChecks.ts';

const APPS = 'https://git.example/apps/';

function read(keys: Record<string, string | undefined>, name = 'gitlab') {
  const all: typeof keys = {
    type: 'git',
    url: APPS,
    namespaces: 'shop, team-*',
    password: 'the-password',
    ...keys,
  };
  const data = Object.entries(all).flatMap(([key, value]) =>
    value === undefined ? [] : [[key, btoa(value)]],
  );
  return readSharedLogin({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name },
    data: Object.fromEntries(data) as object,
  });
}

function valid(name: string, keys: Record<string, string> = {}) {
  const login = read(keys, name);
  if ('problem' in login) throw new Error(login.problem);
  return login;
}

test.each([
  [APPS, 'https://GIT.example:443/apps/shop.git', 'https://git.example/apps/shop.git'],
  ['https://git.example/apps', 'https://git.example/apps/a/b/', 'https://git.example/apps/a/b'],
  ['https://git.example', 'https://git.example/a..b//c', 'https://git.example/a..b//c'],
  [`${APPS}shop.git`, `${APPS}shop.git`, `${APPS}shop.git`],
  [
    'https://dev.example/org/My%20Shop',
    'https://org@dev.example/org/My%20Shop/_git/a',
    'https://dev.example/org/My%20Shop/_git/a',
  ],
  ['git@git.example:apps', 'ssh://git@git.example:22/apps/shop.git', 'git@git.example:apps/shop.git'],
  ['ssh://git@git.example/apps/', 'git@git.example:apps/shop.git', 'ssh://git@git.example/apps/shop.git'],
  [
    'oci://registry.example:5000/apps',
    'oci://registry.example:5000/apps/shop',
    'oci://registry.example:5000/apps/shop',
  ],
])('Below %s is %s', (url, address, fetched) => {
  expect(below(url, address)).toBe(fetched);
});

test.each([
  ...[
    'https://git.example/apps-secret/a',
    'https://git.example.evil/apps/a',
    'https://git.example:8443/apps/a',
  ],
  ...[
    'http://git.example/apps/a',
    'https://evil.example\\@git.example/apps/a',
    'https://git.example/b/../apps/a',
  ],
  ...[
    '..',
    '.',
    '%2e%2E',
    '.%2e',
    '..;',
    '..%2f',
    '..%5c',
    '..\\',
    '%252e%252e',
    '.\t.',
    '..%20',
    '．．',
    '%zz',
    'a?',
    'a#',
  ].map((segment) => `${APPS}a/${segment}/b`),
])('%j gets no login', (address) => {
  expect(below(APPS, address)).toBeUndefined();
});

test('An ssh key opens no other account', () => {
  expect(below('git@git.example:apps', 'root@git.example:apps/a')).toBeUndefined();
});

test.each([
  [{ type: undefined }, 'type must be'],
  [{ type: 'http' }, 'type must be'],
  [{ url: undefined }, 'url must be'],
  [{ url: 'git.example/apps' }, 'url must be'],
  [{ url: 'http://git.example/' }, 'plain HTTP'],
  [{ url: 'https://robot:the-password@git.example/' }, 'contains credentials'],
  [{ url: `${APPS}*` }, 'has a *'],
  [{ url: `${APPS}../` }, 'dots'],
  [{ type: 'chart', url: `${APPS}?a=the-password` }, 'query'],
  [{ type: 'chart', url: 'oci://registry.example' }, 'the type is oci'],
  [{ namespaces: undefined }, 'namespaces must list'],
  [{ namespaces: '*-prod' }, 'namespaces must list'],
  [{ password: undefined }, 'no credentials'],
])('A Secret with %j is invalid', (keys, part) => {
  expect(read(keys)).toEqual({ problem: expect.stringContaining(part) as string });
  expect(JSON.stringify(read(keys))).not.toContain('the-password');
});

test('The longest URL wins among the logins of that type and namespace', () => {
  const logins = [
    valid('all', { url: 'https://git.example\n', namespaces: '*\n' }),
    valid('apps'),
    valid('chart', { type: 'chart', url: `${APPS}a` }),
    valid('other', { url: `${APPS}a`, namespaces: 'other' }),
  ];
  const nameFor = (namespace: string) =>
    sharedLoginFor(logins, { type: 'git', address: `${APPS}a`, namespace })?.name;
  expect(['shop', 'team-a', 'shop-2', 'other'].map(nameFor)).toEqual(['apps', 'apps', 'all', 'other']);
});

test('Two logins for one URL fail only the namespaces that both list', () => {
  const logins = [
    valid('one'),
    valid('two', { url: 'https://git.example/apps', namespaces: 'team-a' }),
  ] as const;
  const find = (namespace: string) => sharedLoginFor(logins, { type: 'git', address: `${APPS}a`, namespace });
  expect(() => find('team-a')).toThrow('the shared logins one and two are both for');
  expect(find('team-b')?.name).toBe('one');
  expect(areRivals(...logins)).toBe(true);
  expect(areRivals(logins[0], valid('three', { namespaces: 'mail' }))).toBe(false);
});

test('`doctor` names an invalid Secret, and two that conflict', () => {
  const secret = (name: string, type: string) => ({
    metadata: { name, namespace: 'convoy-system' },
    data: { type: btoa(type), url: btoa(APPS), namespaces: btoa('*'), password: btoa('a') },
  });
  const facts = {
    logins: [secret('one', 'git'), secret('two', 'git'), secret('typo', 'gti')],
  } as unknown as Facts;
  expect(SHARING_CHECKS['shared logins are valid']?.(facts).map(({ what }) => what)).toEqual([
    'the shared logins one and two conflict',
    'the shared login typo is not used',
  ]);
});

test.each([
  ['special', ['apps/', 'apps/special.git'], 'apps/special.git'],
  ['special.git', ['apps/', 'apps/special'], 'apps/special'],
  ['special.git', ['apps/special', 'apps/special.git'], 'apps/special.git'],
  ['special/other', ['apps/', 'apps/special.git'], 'apps/'],
  ['special.git', ['apps/special/'], undefined],
])('The repository apps/%s gets, of the logins for %j, that for %s', (name, paths, wanted) => {
  const logins = paths.map((path) => ({
    name: path,
    type: 'git' as const,
    url: `https://git.example/${path}`,
    namespaces: ['shop'],
    values: new Map(),
  }));
  expect(
    sharedLoginFor(logins, { type: 'git', address: `https://git.example/apps/${name}`, namespace: 'shop' })
      ?.name,
  ).toBe(wanted);
});

test('The login for a host does not go to one with .git at its end', () => {
  const login = {
    name: 'a',
    type: 'git' as const,
    url: 'https://git.example',
    namespaces: ['shop'],
    values: new Map(),
  };
  expect(
    sharedLoginFor([login], { type: 'git', address: 'https://git.example.git', namespace: 'shop' }),
  ).toBeUndefined();
});
