import { parseArgs, type ParseArgsOptionsConfig } from 'node:util';
import { type Address, parseAddress } from '../web/listen.ts';

export const LOG_LEVELS = ['trace', 'debug', 'info', 'warn', 'error', 'fatal', 'silent'];

const COMMON_FLAGS = {
  kubeconfig: { type: 'string' },
  context: { type: 'string' },
  namespace: { type: 'string' },
  listen: { type: 'string' },
  'metrics-listen': { type: 'string' },
  'render-store': { type: 'string' },
  'log-level': { type: 'string' },
  help: { type: 'boolean', short: 'h' },
} as const;

/** What the controller and the webhook have in common. */
export interface ProgramOptions {
  kubeconfig: string | undefined;
  context: string | undefined;
  listen: Address;
  /** For `/metrics` by HTTP; undefined to serve it with the others. */
  metricsListen: Address | undefined;
  logLevel: string;
}

export type FlagValues<Flags extends ParseArgsOptionsConfig> = ReturnType<
  typeof parseArgs<{ options: typeof COMMON_FLAGS & Flags }>
>['values'];

/** The command line is invalid. The message names the flag and the valid values. */
export class UsageError extends Error {
  override name = 'UsageError';
}

/** Reads the common flags and those of the program. @throws UsageError */
export function parseFlags<Flags extends ParseArgsOptionsConfig>(
  args: string[],
  flags: Flags,
): FlagValues<Flags> {
  try {
    return parseArgs({ args, options: { ...COMMON_FLAGS, ...flags } }).values;
  } catch (error) {
    throw new UsageError((error as Error).message, { cause: error });
  }
}

/** @throws UsageError */
export function programOptions(
  values: Partial<Record<Exclude<keyof typeof COMMON_FLAGS, 'help'>, string>>,
  port: number,
): ProgramOptions {
  const {
    kubeconfig,
    context,
    listen = `:${port}`,
    'metrics-listen': metrics,
    'log-level': logLevel = 'info',
  } = values;
  if (!LOG_LEVELS.includes(logLevel))
    throw new UsageError(`--log-level ${logLevel}: it takes one of ${LOG_LEVELS.join(', ')}`);
  const metricsListen = metrics === undefined ? undefined : addressOf('metrics-listen', metrics);
  return { kubeconfig, context, listen: addressOf('listen', listen, port), metricsListen, logLevel };
}

/** @throws UsageError */
export function addressOf(flag: string, text: string, port = 8080): Address {
  const address = parseAddress(text);
  if (address === undefined)
    throw new UsageError(`--${flag} ${text}: it takes HOST:PORT, for example 127.0.0.1:${port}`);
  return address;
}
