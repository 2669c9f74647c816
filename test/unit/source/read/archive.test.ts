import { randomBytes } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { sourceBudget, unpack } from '../../../../source/read/archive.ts';
import { type ArchiveEntry, tarGzOf, tarOf } from '../../../support/archive.ts';
import { unpacked } from '../../../../source/read/unpack.ts';

const MIB = 1024 * 1024;
const FILES = [
  { path: './deploy/web.yaml', content: 'a: 1\n' },
  { path: 'deploy', type: 'Directory' },
  { path: 'readme.md', content: '' },
] as const satisfies ArchiveEntry[];

const read = async (archive: Buffer, room = sourceBudget()) =>
  (
    await unpacked(
      { files: [], archives: [{ folder: 'map/', label: 'ConfigMap web, key app.tar.gz', content: archive }] },
      room,
    )
  ).files;
const one = (entry: ArchiveEntry): Buffer => tarGzOf([entry]);

// Large archives can take several seconds on a busy machine.
test('A download of compressed YAML is read as that file, unless it is damaged', async () => {
  const text = 'kind: ConfigMap\n'.repeat(100);
  const download = (content: Buffer) =>
    unpacked({ files: [], archives: [{ folder: '', label: 'URL', name: 'a.yaml', content }] });
  expect((await download(gzipSync(text))).files).toEqual([{ path: 'a.yaml', content: Buffer.from(text) }]);
  expect((await download(tarGzOf(FILES))).files).toHaveLength(2);
  await expect(download(gzipSync(text).subarray(0, -9))).rejects.toThrow('URL: it is not a readable');
  await expect(download(gzipSync(Buffer.alloc(65 * MIB, 'a'), { level: 1 }))).rejects.toThrow('64 MiB');
});

describe('An archive', { timeout: 30_000 }, () => {
  test('is unpacked to the given folder', async () => {
    const files = await read(tarGzOf(FILES));
    expect(files.map(({ path, content }) => [path, Buffer.from(content).toString()])).toEqual([
      ['map/deploy/web.yaml', 'a: 1\n'],
      ['map/readme.md', ''],
    ]);
  });

  test('may have a link to a name that starts with two dots', async () => {
    const link: ArchiveEntry = { path: 'a.yaml', type: 'SymbolicLink', linkpath: '..data.yaml' };
    const files = await read(tarGzOf([{ path: '..data.yaml', content: 'a' }, link]));
    expect(files.map(({ path }) => path)).toEqual(['map/..data.yaml', 'map/a.yaml']);
  });

  test('has the files that its links lead to, directly, through a folder or through other links', async () => {
    const link = (path: string, linkpath: string): ArchiveEntry => ({ path, type: 'SymbolicLink', linkpath });
    const files = await read(
      tarGzOf([
        { path: 'base/a.yaml', content: 'a' },
        link('b.yaml', 'base/a.yaml'),
        link('prod/base', '../base'),
        link('chain', 'prod/base'),
        link('nothing.yaml', 'base/missing.yaml'),
      ]),
    );
    expect(files.map(({ path }) => path).sort()).toEqual([
      'map/b.yaml',
      'map/base/a.yaml',
      'map/chain/a.yaml',
      'map/prod/base/a.yaml',
    ]);
  });

  test.each([1, 10_240, 300_000])('may be padded with %i zeros, as by bsdtar', async (zeros) => {
    const content = randomBytes(500_000).toString('hex');
    const archive = Buffer.concat([tarGzOf([{ path: 'a', content }, ...FILES]), Buffer.alloc(zeros)]);
    const chunks = Array.from({ length: archive.length / 4096 + 1 }, (_, at) =>
      archive.subarray(at * 4096, (at + 1) * 4096),
    );
    expect(await read(archive)).toHaveLength(3);
    expect((await unpack({ folder: '', label: '', content: '' }, chunks, sourceBudget())).files).toHaveLength(
      3,
    );
  });

  test('preserves binary content', async () => {
    const [file] = await read(tarGzOf([{ path: 'a.yaml', content: 'x' }]));
    expect(file?.content).toBeInstanceOf(Uint8Array);
  });

  test.each([
    ['is outside of the archive', one({ path: '../evil.yaml' }), '"../evil.yaml" is outside of the archive'],
    [
      'leaves the archive through a subfolder',
      one({ path: 'a/../../evil.yaml' }),
      '"a/../../evil.yaml" is outside of the archive',
    ],
    ['is absolute', one({ path: '/etc/evil.yaml' }), '"/etc/evil.yaml" is outside of the archive'],
    [
      'is a symbolic link',
      one({ path: 'l', type: 'SymbolicLink', linkpath: '/etc/passwd' }),
      'the link "l" leads out of the archive',
    ],
    [
      'is a hard link',
      one({ path: 'l', type: 'Link', linkpath: 'x' }),
      '"l" is a Link, but only files and folders are allowed: use tar --hard-dereference',
    ],
    ['has a backslash', one({ path: 'a\\b.yaml' }), '"a\\b.yaml" has a backslash'],
    ['is a device', one({ path: 'tty', type: 'CharacterDevice' }), '"tty" is a CharacterDevice'],
  ])('is rejected if a path %s', async (_, archive, message) => {
    await expect(read(archive)).rejects.toThrow(`ConfigMap web, key app.tar.gz: ${message}`);
  });

  const whole = tarGzOf(FILES);
  test.each([
    ['empty', Buffer.alloc(0)],
    ['not compressed with gzip', Buffer.from('kind: ConfigMap')],
    ['a truncated gzip file', whole.subarray(0, -20)],
    ['a truncated tar file', gzipSync(tarOf(FILES).subarray(0, 600))],
    ['a tar file that ends in a header', gzipSync(tarOf(FILES).subarray(0, 1024 + 200))],
    ['compressed text', gzipSync('kind: ConfigMap\n'.repeat(100))],
    ['compressed zeros', gzipSync(Buffer.alloc(4096))],
  ])('is rejected if it is %s', async (_, archive) => {
    await expect(read(archive)).rejects.toThrow('it is not a readable tar.gz archive: ');
  });

  test('is rejected before it is fully unpacked if it exceeds 64 MiB', async () => {
    const bomb = gzipSync(Buffer.concat([tarOf(FILES), Buffer.alloc(112 * MIB)]), { level: 1 });
    await expect(read(bomb)).rejects.toThrow('it unpacks to more than 64 MiB');
  });

  test('of 48 MiB of zeros is rejected in time', async () => {
    await expect(read(gzipSync(Buffer.alloc(48 * MIB), { level: 1 }))).rejects.toThrow(
      'it is not a readable tar.gz archive',
    );
  });

  test('is rejected if it contains more than 10,000 files', async () => {
    const entries = Array.from({ length: 10_001 }, (_, index) => ({ path: `${index}.yaml` }));
    await expect(read(tarGzOf(entries))).rejects.toThrow('more than 10000 files');
  });

  test('shares its limits with the other archives of a source', async () => {
    const room = sourceBudget();
    const large = tarGzOf([{ path: 'a.yaml', content: ' '.repeat(33 * MIB) }]);
    await read(large, room);
    await expect(read(large, room)).rejects.toThrow('more than 64 MiB');
  });
});
