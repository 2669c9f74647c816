// Flux's `provider` and `serviceAccountName` as an `identity`.
import type { Identity } from '../../api/identity.ts';
import type { Source } from '../../api/release.ts';
import { problemOfRegistry } from '../identity/hosts.ts';
import { ANNOTATIONS } from '../identity/trust.ts';
import type { Fields } from './fields.ts';
import type { Foreign, ImportContext } from './imported.ts';

const CLOUDS = new Map<string, Exclude<Identity['provider'], 'Kubernetes'>>([
  ['aws', 'AWS'],
  ['gcp', 'Google'],
  ['azure', 'Azure'],
]);

const GUIDE = 'docs/guides/identity.md';

/** Reads the two fields of a source of Flux. `there` is the namespace of that source, and `here` that of the Release. */
export function withIdentity(
  source: Source | undefined,
  spec: Fields,
  { there, here, around }: Record<'there' | 'here', string> & { around: ImportContext },
): Source | undefined {
  const named = spec.text('provider') ?? 'generic';
  const provider = CLOUDS.get(named);
  const address = source?.oci ?? source?.chart;
  if (provider === undefined || address === undefined || problemOfRegistry(provider, address) !== undefined) {
    const why = `Convoy cannot log in to this host in the same way: put a login into a Secret, and name it in secretRef (${GUIDE})`;
    const isKept =
      named === 'generic' ||
      (named === 'github' && source?.git?.secretRef !== undefined) ||
      // Flux ignores the provider of a Helm repository that is no registry.
      source?.chart?.url.startsWith('http') === true;
    spec.note(isKept ? 'same' : 'edit', 'provider', why);
    spec.note('edit', 'serviceAccountName', why);
    return source;
  }
  const serviceAccountName = spec.text('serviceAccountName');
  reportAnnotations(spec, provider, annotationsOf(serviceAccountName, there, around));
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

/** @returns undefined if the ServiceAccount is not in the input */
function annotationsOf(
  name: string | undefined,
  namespace: string | undefined,
  { all }: ImportContext,
): object | undefined {
  const account = all.find(
    ({ object: { kind, metadata } }) =>
      kind === 'ServiceAccount' && metadata.name === name && metadata.namespace === namespace,
  );
  return account && (account.object.metadata.annotations ?? {});
}

function reportAnnotations(
  holder: Fields,
  provider: Identity['provider'],
  annotations: object | undefined,
): void {
  if (annotations === undefined) return;
  const report = (why: string): void =>
    holder.report('edit', 'serviceAccountName', `${why}, or use secretRef (${GUIDE})`);
  for (const name of Object.keys(annotations).filter((one) => one.includes('auth.fluxcd.io/')))
    report(`Convoy ignores its annotation ${name}: let ${provider} trust the ServiceAccount without that`);
  for (const { name, isOptional } of ANNOTATIONS[provider])
    if (isOptional !== true && !(name in annotations)) report(`it lacks the annotation ${name}: add that`);
}

/** Flux tries each cloud, so only the annotations of the ServiceAccount say which one it is. */
export function keyIdentityIn(
  decryption: Fields,
  { object }: Foreign,
  around: ImportContext,
): Identity | undefined {
  const serviceAccountName = decryption.text('serviceAccountName');
  if (serviceAccountName === undefined) return undefined;
  const annotations = annotationsOf(serviceAccountName, object.metadata.namespace, around) ?? {};
  const [provider, other] = [...CLOUDS.values()].filter((one) =>
    ANNOTATIONS[one].some(({ name }) => name in annotations),
  );
  if (provider === undefined || other !== undefined)
    decryption.report(
      'edit',
      'serviceAccountName',
      `the input does not say which cloud it is for: set identity.provider to AWS, Google or Azure (${GUIDE})`,
    );
  else reportAnnotations(decryption, provider, annotations);
  // Only Google needs no annotation.
  return { provider: provider ?? 'Google', serviceAccountName };
}
