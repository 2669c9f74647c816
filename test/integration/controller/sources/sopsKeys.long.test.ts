// The real sops encrypts for OpenPGP and for a real Vault. The values and the token are the planted secret, which no output may have.
import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { delimiter, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, expect, test, vi } from 'vitest';
import { AllowedNetworks } from '../../../../runtime/web/allowedNetworks.ts';
import { readEnvelope } from '../../../../source/sops/envelope.ts';
import { unwrapWithSecret } from '../../../../source/sops/unwrap.ts';
import { judgingProgram } from '../../../controlplane/conda.ts';
import { startVault } from '../../../sources/vault.ts';
import { FileServer } from '../../../sources/fileServer.ts';
import { pgpKey } from '../../../sources/signing.ts';
import { testFolder } from '../../../sources/standIn.ts';
import { CANARY } from '../../../support/canary.ts';
import { readyMessage } from '../../../support/releases.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { NAME, useReleases } from '../fixture.ts';
import { tarGzOf } from '../../../support/archive.ts';

const sops = await judgingProgram('sops');
const PATH = `${dirname(sops)}${delimiter}${process.env['PATH'] ?? ''}`;
vi.stubEnv('PATH', PATH);
afterAll(() => void vi.unstubAllEnvs());

const releases = useReleases(['--allow-loopback-sources']);
const convoy = useConvoy(releases.cluster);

const source = { configMap: { name: 'source' } };
const decryption = { sops: { secretRef: { name: 'key' } } };
const secret = (name: string, value = CANARY) =>
  `apiVersion: v1\nkind: Secret\nmetadata:\n  name: ${name}\nstringData:\n  password: ${value}\n`;
const refusedWith = (text: string) => releases.until((release) => readyMessage(release).includes(text));
const addKeys = (stringData: object) =>
  releases.cluster.api.must('PATCH', `/api/v1/namespaces/${releases.namespace}/secrets/key`, { stringData });

async function encrypt(name: string, text: string, groups: object[], env: object): Promise<string> {
  const cwd = await testFolder();
  await writeFile(join(cwd, name), text);
  await writeFile(
    join(cwd, '.sops.yaml'),
    JSON.stringify({ creation_rules: [{ encrypted_regex: 'password', key_groups: groups }] }),
  );
  return (await promisify(execFile)(sops, ['encrypt', name], { cwd, env: { PATH, HOME: cwd, ...env } }))
    .stdout;
}

async function expectDecrypted(...names: string[]): Promise<void> {
  await releases.ready('Applied');
  for (const name of names)
    expect((await releases.find(`secrets/${name}`))?.['data']).toEqual({ password: btoa(CANARY) });
}

test('Manifests and the values of a chart are decrypted with OpenPGP, also by the plugin', async () => {
  const folder = await testFolder();
  const [key, other] = [await pgpKey(folder), await pgpKey(folder)];
  const forKey = (name: string, text: string) =>
    encrypt(name, text, [{ pgp: [key.fingerprint] }], { GNUPGHOME: key.home });
  const data = {
    'a.yaml': await forKey('a.yaml', secret('a')),
    'b.yaml': await forKey('b.yaml', secret('b')),
  };
  await releases.createConfigMap('source', { data });
  await releases.createSecret('key', { 'other.asc': await other.gpg('--armor', '--export-secret-keys') });
  await releases.create({ source, content: { decryption } });
  await refusedWith('it is encrypted with SOPS for OpenPGP');
  await addKeys({ 'sops.asc': await key.gpg('--armor', '--export-secret-keys') });
  await expectDecrypted('a', 'b');
  expect(await convoy(['release', 'diff', NAME, '-n', releases.namespace], { env: { PATH } })).toMatchObject({
    code: 0,
  });
  await writeFile(join(folder, 'a.yaml'), data['a.yaml']);
  vi.stubEnv('GNUPGHOME', key.home);
  expect(
    await convoy(['render', '-f', join(folder, 'a.yaml')], { env: { PATH, GNUPGHOME: key.home } }),
  ).toMatchObject({ code: 0 });

  const chart = tarGzOf([
    { path: 'Chart.yaml', content: 'apiVersion: v2\nname: shop\nversion: 1.0.0' },
    { path: 'templates/c.yaml', content: secret('c', '{{ .Values.password }}') },
    { path: 'secrets.yaml', content: await forKey('v.yaml', `password: ${CANARY}`) },
  ]);
  await releases.createConfigMap('chart', { binaryData: { 'chart.tgz': chart.toString('base64') } });
  await releases.patch({
    spec: {
      source: { configMap: { name: 'chart' } },
      content: { type: 'helm', helm: { valuesFiles: [{ path: 'secrets.yaml' }] } },
    },
  });
  await expectDecrypted('c');
});

test('Files are decrypted with Vault, and with two groups of keys', async () => {
  const [{ address }, key] = [await startVault(), await pgpKey(await testFolder())];
  const [vault, env] = [
    { hc_vault: [`${address}/v1/transit/keys/shop`] },
    { VAULT_TOKEN: CANARY, GNUPGHOME: key.home },
  ];
  const data = {
    'a.yaml': await encrypt('a.yaml', secret('a'), [vault], env),
    'b.env': await encrypt('b.env', `password=${CANARY}\n`, [vault, { pgp: [key.fingerprint] }], env),
    'kustomization.yaml':
      'resources: [a.yaml]\nsecretGenerator: [{name: b, envs: [b.env], options: {disableNameSuffixHash: true}}]',
  };
  await releases.createConfigMap('source', { data });
  await releases.createSecret('key', { 'sops.vault-token': `${CANARY}-old` });
  await releases.create({ source, content: { type: 'kustomize', decryption } });
  await refusedWith('sops.vault-address');
  await addKeys({ 'sops.vault-address': address });
  expect(readyMessage(await releases.ready('SourceFailed'))).toContain('permission denied');
  await addKeys({ 'sops.vault-token': CANARY });
  await refusedWith('fewer than 2 of its groups');
  await addKeys({ 'sops.asc': await key.gpg('--armor', '--export-secret-keys') });
  await expectDecrypted('a', 'b');
});

test('The rules for addresses hold for sops', async () => {
  const server = await FileServer.start();
  const envelope = readEnvelope({
    hc_vault: [
      {
        vault_address: server.url,
        engine_path: 'a',
        key_name: 'b',
        enc: 'c',
        created_at: '2020-01-01T00:00:00Z',
      },
    ],
  });
  const entries = { 'sops.vault-token': CANARY, 'sops.vault-address': server.url };
  const networks = new AllowedNetworks({ local: false });
  await expect(unwrapWithSecret(envelope, { entries, networks, identities: [], from: '' })).rejects.toThrow(
    'loopback',
  );
  expect(server.answered).toEqual([]);
});
