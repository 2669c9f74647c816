import { expect, test } from 'vitest';
import { addressOf, missingDependencies } from '../../../../engine/chart/dependencies.ts';
import { remoteFor } from '../../../../engine/source/below.ts';

const listing = (...versions: string[]) =>
  JSON.stringify({
    dependencies: versions.map((version) => ({ name: 'db', repository: 'https://a', version })),
  });

test.each([
  ['the range without a lock', { 'Chart.yaml': listing('^1') }, ['^1']],
  [
    'the lock',
    { 'Chart.yaml': listing('^1', '^2'), 'Chart.lock': listing('1.1.0', '2.2.0') },
    ['1.1.0', '2.2.0'],
  ],
  [
    'the files of Helm 2',
    { 'requirements.yaml': listing('^1'), 'requirements.lock': listing('1.1.0') },
    ['1.1.0'],
  ],
  ['one for two aliases', { 'Chart.yaml': listing('1.0.0', '1.0.0') }, ['1.0.0']],
  [
    'none if a folder of any name has it',
    { 'Chart.yaml': listing('^1'), 'charts/x/Chart.yaml': 'name: db' },
    [],
  ],
  [
    'not one whose name is similar',
    { 'Chart.yaml': listing('^1'), 'charts/db-x/Chart.yaml': 'name: db-x' },
    ['^1'],
  ],
  [
    'the version of a second alias',
    { 'Chart.yaml': listing('^1', '^2'), 'charts/db/Chart.yaml': '{name: db, version: 1.1.0}' },
    ['^2'],
  ],
  [
    'none if the only one has another version',
    { 'Chart.yaml': listing('^2'), 'charts/db/Chart.yaml': '{name: db, version: 1.1.0}' },
    [],
  ],
  ['none of a file that helm will reject', { 'Chart.yaml': 'dependencies: [' }, []],
])('The missing dependencies are %s', (_, files, ranges) => {
  const source = Object.entries(files).map(([path, content]) => ({ path, content }));
  expect(missingDependencies(source, '.').map(({ range }) => range)).toEqual(ranges);
});

test.each([
  ['https://a.example/charts', 'https://a.example/charts/'],
  ['https://A.example:443/charts/stable/', 'https://a.example/charts/'],
  ['https://a.example/charts-private', 'https://a.example'],
  ['https://a.example/charts/../private', 'https://a.example'],
  ['https://a.example/charts/..%2Fprivate', undefined],
  ['https://a.example.evil.example/charts', undefined],
  ['https://a.example@evil.example/charts', undefined],
  ['https://a.example:8443/charts', undefined],
  ['http://a.example/charts', undefined],
  ['oci://r.example/charts', 'oci://r.example/charts/db'],
  ['oci://r.example/other', undefined],
  ['@stable', undefined],
])('The repository %s is permitted by %s', (repository, entry) => {
  const remotes = ['https://a.example', 'https://a.example/charts/', 'oci://r.example/charts/db'].map(
    (url) => ({ url }),
  );
  const address = addressOf({ name: 'db', repository, range: '*' });
  expect(address && remoteFor(remotes, address)?.url).toBe(entry);
});

test('A lock file that the chart has left behind is refused', () => {
  const files = { 'Chart.yaml': listing('^2'), 'Chart.lock': listing('1.1.0') };
  const source = Object.entries(files).map(([path, content]) => ({ path, content }));
  expect(() => missingDependencies(source, '.')).toThrow(
    /^Chart.lock: .* locked at 1.1.0.*helm dependency update/,
  );
});

test.each([
  ['team%2Fshop', true],
  ['team%2Fshop/packages/helm/stable', true],
  ['team%2Fshop%2F..%2Fother', false],
  ['team%2Fshop/..%2Fother', false],
  ['team%2Fshop/..%5cother', false],
  ['team%2Fshop/..;/other', false],
  ['team%2Fshop/%2e%2e/other', false],
])('An entry with an encoded slash permits %s: %s', (path, isPermitted) => {
  const remotes = [{ url: 'https://a.example/team%2Fshop' }];
  expect(remoteFor(remotes, new URL(path, 'https://a.example')) !== undefined).toBe(isPermitted);
});

test.each([
  ['@stable', 'https://a'],
  ['alias:stable', 'https://a'],
  ['https://b', 'https://b'],
])('With a lock file, the repository %s is %s', (named, repository) => {
  const source = [
    { path: 'Chart.yaml', content: listing('^1').replace('https://a', named) },
    { path: 'Chart.lock', content: listing('1.1.0') },
  ];
  expect(missingDependencies(source, '.')).toEqual([{ name: 'db', repository, range: '1.1.0' }]);
});
