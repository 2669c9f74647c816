import type { Release } from '../../api/release.ts';
import type { Keys } from '../../engine/source/fetched.ts';
import type { KubeClient } from '../../kube/client.ts';
import { secretData } from '../read/secretOf.ts';
import { hash } from 'node:crypto';
import type { AllowedNetworks } from '../../runtime/web/allowedNetworks.ts';

/** The keys in the output of `age-keygen`. */
export function identitiesIn(text: string): string[] {
  return text.replaceAll(/#.*/g, '').match(/AGE-SECRET-KEY-[A-Z\d-]+/g) ?? [];
}

/**
 * The keys in the Secret that `content.decryption` names; undefined if it names none. A Secret without keys is no error until a file
 * needs one.
 * @throws SourceError
 */
export async function fetchKeys(
  client: KubeClient,
  { metadata, spec }: Pick<Release, 'metadata' | 'spec'>,
  networks: AllowedNetworks,
): Promise<Keys | undefined> {
  const { name } = spec.content?.decryption?.sops.secretRef ?? {};
  if (name === undefined) return undefined;
  const { namespace = '' } = metadata;
  const from = `Secret ${name} in ${namespace}`;
  const secret = await secretData({ client, namespace }, name, `${from} (from spec.content.decryption)`);
  const entries = Object.fromEntries(
    (secret ?? []).map(([key, value]) => [key, Buffer.from(value, 'base64').toString()]),
  );
  const identities = Object.entries(entries)
    .filter(([key]) => key.endsWith('.agekey'))
    .flatMap(([, value]) => identitiesIn(value));
  const lack = secret === undefined ? 'does not exist' : 'has no age key under a name that ends in .agekey';
  const whyNone = `${from} (from spec.content.decryption) ${lack}: kubectl -n ${namespace} create secret generic ${name} --from-file=identity.agekey=KEY_FILE`;
  const unwrap: Keys['unwrap'] = async (envelope) =>
    await (await import('./unwrap.ts')).unwrapWithSecret(envelope, { entries, identities, from, networks });
  const hasOthers = Object.keys(entries).some((key) => key.startsWith('sops.') || key.endsWith('.asc'));
  return keysFor(spec.content, {
    identities,
    from,
    whyNone,
    unwrap,
    ...(hasOthers && { credentials: hash('sha256', JSON.stringify(entries)) }),
  });
}

/** Adds the settings of a Release to keys. */
export function keysFor(content: Release['spec']['content'], keys: Keys): Keys {
  return content?.decryption?.sops.ignoreMAC === true ? { ...keys, ignoresMac: true } : keys;
}
