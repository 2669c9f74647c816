import { beforeEach, describe, test } from 'vitest';
import { configMapYaml } from '../../../support/releases.ts';
import { type ArchiveEntry, tarGzOf } from '../../../support/archive.ts';
import { type BadInput, expectNothingApplied, expectRefused } from '../invalidInput.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases();

const GOOD: ArchiveEntry = { path: 'fresh.yaml', content: configMapYaml('fresh') };
const archive = (entry: ArchiveEntry): string => tarGzOf([GOOD, entry]).toString('base64');

/** Keys of the ConfigMap `source` in each test. */
const DATA = { 'fresh.yaml': configMapYaml('fresh'), 'readme.md': 'no YAML' };
const BINARY = {
  'climbs.tar.gz': archive({ path: '../evil.yaml' }),
  'link.tar.gz': archive({ path: 'link.yaml', type: 'SymbolicLink', linkpath: '/etc/passwd' }),
  'cut.tar.gz': tarGzOf([GOOD]).subarray(0, 60).toString('base64'),
  'text.tar.gz': Buffer.from('kind: ConfigMap').toString('base64'),
  'utf16.yaml': Buffer.from('kind: ConfigMap', 'utf16le').toString('base64'),
};

beforeEach(async () => {
  await releases.createConfigMap('source', { data: DATA, binaryData: BINARY });
  await releases.createConfigMap('plain', { data: DATA });
});

const keyOf = (key: string): object => ({ source: { inline: null, configMap: { name: 'source', key } } });
const FAILED = { reason: 'SourceFailed', stage: 'Source' } as const;

const CASES: readonly BadInput[] = [
  {
    ...FAILED,
    name: 'a missing ConfigMap',
    spec: { source: { inline: null, configMap: { name: 'absent' } } },
    says: ['ConfigMap absent in NS does not exist', 'create it, or correct spec.source.configMap.name'],
  },
  {
    ...FAILED,
    name: 'a selector that matches no ConfigMap',
    spec: { source: { inline: null, configMap: { selector: { matchLabels: { app: 'none' } } } } },
    says: ['no ConfigMap in NS matches', '"app=none"', 'label the ConfigMaps, or correct the selector'],
  },
  {
    ...FAILED,
    name: 'a missing key',
    spec: keyOf('app.yaml'),
    says: ['ConfigMap source has no key "app.yaml"', 'spec.source.configMap.key', 'its keys: climbs.tar.gz'],
  },
  {
    ...FAILED,
    name: 'an archive with a path outside of it',
    spec: keyOf('climbs.tar.gz'),
    says: [
      'ConfigMap source, key climbs.tar.gz',
      '"../evil.yaml" is outside of the archive',
      'use paths relative to its root',
    ],
  },
  {
    ...FAILED,
    name: 'an archive with a symlink',
    spec: keyOf('link.tar.gz'),
    says: [
      'ConfigMap source, key link.tar.gz',
      'the link "link.yaml" leads out of the archive',
      'replace it with a copy',
    ],
  },
  {
    ...FAILED,
    name: 'a truncated archive',
    spec: keyOf('cut.tar.gz'),
    says: ['ConfigMap source, key cut.tar.gz', 'not a readable tar.gz archive', 'create it again'],
  },
  {
    ...FAILED,
    name: 'a file that is not an archive',
    spec: keyOf('text.tar.gz'),
    says: ['ConfigMap source, key text.tar.gz', 'not a readable tar.gz archive', 'create it again'],
  },
  {
    name: 'a content.path without manifests',
    spec: { source: { inline: null, configMap: { name: 'plain' } }, content: { path: './deploy' } },
    reason: 'RenderFailed',
    stage: 'Render',
    says: ['content.path "./deploy"', 'no .yaml, .yml or .json file', 'correct the path; the source has'],
  },
  {
    name: 'a content.path outside of the source',
    spec: { content: { path: '../secrets' } },
    reason: 'RenderFailed',
    stage: 'Render',
    says: ['content.path "../secrets"', 'is outside of the source', 'without ".."'],
  },
  {
    name: 'a file in UTF-16 without a byte order mark',
    spec: keyOf('utf16.yaml'),
    reason: 'RenderFailed',
    stage: 'Render',
    says: ['utf16.yaml', 'a NUL byte is not allowed'],
  },
];

describe('A Release', () => {
  test.each(CASES)('reports $name, changes nothing, and recovers when it is fixed', (bad) =>
    expectRefused(releases, bad),
  );
});

describe('A new Release', () => {
  test('applies nothing if its ConfigMap does not exist', () =>
    expectNothingApplied(releases, { source: { configMap: { name: 'absent' } } }, 'SourceFailed'));

  test('applies nothing if its archive has one invalid entry', () =>
    expectNothingApplied(
      releases,
      { source: { configMap: { name: 'source', key: 'link.tar.gz' } } },
      'SourceFailed',
    ));
});
