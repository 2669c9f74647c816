import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { app, CHART, convoy, flux, hr, imported, REPO } from './importedCheckout.ts';

/** Records its arguments, and fails like the real command. */
const PROGRAM = `#!/bin/sh
echo "$*" >> calls
case "$*" in *"$FAILS"*) exit 2 ;; *' diff '*) exit 1 ;; *current-context) echo staging ;; esac
`;

async function scriptFor(files: Record<string, string>, ...flags: string[]) {
  const { root, put, stdout } = await imported({ ...CHART, ...files }, '--handover', 'ROOT/run.sh', ...flags);
  await put({ 'bin/work/calls': '' });
  const [bin, cwd] = [join(root, 'bin'), join(root, 'bin/work')];
  for (const name of ['kubectl', 'git']) writeFileSync(join(bin, name), PROGRAM, { mode: 0o755 });
  const run = (from: string[] = [], FAILS = 'nothing fails') => {
    const env = { PATH: `${bin}:/usr/bin:/bin`, FAILS };
    const { status, stderr } = spawnSync('sh', [join(root, 'run.sh'), ...from], {
      cwd,
      env,
      encoding: 'utf8',
    });
    const next = /continue with: bash \S+ (\d+)/.exec(stderr)?.slice(1);
    return { status, stderr, next, calls: readFileSync(join(cwd, 'calls'), 'utf8') };
  };
  /** Continues after each pause. */
  const runAll = (fails?: string) => {
    const runs = [run([], fails)];
    while (runs.at(-1)?.status === 3) runs.push(run(runs.at(-1)?.next, fails));
    return { ...(runs.at(-1) as ReturnType<typeof run>), pauses: runs.slice(0, -1) };
  };
  return { cwd, stdout, run, runAll };
}

const SHOP = { 'cluster/shop.yaml': hr('shop') };

test.each([
  ['Flux', SHOP, []],
  ['Flux, with a folder', SHOP, ['--write', 'ROOT/convoy', '--repo', 'https://git.example/team/repo']],
  ['Argo CD', { 'cluster/web.yaml': app('path: chart') }, []],
])('The script waits before it stops %s, and deletes only after the takeover', async (_, files, flags) => {
  const { runAll, stdout } = await scriptFor(files, ...flags);
  const { status, calls, pauses } = runAll();
  expect(status).toBe(0);
  expect(pauses.map((one) => /suspend|skip-reconcile/.test(one.calls))).toEqual([false]);
  expect(calls.indexOf(' delete ')).toBeGreaterThan(calls.lastIndexOf('--wait'));
  expect(stdout).not.toContain('release sync');
});

test.each([
  ['--verify', 'suspend'],
  ['patch helmreleases', 'apply'],
  ['release sync', 'delete'],
  ['get secrets -l', 'delete secrets'],
])('If %s fails, the script does not reach %s, and can continue', async (failing, later) => {
  const { run, runAll } = await scriptFor(SHOP);
  const { status, calls, next } = runAll(failing);
  expect(status).toBe(2);
  expect(calls).not.toContain(later);
  expect(run(next).calls.slice(calls.length).split('\n')[0]).toContain(failing);
});

test('A command that fails before a pipe stops the script', async () => {
  const { runAll } = await scriptFor({ 'cluster/shop.yaml': hr('shop', 'values: {password: hunter2}') });
  const { status, calls } = runAll('go-template');
  expect(status).toBe(2);
  expect(calls).not.toMatch(/--verify|hunter2/);
});

test.each([
  ['an edit', 'future: true', 'Make the edits', 'kubectl|--grant'],
  ['another cluster', 'kubeConfig: {secretRef: {name: east}}', 'Replace CONTEXT_OF', '--grant'],
  ['a suspended Release', 'suspend: true', 'Release flux-system/shop', 'delete'],
])('The script waits for a person because of %s', async (_, spec, text, later) => {
  const { runAll } = await scriptFor({ 'cluster/shop.yaml': hr('shop', spec) });
  const pause = runAll().pauses.find(({ stderr }) => stderr.includes(text));
  expect(pause?.calls).not.toMatch(new RegExp(later));
});

test.each([
  '$(touch made)',
  "';touch made;'",
  'a\ntouch made',
  '`touch made`',
  "ENC[AES256_GCM,a';touch made",
  '--all',
])('The name %j stays text', async (name) => {
  const file = flux('kustomize', 'Kustomization', JSON.stringify(name), `suspend: true, ${REPO}`);
  const { runAll, cwd } = await scriptFor({ 'cluster/a.yaml': file });
  const { status, calls } = runAll();
  expect(status).toBe(0);
  expect(calls).not.toContain('--all');
  expect(existsSync(join(cwd, 'made'))).toBe(false);
});

test('The script does nothing in another context than that of the import', async () => {
  const { run } = await scriptFor(SHOP, '--context', 'production');
  expect(run()).toMatchObject({ status: 2, calls: 'config current-context\n' });
});

test('A script that cannot be written is an error', async () => {
  const { root } = await imported(SHOP);
  const { code, stderr } = await convoy('import', '-f', root, '--handover', join(root, 'no/run.sh'));
  expect(code).not.toBe(0);
  expect(stderr).toContain('cannot write the handover');
});

test('The handover is not written over the input', async () => {
  const { code, stderr } = await convoy('import', '-f', 'apps.yaml', '--handover', './apps.yaml');
  expect([code, stderr]).toEqual([2, expect.stringContaining('would overwrite the input')]);
});
