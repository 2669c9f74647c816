import { homedir } from 'node:os';
import { join } from 'node:path';

/** The folder for programs that are built or downloaded once. */
export function cacheFolder(name: string, env: NodeJS.ProcessEnv = process.env): string {
  const base = env['XDG_CACHE_HOME'] ?? '';
  return join(base === '' ? join(homedir(), '.cache') : base, 'convoy', name);
}
