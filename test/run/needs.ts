// What a test file needs beside Node and git, as targets of make. It is read from the file, and from the helpers that it imports.
import { globSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';

const ROOT = join(import.meta.dirname, '..', '..');

/** How a test or a helper asks for each target. */
const SIGNS = {
  build: /\/tools\/(?:plugin|image)\/build\.ts/,
  kubernetes: /\b(?:ensureBinaries|defaultBinaries)\b/,
  kubectl: /\bdefaultKubectl\b/,
  registry: /\bensurePrograms\('registry'/,
  debian: /\bensure(?:Debian|Prometheus|Chromium|Installed)\b|'(?:gpg|ssh-keygen)'/,
  tools: /\bensurePrograms\('render'|\/renderPrograms\.ts|\/tools\/image\/content\.ts/,
} as const;
type Need = keyof typeof SIGNS;

/** A controller or a plugin runs helm and kustomize only for such a source. */
const RENDERS = /Chart\.yaml|kustomization\.ya?ml|'(?:helm|kustomize)'/;

/** These get the programs, or test how that is done with a fake Go. */
const PROVIDERS = /^test\/(?:controlplane\/(?:conda|build)\.ts|unit\/controlplane\/conda\.test\.ts)$/;

/** The cluster tests of `make test`. */
const TOUR = 'test/e2e/tour.test.ts';

export function isUnit(path: string): boolean {
  return path.startsWith('test/unit/');
}

/** @param path from the root of the repository */
function needsOf(path: string): Need[] {
  const texts = [...filesOf(path)].map(textOf);
  const has = (sign: RegExp): boolean => texts.some((text) => sign.test(text));
  const needs = new Set((Object.keys(SIGNS) as Need[]).filter((need) => has(SIGNS[need])));
  if (isUnit(path)) return [...needs];
  return [...new Set<Need>(['build', 'kubernetes', ...needs, ...(has(RENDERS) ? (['tools'] as const) : [])])];
}

/** Whether `make test` runs a file. It needs no Go, apt or Chromium if conda-forge has the Kubernetes. */
export function isForNewcomers(path: string): boolean {
  return path === TOUR || (isUnit(path) && needsOf(path).every((need) => need === 'build'));
}

/** What the tests need whose paths contain one of `parts`, as in vitest; without any, those of `make test`. */
export function targetsFor(parts: readonly string[]): Need[] {
  const plain = parts.map((part) => part.replace(/^\.\//, '').replace(/:\d+$/, ''));
  const all = globSync('test/{unit,integration,e2e}/**/*.test.ts', {
    cwd: ROOT,
    exclude: ['**/*.long.test.ts'],
  });
  const files = all.filter((path) =>
    plain.length === 0 ? isForNewcomers(path) : plain.some((part) => join(ROOT, path).includes(part)),
  );
  return [...new Set(files.flatMap(needsOf))];
}

function filesOf(path: string): Set<string> {
  const files = new Set([path]);
  // The loop also visits what it adds.
  for (const file of files)
    for (const [, target = ''] of textOf(file).matchAll(
      /^(?:import (?!type )|\} from )[^\n]*?'(\.[^']+\.ts)';$/gm,
    )) {
      const imported = relative(ROOT, join(ROOT, dirname(file), target));
      if (imported.startsWith('test/')) files.add(imported);
    }
  return files;
}

const texts = new Map<string, string>();

function textOf(path: string): string {
  return texts.getOrInsertComputed(path, () =>
    PROVIDERS.test(path) ? '' : readFileSync(join(ROOT, path), 'utf8'),
  );
}
