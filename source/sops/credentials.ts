// Makes the environment of sops from the Secret of a Release (docs/reference/sops.md, "OpenPGP, Vault and KMS").
// sops gets only the recipients that these credentials are for. For any other, it would try the identity of the node.
import { jsonObjectIn } from '../../api/json.ts';
import { RenderError } from '../../engine/objects/errors.ts';
import { isMap } from '../../engine/objects/value.ts';
import { keyBlocksIn } from '../../engine/source/armor.ts';
import { type Recipient, SourceError } from '../../engine/source/fetched.ts';
import { parseYaml } from '../../engine/yaml/yaml.ts';

export type Entries = Readonly<Record<string, string>>;

export interface Login {
  env: Record<string, string>;
  /** Written to the folder in which sops runs. */
  files?: Record<string, Buffer>;
  /** The file names the server. This decides whether that server may get the credentials. */
  admits?: (recipient: Recipient) => boolean;
}

interface Service {
  name: string;
  /** What the Secret must have. */
  needs: string;
  /** Undefined if the Secret lacks it. */
  login: (entries: Entries) => Login | undefined;
}

const AZURE_VAULT =
  /^https:\/\/[\w-]+\.(?:vault|managedhsm)\.(?:azure\.net|azure\.cn|usgovcloudapi\.net)\/?$/;
const AZURE_LOGIN = /^https:\/\/login\.(?:microsoftonline\.(?:com|us)|chinacloudapi\.cn)\/?$/;
export const PLAIN_PATH = /^(?:\/*\w[\w.-]*)(?:\/+\w[\w.-]*)*$/;

/** By their names in the `sops` section of a file. */
export const SERVICES: Readonly<Record<string, Service>> = {
  pgp: { name: 'OpenPGP', needs: 'a private key without a passphrase, named *.asc', login: pgpLogin },
  hc_vault: {
    name: 'Vault',
    needs: 'sops.vault-token, and sops.vault-address with the address in the file',
    login: vaultLogin,
  },
  kms: {
    name: 'AWS KMS',
    needs: 'sops.aws-kms with aws_access_key_id and aws_secret_access_key',
    login: awsLogin,
  },
  gcp_kms: {
    name: 'Google Cloud KMS',
    needs: 'sops.gcp-kms with the key of a service account',
    login: googleLogin,
  },
  azure_kv: {
    name: 'Azure Key Vault',
    needs: 'sops.azure-kv with tenantId, clientId, and clientSecret or clientCertificate',
    login: azureLogin,
  },
};

export function vaultAddresses(list = ''): string[] {
  return list
    .split(/[\s,]+/)
    .flatMap((one) => (/^https?:\/\/./.test(one) && URL.canParse(one) ? one.replace(/\/$/, '') : []));
}

/** @throws SourceError */
export function vaultNamespaceIn(entries: Entries, from: string): string | undefined {
  const namespace = entries['sops.vault-namespace']?.trim().replace(/^\/|\/$/g, '') ?? '';
  if (namespace === '' || PLAIN_PATH.test(namespace)) return namespace || undefined;
  throw new SourceError(`sops.vault-namespace in ${from} is not a path such as admin: correct it`);
}

/** A path with `..` or `?` would send the token to another function of Vault. */
export function isInVault(addresses: readonly string[], recipient: Recipient): boolean {
  const { vault_address: address, engine_path: engine, key_name: key } = recipient;
  return (
    addresses.includes(String(address).replace(/\/$/, '')) &&
    PLAIN_PATH.test(`${String(engine)}/${String(key)}`)
  );
}

function pgpLogin(entries: Entries): Login | undefined {
  const keys = Object.entries(entries).flatMap(([name, text]) =>
    name.endsWith('.asc') ? keyBlocksIn(text, 'PRIVATE') : [],
  );
  // sops reads a keyring of this name itself, without the program gpg.
  return keys.length === 0
    ? undefined
    : { env: { GNUPGHOME: '.' }, files: { 'secring.gpg': Buffer.concat(keys) } };
}

function vaultLogin(entries: Entries): Login | undefined {
  const token = entries['sops.vault-token']?.trim();
  const addresses = vaultAddresses(entries['sops.vault-address']);
  if (!token || addresses.length === 0) return undefined;
  return { env: { VAULT_TOKEN: token }, admits: (recipient) => isInVault(addresses, recipient) };
}

function awsLogin(entries: Entries): Login | undefined {
  const {
    aws_access_key_id: id,
    aws_secret_access_key: key,
    aws_session_token: token = '',
  } = textsIn(entries['sops.aws-kms']);
  if (!id || !key) return undefined;
  return {
    env: { AWS_ACCESS_KEY_ID: id, AWS_SECRET_ACCESS_KEY: key, AWS_SESSION_TOKEN: token },
    admits: ({ arn }) => /^arn:aws[\w-]*:kms:[a-z\d-]+:\d+:(?:key|alias)\/[\w/-]+$/.test(String(arn)),
  };
}

/** Other types of credentials, and other fields, can name files and servers to take a token from. */
function googleLogin(entries: Entries): Login | undefined {
  const given = jsonObjectIn(entries['sops.gcp-kms'] ?? '');
  if (given?.['type'] !== 'service_account') return undefined;
  return {
    env: {
      GOOGLE_CREDENTIALS: JSON.stringify(given, [
        'type',
        'project_id',
        'private_key_id',
        'private_key',
        'client_email',
      ]),
    },
  };
}

/** Also takes the names that `az ad sp create-for-rbac` prints. */
function azureLogin(entries: Entries): Login | undefined {
  const { tenant, appId, password, ...given } = textsIn(entries['sops.azure-kv']);
  const {
    tenantId = tenant,
    clientId = appId,
    clientSecret = password ?? '',
    clientCertificate = '',
  } = given;
  const { authorityHost = 'https://login.microsoftonline.com', clientCertificatePassword = '' } = given;
  if (!tenantId || !clientId || clientSecret + clientCertificate === '' || !AZURE_LOGIN.test(authorityHost))
    return undefined;
  return {
    env: {
      AZURE_TENANT_ID: tenantId,
      AZURE_CLIENT_ID: clientId,
      AZURE_CLIENT_SECRET: clientSecret,
      AZURE_CLIENT_CERTIFICATE_PATH: 'azure.pem',
      AZURE_CLIENT_CERTIFICATE_PASSWORD: clientCertificatePassword,
      AZURE_AUTHORITY_HOST: authorityHost,
    },
    files: { 'azure.pem': Buffer.from(clientCertificate) },
    admits: ({ vault_url: url }) => AZURE_VAULT.test(String(url)),
  };
}

/** Real credentials have a few thousand characters. */
const MAX_CREDENTIALS = 32 * 1024;

/** An invalid entry counts as absent, and the caller says what it must contain. The error of the parser would quote it. */
function textsIn(yaml = ''): Partial<Record<string, string>> {
  try {
    const value = yaml.length > MAX_CREDENTIALS ? undefined : parseYaml(yaml, '')[0]?.value;
    const entries = Object.entries(isMap(value) ? value : {});
    return Object.fromEntries(
      entries.filter((entry): entry is [string, string] => typeof entry[1] === 'string'),
    );
  } catch (error) {
    if (error instanceof RenderError) return {};
    throw error;
  }
}
