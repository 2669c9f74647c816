import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';

/** Limits for a program that reads content which others wrote. */
export interface ProgramLimits {
  timeoutMs: number;
  /** CPU time of each process, which does not depend on what else the machine does. */
  cpuSeconds: number;
  /** Memory of each process (MiB). */
  memoryMiB: number;
  /** Size of each file that it writes (MiB). */
  fileMiB: number;
  /** Length of its output (bytes). */
  outputBytes: number;
}

export interface Program {
  /** Absolute path, or a name that is searched in `env.PATH`. */
  file: string;
  args: readonly string[];
  cwd: string;
  /** The whole environment: nothing is inherited. */
  env: Readonly<Record<string, string>>;
  limits: ProgramLimits;
}

/** The limit that a program has exceeded. */
type ExceededLimit = 'time' | 'memory' | 'output';

/** A program could not be started, has failed, or was ended because it exceeded a limit. */
export class ProgramFailed extends Error {
  override name = 'ProgramFailed';
  /** What the program wrote to stderr. */
  readonly stderr: string;
  readonly limit: ExceededLimit | undefined;

  constructor(message: string, stderr: string, limit?: ExceededLimit) {
    super(message);
    this.stderr = stderr;
    this.limit = limit;
  }
}

/** Sets the limits of the operating system for the program and all processes that it starts. */
const WITH_LIMITS = 'ulimit -f "$2" && ulimit -t "$3" && shift 3 && exec "$@"';
/** Only on Linux: macOS counts all address space that is mapped, and rejects even a limit of many GiB. */
const WITH_MEMORY_LIMIT = `ulimit -d "$1" && ${WITH_LIMITS}`;
/** Unit of `ulimit -f` (bytes). */
const BLOCK = 512;
export const MAX_STDERR = 16 * 1024;
const OUT_OF_MEMORY = /out of memory|cannot allocate memory|memory exhausted|mmap failed/i;
/** The garbage collector of Go does not check all of its own allocations: if one is refused, it crashes on the null pointer. */
const RUNTIME_CRASH = /^SIGSEGV: .*\nPC=.*\n\ngoroutine 0 .*\nruntime\./m;

/**
 * Runs a program and returns its output.
 * @throws ProgramFailed; the reason of the signal
 */
export async function runProgram(program: Program, signal: AbortSignal): Promise<Buffer> {
  signal.throwIfAborted();
  const { limits } = program;
  const child = startLimited(program);
  // It has not started, and may have no streams. This throws the reason.
  if (child.pid === undefined) await once(child, 'spawn');
  child.stdin.destroy();
  let limit: ExceededLimit | undefined;
  const end = (reason?: ExceededLimit): void => {
    limit ??= reason;
    endGroup(child.pid);
  };
  const abort = (): void => end();
  const timer = setTimeout(end, limits.timeoutMs, 'time');
  signal.addEventListener('abort', abort);
  const output = collect(child.stdout, limits.outputBytes, () => end('output'));
  const errors = collect(child.stderr, MAX_STDERR);
  try {
    const [code, ended] = (await once(child, 'close')) as [number | null, NodeJS.Signals | null];
    // The operating system does so after the CPU time.
    if (ended === 'SIGKILL') limit ??= 'time';
    signal.throwIfAborted();
    if (code === 0 && limit === undefined) return Buffer.concat(output);
    throw failureOf(program, { code, limit, stderr: Buffer.concat(errors).toString() });
  } finally {
    clearTimeout(timer);
    signal.removeEventListener('abort', abort);
    // The program may have left others behind.
    endGroup(child.pid);
  }
}

/** Starts a program with the limits that the operating system enforces. */
export function startLimited({ file, args, cwd, env, limits }: Program): ChildProcessWithoutNullStreams {
  const sizes = [limits.memoryMiB * 1024, (limits.fileMiB * 1024 * 1024) / BLOCK, limits.cpuSeconds].map(
    String,
  );
  const script = process.platform === 'linux' ? WITH_MEMORY_LIMIT : WITH_LIMITS;
  // A process group of its own, so that the processes that it starts end with it.
  return spawn('/bin/sh', ['-c', script, 'sh', ...sizes, file, ...args], { cwd, env, detached: true });
}

export function failureOf(
  { file, limits }: Program,
  { code, limit, stderr }: { code: number | null; limit: ExceededLimit | undefined; stderr: string },
): ProgramFailed {
  const name = file.split('/').at(-1) ?? file;
  const exceeded = limit ?? (OUT_OF_MEMORY.test(stderr) || RUNTIME_CRASH.test(stderr) ? 'memory' : undefined);
  const reasons: Record<ExceededLimit, string> = {
    time: `${name} took longer than ${limits.timeoutMs / 1000}s, or ${limits.cpuSeconds}s of CPU time`,
    memory: `${name} needs more memory than ${limits.memoryMiB} MiB`,
    output: `${name} wrote more than ${limits.outputBytes >> 20} MiB`,
  };
  const why =
    exceeded === undefined ? `${name} failed with ${String(code ?? 'a signal')}` : reasons[exceeded];
  return new ProgramFailed(why, stderr.trim(), exceeded);
}

/** @param exceeded called once there is more than the maximum, which is then dropped */
function collect(stream: NodeJS.ReadableStream, maxBytes: number, exceeded?: () => void): Buffer[] {
  const parts: Buffer[] = [];
  let size = 0;
  stream.on('data', (part: Buffer) => {
    if (size < maxBytes) parts.push(part.subarray(0, maxBytes - size));
    size += part.length;
    if (size > maxBytes) exceeded?.();
  });
  return parts;
}

export function endGroup(pid: number | undefined): void {
  if (pid === undefined) return;
  try {
    process.kill(-pid, 'SIGKILL');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}
