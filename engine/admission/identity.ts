import type { Cluster } from '../../api/cluster.ts';
import type { KubeObject } from '../../api/object.ts';
import type { ReleaseSpec } from '../../api/release.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { problemOfRegistry, problemOfServer } from '../identity/hosts.ts';
import { type Review, reviewSchema } from './review.ts';

export function identityProblems({ source, content = {} }: ReleaseSpec): string[] {
  const { valuesSource: values } = content.helm ?? {};
  const addresses = [
    ['source.oci', source.oci],
    ['source.chart', source.chart],
    ['content.helm.valuesSource.oci', values?.oci],
    ['content.helm.valuesSource.chart', values?.chart],
    ...(content.remotes ?? []).map((entry, at) => [`content.remotes[${at}]`, entry] as const),
  ] as const;
  const problems = addresses.flatMap(([field, one]) => {
    const problem = one?.identity && problemOfRegistry(one.identity.provider, one);
    return problem === undefined ? [] : `spec.${field}.identity: ${problem}`;
  });
  const { identity, secretRef } = content.decryption?.sops ?? {};
  return identity?.provider === 'Kubernetes' && secretRef === undefined
    ? [...problems, `spec.content.decryption.sops: ${VAULT_NEEDS}`]
    : problems;
}

/** Addresses with expressions are checked when the set is expanded. */
export function imageIdentityProblems({ generators }: ReleaseSet['spec']): string[] {
  return generators.flatMap(({ image }, at) => {
    if (image?.identity === undefined || image.repository.includes('<<')) return [];
    const problem = problemOfRegistry(image.identity.provider, {
      ...image,
      url: `oci://${image.repository}`,
    });
    return problem === undefined ? [] : `spec.generators[${at}].image.identity: ${problem}`;
  });
}

export const VAULT_NEEDS =
  'the provider Kubernetes needs a secretRef whose Secret has sops.vault-role, and one address in sops.vault-address';

/** Everything else about a Cluster depends on its Secret or ServiceAccount, and is reported in its status. */
export async function reviewCluster(object: KubeObject): Promise<Review> {
  const review = await reviewSchema(object);
  const problem =
    review.problems.length > 0 ? undefined : problemOfServer((object as Cluster).spec?.kubeconfig ?? {});
  return problem === undefined ? review : { ...review, problems: [`spec.kubeconfig.${problem}`] };
}
