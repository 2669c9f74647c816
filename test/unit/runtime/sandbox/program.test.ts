import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { failureOf } from '../../../../runtime/sandbox/program.ts';

const SCRIPT = `
  import { openSync } from 'node:fs';
  import { runProgram } from '${new URL('../../../../runtime/sandbox/program.ts', import.meta.url).href}';
  const { stdout } = process;
  try {
    for (;;) openSync('/dev/null');
  } catch {}
  const limits = { timeoutMs: 1000, cpuSeconds: 1, memoryMiB: 64, fileMiB: 1, outputBytes: 1 };
  const program = { file: '/bin/true', args: [], cwd: '/', env: {}, limits };
  await runProgram(program, new AbortController().signal).catch(({ code }) => stdout.write(String(code)));
`;

it('fails without ending the process if no file can be opened', async () => {
  const args = [
    '-c',
    'ulimit -n 128 && exec "$@"',
    'sh',
    process.execPath,
    '--input-type=module',
    '-e',
    SCRIPT,
  ];
  expect((await promisify(execFile)('sh', args)).stdout).toBe('EMFILE');
});

it.each([
  ['linux', /^65536$/],
  ['darwin', /^(?!65536$)/],
])('sets a limit for memory only on Linux: %s', async (platform, limit) => {
  const script = `
    import { runProgram } from '${new URL('../../../../runtime/sandbox/program.ts', import.meta.url).href}';
    Object.defineProperty(process, 'platform', { value: '${platform}' });
    const limits = { timeoutMs: 60000, cpuSeconds: 1, memoryMiB: 64, fileMiB: 1, outputBytes: 99 };
    const program = { file: '/bin/sh', args: ['-c', 'ulimit -d'], cwd: '/', env: {}, limits };
    process.stdout.write(await runProgram(program, new AbortController().signal));`;
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '-e', script]);
  expect(stdout.trim()).toMatch(limit);
});

const crash = (frame: string) =>
  `SIGSEGV: segmentation violation\nPC=0x437c7d m=4 sigcode=1 addr=0x0\n\ngoroutine 0 gp=0x30ab1ec154a0 m=4 mp=0x30ab1eeb0008 [idle]:\n${frame}(0x30ab00000400?)\n`;

it.each([
  ['fatal error: runtime: out of memory\n', 'memory'],
  ['fatal error: out of memory allocating heap arena map\n', 'memory'],
  ['fatal error: runtime: cannot allocate memory\n', 'memory'],
  [crash('runtime.(*spanQueue).tryDrain'), 'memory'],
  [`WARNING: This chart is deprecated\n${crash('runtime.(*spanQueue).tryDrain')}`, 'memory'],
  [crash('main.render'), undefined],
  ['panic: runtime error: invalid memory address or nil pointer dereference\n[signal SIGSEGV]\n', undefined],
  ['Error: execution error at (c/templates/a.yaml:1:3): SIGSEGV: segmentation violation\n', undefined],
])('tells whether a program of Go has ended for lack of memory: %j', (stderr, limit) => {
  const limits = { timeoutMs: 1000, cpuSeconds: 1, memoryMiB: 96, fileMiB: 1, outputBytes: 1 };
  const program = { file: '/usr/bin/helm', args: [], cwd: '/', env: {}, limits };
  expect(failureOf(program, { code: 2, limit: undefined, stderr }).limit).toBe(limit);
});
