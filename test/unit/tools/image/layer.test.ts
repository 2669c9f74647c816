import { chmod, mkdir, mkdtemp, readFile, rm, symlink, utimes, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { writeLayer } from '../../../../tools/image/layer.ts';

async function newFolder() {
  const folder = await mkdtemp(join(tmpdir(), 'convoy-layer-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  return folder;
}

async function layerOf(text: string, time: number, folder = '') {
  folder ||= await newFolder();
  const content = join(folder, 'content');
  await mkdir(join(content, 'usr/bin'), { recursive: true });
  await writeFile(join(content, 'usr/bin/run'), text);
  await chmod(join(content, 'usr/bin/run'), 0o755);
  await utimes(join(content, 'usr/bin/run'), time, time);
  await symlink('usr/bin', join(content, 'bin'));
  return await writeLayer(content, folder);
}

test('The same files become the same layer, whenever they were written', async () => {
  const layer = await layerOf('a', 1);
  expect(await layerOf('a', 1_700_000_000)).toEqual(layer);
  expect((await layerOf('b', 1)).digest).not.toBe(layer.digest);
});

test('A link to a folder stays a link, and its content is in the layer only once', async () => {
  const folder = await newFolder();
  const { digest } = await layerOf('a', 1, folder);
  const paths = gunzipSync(await readFile(join(folder, digest))).toString('latin1');
  expect(paths.match(/bin\/run/g)).toHaveLength(1);
});
