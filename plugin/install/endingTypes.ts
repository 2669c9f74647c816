import pMap from 'p-map';
import type { KubeObject } from '../../api/object.ts';
import { CliProblem } from '../../client/base/problem.ts';
import type { KubeClient } from '../../kube/client.ts';
import { CUSTOM_RESOURCE_DEFINITIONS } from '../../kube/resource.ts';
import { isForbidden, unless } from '../../kube/transport/errors.ts';

/** What to say about those of Convoy's CRDs that are being deleted; undefined if none is. */
export function endingTypes(
  crds: readonly KubeObject[],
): { what: string; why: string; hints: string[] } | undefined {
  const names = crds.flatMap(({ metadata }) =>
    metadata.deletionTimestamp === undefined ? [] : metadata.name,
  );
  if (names.length === 0) return undefined;
  const all = `kubectl get ${names.join()} -A -o yaml`;
  return {
    what: `the CustomResourceDefinition ${names.join(', ')} is being deleted`,
    why: 'its objects go with it, and wait for their finalizers; what they have applied keeps running',
    hints: [
      `save them: ${all} > saved.yaml`,
      `let them go: kubectl patch -f saved.yaml --type merge -p '{"metadata":{"finalizers":null}}'`,
      'install again: kubectl convoy install',
      'then apply your Releases again: they adopt what is running',
    ],
  };
}

/** @throws CliProblem if one of these CRDs is being deleted: the installation would lose it */
export async function refuseEndingTypes(client: KubeClient, wanted: readonly KubeObject[]): Promise<void> {
  const read = async ({ metadata: { name } }: KubeObject): Promise<KubeObject[]> => {
    const options = { fieldSelector: `metadata.name=${name}`, metadataOnly: true };
    return (await client.list(CUSTOM_RESOURCE_DEFINITIONS, options).catch(unless(isForbidden)))?.items ?? [];
  };
  const ending = endingTypes((await pMap(wanted, read)).flat());
  if (ending !== undefined) throw new CliProblem(ending.what, { why: [ending.why], hints: ending.hints });
}
