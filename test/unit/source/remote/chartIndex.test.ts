import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { findChart } from '../../../../source/remote/chartIndex.ts';
import { searchIndex } from '../../../../source/remote/searchIndex.ts';
import { testFolder } from '../../../sources/standIn.ts';

const DIGEST = 'ab'.repeat(32);
const maintainers = [{ name: 'a' }];
const entry = (name: string, version: string) => ({
  annotations: { changes: '- version: 9.9.9\n\n  web:\n' },
  dependencies: [{ name: 'common', version: '8.0.0' }],
  ...{ digest: DIGEST, maintainers, name, urls: [`${name}-${version}.tgz`], version },
});
const INDEX = {
  apiVersion: 'v1',
  entries: {
    'a.web': [entry('a.web', '7.0.0')],
    web: ['1.9.0', '1.10.0', 'v2.0.0', '3.0.0-rc.1'].map((version) => entry('web', version)),
    'web-ui': [entry('web-ui', '5.0.0')],
  },
  generated: '2026-01-01T00:00:00Z',
};
const asHelm = stringify(INDEX, { indentSeq: false, aliasDuplicateObjects: false });

test.each([
  ['as by Helm', asHelm],
  ['with CRLF', asHelm.replaceAll('\n', '\r\n')],
  ['with indented lists', stringify(INDEX, { indent: 4, aliasDuplicateObjects: false })],
  ['with aliases', stringify(INDEX, { indentSeq: false })],
  ['in flow style', stringify(INDEX, { collectionStyle: 'flow' })],
  ['as JSON', JSON.stringify(INDEX)],
])('A chart is found in an index that is written %s', (_, index) => {
  const find = (wanted: object) => findChart(index, { name: 'web', ...wanted }, 'the index');
  expect(find({ semver: '^1' })).toEqual({
    version: '1.10.0',
    url: 'web-1.10.0.tgz',
    digest: `sha256:${DIGEST}`,
  });
  expect(find({ semver: '*' }).version).toBe('v2.0.0');
  expect(find({ version: '2.0.0' }).version).toBe('v2.0.0');
  expect(find({ name: 'web-ui', semver: '*' }).version).toBe('5.0.0');
  expect(() => find({ version: '9.9.9' })).toThrow(/has no version 9.9.9 of web: .* it has 1.9.0, 1.10.0/);
  expect(() => find({ name: 'constructor', semver: '*' })).toThrow('the index has no chart constructor');
});

test.each(['', '<html>', '{"entries', 'entries: ['])('%j is no index', (index) => {
  expect(() => findChart(index, { name: 'web' }, 'it')).toThrow('it is not the index of a Helm repository');
});

test.each([
  [40_000, 40_000],
  [300_000, 300_000],
  [2, 300_000],
])('A chart is found in an index with an indentation of %i and %i', (outer, inner) => {
  const index = `entries:\n${' '.repeat(outer)}web:\n${' '.repeat(inner)}- {version: 1.0.0, urls: [a]}\n`;
  expect(findChart(index, { name: 'web' }, 'it').url).toBe('a');
});

test.each(['{"toString": 1}', '[{"toString": 1}]', '12345678901234567890123'])(
  'A version %s does not hide the others',
  (version) => {
    const index = `entries: {web: [{"version": ${version}}, {version: 1.0.0, urls: [a]}]}`;
    expect(findChart(index, { name: 'web', version: '1.0.0' }, 'it').url).toBe('a');
  },
);

test('A chart with more than 100,000 versions is refused', () => {
  const index = `entries:\n  web:\n${'  - version: 1.0.0\n'.repeat(100_001)}`;
  expect(() => findChart(index, { name: 'web' }, 'it')).toThrow('it has more than 100000 versions of web');
});

test('An index in JSON with millions of lists is refused before it is parsed', () => {
  const index = `{"entries": ${'['.repeat(2_000_000)}`;
  expect(() => findChart(index, { name: 'web' }, 'it')).toThrow('it has more than 2000000 maps and lists');
});

test('A version is found without its build metadata, unless the index has it as it is', () => {
  const find = (...versions: string[]) => {
    const index = JSON.stringify({ entries: { web: versions.map((version) => entry('web', version)) } });
    return findChart(index, { name: 'web', version: '1.0.1' }, 'it').version;
  };
  expect([find('1.0.10', '1.0.1+up2'), find('1.0.1+up2', '1.0.1')]).toEqual(['1.0.1+up2', '1.0.1']);
});

test.each([
  ['1.2', '1.2.0', '1.2.0'],
  ['1.2.0', '1.20 1.2', '1.2'],
  ['1.2.0', 'v1.2.0 1.2.0', '1.2.0'],
  ['v1.2.0', '1.2.0 v1.2.0', 'v1.2.0'],
])('The version %s among %s is %s', (version, listed, expected) => {
  const index = JSON.stringify({ entries: { web: listed.split(' ').map((one) => entry('web', one)) } });
  expect(findChart(index, { name: 'web', version }, 'it').version).toBe(expected);
});

test.each([
  ['an anchor', '', '- version: &v 2.0.0', 'new.tgz'],
  ['an alias', '', '- appVersion: &v 2.0.0\n    version: *v', 'new.tgz'],
  ['a tag', '', '- version: !!str 2.0.0', 'new.tgz'],
  ['a dash on its own line', '', '-\n    version: 2.0.0', 'new.tgz'],
  ['the key on', '', '- version: 2.0.0\n    annotations: {on: x}', 'new.tgz'],
  ['a byte order mark', '\uFEFF', '- version: 2.0.0', 'new.tgz'],
  ['a URL that is not ASCII', '\uFEFF', '- version: 2.0.0', 'ü/图.tgz'],
])('The newest version is found in an index with %s', async (_, start, item, url) => {
  const file = join(await testFolder(), 'index.yaml');
  const old = '- version: 1.0.0\n    urls: [old.tgz]';
  await writeFile(file, `${start}entries:\n  web:\n  ${old}\n  ${item}\n    urls:\n    - ${url}\n`);
  expect(await searchIndex({ file, label: 'it', chart: { name: 'web' } })).toMatchObject({
    version: '2.0.0',
    url,
  });
});

test.each([
  ['>=41', '42'],
  ['<42, >2', 'v41'],
  ['*', '1.0.0'],
])('A single number is a version if no other is in the range %s', (semver, version) => {
  const web = ['42', 'v41', '1.0.0'].map((one) => entry('web', one));
  expect(findChart(JSON.stringify({ entries: { web } }), { name: 'web', semver }, 'it').version).toBe(
    version,
  );
});
