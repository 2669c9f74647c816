import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempDisposable, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { useCluster } from '../../controlplane/fixture.ts';
import { tied } from '../../controlplane/processes.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { usePages } from './browser.ts';

const convoy = useConvoy(useCluster());
const pages = usePages(convoy);

/** Runs the command in a terminal and presses the space key. @returns the address that it passes to the browser */
async function addressForBrowser(): Promise<string> {
  await using folder = await mkdtempDisposable(join(tmpdir(), 'convoy-browser-'));
  const opener = join(folder.path, 'xdg-open');
  await writeFile(opener, '#!/bin/sh\necho "$1" > "$0.address"\n', { mode: 0o755 });
  const env = convoy.environment();
  const terminal = spawn(...tied('script', ['-qc', 'exec kubectl-convoy dashboard', '/dev/null']), {
    env: { ...env, SHELL: '/bin/sh', PATH: [folder.path, env['PATH']].join(delimiter) },
  });
  const ended = once(terminal, 'close');
  onTestFinished(async () => {
    terminal.kill();
    await ended;
  });
  let screen = '';
  terminal.stdout.setEncoding('utf8').on('data', (text: string) => (screen += text));
  await expect.poll(() => screen).toContain('(space) open the browser');
  terminal.stdin.write(' ');
  const address = () => readFile(`${opener}.address`, 'utf8');
  await expect.poll(address).toMatch(/\n$/);
  return (await address()).trim();
}

test('The space key opens an address without the token, whose code works once', async () => {
  const address = await addressForBrowser();
  const { origin, hash } = new URL(address);
  expect(hash).toMatch(/^#code=[\w-]+$/);
  await (await pages.open(address)).getByText('● live').waitFor();
  await (await pages.open(address)).getByText('This address is not complete.').waitFor();
  const again = await fetch(`${origin}/api/login`, { method: 'POST', body: hash.replace('#code=', '') });
  expect(again.status).toBe(401);
});
