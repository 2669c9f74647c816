// Lets a command do without a NAME: `release sync --force` in a namespace whose only Release is shop means `release sync shop --force`.
import { RESOURCES } from '../../api/group.ts';
import { CliProblem, usageProblem } from '../../client/base/problem.ts';
import { type Session, withSession } from '../../client/session/session.ts';
import { isForbidden } from '../../kube/transport/errors.ts';
import type { Command } from '../cli/command.ts';

/** The number of Releases that an error names. */
const LISTED = 10;

/**
 * Runs a command for the only Release of the namespace if no NAME is given.
 * @param lacksName whether the arguments begin with what follows the NAME, as in `release history show 3`
 */
export function orOnlyRelease(
  command: Command,
  lacksName: (args: readonly string[]) => boolean = () => false,
): Command {
  return async (call) => {
    const words = call.name === undefined ? [] : [call.name, ...call.words];
    if (call.name !== undefined && !lacksName(words)) return await command(call);
    const name = await withSession(call.flags, call.io.env, onlyName);
    return await command({ ...call, name, words });
  };
}

/** @throws CliProblem unless the namespace has exactly one Release */
async function onlyName({ client, namespace }: Session): Promise<string> {
  const { items } = await client
    .list(RESOURCES.Release, { namespace, limit: LISTED + 1 })
    .catch((error: unknown) => {
      if (!isForbidden(error)) throw error;
      throw new CliProblem(`you may not list the Releases in namespace ${namespace}, so a NAME is required`, {
        why: [error.message],
        hints: ['add the name of the Release'],
        exitCode: 2,
        cause: error,
      });
    });
  const names = items.map(({ metadata }) => metadata.name);
  const [first] = names;
  if (first === undefined)
    throw new CliProblem(`namespace ${namespace} has no Release`, {
      hints: ['to search all namespaces: kubectl convoy release get -A'],
    });
  if (names.length === 1) return first;
  const listed = names.length > LISTED ? [...names.slice(0, LISTED), 'and more'] : names;
  throw usageProblem(
    `namespace ${namespace} has several Releases, so a NAME is required`,
    `add one of these names: ${listed.join(', ')}`,
  );
}
