// `make audit`: npm's audit of the packages that are shipped. They are devDependencies, so `npm audit --omit=dev` would see none of them
// (docs/development/design.md, "Why shipped packages are devDependencies").
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import packageJson from '../../package.json' with { type: 'json' };

const { name, version, devDependencies, shippedPackages } = packageJson;
const folder = mkdtempSync(join(tmpdir(), 'convoy-audit-'));

function npm(...args: string[]): number {
  const { status, error } = spawnSync('npm', args, { cwd: folder, stdio: 'inherit' });
  if (error !== undefined) throw error;
  return status ?? 1;
}

try {
  const shipped = Object.entries(devDependencies).filter(([one]) => shippedPackages.includes(one));
  const manifest = { name, version, dependencies: Object.fromEntries(shipped) };
  writeFileSync(join(folder, 'package.json'), JSON.stringify(manifest));
  // npm keeps the locked versions, and drops the packages that only development needs.
  copyFileSync(join(import.meta.dirname, '../../package-lock.json'), join(folder, 'package-lock.json'));
  const locked = npm('install', '--package-lock-only', '--ignore-scripts', '--no-audit', '--loglevel=error');
  process.exitCode = locked === 0 ? npm('audit', '--package-lock-only') : locked;
} finally {
  rmSync(folder, { recursive: true });
}
