import { type ChildProcess, spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { Release } from '../../api/release.ts';
import {
  CONTROLLER_ARGUMENT,
  type FromController,
  type LocalRun,
  sharedTimeMs,
  type ToController,
} from '../../apply/localRun.ts';
import type { ConnectionConfig, Credentials } from '../../kube/transport/connection.ts';
import { within } from '../../runtime/time/clock.ts';
import { DEBUG } from '../../client/base/explain.ts';
import { CliProblem } from '../../client/base/problem.ts';
import type { Lock } from './lock.ts';
import type { Command, Invocation } from '../cli/command.ts';

const TELL_EVERY_MS = 1_000;
/** Time for its last events and notifications. */
const STOP_MS = 15_000;
const MAX_STDERR = 4_000;

/** The controller of a command with `--local`. It loads while the command prepares, and does nothing before `run`. */
export class LocalController {
  readonly #process: ChildProcess;
  readonly #ended = Promise.withResolvers<undefined>();
  readonly #failed = new AbortController();
  readonly #reconciled = new Map<string, Release>();

  #timer: NodeJS.Timeout | undefined;
  #isStopping = false;
  #changed = (): void => undefined;

  constructor(env: NodeJS.ProcessEnv) {
    const file = fileURLToPath(import.meta.url);
    // A single executable is its own program.
    const args = [...(file === process.execPath ? [] : [file]), CONTROLLER_ARGUMENT];
    const log = (env[DEBUG] ?? '') === '' ? 'ignore' : process.stderr;
    this.#process = spawn(process.execPath, args, {
      env,
      serialization: 'advanced',
      stdio: ['ignore', log, 'pipe', 'ipc'],
    });
    let said = '';
    this.#process.stderr?.on('data', (part: Buffer) => (said = (said + part.toString()).slice(-MAX_STDERR)));
    const end = (how: unknown): void => {
      clearInterval(this.#timer);
      this.#ended.resolve(undefined);
      if (!this.#isStopping) this.#failed.abort(crashed(String(how), (env[DEBUG] ?? '') === '' ? '' : said));
    };
    this.#process
      .once('error', end)
      .once('close', (code, signal) => end(signal ?? `exit code ${String(code)}`));
  }

  /** Aborts if the process ends by itself. */
  get failed(): AbortSignal {
    return this.#failed.signal;
  }

  /** A Release after its last reconcile by this process. @param key `namespace/name` */
  reconciled(key: string): Release | undefined {
    return this.#reconciled.get(key);
  }

  /** Lets it connect while the command prepares. */
  connect(config: ConnectionConfig): void {
    const { credentials, ...connection } = config;
    let answering = Promise.resolve();
    this.#process.on('message', (message: FromController) => {
      if ('reconciled' in message) {
        const { namespace = '', name } = message.reconciled.metadata;
        this.#reconciled.set(`${namespace}/${name}`, message.reconciled);
        this.#changed();
      } else if ('stopped' in message) this.#release();
      else if (credentials !== undefined)
        answering = answering
          .then(() => this.#answer(credentials, message.wantsCredential))
          .catch((error: unknown) => this.#failed.abort(error));
    });
    this.#send({ connect: { connection, hasCredentials: credentials !== undefined } });
  }

  /** Lets it set itself up while the command writes. */
  prepare(work: LocalRun): void {
    this.#send({ prepare: work });
  }

  /** @param releases `namespace/name` */
  run(releases: string[], lock: Lock, changed: () => void): void {
    this.#changed = changed;
    const tell = (): void => this.#send({ heldUntil: sharedTimeMs() + lock.remainingMs() });
    tell();
    this.#timer = setInterval(tell, TELL_EVERY_MS);
    this.#send({ run: releases });
  }

  /** Resolves when the process has ended, and so writes nothing more. */
  async stop(): Promise<void> {
    this.#isStopping = true;
    const isRunning = this.#timer !== undefined;
    if (isRunning) this.#send({ stop: true });
    if (!isRunning || !(await within(this.#ended.promise, STOP_MS))) this.#process.kill('SIGKILL');
    await this.#ended.promise;
  }

  /** It has done its last write, and the command need not wait until its memory is freed. */
  #release(): void {
    this.#process.stderr?.destroy();
    this.#process.channel?.unref();
    this.#process.unref();
    this.#ended.resolve(undefined);
  }

  async #answer(credentials: Credentials, which: 'present' | 'renewed'): Promise<void> {
    const isRenewed = which === 'renewed' && (await credentials.renew());
    const authorization = await credentials.authorization();
    this.#send({ credential: { authorization, certificate: credentials.certificate?.(), isRenewed } });
  }

  #send(message: ToController): void {
    // It only fails if the process has ended, which `failed` reports.
    this.#process.send(message, () => undefined);
  }
}

function crashed(how: string, said: string): CliProblem {
  return new CliProblem('the controller of this command has ended unexpectedly', {
    why: [how, ...said.split('\n').filter((line) => line !== '')],
    hints: [
      'to continue: repeat the command',
      `if it happens again, run it with ${DEBUG}=1, and report its output`,
    ],
  });
}

/** A call of a command that a controller has to carry out. */
export interface Driving extends Invocation {
  /** Undefined without `--local`. */
  controller: LocalController | undefined;
}

/** Starts the controller before the code of the command is loaded, so that both load at the same time. */
export function driving(load: () => Promise<(call: Driving) => Promise<number>>): Command {
  return async (call) => {
    const { local, dryRun, output } = call.flags;
    const controller = local && !dryRun && output === 'table' ? new LocalController(call.io.env) : undefined;
    try {
      return await (
        await load()
      )({ ...call, controller });
    } finally {
      await controller?.stop();
    }
  };
}
