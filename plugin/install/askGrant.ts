import type { Grant } from '../../api/cluster.ts';
import { grantText } from '../../engine/installation/grants.ts';
import type { Invocation } from '../cli/command.ts';
import { usageProblem } from '../../client/base/problem.ts';
import { pad } from '../../client/text/text.ts';
import { firstLine } from '../cli/io.ts';
import { GRANTS } from '../../api/limits.ts';

/** Asks which rights Releases get. Without a terminal, they get none. */
export async function askGrant({ io }: Pick<Invocation, 'io'>, namespace: string): Promise<Grant> {
  if (!io.stdout.isTTY) return 'none';
  const choices = GRANTS.map((grant) => `  ${pad(grant, 15)}${grantText(grant, namespace)}`);
  io.stdout.write(`What may Releases in ${namespace} do?\n${choices.join('\n')}\nRights [none]: `);
  const answer = (await firstLine(io.stdin)).trim();
  const grant = answer === '' ? 'none' : GRANTS.find((one) => one === answer);
  if (grant === undefined)
    throw usageProblem(`unknown rights ${JSON.stringify(answer)}`, `use one of: ${GRANTS.join(', ')}`);
  return grant;
}
