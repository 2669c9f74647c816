// The real sops opens keys at imitations of AWS and Vault that fail in part (docs/guides/identity.md, "Logins without stored passwords").
import { delimiter, dirname } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { Provider } from '../../../api/identity.ts';
import { AllowedNetworks } from '../../../runtime/web/allowedNetworks.ts';
import { type AccountOptions, LoginAccount } from '../../../source/identity/account.ts';
import { keyIdentityOf } from '../../../source/sops/identity.ts';
import { unwrapWithSecret } from '../../../source/sops/unwrap.ts';
import { judgingProgram } from '../../controlplane/conda.ts';
import { type Call, Internet } from '../../identity/internet.ts';

vi.stubEnv('PATH', `${dirname(await judgingProgram('sops'))}${delimiter}${process.env['PATH'] ?? ''}`);
const KEY = Buffer.alloc(32, 7).toString('base64');
const created_at = '2026-01-01T00:00:00Z';
const networks = new AllowedNetworks({ local: true });
const internet = new Internet();
let failure = { status: 503, code: '' };

const refuse = ({ response }: Call) =>
  void response.writeHead(failure.status).end(`<Code>${failure.code}</Code>`);
beforeAll(async () => {
  const keys =
    '<AccessKeyId>a</AccessKeyId><SecretAccessKey>secret</SecretAccessKey><SessionToken>session</SessionToken>';
  await internet.start({
    'sts.us-east-1.amazonaws.com': refuse,
    'kms.us-east-1.amazonaws.com': refuse,
    'sts.eu-west-1.amazonaws.com': ({ response }) =>
      void response.end(`${keys}<Expiration>2999-01-01T00:00:00Z</Expiration>`),
    'kms.eu-west-1.amazonaws.com': () => ({ Plaintext: KEY }),
    'vault.example': ({ url, response }) => {
      if (url.pathname === '/v1/admin/auth/kubernetes/login')
        return { auth: { client_token: 'hvs.example' } };
      if (url.pathname === '/v1/admin/transit/decrypt/shop') return { data: { plaintext: KEY } };
      response.statusCode = 403;
      return { errors: ['permission denied'] };
    },
  });
  for (const [name, value] of Object.entries(internet.env)) vi.stubEnv(name, value);
});
afterAll(() => internet.stop());

function open(provider: Provider, group: Record<string, Record<string, string>[]>, entries = {}) {
  const annotations = { 'eks.amazonaws.com/role-arn': 'arn:aws:iam::123456789012:role/shop' };
  const metadata = { name: 'deployer', namespace: 'shop', uid: crypto.randomUUID(), annotations };
  const client = { create: () => Promise.resolve({ status: { token: 'a.e30.c' } }) };
  const options = { provider, live: { metadata }, acting: { name: 'deployer', client }, networks };
  const identity = keyIdentityOf(
    new LoginAccount(options as unknown as AccountOptions),
    entries,
    'Secret keys',
  );
  return unwrapWithSecret(
    { groups: [group], threshold: 1 },
    { entries, identities: [], from: 'Secret keys', networks, identity },
  );
}

const kmsKey = (region: string) => ({
  arn: `arn:aws:kms:${region}:123456789012:key/1`,
  created_at,
  enc: KEY,
});

test.each([
  [503, 'ServiceUnavailable', 'retries automatically'],
  [400, 'RequestLimitExceeded', 'retries automatically'],
  [403, 'RegionDisabledException', 'activate STS'],
  [400, 'InvalidIdentityToken', 'OIDC provider'],
])('After %i %s in the first region, the key of the second opens the file', async (status, code, remedy) => {
  failure = { status, code };
  await expect(open('AWS', { kms: [kmsKey('us-east-1')] })).rejects.toThrow(remedy);
  expect(await open('AWS', { kms: [kmsKey('us-east-1'), kmsKey('eu-west-1')] })).toEqual({ key: KEY });
});

test.each(['transit', 'admin/transit'])('A Vault with a namespace opens a key at %s', async (engine_path) => {
  const file = {
    hc_vault: [
      {
        vault_address: 'https://vault.example',
        engine_path,
        key_name: 'shop',
        created_at,
        enc: 'vault:v1:a',
      },
    ],
  };
  const entries = { 'sops.vault-address': 'https://vault.example', 'sops.vault-role': 'shop' };
  await expect(open('Kubernetes', file, entries)).rejects.toThrow('sops.vault-namespace');
  expect(await open('Kubernetes', file, { ...entries, 'sops.vault-namespace': 'admin' })).toEqual({
    key: KEY,
  });
});
