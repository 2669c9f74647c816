// Flux's `provider` and `serviceAccountName` as an `identity`.
import type { Identity } from '../../api/identity.ts';
import type { Source } from '../../api/release.ts';
import { problemOfRegistry } from '../identity/hosts.ts';
import { ANNOTATIONS } from '../identity/trust.ts';
import type { Fields } from './fields.ts';
import type { Foreign, Surroundings } from './imported.ts';

const CLOUDS = new Map<string, Exclude<Identity['provider'], 'Kubernetes'>>([
  ['aws', 'AWS'],
  ['gcp', 'Google'],
  ['azure', 'Azure'],
]);

const GUIDE = 'docs/reference/identity.md';

/** Reads the two fields of a source of Flux. @param namespaces of that source, and of the Release */
export function withIdentity(
  source: Source | undefined,
  spec: Fields,
  { there, here }: Record<'there' | 'here', string>,
): Source | undefined {
  const provider = CLOUDS.get(spec.text('provider') ?? '');
  const address = source?.oci ?? source?.chart;
  if (provider === undefined || address === undefined || problemOfRegistry(provider, address) !== undefined) {
    const why =
      'an identity is only for the registry of its cloud: if the source is private, name a Secret in secretRef';
    spec.note(provider === undefined ? 'same' : 'differs', 'provider', why);
    spec.note('differs', 'serviceAccountName', why);
    return source;
  }
  const serviceAccountName = spec.text('serviceAccountName');
  if (serviceAccountName === undefined)
    spec.report(
      'edit',
      'provider',
      `Flux logs in as its controller: let ${provider} trust a ServiceAccount of ${here}, and name it in identity (${GUIDE})`,
    );
  else if (there !== here)
    spec.report(
      'edit',
      'serviceAccountName',
      `it is in ${there}: create it in ${here}, and let ${provider} trust that one too (${GUIDE})`,
    );
  if (address.secretRef !== undefined)
    spec.report(
      'edit',
      'provider',
      `beside an identity, the Secret ${address.secretRef.name} may only have certificates: remove the login from it, or the identity`,
    );
  const identity = { provider, ...(serviceAccountName !== undefined && { serviceAccountName }) };
  return source?.oci === undefined
    ? source?.chart && { chart: { ...source.chart, identity } }
    : { oci: { ...source.oci, identity } };
}

/** Flux tries each cloud, so only the annotations of the ServiceAccount say which one it is. */
export function keyIdentityIn(
  decryption: Fields,
  { object }: Foreign,
  { all }: Surroundings,
): Identity | undefined {
  const serviceAccountName = decryption.text('serviceAccountName');
  if (serviceAccountName === undefined) return undefined;
  const { annotations = {} } =
    all.find(
      ({ object: { kind, metadata } }) =>
        kind === 'ServiceAccount' &&
        metadata.name === serviceAccountName &&
        metadata.namespace === object.metadata.namespace,
    )?.object.metadata ?? {};
  const [provider, other] = [...CLOUDS.values()].filter((one) =>
    ANNOTATIONS[one].some(({ name }) => name in annotations),
  );
  if (provider === undefined || other !== undefined)
    decryption.report(
      'edit',
      'serviceAccountName',
      `the input does not say which cloud it is for: set identity.provider to AWS, Google or Azure (${GUIDE})`,
    );
  // Only Google needs no annotation.
  return { provider: provider ?? 'Google', serviceAccountName };
}
