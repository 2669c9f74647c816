import { MAX_REASON } from '../../api/limits.ts';
import { isReason } from '../../api/syncRequest.ts';
import { usageProblem } from '../../client/base/problem.ts';
import type { Flags } from './flags.ts';

/** The reason for `--bypass`; undefined without that flag. @throws CliProblem if only one of `--bypass` and `--reason` is given */
export function bypassOf({ bypass, reason }: Pick<Flags, 'bypass' | 'reason'>): string | undefined {
  if (!bypass && reason === undefined) return undefined;
  if (!bypass) throw usageProblem('--reason is only for --bypass', 'add --bypass, or remove --reason');
  if (!isReason(reason))
    throw usageProblem(
      `--bypass requires a --reason of at most ${MAX_REASON} characters`,
      'say why the version cannot wait, such as --reason INC-7',
    );
  return reason;
}
