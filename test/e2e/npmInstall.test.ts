import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { cp, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { asUser, outsideFolder, USER_PATH } from '../support/npm.ts';
import { LONG_ONLY, someOf } from '../support/size.ts';

// These tests install the last commit, and download its packages. The short form is test/unit/tools/plugin/prepare.test.ts.

const ROOT = join(import.meta.dirname, '../..');
const LIMIT_MS = 600_000;

const GIT_URL = `git+file://${ROOT}`;

/** The arguments of `npm install`, as in docs/operation/install.md, "The plugin". Each installs all packages of the project. */
const SOURCES: readonly (readonly [string, () => Promise<string[]>])[] = [
  [
    'a tarball from a fresh clone',
    async () => {
      const clone = await outsideFolder();
      await asUser(clone, 'git', 'clone', ROOT, '.');
      return ['--ignore-scripts', join(clone, (await asUser(clone, 'npm', 'pack', '--silent')).trim())];
    },
  ],
  ['a git URL', () => Promise.resolve(['--allow-git=root', `--allow-scripts=${GIT_URL}`, GIT_URL])],
];

describe('npm install --global', { ...LONG_ONLY, timeout: LIMIT_MS }, () => {
  it.each(someOf(SOURCES, { short: 1, long: 1 }))('of %s gives a working plugin', async (_, source) => {
    await expectWorkingPlugin(await outsideFolder(), await source());
  });
});

async function expectWorkingPlugin(folder: string, source: readonly string[]): Promise<void> {
  await asUser(folder, 'npm', 'install', '--global', '--prefix=global', ...source);
  expect(existsSync(join(folder, 'global/lib/node_modules/convoy/node_modules'))).toBe(false);

  const plugin = join(folder, 'global/bin/kubectl-convoy');
  const kubeconfig = `--kubeconfig=${await emptyCluster(folder)}`;
  await cp(join(ROOT, 'manifests/examples/hello.yaml'), join(folder, 'hello.yaml'));
  expect(await asUser(folder, plugin, 'waves', 'plan', '-f', 'hello.yaml', kubeconfig)).toContain('frontend');
  expect(await asUser(folder, plugin, 'install', '--dry-run', kubeconfig)).toContain(
    'kind: CustomResourceDefinition',
  );

  const dashboard = spawn(plugin, ['dashboard', kubeconfig], {
    cwd: folder,
    env: { PATH: USER_PATH },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  onTestFinished(() => void dashboard.kill('SIGKILL'));
  const [said] = (await once(dashboard.stdout.setEncoding('utf8'), 'data')) as string[];
  const script = await fetch(`${/http:\/\/127\.0\.0\.1:\d+(?=\/#)/.exec(said ?? '')?.[0] ?? ''}/page.js`);
  expect(script.headers.get('content-type')).toContain('text/javascript');
  expect(await script.text()).toContain('/api/login');
}

/** Answers with empty lists, which is all that the dashboard needs to start. @returns the path of its kubeconfig */
async function emptyCluster(folder: string): Promise<string> {
  const server = createServer((request, response) => {
    response.writeHead(200, { 'content-type': 'application/json' });
    if (request.url?.includes('watch=') === true) response.flushHeaders();
    else response.end(JSON.stringify({ metadata: { resourceVersion: '1' }, items: [] }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const kubeconfig = {
    'current-context': 'empty',
    contexts: [{ name: 'empty', context: { cluster: 'empty', user: 'empty' } }],
    clusters: [{ name: 'empty', cluster: { server: address, 'insecure-skip-tls-verify': true } }],
    users: [{ name: 'empty', user: {} }],
  };
  await writeFile(join(folder, 'kubeconfig'), JSON.stringify(kubeconfig));
  return join(folder, 'kubeconfig');
}
