import { mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { describe, expect, it, onTestFinished } from 'vitest';
import { readFiles } from '../../../../plugin/offline/readFiles.ts';
import { bytes } from '../cli/io.ts';

async function folderWith(files: Record<string, string | Uint8Array>): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'convoy-plan-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  for (const [path, content] of Object.entries(files)) {
    await mkdir(join(folder, path, '..'), { recursive: true });
    await writeFile(join(folder, path), content);
  }
  return folder;
}

describe('readFiles', () => {
  it('reads all manifests in a folder and its subfolders, sorted by path', async () => {
    const folder = await folderWith({
      'b.yaml': 'b',
      'a/z.yml': 'z',
      'a/y.json': 'y',
      'README.md': 'no',
      '.git/x.yaml': 'no',
      'node_modules/x.yaml': 'no',
    });
    await symlink(join(folder, 'b.yaml'), join(folder, 'link.yaml'));
    const files = await readFiles([folder], bytes());
    expect(files.map(({ path, text }) => [path.slice(folder.length + 1), text])).toEqual([
      ['a/y.json', 'y'],
      ['a/z.yml', 'z'],
      ['b.yaml', 'b'],
    ]);
  });

  it('reads a link to a file in another folder, and skips a broken one', async () => {
    const folder = await folderWith({ 'prod/a.yaml': 'a', 'common/b.yaml': 'b' });
    await symlink('../common/b.yaml', join(folder, 'prod/b.yaml'));
    await symlink('nowhere', join(folder, 'prod/.#a.yaml'));
    expect((await readFiles([join(folder, 'prod')], bytes())).map(({ text }) => text)).toEqual(['a', 'b']);
  });

  it('reads a file with any name, and stdin', async () => {
    const folder = await folderWith({ manifests: 'one' });
    const files = await readFiles([join(folder, 'manifests'), '-'], bytes('tw', 'o'));
    expect(files.map(({ text }) => text)).toEqual(['one', 'two']);
    expect(files[1]?.path).toBe('stdin');
  });

  it('reads UTF-16 with a byte order mark', async () => {
    const content = Buffer.from('\ufeffa: é', 'utf16le');
    const folder = await folderWith({ 'a.yaml': content });
    const files = await readFiles([folder, '-'], Readable.from([content]));
    expect(files.map(({ text }) => text)).toEqual(['a: é', 'a: é']);
  });

  it.each([
    ['a file that does not exist', 'missing.yaml', /cannot read .*missing\.yaml/, /ENOENT/],
    ['a folder without manifests', '.', /no manifests in/, /\.yaml, \.yml or \.json/],
  ])('fails for %s', async (_, name, what, why) => {
    const folder = await folderWith({ binary: Uint8Array.of(0xff, 0xfe) });
    const error = await readFiles([join(folder, name)], bytes()).catch((caught: unknown) => caught);
    expect(error).toMatchObject({ name: 'CliProblem', message: expect.stringMatching(what) as string });
    expect((error as { why: string[] }).why.join('\n')).toMatch(why);
  });

  it('fails if stdin is used twice', async () => {
    await expect(readFiles(['-', '-'], bytes('x'))).rejects.toMatchObject({ exitCode: 2 });
  });

  it('fails if the files exceed the size limit', async () => {
    async function* endless(): AsyncGenerator<Uint8Array> {
      const megabyte = new Uint8Array(1024 * 1024).fill(32);
      for (;;) yield await Promise.resolve(megabyte);
    }
    await expect(readFiles(['-'], endless())).rejects.toThrow(/the limit is 64 MiB/);
  });
});
