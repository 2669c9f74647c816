import type { Command } from '../cli/command.ts';
import { whileConnected } from '../cli/connected.ts';
import { usageProblem } from '../../client/base/problem.ts';
import { install } from '../install/install.ts';
import { applyObjects } from '../install/objects.ts';

/** `install`, and `install --local`, with which an administrator prepares a cluster for users who run the controller themselves. */
export const installOrPrepare: Command = async (call) => {
  const { flags, io } = call;
  if (!flags.local) return await install(call);
  if (flags.dryRun || flags.fromGit !== undefined)
    throw usageProblem(
      `--local and ${flags.dryRun ? '--dry-run' : '--from-git'} cannot be used together`,
      'remove one of them',
    );
  const { installApi, rolesForUsers } = await import('./api.ts');
  return await whileConnected(call, async ({ client }, signal) => {
    const done = await installApi(client, signal);
    await applyObjects(client, rolesForUsers(), { force: flags.force, signal });
    io.stdout.write(`${done ?? 'The CRDs in the cluster are of a later version, and stay.'}
To let a user run commands with --local in a namespace:
  kubectl -n NAMESPACE create rolebinding convoy-local --clusterrole=convoy-local --user=USER
`);
    return 0;
  });
};
