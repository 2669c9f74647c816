import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import type { ClusterInfo } from './messages.ts';

const run = promisify(execFile);

/** Runs kubectl with the cluster and the plugin of the demo. */
export class Kubectl {
  readonly #path: string;
  readonly #options: { cwd: string; env: NodeJS.ProcessEnv; signal: AbortSignal };

  constructor(cluster: Pick<ClusterInfo, 'binDir' | 'kubeconfig'>, root: string, signal: AbortSignal) {
    this.#path = join(cluster.binDir, 'kubectl');
    const path = [join(root, 'dist'), cluster.binDir, process.env['PATH']].join(delimiter);
    this.#options = {
      cwd: root,
      env: { ...process.env, KUBECONFIG: cluster.kubeconfig, PATH: path },
      signal,
    };
  }

  /**
   * Runs kubectl and returns its output.
   * @throws with its stderr if it fails
   */
  async output(...args: string[]): Promise<string> {
    try {
      return (await run(this.#path, args, this.#options)).stdout.trimEnd();
    } catch (error) {
      throw new Error(`kubectl ${args.join(' ')}: ${this.#stderrOf(error)}`, { cause: error });
    }
  }

  /** Runs a line of bash, which may use several commands. @throws if it fails */
  async shell(line: string): Promise<void> {
    await run('bash', ['-o', 'pipefail', '-c', line], this.#options);
  }

  /**
   * Runs kubectl with its output on the terminal.
   * @throws if it ends with another code
   */
  async show(args: readonly string[], { exitCode = 0 } = {}): Promise<void> {
    const child = spawn(this.#path, args, { ...this.#options, stdio: ['ignore', 'inherit', 'inherit'] });
    const [code] = (await once(child, 'exit')) as [number | null];
    if (code !== exitCode) throw new Error(`kubectl ${args.join(' ')} ended with code ${String(code)}`);
  }

  /** What kubectl has written about its failure. @throws if the demo was interrupted */
  #stderrOf(error: unknown): string {
    this.#options.signal.throwIfAborted();
    const stderr = (error as { stderr?: string }).stderr ?? '';
    return stderr.trim() || String(error);
  }
}
