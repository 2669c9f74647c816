import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { progressText } from './progress.ts';

const run = promisify(execFile);

/**
 * Builds share compiled packages only if they have the same flags and environment, so no caller sets its own. All programs are linked
 * without debug information, so the compiler need not write it.
 */
const COMPILE_FLAGS = ['-trimpath', '-buildvcs=false', '-gcflags=all=-dwarf=false'] as const;

/** Interval of progress messages. */
const PROGRESS_EVERY_MS = 10_000;

/**
 * Returns the environment for `go`, independent of GOFLAGS, GOWORK and targets that the user has set in the
 * shell or with `go env -w`. GOFLAGS contains the default of Go, because an empty value would not override
 * `go env -w`.
 */
function goEnvironment(linuxOn: string | undefined): NodeJS.ProcessEnv {
  const fixed = { GOFLAGS: '-mod=readonly', GOWORK: 'off', CGO_ENABLED: '0' };
  return { ...process.env, GOOS: linuxOn && 'linux', GOARCH: linuxOn, GOEXPERIMENT: undefined, ...fixed };
}

/**
 * Runs `go` in a directory and returns its trimmed output.
 * @throws with the error message of Go
 */
export async function goOutput(folder: string, args: readonly string[], linuxOn?: string): Promise<string> {
  try {
    const { stdout } = await run('go', [...args], { cwd: folder, env: goEnvironment(linuxOn) });
    return stdout.trim();
  } catch (error) {
    throw new Error(explainGoFailure(args, error), { cause: error });
  }
}

/**
 * Returns the Go version that builds the module in `folder`, such as `go1.27.5`.
 * @throws if Go is missing, or too old and not allowed to download a newer toolchain
 */
export async function goVersion(folder: string): Promise<string> {
  // `go env` does not fail if the module requires a newer Go, but `go list` does.
  await goOutput(folder, ['list', '-m']);
  return goOutput(folder, ['env', 'GOVERSION']);
}

function explainGoFailure(args: readonly string[], error: unknown): string {
  const { code, stderr } = error as { code?: unknown; stderr?: string };
  if (code === 'ENOENT') {
    return 'Go is not on PATH. The control plane for tests is built from source: install Go 1.27 or later (https://go.dev/dl/), or name a cluster by CONVOY_TEST_KUBECONFIG';
  }
  const said = stderr?.trim() ?? String(error);
  if (/requires go >= /.test(said)) {
    return `Go is too old for the control plane's module, and GOTOOLCHAIN does not let it fetch a newer one: ${said}`;
  }
  return `go ${args.join(' ')} failed: ${said}`;
}

export interface GoBuild {
  /** Directory of the go.mod file. */
  folder: string;
  /** Paths of the main packages. */
  packages: readonly string[];
  /** Linker flags, which have no influence on compiled packages. */
  ldflags: string;
  /** The program, or a directory with a slash at its end. */
  output: string;
  /** Name of the build in progress messages. */
  label: string;
  /** Builds for Linux on this architecture instead of this machine. */
  linuxOn?: string | undefined;
}

/**
 * Runs `go build` with a progress message every ten seconds.
 * @throws with the last lines of the compiler output
 */
export async function goBuild(build: GoBuild, say: (line: string) => void): Promise<void> {
  const started = performance.now();
  const elapsed = (): string => `${((performance.now() - started) / 1000).toFixed(0)} s`;
  let state = (): string => 'downloading and reading modules';
  const timer = setInterval(() => say(`${build.label}: ${elapsed()}, ${state()}`), PROGRESS_EVERY_MS);
  try {
    const total = await countUncompiled(build);
    const compilingSince = performance.now();
    let compiled = 0;
    state = () => progressText({ compiled, total, elapsedMs: performance.now() - compilingSince });
    await compile(build, () => (compiled += 1));
    say(`${build.label}: built in ${elapsed()}, ${compiled} packages compiled`);
  } finally {
    clearInterval(timer);
  }
}

/** Counts the packages that are not in the build cache. Go downloads their modules for this. */
async function countUncompiled({ folder, packages, linuxOn }: GoBuild): Promise<number> {
  // A main package is always stale, because it is not installed.
  const format = '{{if and .Stale (ne .Name "main")}}.{{end}}';
  const marks = await goOutput(
    folder,
    ['list', ...COMPILE_FLAGS, '-deps', '-f', format, ...packages],
    linuxOn,
  );
  return marks.split('.').length - 1;
}

async function compile(build: GoBuild, onPackage: () => void): Promise<void> {
  const { folder, packages, ldflags, output, label } = build;
  const child = spawn(
    'go',
    ['build', '-v', ...COMPILE_FLAGS, '-ldflags', ldflags, '-o', output, ...packages],
    {
      cwd: folder,
      // The compiler collects garbage less often, which saves CPU time.
      env: { GOGC: '300', ...goEnvironment(build.linuxOn) },
      stdio: ['ignore', 'ignore', 'pipe'],
    },
  );
  const tail: string[] = [];
  createInterface({ input: child.stderr }).on('line', (line) => {
    if (!line.includes(' ')) onPackage();
    tail.push(line);
    if (tail.length > 20) tail.shift();
  });
  const [code] = (await once(child, 'close')) as [number | null];
  if (code !== 0) throw new Error(`go build ${label} ended with ${String(code)}:\n${tail.join('\n')}`);
}
