import type { KubeClient } from '../../kube/client.ts';
import { builtIn } from '../../kube/resource.ts';
import { isForbidden, unless } from '../../kube/transport/errors.ts';
import { CliProblem } from '../../client/base/problem.ts';

const NODES = builtIn('', 'Node', 'nodes', false);

const ARCH = 'kubernetes.io/arch';

/** A cluster without nodes may start them when pods need them. @throws CliProblem if it has only nodes that cannot run the image */
export async function requireNodes(client: KubeClient, architectures: readonly string[]): Promise<void> {
  const first = async (operator: string): Promise<string | undefined> => {
    const labelSelector = `${ARCH},${ARCH} ${operator} (${architectures.join(',')})`;
    return (await client.list(NODES, { labelSelector, limit: 1 })).items[0]?.metadata.labels?.[ARCH];
  };
  // An installation for one namespace needs no rights on nodes.
  const other = await first('in')
    .then(async (fitting) => (fitting === undefined ? await first('notin') : undefined))
    .catch(unless(isForbidden));
  if (other !== undefined)
    throw new CliProblem(`no node can run the image, which is for ${architectures.join(' and ')}`, {
      why: [`the nodes are ${other}`],
      hints: [`build it for them: make image ARCH=${other}`, `if the image is for them: add --arch ${other}`],
    });
}
