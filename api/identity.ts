import type { Static } from 'typebox';
import { object, objectName, oneOf, optional, string } from './schema.ts';

const CLOUDS = ['AWS', 'Google', 'Azure'] as const;
const PROVIDERS = [...CLOUDS, 'Kubernetes'] as const;

const serviceAccountName = () =>
  optional(
    objectName(
      'The ServiceAccount that logs in, in the same namespace. Default: the one that the Release or set acts as.',
    ),
  );

export const registryIdentity = () =>
  object(
    'For an oci:// address: logs in to the registry of a cloud as a ServiceAccount, without a stored password.',
    {
      provider: oneOf('The cloud of the registry.', CLOUDS),
      serviceAccountName: serviceAccountName(),
    },
  );

export const sopsIdentity = object(
  'Logs in to a key service as a ServiceAccount, without stored credentials.',
  {
    provider: oneOf('The cloud of the KMS, or Kubernetes for Vault.', PROVIDERS),
    serviceAccountName: serviceAccountName(),
  },
);

export const clusterIdentity = object('Logs in to `server` as a ServiceAccount, without a stored token.', {
  provider: oneOf('Kubernetes for its own JWT authentication, or the cloud of the cluster.', PROVIDERS),
  serviceAccountName: objectName(
    'The ServiceAccount that logs in, in the namespace of the Cluster. It must be allowed to create its own tokens.',
  ),
  cluster: optional(string('For AWS: the ARN of the cluster.', 256, { minLength: 1 })),
});

export type Identity = Static<typeof sopsIdentity>;
export type Provider = Identity['provider'];
