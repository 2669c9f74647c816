import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { PLATFORMS } from '../programs/platforms.ts';
import type { Release } from './release.ts';

const CHANGELOG = join(import.meta.dirname, '..', '..', 'CHANGELOG.md');

const MACOS = `The executables for macOS were not run before this release. They are signed ad hoc, not by a registered developer.
If macOS blocks a downloaded one, run \`xattr -d com.apple.quarantine kubectl-convoy\`.`;

export async function writeNotes({ folder, version }: Release): Promise<void> {
  await writeFile(join(folder, 'notes.md'), releaseNotes(await readFile(CHANGELOG, 'utf8'), version));
}

/**
 * Returns the notes of a version: its section of the changelog, or else the unreleased changes.
 * @throws Error if the changelog has neither
 */
export function releaseNotes(changelog: string, version: string): string {
  const sections = changelog.split(/^## /m).slice(1);
  const section = [version, 'Unreleased']
    .map((name) => sections.find((text) => text.startsWith(`[${name}]`)))
    .find((text) => text !== undefined);
  if (section === undefined) throw new Error(`CHANGELOG.md has no section for ${version}`);
  const changes = withoutLocalLinks(section.slice(section.indexOf('\n')).trim());
  const nodes = PLATFORMS.map(({ os, arch, node }) => `- ${os}/${arch}: Node ${node.version}`);
  return `# Convoy ${version}\n\n${changes}\n\n### Executables\n\n${nodes.join('\n')}\n\n${MACOS}\n`;
}

/** Links to files of the repository do not work on other pages, so only their text is kept. */
function withoutLocalLinks(text: string): string {
  return text.replaceAll(/\[([^\]]+)\]\((?!https?:)[^)]*\)/g, '$1');
}
