import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, beforeAll } from 'vitest';
import { tied } from '../controlplane/processes.ts';
import { ensurePrograms } from '../../tools/programs/go.ts';

const SERVING = /serving on port (\d+)/;

/** An OCI registry on loopback, without authentication. Its content is lost when it stops. */
export class RegistryServer {
  readonly host: string;
  readonly #child: ChildProcess;

  private constructor(host: string, child: ChildProcess) {
    this.host = host;
    this.#child = child;
  }

  static async start(): Promise<RegistryServer> {
    const program = join(await ensurePrograms('registry', (line) => console.log(line)), 'registry');
    const child = spawn(...tied(program, ['-port', '0']), { stdio: ['ignore', 'ignore', 'pipe'] });
    for await (const line of createInterface({ input: child.stderr })) {
      const port = SERVING.exec(line)?.[1];
      if (port === undefined) continue;
      child.stderr.resume();
      return new RegistryServer(`127.0.0.1:${port}`, child);
    }
    throw new Error('the registry ended before it was ready');
  }

  get url(): string {
    return `http://${this.host}`;
  }

  async stop(): Promise<void> {
    if (this.#child.exitCode !== null || this.#child.signalCode !== null) return;
    const exited = once(this.#child, 'exit');
    this.#child.kill('SIGTERM');
    await exited;
  }
}

/** Runs a registry during the tests of a file. */
export function useRegistry(): () => RegistryServer {
  let server: RegistryServer | undefined;
  beforeAll(async () => (server = await RegistryServer.start()));
  afterAll(() => server?.stop());
  return () => {
    if (server === undefined) throw new Error('the registry is only available in tests');
    return server;
  };
}
