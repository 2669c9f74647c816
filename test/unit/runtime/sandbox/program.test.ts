import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';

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
