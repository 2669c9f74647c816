// A script stands in for sops, and records what it is given.
import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { AllowedNetworks } from '../../../../runtime/web/allowedNetworks.ts';
import { readEnvelope } from '../../../../source/sops/envelope.ts';
import { unwrapAsUser, unwrapWithSecret } from '../../../../source/sops/unwrap.ts';
import { testFolder } from '../../../sources/standIn.ts';
import { CANARY } from '../../../support/canary.ts';

const vault = { vault_address: 'https://vault.example', engine_path: 'transit', key_name: 'shop', enc: 'a' };
const ALL = {
  hc_vault: [vault],
  kms: [{ arn: 'arn:aws:kms:eu-west-1:1:key/a', aws_profile: 'node', enc: 'a' }],
  gcp_kms: [{ resource_id: 'projects/a', enc: 'a' }],
  azure_kv: [{ vault_url: 'https://shop.vault.azure.net', enc: 'a' }],
  pgp: [{ fp: 'A', enc: 'a' }],
};
const VAULT = { 'sops.vault-token': CANARY, 'sops.vault-address': 'https://vault.example/' };
const AZURE = { 'sops.azure-kv': `{tenantId: tenant, clientId: client, clientSecret: ${CANARY}}` };

async function unwrap(section: Record<string, unknown>, entries: Record<string, string>) {
  const folder = await testFolder();
  const record = join(folder, 'given');
  const script = `{ /bin/cat key.json; echo; export -p; } >${record}; echo "$VAULT_TOKEN $AWS_SECRET_ACCESS_KEY $AZURE_CLIENT_SECRET" >&2; exit 1`;
  await writeFile(join(folder, 'sops'), `#!/bin/sh\n${script}\n`, { mode: 0o700 });
  vi.stubEnv('PATH', folder)
    .stubEnv('AWS_WEB_IDENTITY_TOKEN_FILE', 'of-the-node')
    .stubEnv('VAULT_TOKEN', 'of-the-node');
  onTestFinished(() => void vi.unstubAllEnvs());
  const secret = {
    entries,
    identities: [],
    from: 'Secret key',
    networks: new AllowedNetworks({ local: false }),
  };
  const said = await unwrapWithSecret(readEnvelope(section), secret).then(
    (result) => JSON.stringify(result),
    String,
  );
  return { said, given: existsSync(record) ? await readFile(record, 'utf8') : undefined };
}

test.each<[string, Record<string, unknown>, Record<string, string>]>([
  ['without credentials', ALL, {}],
  ['for a token without an address', ALL, { 'sops.vault-token': CANARY }],
  ['for another Vault', { hc_vault: [{ ...vault, vault_address: 'https://vault.example.org' }] }, VAULT],
  ['for another function of Vault', { hc_vault: [{ ...vault, key_name: '../../auth/token/create' }] }, VAULT],
  ['for a managed identity of Azure', ALL, { 'sops.azure-kv': 'clientId: a' }],
  [
    'for a server that is no Key Vault',
    { azure_kv: [{ vault_url: 'https://localhost/a.vault.azure.net' }] },
    AZURE,
  ],
  ['for a workload identity of Google', ALL, { 'sops.gcp-kms': '{"type": "external_account"}' }],
  ['for invalid credentials', ALL, { 'sops.aws-kms': `{${CANARY}: [` }],
  ['for one of two groups', { key_groups: [{ hc_vault: ALL.hc_vault }, { kms: ALL.kms }] }, VAULT],
])('sops does not run %s', async (_, section, entries) => {
  const { said, given } = await unwrap(section, entries);
  expect(given).toBeUndefined();
  expect(said).toMatch(/Secret key has .*add .*sops\./);
  expect(said).not.toContain(CANARY);
});

test.each([
  ['hc_vault', VAULT],
  ['kms', { 'sops.aws-kms': `aws_access_key_id: AKIA\naws_secret_access_key: ${CANARY}` }],
  [
    'gcp_kms',
    { 'sops.gcp-kms': `{"type": "service_account", "private_key": "${CANARY}", "token_uri": "of-the-node"}` },
  ],
  ['azure_kv', AZURE],
])(
  'With credentials for %s, sops gets those and their recipients, and nothing of the controller',
  async (kind, entries) => {
    const { said, given = '' } = await unwrap(
      { ...ALL, hc_vault: [{ ...vault, VAULT_ADDRESS: 'of-the-node' }] },
      entries,
    );
    expect(Object.keys(ALL).filter((name) => given.includes(`"${name}":`))).toEqual([kind]);
    expect(given).toContain(CANARY);
    expect(given).not.toMatch(/of-the-node|aws_profile/);
    expect(said).toContain('does not open the key');
    expect(said).not.toContain(CANARY);
  },
);

test("The user's token is not sent to a Vault that only the file names", async () => {
  const result = await unwrapAsUser(readEnvelope({ hc_vault: [vault] }), {
    VAULT_ADDR: 'https://own.example',
  });
  expect(JSON.stringify(result)).toContain('none of your keys');
});
