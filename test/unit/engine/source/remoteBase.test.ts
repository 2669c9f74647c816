import { expect, test } from 'vitest';
import { addressesOf, baseText, remoteBaseOf } from '../../../../engine/source/remoteBase.ts';

test.each([
  ['https://git.example/acme/shop', 'https://git.example/acme/shop', '', undefined],
  ['https://git.example/acme/shop/a/b?ref=v1', 'https://git.example/acme/shop', 'a/b', 'v1'],
  [
    'https://git.example/acme/team/shop//a?version=v1&timeout=9',
    'https://git.example/acme/team/shop',
    'a',
    'v1',
  ],
  [
    'https://git.example/acme/team/shop.git/a?ref=fix/b',
    'https://git.example/acme/team/shop.git',
    'a',
    'fix/b',
  ],
  ['git::https://git.example:8443/shop.git', 'https://git.example:8443/shop.git', '', undefined],
  [
    'https://azure.example/acme/team/_git/shop/a',
    'https://azure.example/acme/team/_git/shop',
    'a',
    undefined,
  ],
  ['github.com/acme/shop/a?ref=v1', 'https://github.com/acme/shop', 'a', 'v1'],
  ['github.com:acme/shop//a', 'https://github.com/acme/shop', 'a', undefined],
  ['git@git.example:acme/shop.git//a?ref=v1', 'git@git.example:acme/shop.git', 'a', 'v1'],
  ['ssh://git@git.example:2222/acme/shop/a', 'ssh://git@git.example:2222/acme/shop', 'a', undefined],
])('%s is a folder in a repository', (reference, url, folder, ref) => {
  expect(remoteBaseOf(reference)).toEqual({ base: { kind: 'git', url, ref }, folder });
});

test.each([
  'https://files.example/acme/shop/v1/all.yaml?token=1',
  'https://github.com/acme/shop/releases/latest/download/all',
  'https://raw.example/acme/shop/main/all',
  'https://files.example/install',
  'http://files.example/acme/shop',
  'https://files.example/k8s/net?token=1',
])('%s is a file, whose query is not shown', (url) => {
  expect(remoteBaseOf(url)).toEqual({ base: { kind: 'http', url }, folder: '' });
  expect(baseText({ kind: 'http', url })).toBe(url.replace('?token=1', ''));
});

test.each(['base', '../base', '/base', 'a.yaml', 'git.example/acme/shop', 'a@b.yaml'])(
  '%s is a path',
  (path) => {
    expect(remoteBaseOf(path)).toBeUndefined();
  },
);

test.each([
  ['git@git.example:acme/shop.git', ['ssh://git.example/acme/shop', 'ssh://git.example/acme/shop.git']],
  [
    'https://git.example/acme/../other/shop.git',
    ['https://git.example/other/shop', 'https://git.example/other/shop.git'],
  ],
  ['https://ana:secret@git.example/acme/shop', []],
  ['file:///acme/shop', []],
])('An entry of remotes for %s is above one of %j', (url, addresses) => {
  expect(addressesOf({ kind: 'git', url }).map(({ href }) => href)).toEqual(addresses);
});
