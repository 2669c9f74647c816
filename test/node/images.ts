import { execFileSync } from 'node:child_process';
import { copyFile, mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { MANIFEST_TYPE, putBlob, putManifest } from '../../source/registry/content.ts';
import { parseRepository } from '../../source/registry/reference.ts';
import { Registry } from '../../source/registry/registry.ts';
import { writeLayer } from '../../tools/image/layer.ts';
import { digestOf } from '../../api/digest.ts';

/** Has the programs of busybox, and serves HTTP on port 9898 unless it gets a command. */
export const BOX = 'example.com/box:1';

/** The command of each image, by its name and tag. */
export type Commands = Readonly<Record<string, readonly string[]>>;

/** The node asks the registry of the test for the images of their hosts. All have busybox; these are their commands. */
const COMMANDS: Commands = {
  'box:1': ['/podinfo'],
  'stefanprodan/podinfo:6.7.1': ['/podinfo'],
  'pause:1': ['sleep', '999999'],
};

const SERVE = `#!/bin/sh
trap exit TERM
httpd -f -p 9898 -h /www &
wait
`;

/** @param work an empty folder */
export async function pushImages(host: string, busybox: string, work: string, more: Commands): Promise<void> {
  const root = join(work, 'root');
  for (const folder of ['bin', 'www', 'tmp']) await mkdir(join(root, folder), { recursive: true });
  await copyFile(busybox, join(root, 'bin/busybox'));
  const programs = execFileSync(busybox, ['--list'], { encoding: 'utf8' }).trim().split('\n');
  for (const name of programs) if (name !== 'busybox') await symlink('busybox', join(root, 'bin', name));
  await writeFile(join(root, 'podinfo'), SERVE, { mode: 0o755 });
  await writeFile(join(root, 'www/index.html'), 'hello\n');
  const { digest, diffId } = await writeLayer(root, work);
  const layer = await readFile(join(work, digest));
  for (const [name, Cmd] of Object.entries({ ...COMMANDS, ...more })) {
    const config = json({
      ...{ architecture: 'amd64', os: 'linux', config: { Env: ['PATH=/bin'], Cmd } },
      rootfs: { type: 'layers', diff_ids: [`sha256:${diffId}`] },
    });
    const manifest = json({
      ...{ schemaVersion: 2, mediaType: MANIFEST_TYPE },
      config: described(config, 'application/vnd.oci.image.config.v1+json'),
      layers: [described(layer, 'application/vnd.oci.image.layer.v1.tar+gzip')],
    });
    await push(`${host}/${name}`, [layer, config], manifest);
  }
}

async function push(reference: string, blobs: readonly Buffer[], manifest: Buffer): Promise<void> {
  const at = reference.lastIndexOf(':');
  const repository = parseRepository(`oci://${reference.slice(0, at)}`);
  if ('problem' in repository) throw new Error(repository.problem);
  const registry = new Registry({
    repository,
    userAgent: 'convoy/test',
    credentials: () => Promise.resolve(undefined),
  });
  try {
    for (const blob of blobs) await putBlob(registry, blob);
    await putManifest(registry, reference.slice(at + 1), manifest);
  } finally {
    await registry.close();
  }
}

function json(value: object): Buffer {
  return Buffer.from(JSON.stringify(value));
}

function described(content: Buffer, mediaType: string): object {
  return { mediaType, digest: digestOf(content), size: content.length };
}
