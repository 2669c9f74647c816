import { type DestinationStream, type Logger, type LoggerOptions, pino } from 'pino';

export type Log = Pick<Logger, 'debug' | 'info' | 'warn' | 'error'>;

/** Fields that could reveal a token or the content of a Secret. */
const SECRETS = ['token', 'data', 'stringData', 'authorization'];

/** Creates the logger of a program, which writes JSON lines to stdout by default. @param hidden further fields to redact */
export function createLog(level: string, hidden: readonly string[] = [], to?: DestinationStream): Log {
  const options: LoggerOptions = {
    level,
    base: null,
    timestamp: pino.stdTimeFunctions.isoTime,
    formatters: { level: (label) => ({ level: label }) },
    redact: {
      paths: [...SECRETS, ...hidden].flatMap((field) => [field, `*.${field}`]),
      censor: '(redacted)',
    },
  };
  return pino(options, to);
}
