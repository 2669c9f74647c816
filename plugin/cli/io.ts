import type { Warn } from '../../client/base/problem.ts';

/** An output stream. */
export interface Sink {
  write(text: string): void;
  isTTY: boolean;
  /** Current size of the terminal; undefined if the output is not a terminal. */
  readonly columns: number | undefined;
  readonly rows: number | undefined;
  /** Aborted when a write finds that nobody reads any more. */
  closed?: AbortSignal;
}

/** A signal that asks the process to end, and the exit code that shells use for it. */
export interface Interrupt {
  signal: 'SIGINT' | 'SIGTERM' | 'SIGHUP';
  exitCode: number;
}

/** The environment of a command, except for the cluster. Tests replace it. */
export interface Io {
  stdout: Sink;
  stderr: Sink;
  stdin: AsyncIterable<Uint8Array>;
  /** Whether stdin is a terminal. */
  hasKeyboard?: () => boolean;
  env: NodeJS.ProcessEnv;
  now(): Date;
  /**
   * Calls `run` on an interrupt instead of ending the process.
   * @returns a function that removes the handler
   */
  onInterrupt(run: (interrupt: Interrupt) => void): () => void;
  /**
   * Calls `run` for each key that is pressed in a terminal, without waiting for Enter.
   * @returns a function that removes the handler
   */
  onKey(run: (key: string) => void): () => void;
}

export function processIo(): Io {
  return {
    stdout: sinkOf(process.stdout),
    stderr: sinkOf(process.stderr),
    // Opened lazily: an open stdin would keep the process alive even if no command reads it.
    stdin: { [Symbol.asyncIterator]: () => process.stdin[Symbol.asyncIterator]() },
    hasKeyboard: () => process.stdin.isTTY,
    env: process.env,
    now: () => new Date(),
    onInterrupt,
    onKey,
  };
}

const INTERRUPTS: readonly Interrupt[] = [
  { signal: 'SIGINT', exitCode: 130 },
  { signal: 'SIGTERM', exitCode: 143 },
  { signal: 'SIGHUP', exitCode: 129 },
];

function onInterrupt(run: (interrupt: Interrupt) => void): () => void {
  const handlers = INTERRUPTS.map((interrupt) => [interrupt.signal, () => run(interrupt)] as const);
  for (const [signal, handler] of handlers) process.on(signal, handler);
  return () => {
    for (const [signal, handler] of handlers) process.off(signal, handler);
  };
}

function onKey(run: (key: string) => void): () => void {
  const { stdin } = process;
  if (!stdin.isTTY) return () => undefined;
  const handle = (key: Buffer): void => {
    // In this mode, the terminal does not turn Ctrl-C into a signal.
    if (key.includes(3)) process.kill(process.pid, 'SIGINT');
    else run(key.toString('utf8'));
  };
  stdin.setRawMode(true);
  stdin.on('data', handle);
  return () => {
    stdin.off('data', handle);
    stdin.setRawMode(false);
    stdin.pause();
  };
}

/** `kubectl convoy … | head` closes the pipe early, which is not an error. */
const READER_IS_GONE: ReadonlySet<string | undefined> = new Set(['EPIPE', 'ERR_STREAM_DESTROYED']);

function sinkOf(stream: NodeJS.WriteStream): Sink {
  const closed = new AbortController();
  stream.on('error', (error: NodeJS.ErrnoException) => {
    if (!READER_IS_GONE.has(error.code)) throw error;
    closed.abort();
  });
  const isTTY = (stream as { isTTY?: boolean }).isTTY ?? false;
  return {
    write: (text) => void stream.write(text),
    isTTY,
    closed: closed.signal,
    get columns() {
      return isTTY ? stream.columns : undefined;
    },
    get rows() {
      return isTTY ? stream.rows : undefined;
    },
  };
}

/** What the user answers to a question. */
export async function firstLine(input: AsyncIterable<Uint8Array>): Promise<string> {
  let text = '';
  for await (const chunk of input) {
    text += Buffer.from(chunk).toString('utf8');
    if (text.includes('\n')) break;
  }
  return text.split('\n')[0] ?? '';
}

export async function answersYes({ stdin }: Pick<Io, 'stdin'>): Promise<boolean> {
  return /^y(?:es)?$/i.test((await firstLine(stdin)).trim());
}

/** Whether a person can answer a question. Some CI systems give their jobs a terminal at which nobody sits. */
export function isAttended(io: Io, { readsPipe = false } = {}): boolean {
  const isPipeline = !['', 'false', '0'].includes(io.env['CI'] ?? '');
  return io.stdout.isTTY && !isPipeline && (readsPipe || io.hasKeyboard?.() === true);
}

export function warnTo({ stderr }: Pick<Io, 'stderr'>): Warn {
  return (line) => stderr.write(`${line}\n`);
}
