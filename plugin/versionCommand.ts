import { serverVersion } from '../kube/serverVersion.ts';
import { isForbidden, unless } from '../kube/transport/errors.ts';
import type { Command } from './cli/command.ts';
import { explain } from '../client/base/explain.ts';
import type { CliProblem } from '../client/base/problem.ts';
import { CLIENT_VERSION } from '../client/base/version.ts';
import type { Session } from '../client/session/session.ts';
import { printable } from '../client/text/text.ts';
import { printResult } from './page/print.ts';

/**
 * The `version` command. If the server cannot be reached, it still prints the version of the plugin, and the exit code is 1.
 */
export const version: Command = async (call) => {
  const { flags, io } = call;
  const versions: Versions = { client: CLIENT_VERSION };
  let problem: CliProblem | undefined;
  if (!flags.client) {
    try {
      // Loaded only here, because `version --client` needs no connection and the code for it is slow to load.
      const { withSession } = await import('../client/session/session.ts');
      await withSession(flags, io.env, async (session) => {
        versions.server = (await serverVersion(session.transport)) ?? 'unknown';
        versions.controllers = await controllerVersions(session);
      });
    } catch (error) {
      problem = explain(error);
    }
  }
  await printResult(call, versions, () => versionLines(versions));
  if (problem !== undefined) throw problem;
  return 0;
};

const VERSION_LABEL = 'app.kubernetes.io/version';

/** @returns the controllers in the cluster; undefined if the user may not list Deployments */
async function controllerVersions(session: Session): Promise<Versions['controllers']> {
  const { findControllers } = await import('../client/session/inventory.ts');
  const found = await findControllers(session).catch(unless(isForbidden));
  return found?.map(({ metadata }) => ({
    namespace: metadata.namespace ?? '',
    name: metadata.name,
    version: metadata.labels?.[VERSION_LABEL] ?? 'unknown',
  }));
}

export interface Versions {
  client: string;
  /** Undefined with `--client`, or if the server cannot be reached. */
  server?: string;
  /** Undefined if the user may not list Deployments. */
  controllers?: { namespace: string; name: string; version: string }[] | undefined;
}

/** One line for each version, in the format of `kubectl version`. */
function versionLines(versions: Versions): string[] {
  const { client, server, controllers } = versions;
  const lines = [`Client Version: v${client}`];
  if (server !== undefined)
    lines.push(`Server Version: ${printable(server)}`, ...controllerLines(controllers));
  return lines;
}

function controllerLines(controllers: Versions['controllers']): string[] {
  if (controllers === undefined) return ['Controller Version: unknown (you may not list Deployments)'];
  if (controllers.length === 0)
    return ['Controller Version: unknown (no controller found in this cluster; it may run outside)'];
  return controllers.map(
    ({ namespace, name, version }) => `Controller Version: ${printable(`${version} (${namespace}/${name})`)}`,
  );
}
