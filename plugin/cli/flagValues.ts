import { parseDuration } from '../../api/duration.ts';
import { type CliProblem, usageProblem } from '../../client/base/problem.ts';
import { timerMs } from '../../runtime/time/clock.ts';

// Checks and converts the value of one flag. Each function throws a CliProblem that names the flag.

function invalid(flag: string, value: string, remedy: string): CliProblem {
  return usageProblem(`invalid value ${JSON.stringify(value)} for --${flag}`, remedy);
}

export function choice<T extends string>(flag: string, value: string, choices: readonly T[]): T {
  const chosen = choices.find((one) => one === value);
  if (chosen === undefined) throw invalid(flag, value, `use one of: ${choices.join(', ')}`);
  return chosen;
}

/** The switches of the controller take no value, unlike those of kubectl. */
export function programFlag(value: string): string {
  if (/^--[a-z][-a-z0-9]*(=|$)/.test(value))
    return value.replace(/^([^=]*)=(true|false)$/, (_, name: string, is) =>
      is === 'true' ? name : `${name}-`,
    );
  throw usageProblem(
    'invalid value for --controller-arg',
    'write it as in --controller-arg=--concurrency=16',
  );
}

export function resourceName(value: string): string {
  if (/^[a-z][-a-z0-9]*(\.[a-z0-9][-a-z0-9]*)*$/.test(value)) return value;
  throw invalid('members', value, 'use the plural name and the group, as in databases.example.com');
}

export function stageName(value: string): { namespace: string; name: string } {
  const [, namespace, name] = /^([a-z0-9][-a-z0-9]*)\/([a-z0-9][-.a-z0-9]*)$/.exec(value) ?? [];
  if (namespace !== undefined && name !== undefined) return { namespace, name };
  throw invalid('promote-from', value, 'use the namespace and the name of a Release, as in staging/shop');
}

export function wholeNumber(flag: string, value = '0'): number {
  if (!/^\d{1,9}$/.test(value)) throw invalid(flag, value, 'use a whole number');
  return Number(value);
}

export function portOf(flag: string, value: string | undefined): number | undefined {
  if (value === undefined) return undefined;
  const port = wholeNumber(flag, value);
  if (port < 1 || port > 65_535) throw invalid(flag, value, 'use 1 to 65535');
  return port;
}

export function requestTimeout(value: string | undefined): number | undefined {
  const milliseconds = timeOf(value);
  if (value !== undefined && milliseconds === undefined)
    throw invalid('request-timeout', value, 'use a duration such as 10s or 1m; 0 means no timeout');
  return milliseconds;
}

export function timeout(value: string | undefined): number | undefined {
  const milliseconds = timeOf(value);
  if (value !== undefined && (milliseconds ?? 0) === 0)
    throw invalid('timeout', value, 'use a duration longer than 0, such as 90s or 10m');
  return milliseconds;
}

/** A number alone is not taken as seconds here: `--for 2` hardly means that. */
export function period(flag: string, value: string | undefined): number | undefined {
  if (value === undefined) return undefined;
  const milliseconds = parseDuration(
    value.replace(/^(\d{1,4})d$/, (_, days: string) => `${Number(days) * 24}h`),
  );
  if (milliseconds === undefined || (milliseconds > 0 && milliseconds < 1000))
    throw invalid(flag, value, 'use a duration such as 45m, 2h or 3d');
  return milliseconds;
}

/** Accepts the same values as kubectl: a duration, or a whole number of seconds. */
function timeOf(value: string | undefined): number | undefined {
  if (value === undefined) return undefined;
  const ms = /^\d{1,9}$/.test(value) ? Number(value) * 1000 : parseDuration(value);
  return ms === undefined ? undefined : timerMs(ms);
}
