import { usageProblem } from '../../client/base/problem.ts';
import { FLAGS, type FlagSpec } from './flags.ts';

const ON = /^(?:true|t|1|yes|y|on)$/i;
const OFF = /^(?:false|f|0|no|n|off|)$/i;
/** The words of kubectl and helm. */
const WORDS: ReadonlyMap<string, string> = new Map([
  ['--dry-run=client', 'true'],
  ['--dry-run=server', 'true'],
  ['--dry-run=none', 'false'],
  ['--wait=watcher', 'true'],
  ['--wait=legacy', 'true'],
]);

const SWITCHES: ReadonlyMap<string, string> = new Map(
  Object.entries<FlagSpec>(FLAGS)
    .filter(([, { type }]) => type === 'boolean')
    .flatMap(([name, { alias }]) =>
      [`--${name}`, ...(alias === undefined ? [] : [`-${alias}`])].map((flag) => [flag, name] as const),
    ),
);

/**
 * Spells the value of a switch as `true` or `false`: the parser takes every other word for false, even in `--dry-run=server`.
 * @throws CliProblem if it means neither
 */
export function withPlainSwitch(arg: string): string {
  if (arg === '--server-side=auto') return '--server-side';
  const [flag = '', given] = arg.split(/=(.*)/s);
  const name = SWITCHES.get(flag);
  if (name === undefined || given === undefined) return arg;
  const value = WORDS.get(arg) ?? given;
  if (ON.test(value) || OFF.test(value)) return `--${name}=${ON.test(value)}`;
  const hint = arg === '--wait=hookOnly' ? 'to wait only for hooks: --health=false' : 'use true or false';
  throw usageProblem(`invalid value ${JSON.stringify(given)} for --${name}`, hint);
}
