import { execFile, spawn } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { existsSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { PLUGIN_FILE } from '../../../tools/plugin/build.ts';
import type { Cluster } from '../../controlplane/cluster.ts';
import { tied } from '../../controlplane/processes.ts';
import { refuseCanary } from '../../support/canary.ts';
import { endInput } from '../../support/input.ts';

export interface Answer {
  code: number;
  stdout: string;
  stderr: string;
}

export interface RunOptions {
  kubeconfig?: string;
  stdin?: string;
  cwd?: string;
  env?: NodeJS.ProcessEnv;
}

/** A running command. */
export interface Running {
  pid: number;
  /** Waits until stdout contains this text. */
  says(what: string | RegExp): Promise<string>;
  /** Simulates Ctrl-C. */
  interrupt(): void;
  ended: Promise<Answer>;
}

/** Runs `kubectl convoy …` from this checkout. */
export interface Convoy {
  (args: readonly string[], options?: RunOptions): Promise<Answer>;
  start(args: readonly string[], options?: Omit<RunOptions, 'stdin' | 'cwd'>): Running;
  /** The environment for kubectl, with the plugin on the PATH. */
  environment(): NodeJS.ProcessEnv;
}

/** The plugin runs on the Node of the machine, as it does for users: that may be another version than the pinned one. */
const NODE_FOLDER =
  (process.env['PATH'] ?? '')
    .split(delimiter)
    .find((folder) => !folder.includes('node_modules') && existsSync(join(folder, 'node'))) ??
  dirname(process.execPath);

/** Runs the plugin that `make build` has built, in the same way as kubectl. */
export function useConvoy(cluster: Pick<Cluster, 'kubeconfigPath'>): Convoy {
  const environment = ({ kubeconfig = cluster.kubeconfigPath, env = {} }: RunOptions): NodeJS.ProcessEnv => {
    const path = [dirname(PLUGIN_FILE), NODE_FOLDER, process.env['PATH'] ?? ''].join(delimiter);
    return { ...process.env, PATH: path, KUBECONFIG: kubeconfig, ...env };
  };
  const convoy = (args: readonly string[], options: RunOptions = {}): Promise<Answer> =>
    run(PLUGIN_FILE, args, options, environment(options)).then((answer) => searched(args, answer));
  return Object.assign(convoy, {
    start: (args: readonly string[], options: RunOptions = {}) =>
      start(PLUGIN_FILE, args, environment(options)),
    environment: () => environment({}),
  });
}

/** Fails if the output of any command contains the value of a Secret. */
function searched(args: readonly string[], answer: Answer): Answer {
  refuseCanary(`kubectl convoy ${args.join(' ')}`, answer.stdout + answer.stderr);
  return answer;
}

function start(program: string, args: readonly string[], env: NodeJS.ProcessEnv): Running {
  const child = spawn(...tied(program, args), { env, stdio: ['ignore', 'pipe', 'pipe'] });
  const said = { stdout: '', stderr: '' };
  const heard = new EventEmitter();
  for (const name of ['stdout', 'stderr'] as const)
    child[name].setEncoding('utf8').on('data', (text: string) => {
      said[name] += text;
      heard.emit('more');
    });
  const ended = once(child, 'close').then(([code]: unknown[]) => {
    heard.emit('more');
    return searched(args, { code: code === null ? -1 : Number(code), ...said });
  });
  return {
    pid: child.pid ?? -1,
    ended,
    interrupt: () => void child.kill('SIGINT'),
    async says(what) {
      const has = () => (typeof what === 'string' ? said.stdout.includes(what) : what.test(said.stdout));
      while (!has()) {
        if (child.exitCode !== null)
          throw new Error(
            `it ended with ${child.exitCode} before it said ${String(what)}:\n${said.stdout}${said.stderr}`,
          );
        await once(heard, 'more');
      }
      return said.stdout;
    },
  };
}

function run(
  program: string,
  args: readonly string[],
  { stdin = '', cwd }: RunOptions,
  env: NodeJS.ProcessEnv,
): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const child = execFile(
      ...tied(program, args),
      { cwd, env, maxBuffer: 16 * 1024 * 1024 },
      (error, stdout, stderr) => {
        if (error === null) resolve({ code: 0, stdout, stderr });
        else if (typeof error.code === 'number') resolve({ code: error.code, stdout, stderr });
        else reject(new Error(`${program} did not run`, { cause: error }));
      },
    );
    // A program that does not read stdin may end before everything is written.
    child.stdin?.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code !== 'EPIPE') reject(error);
    });
    endInput(child, stdin);
  });
}
