// Makes the environment of sops from the identity of a Release (docs/guides/identity.md, "Logins without stored passwords").
import type { Provider } from '../../api/identity.ts';
import { VAULT_NEEDS } from '../../engine/admission/identity.ts';
import { regionOfKey } from '../../engine/identity/hosts.ts';
import { AZURE_CLIENT, AZURE_TENANT } from '../../engine/identity/trust.ts';
import { type Recipient, SourceError } from '../../engine/source/fetched.ts';
import { type LoginAccount, TOKEN_LIFE_MS } from '../identity/account.ts';
import { type Issued, Login as Renewed } from '../identity/login.ts';
import type { VaultRole } from '../identity/vault.ts';
import {
  type Entries,
  isInVault,
  type Login,
  PLAIN_PATH,
  vaultAddresses,
  vaultNamespaceIn,
} from './credentials.ts';

/** A key service that a ServiceAccount logs in to. */
export interface KeyIdentity {
  /** Stands for the account in caches. */
  key: string;
  label: string;
  /** The name of its recipients in a file. */
  kind: string;
  admits: (recipient: Recipient) => boolean;
  loginFor: (recipient: Recipient) => Renewed<Login>;
}

const KINDS: Readonly<Record<Provider, [kind: string, entry: string]>> = {
  AWS: ['kms', 'sops.aws-kms'],
  Google: ['gcp_kms', 'sops.gcp-kms'],
  Azure: ['azure_kv', 'sops.azure-kv'],
  Kubernetes: ['hc_vault', 'sops.vault-token'],
};

/** @param from names the Secret with the entries @throws SourceError if they do not fit the identity */
export function keyIdentityOf(account: LoginAccount, entries: Entries, from: string): KeyIdentity {
  const { provider, key, label } = account;
  const [kind, stored] = KINDS[provider];
  if (entries[stored] !== undefined)
    throw new SourceError(
      `${from} has ${stored} beside spec.content.decryption.sops.identity, but sops takes only one login: remove one of them`,
    );
  const service = (
    admits: KeyIdentity['admits'],
    placeOf: (recipient: Recipient) => string,
    exchange: (place: string) => Promise<Issued<Login>>,
  ): KeyIdentity => ({
    key,
    label,
    kind,
    admits,
    loginFor: (one) => new Renewed(account, ['sops', placeOf(one)], () => exchange(placeOf(one))),
  });
  const regionOf = ({ arn }: Recipient): string => regionOfKey(String(arn)) ?? '';
  if (provider === 'AWS')
    return service(
      (one) => regionOf(one) !== '',
      regionOf,
      (region) => forAws(account, region),
    );
  if (provider === 'Google')
    return service(
      () => true,
      () => '',
      () => forGoogle(account),
    );
  if (provider === 'Azure')
    return service(
      ({ vault_url: url }) => KEY_VAULT.test(String(url)),
      () => '',
      () => forAzure(account),
    );
  const role = vaultRoleIn(entries, from);
  return service(
    (one) => isInVault([role.address], one),
    () => JSON.stringify(role),
    () => forVault(account, role),
  );
}

const KEY_VAULT = /^https:\/\/[\w-]+\.(?:vault|managedhsm)\.azure\.net\/?$/;

function vaultRoleIn(entries: Entries, from: string): VaultRole {
  const [address, other] = vaultAddresses(entries['sops.vault-address']);
  const [role = '', mount = 'kubernetes'] = ['sops.vault-role', 'sops.vault-mount'].map((name) =>
    entries[name]?.trim(),
  );
  if (address === undefined || other !== undefined || /[?#@]/.test(address) || !/^[\w.-]{1,256}$/.test(role))
    throw new SourceError(`${from} does not fit spec.content.decryption.sops.identity: ${VAULT_NEEDS}`);
  if (!PLAIN_PATH.test(mount))
    throw new SourceError(`sops.vault-mount in ${from} is not a path such as kubernetes: correct it`);
  return { address, role, mount, namespace: vaultNamespaceIn(entries, from), ca: entries['ca.crt'] };
}

async function forVault(account: LoginAccount, role: VaultRole): Promise<Issued<Login>> {
  const issued = await (await import('../identity/vault.ts')).vaultToken(account, role);
  return { ...issued, value: { env: { VAULT_TOKEN: issued.value } } };
}

async function forAws(account: LoginAccount, region: string): Promise<Issued<Login>> {
  const { value, lifeMs } = await (await import('../identity/aws.ts')).awsKeys(account, region);
  const env = {
    AWS_ACCESS_KEY_ID: value.accessKeyId,
    AWS_SECRET_ACCESS_KEY: value.secretAccessKey,
    AWS_SESSION_TOKEN: value.sessionToken,
  };
  return { value: { env }, lifeMs };
}

async function forGoogle(account: LoginAccount): Promise<Issued<Login>> {
  const { value, lifeMs } = await (await import('../identity/google.ts')).googleToken(account);
  return { value: { env: { GOOGLE_OAUTH_ACCESS_TOKEN: value, SOPS_GCP_KMS_CLIENT_TYPE: 'rest' } }, lifeMs };
}

/** sops takes no access token, and exchanges ours itself. It is tried here first, since sops would quote the whole refusal. */
async function forAzure(account: LoginAccount): Promise<Issued<Login>> {
  const { entraToken, ENTRA } = await import('../identity/azure.ts');
  const { assertion } = await entraToken(account, 'keys');
  const env = {
    AZURE_CLIENT_ID: account.annotations[AZURE_CLIENT] ?? '',
    AZURE_TENANT_ID: account.annotations[AZURE_TENANT] ?? '',
    AZURE_AUTHORITY_HOST: ENTRA,
    AZURE_FEDERATED_TOKEN_FILE: 'azure.token',
    AZURE_TOKEN_CREDENTIALS: 'WorkloadIdentityCredential',
  };
  return { value: { env, files: { 'azure.token': Buffer.from(assertion.token) } }, lifeMs: TOKEN_LIFE_MS };
}
