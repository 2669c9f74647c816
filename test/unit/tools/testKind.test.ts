// The script of `make test-kind`, with stand-ins for its programs. This proves its steps, and nothing about kind.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../support/pages.ts';

const ALL = ['docker', 'kind', 'kubectl', 'make', 'dist/kubectl-convoy', 'node_modules/.bin/node'];

function runWith(programs: readonly string[], failing = '') {
  const folder = mkdtempSync(join(tmpdir(), 'convoy-kind-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'calls'), '');
  for (const name of ['mktemp', 'rm']) symlinkSync(`/bin/${name}`, join(folder, name));
  for (const name of programs) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    const script = `#!/bin/sh\necho "${name} $1" >>calls\nexit ${name === failing ? 1 : 0}\n`;
    writeFileSync(join(folder, name), script, { mode: 0o755 });
  }
  const options = { cwd: folder, env: { PATH: folder }, encoding: 'utf8' } as const;
  const { status, stderr } = spawnSync('/bin/bash', [join(ROOT, 'test/kind/run.sh')], options);
  return { status, stderr, calls: readFileSync(join(folder, 'calls'), 'utf8').trimEnd().split('\n') };
}

test.each([
  [['kubectl', 'make'], '', /docker is not on your PATH\n.*kind is not on your PATH/],
  [ALL, 'docker', /docker does not answer/],
])('With %j, it says what is missing before it builds anything', (programs, failing, message) => {
  const { status, stderr, calls } = runWith(programs, failing);
  expect([status, stderr]).toEqual([1, expect.stringMatching(message)]);
  expect(calls.join()).not.toContain('make');
});

test.each([
  ['', 0],
  ['node_modules/.bin/node', 1],
])('It deletes the cluster and keeps the result of the tour, if %j fails', (failing, code) => {
  const { status, calls } = runWith(ALL, failing);
  expect([status, ...calls.slice(2)]).toEqual([
    code,
    ...['kind create', 'kind load', 'dist/kubectl-convoy install'],
    ...['node_modules/.bin/node test/run/main.ts', 'kind delete'],
  ]);
});
