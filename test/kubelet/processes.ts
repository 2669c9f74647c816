import { readFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { delimiter, dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { writeKubeconfig } from '../controlplane/kubeconfig.ts';
import { startProgram } from './program.ts';
import type { PodToRun, RunningPod, Runtime } from './runtime.ts';

interface Programs {
  /** Folder with the bundles of the image. */
  bundles: string;
  /** Folders that are searched for helm and kustomize before the PATH. */
  tools: readonly string[];
  /** Further variables for each of them. */
  env?: Record<string, string>;
}

/**
 * Runs the programs of the image as processes of this machine. It needs no rights, no image and no fixed port, so it works wherever
 * Node does.
 */
export class Processes implements Runtime {
  readonly #apiServer: { url: string; caPem: string };
  readonly #programs: Programs;

  constructor(apiServer: { url: string; caPem: string }, programs: Programs) {
    this.#programs = programs;
    this.#apiServer = apiServer;
  }

  async start({ container, account, env, folder }: PodToRun): Promise<RunningPod> {
    const kubeconfig = join(folder, 'kubeconfig');
    const token = await readFile(join(account, 'token'), 'utf8');
    await writeKubeconfig(kubeconfig, this.#apiServer, { token });
    // The init of this machine does the work of the one in the image.
    const command = container.command.slice(container.command.indexOf('--') + 1);
    const [program = '', ...args] = [...command, ...(container.args ?? [])];
    const { child, ended, log } = startProgram([program, ...args, '--listen=127.0.0.1:0'], {
      cwd: this.#programs.bundles,
      env: {
        PATH: [dirname(process.execPath), ...this.#programs.tools, process.env['PATH']].join(delimiter),
        HOME: folder,
        TMPDIR: folder,
        KUBECONFIG: kubeconfig,
        ...this.#programs.env,
        ...env,
      },
    });
    let port: number | undefined;
    createInterface({ input: child.stdout }).on('line', (line) => (port ??= portIn(line)));
    return {
      ended,
      log,
      dial: () => (port === undefined ? undefined : connect(port, '127.0.0.1')),
      stop: () => void child.kill('SIGTERM'),
    };
  }
}

/** Returns the port from the log line of a successful start. */
function portIn(line: string): number | undefined {
  if (!line.startsWith('{')) return undefined;
  const { msg, url } = JSON.parse(line) as { msg?: string; url?: string };
  return msg === 'started' && url !== undefined ? Number(new URL(url).port) : undefined;
}
