import type { Release } from '../../api/release.ts';
import type { Keys } from '../../engine/source/fetched.ts';
import type { KubeClient } from '../../kube/client.ts';
import { OWN_MACHINE } from '../../runtime/program/ownMachine.ts';
import { type Logins, secretData } from '../read/secretOf.ts';
import { hash } from 'node:crypto';
import type { AllowedNetworks } from '../../runtime/web/allowedNetworks.ts';
import { shellWord } from '../../api/text.ts';

/** The keys in the output of `age-keygen`. */
export function identitiesIn(text: string): string[] {
  return text.replaceAll(/#.*/g, '').match(/AGE-SECRET-KEY-[A-Z\d-]+/g) ?? [];
}

/**
 * The keys in the Secret that `content.decryption` names; undefined if it names none. A Secret without keys is no error until a file
 * needs one.
 * @param accountOf absent in a command, which has the logins of its user in place of an identity
 * @throws SourceError
 */
export async function fetchKeys(
  client: KubeClient,
  { metadata, spec }: Pick<Release, 'metadata' | 'spec'>,
  networks: AllowedNetworks,
  accountOf?: Logins['accountOf'],
): Promise<Keys | undefined> {
  const { secretRef, identity: wanted } = spec.content?.decryption?.sops ?? {};
  if ((secretRef ?? wanted) === undefined) return undefined;
  const { namespace = '' } = metadata;
  const { name = 'NAME' } = secretRef ?? {};
  const from = secretRef === undefined ? 'spec.content.decryption' : `Secret ${name} in ${namespace}`;
  const secret =
    secretRef && (await secretData({ client, namespace }, name, `${from} (from spec.content.decryption)`));
  const entries = Object.fromEntries(
    (secret ?? []).map(([key, value]) => [key, Buffer.from(value, 'base64').toString()]),
  );
  const identities = Object.entries(entries)
    .filter(([key]) => key.endsWith('.agekey'))
    .flatMap(([, value]) => identitiesIn(value));
  const lack = secret === undefined ? 'does not exist' : 'has no age key under a name that ends in .agekey';
  const create = `kubectl -n ${namespace} create secret generic ${shellWord(name)} --from-file=identity.agekey=KEY_FILE`;
  const whyNone =
    secretRef === undefined
      ? `an identity opens no file for age: name a Secret in spec.content.decryption.sops.secretRef, and create it: ${create}`
      : `${from} (from spec.content.decryption) ${lack}: ${create}`;
  const account = wanted && (await accountOf?.(wanted));
  const identity = account && (await import('./identity.ts')).keyIdentityOf(account, entries, from);
  const unwrap: Keys['unwrap'] = async (envelope) => {
    const { unwrapAsUser, unwrapWithSecret } = await import('./unwrap.ts');
    const opened = await unwrapWithSecret(envelope, { entries, identities, from, networks, identity });
    const env = wanted !== undefined && account === undefined ? OWN_MACHINE.shell?.env : undefined;
    return 'key' in opened || env === undefined ? opened : await unwrapAsUser(envelope, env);
  };
  const hasOthers = Object.keys(entries).some((key) => key.startsWith('sops.') || key.endsWith('.asc'));
  const others = identity === undefined ? hasOthers && entries : [entries, identity.key];
  return keysFor(spec.content, {
    identities,
    from,
    whyNone,
    unwrap,
    ...(others !== false && { credentials: hash('sha256', JSON.stringify(others)) }),
  });
}

/** Adds the settings of a Release to keys. */
export function keysFor(content: Release['spec']['content'], keys: Keys): Keys {
  return content?.decryption?.sops.ignoreMAC === true ? { ...keys, ignoresMac: true } : keys;
}
