import { expect, test } from 'vitest';
import { isEncrypted } from '../../../../engine/source/encrypted.ts';
import { selectFiles } from '../../../../engine/source/files.ts';
import { messageOf } from '../render/support.ts';

const files = (...paths: string[]) => paths.map((path) => ({ path, content: path }));
const selected = (paths: string[], contentPath?: string) =>
  selectFiles(files(...paths), contentPath).map(({ path }) => path);

test('Only YAML and JSON files are selected, sorted by path', () => {
  expect(selected(['b.yml', 'a/c.json', 'README.md', 'a/b.yaml', 'B.YAML', 'Makefile'])).toEqual([
    'B.YAML',
    'a/b.yaml',
    'a/c.json',
    'b.yml',
  ]);
});

test.each(['deploy', './deploy', 'deploy/', './/deploy/.'])(
  'The content path %j selects only the files in that folder',
  (path) => {
    expect(selected(['deploy/a.yaml', 'deploy/x/b.yaml', 'deploy2/c.yaml', 'd.yaml'], path)).toEqual([
      'deploy/a.yaml',
      'deploy/x/b.yaml',
    ]);
  },
);

test('A name may have a colon', () => {
  expect(selected(['a:b.yaml'], '.')).toEqual(['a:b.yaml']);
});

test('The content path can be a single file', () => {
  expect(selected(['a.yaml', 'b.yaml'], 'b.yaml')).toEqual(['b.yaml']);
});

test.each([
  '../a.yaml',
  'a/../../b.yaml',
  '/etc/passwd.yaml',
  String.raw`a\..\b.yaml`,
  'C:/a.yaml',
  'a\0.yaml',
  '.',
])('A file with the path %j is rejected', (path) => {
  expect(messageOf(() => selectFiles(files('ok.yaml', path)))).toMatch(
    /this path is outside of the source: use paths/,
  );
});

test.each(['..', '/', 'a/../..', '/a'])('The content path %j is rejected', (path) => {
  expect(messageOf(() => selectFiles(files('a.yaml'), path))).toMatch(
    /^content\.path .* is outside of the source/,
  );
});

test('A content path without files is rejected, and the error lists the available files', () => {
  expect(messageOf(() => selectFiles(files('a.yaml', 'b.yaml'), 'deploy'))).toBe(
    'content.path "deploy": it contains no .yaml, .yml or .json file: correct the path; the source has a.yaml, b.yaml',
  );
});

test.each([
  ['UTF-16 LE', Buffer.from('\ufeffa: é', 'utf16le'), 'a: é'],
  ['UTF-16 BE', Buffer.from('\ufeffa: é', 'utf16le').swap16(), 'a: é'],
  ['Latin-1', Buffer.from('a: b # é', 'latin1'), 'a: b # \ufffd'],
])('A file in %s is decoded as by kubectl', (_, content, text) => {
  expect(selectFiles([{ path: 'a.yaml', content }])).toEqual([{ path: 'a.yaml', text }]);
});

test('A file in UTF-16 that SOPS has encrypted is known as encrypted', () => {
  const text = '\ufeffa: ENC[AES256_GCM,data:x]\nsops: {}\n';
  expect(isEncrypted(Buffer.from(text, 'utf16le'))).toBe(true);
});

test('Binary content is decoded as UTF-8', () => {
  expect(selectFiles([{ path: 'a.yaml', content: Buffer.from('é') }])).toEqual([
    { path: 'a.yaml', text: 'é' },
  ]);
});

test('A file whose path exists in two spellings is rejected', () => {
  expect(messageOf(() => selectFiles(files('a.yaml', './a.yaml')))).toMatch(
    /^a\.yaml: the source contains this path twice/,
  );
});
