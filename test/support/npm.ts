import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { onTestFinished } from 'vitest';

/** The PATH without the Node of the checkout, which a user does not have. */
export const USER_PATH = (process.env['PATH'] ?? '')
  .split(delimiter)
  .filter((folder) => !folder.endsWith(join('node_modules', '.bin')))
  .join(delimiter);

/** Runs a program as a user would. @returns its stdout */
export async function asUser(cwd: string, program: string, ...args: string[]): Promise<string> {
  const env = {
    ...process.env,
    PATH: USER_PATH,
    npm_config_audit: 'false',
    npm_config_update_notifier: 'false',
  };
  return (await promisify(execFile)(program, args, { cwd, env, maxBuffer: 2 ** 26 })).stdout;
}

/** An empty folder outside the checkout, which is removed at the end of the test. */
export async function outsideFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'convoy-npm-'));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  return folder;
}
