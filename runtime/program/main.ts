import { UsageError } from './flags.ts';

interface Program<Options> {
  usage: string;
  /** @returns undefined for `--help` */
  parse: (args: string[]) => Options | undefined;
  /** The signal aborts at SIGTERM or SIGINT. */
  run: (options: Options, signal: AbortSignal) => Promise<void>;
}

/** Runs a server as this process. */
export async function main<Options>(name: string, { usage, parse, run }: Program<Options>): Promise<void> {
  const stop = new AbortController();
  for (const signal of ['SIGTERM', 'SIGINT'] as const)
    process.once(signal, () => stop.abort(new Error(signal)));
  try {
    const options = parse(process.argv.slice(2));
    if (options === undefined) process.stdout.write(usage);
    else await run(options, stop.signal);
  } catch (error) {
    process.stderr.write(`${name}: ${error instanceof Error ? error.message : String(error)}\n`);
    // Not the whole usage text, which would hide the error.
    if (error instanceof UsageError) process.stderr.write(`Run ${name} --help to list all flags.\n`);
    // Explicit, because open connections and timers would keep the process alive.
    process.exit(error instanceof UsageError ? 2 : 1);
  }
}
