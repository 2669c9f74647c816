import { expect, test } from 'vitest';
import { credentialsIn, readCredentials } from '../../../../source/registry/credentials.ts';

const REPOSITORY = { host: 'registry.example', name: 'team/renders' };
const PASSWORD = 'k4n4r1-of-the-registry';
const base64 = (text: string): string => Buffer.from(text).toString('base64');
const read = (auths: object | null, repository = REPOSITORY) =>
  credentialsIn(JSON.stringify({ auths }), 'the file', repository);

test.each([
  ['a host', { 'registry.example': { auth: base64('jo:se:cret') } }, { username: 'jo', password: 'se:cret' }],
  [
    'an address',
    { 'https://registry.example/v2/': { auth: base64('jo:x') } },
    { username: 'jo', password: 'x' },
  ],
  [
    'an address of a chart',
    { 'oci://registry.example': { auth: base64('jo:x') } },
    { username: 'jo', password: 'x' },
  ],
  [
    'the longest path',
    {
      'registry.example': { auth: base64('host:x') },
      'registry.example/team': { username: 'team', password: 'y' },
      'registry.example/te': { username: 'other', password: 'z' },
    },
    { username: 'team', password: 'y' },
  ],
  [
    'an address with another path',
    { 'https://registry.example/artifactory/api/docker': { auth: base64('jo:x') } },
    { username: 'jo', password: 'x' },
  ],
  [
    '`auth` beside a user without a password',
    { 'registry.example': { username: 'jo', auth: base64('jo:x') } },
    { username: 'jo', password: 'x' },
  ],
  [
    'keys with capitals',
    { 'registry.example': { Username: 'jo', Password: 'x' } },
    { username: 'jo', password: 'x' },
  ],
  ['no entry that is null', { 'registry.example': null }, undefined],
  ['nothing in null', null, undefined],
  ['no entry of another host', { 'registry.example.com': { auth: base64('jo:x') } }, undefined],
])('credentials are found by %s', (_, auths, expected) => {
  expect(read(auths)).toEqual(expected);
});

test('credentials for Docker Hub are found under its legacy address', () => {
  const auths = { 'https://index.docker.io/v1/': { auth: base64('jo:x') } };
  expect(read(auths, { host: 'docker.io', name: 'team/renders' })).toEqual({ username: 'jo', password: 'x' });
});

test.each([
  ['invalid JSON', `{"auths": ${PASSWORD}`, 'the file is not a JSON object'],
  ['no password', JSON.stringify({ auths: { 'registry.example': {} } }), 'has no user name and password'],
])('a file with %s causes an error that does not quote it', (_, text, message) => {
  const act = () => credentialsIn(text, 'the file', REPOSITORY);
  expect(act).toThrow(message);
  expect(act).not.toThrow(PASSWORD);
});

test('a missing file is an error only if the user configured it', async () => {
  const path = '/nowhere/config.json';
  expect(await readCredentials(path, REPOSITORY, { isGiven: false })).toBeUndefined();
  await expect(readCredentials(path, REPOSITORY, { isGiven: true })).rejects.toThrow(
    'the credentials file /nowhere/config.json cannot be read (ENOENT)',
  );
});

test('An entry with oci:// neither replaces another one nor goes to another path', () => {
  const [own, other] = [
    { username: 'jo', password: 'x' },
    { username: 'other', password: 'y' },
  ];
  expect(read({ 'oci://registry.example': other, 'registry.example': own })).toEqual(own);
  expect(read({ 'oci://registry.example/others': other, 'oci://registry.example': {} })).toBeUndefined();
});
