import { spawnSync } from 'node:child_process';
import { chmod, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { CONTAINER_CONFIG } from '../../../tools/image/content.ts';
import { folderWith } from '../../integration/apply/fixture.ts';

const ROOT = join(import.meta.dirname, '../../..');

test('Containers of the Dockerfile start like those of make image', async () => {
  const { Env, WorkingDir, User } = CONTAINER_CONFIG;
  expect(await readFile(join(ROOT, 'Dockerfile'), 'utf8')).toContain(
    `ENV ${Env.join(' ')}\nWORKDIR ${WorkingDir}\nUSER ${User}\n`,
  );
});

/** A `grep` that finds nothing makes this another system than Debian. */
async function makeImage(podman: string) {
  const programs = Object.entries({ grep: 'exit 1', docker: 'exit 1', podman });
  const cwd = await folderWith(
    Object.fromEntries(programs.map(([name, body]) => [name, `#!/bin/sh\n${body}\n`])),
  );
  for (const [name] of programs) await chmod(join(cwd, name), 0o755);
  const env = { PATH: `${cwd}:${process.env['PATH']}` };
  return { cwd, ...spawnSync(join(ROOT, 'tools/image/make.sh'), ['arm64'], { cwd, env, encoding: 'utf8' }) };
}

test('On another system, make image takes the archive from an engine that answers', async () => {
  const { cwd } = await makeImage('echo "$@"');
  expect(await readFile(join(cwd, 'dist/convoy-image.tar'), 'utf8')).toMatch(/^run .* sh arm64\n$/);
});

test('Without one, it says so before it builds anything', async () => {
  const { status, stdout, stderr } = await makeImage('exit 1');
  expect([status, stdout]).toEqual([1, '']);
  expect(stderr).toContain('install or start docker or podman');
});
