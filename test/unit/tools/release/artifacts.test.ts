import { execFileSync } from 'node:child_process';
import { mkdtemp, readFile, rm, utimes, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { writeArchive } from '../../../../tools/release/archive.ts';
import { sha256, writeChecksums } from '../../../../tools/release/checksums.ts';
import { writeKrewManifest } from '../../../../tools/release/krew.ts';
import { verifyIntegrity } from '../../../../tools/programs/nodes.ts';
import { releaseNotes } from '../../../../tools/release/notes.ts';
import { releaseImage } from '../../../../tools/release/release.ts';
import { executableName, PLATFORMS } from '../../../../tools/programs/platforms.ts';

let folder = '';
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'convoy-release-test-'));
});
afterEach(() => rm(folder, { recursive: true, force: true }));

interface KrewPlugin {
  apiVersion: string;
  kind: string;
  metadata: { name: string };
  spec: {
    version: string;
    shortDescription: string;
    platforms: { selector: { matchLabels: object }; uri: string; sha256: string; bin: string }[];
  };
}

describe('The krew manifest', () => {
  it('names the archive of each platform with its checksum', async () => {
    for (const platform of PLATFORMS)
      await writeFile(
        join(folder, `${executableName(platform, '1.2.3')}.tar.gz`),
        platform.os + platform.arch,
      );
    await writeKrewManifest({ folder, version: '1.2.3', url: 'https://example.com/v1.2.3' });
    const plugin = parse(await readFile(join(folder, 'convoy.yaml'), 'utf8')) as KrewPlugin;
    expect(plugin).toMatchObject({
      apiVersion: 'krew.googlecontainertools.github.com/v1alpha2',
      kind: 'Plugin',
      metadata: { name: 'convoy' },
      spec: { version: 'v1.2.3', shortDescription: expect.stringMatching(/^.{10,50}$/) as string },
    });
    expect(plugin.spec.platforms).toHaveLength(4);
    expect(plugin.spec.platforms).toContainEqual({
      selector: { matchLabels: { os: 'darwin', arch: 'arm64' } },
      uri: 'https://example.com/v1.2.3/kubectl-convoy_1.2.3_darwin_arm64.tar.gz',
      sha256: sha256(Buffer.from('darwinarm64')),
      bin: 'kubectl-convoy',
    });
  });
});

describe('The default image', () => {
  it('is that of the given repository, or else that of the archive', () => {
    expect(releaseImage('registry.example:5000/a/b', '1.2.3')).toBe('registry.example:5000/a/b:1.2.3');
    expect(releaseImage('', '1.2.3')).toBe('convoy:1.2.3');
  });

  it.for(['registry.example/Owner/convoy', 'registry.example/convoy:1', 'convoy'])(
    'cannot be in %s',
    (text) => {
      expect(() => releaseImage(text, '1.2.3')).toThrow('use HOST/REPOSITORY');
    },
  );
});

describe('The checksums', () => {
  const check = () =>
    execFileSync('sha256sum', ['--check', '--strict', 'checksums.txt'], { cwd: folder, stdio: 'pipe' });

  it('are accepted by sha256sum until a file changes', async () => {
    await writeFile(join(folder, 'b.tar.gz'), 'b');
    await writeFile(join(folder, 'a.txt'), 'a');
    await writeChecksums(folder);
    expect(check().toString()).toBe('a.txt: OK\nb.tar.gz: OK\n');
    await writeFile(join(folder, 'a.txt'), 'changed');
    expect(check).toThrow('1 computed checksum did NOT match');
  });
});

describe('An archive', () => {
  it('has the same bytes whenever its files were written, and executable programs', async () => {
    const source = join(folder, 'source');
    const write = async (name: string, time: number): Promise<Buffer> => {
      await writeFile(source, 'program');
      await utimes(source, time, time);
      const file = join(folder, name);
      await writeArchive(file, [
        { name: 'kubectl-convoy', source, executable: true },
        { name: 'LICENSE', source },
      ]);
      return await readFile(file);
    };
    expect(sha256(await write('1.tar.gz', 1))).toBe(sha256(await write('2.tar.gz', 1_700_000_000)));
    const listed = execFileSync('tar', ['-tvf', join(folder, '1.tar.gz')], { encoding: 'utf8' });
    expect(listed).toMatch(/^-rwxr-xr-x 0\/0 .* kubectl-convoy\n-rw-r--r-- 0\/0 .* LICENSE\n$/);
  });
});

describe('The release notes', () => {
  const changelog =
    '# Changelog\n\n## [Unreleased]\n\n- new\n\n## [1.1.0] - 2026-01-02\n\n- [old](docs/a.md)\n';

  it('contain the changes of the version, without links to files of the repository', () => {
    const notes = releaseNotes(changelog, '1.1.0');
    expect(notes).toContain('# Convoy 1.1.0\n\n- old\n\n');
    expect(notes).not.toContain('new');
    expect(notes).toContain('macOS were not run');
  });

  it('contain the unreleased changes if the version has no section yet', () => {
    expect(releaseNotes(changelog, '1.2.0')).toContain('- new');
    expect(() => releaseNotes('# Changelog\n', '1.2.0')).toThrow('no section for 1.2.0');
  });
});

it('A Node binary with another hash than the pinned one is rejected', () => {
  const integrity =
    'sha512-z4PhNX7vuL3xVChQ1m2AB9Yg5AULVxXcg/SpIdNs6c5H0NE8XYXysP+DGNKHfuwvY7kxvUdBeoGlODJ6+SfaPg==';
  expect(() => verifyIntegrity(Buffer.from(''), integrity, 'node')).not.toThrow();
  expect(() => verifyIntegrity(Buffer.from('x'), integrity, 'node')).toThrow('node has the hash');
});
