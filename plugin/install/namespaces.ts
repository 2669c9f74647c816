import type { KubeObject } from '../../api/object.ts';
import { CliProblem } from '../../client/base/problem.ts';
import type { KubeClient } from '../../kube/client.ts';
import { findLive } from '../../kube/find.ts';
import { NAMESPACES } from '../../kube/resource.ts';
import { isForbidden } from '../../kube/transport/errors.ts';

/** @param own is created by the installation. @throws CliProblem if the namespace of one of the objects does not exist */
export async function requireNamespaces(
  client: KubeClient,
  objects: readonly KubeObject[],
  own: string,
): Promise<void> {
  for (const name of new Set(objects.map(({ metadata }) => metadata.namespace ?? own))) {
    if (name === own) continue;
    const found = await findLive(client, NAMESPACES, { name }).catch((error: unknown) => {
      if (isForbidden(error)) return 'unknown';
      throw error;
    });
    if (found === undefined)
      throw new CliProblem(`namespace ${name} does not exist`, {
        why: ['its Releases cannot get rights, so the cluster was not changed'],
        hints: [`correct --team, or create it: kubectl create namespace ${name}`],
      });
  }
}
