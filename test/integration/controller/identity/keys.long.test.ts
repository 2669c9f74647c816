// The real sops opens keys with an identity: at a real Vault, at moto, and at imitations of Google and Azure.
import { execFile, spawn } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { delimiter, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Provider } from '../../../../api/identity.ts';
import { eksToken } from '../../../../source/identity/aws.ts';
import { judgingProgram, motoPrograms } from '../../../controlplane/conda.ts';
import { freePorts } from '../../../controlplane/ports.ts';
import { endAll, tied } from '../../../controlplane/processes.ts';
import { ISSUER, PROVIDERS } from '../../../identity/clouds.ts';
import { useClouds } from '../../../identity/fixture.ts';
import { FLUX_LAYER, pushArtifact } from '../../../sources/artifact.ts';
import { encrypted } from '../../../sources/sops.ts';
import { testFolder } from '../../../sources/standIn.ts';
import { startVault } from '../../../sources/vault.ts';
import { tarGzOf } from '../../../support/archive.ts';
import { CANARY } from '../../../support/canary.ts';
import { configMapYaml } from '../../../support/releases.ts';

const [sops, python] = [await judgingProgram('sops'), await motoPrograms()];
await judgingProgram('vault');
vi.stubEnv('PATH', `${dirname(sops)}${delimiter}${process.env['PATH'] ?? ''}`);
const { clouds, home, registry, team } = useClouds();
const run = promisify(execFile);

const SECRET = {
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: 'db' },
  stringData: { password: CANARY },
};
const created_at = '2026-01-01T00:00:00Z';

async function encryptedBySops(flags: string[], env: object): Promise<string> {
  const cwd = await testFolder();
  await writeFile(join(cwd, 'a.json'), JSON.stringify(SECRET));
  return (
    await run(sops, ['encrypt', '--encrypted-regex=password', ...flags, 'a.json'], {
      cwd,
      env: { HOME: cwd, ...env },
    })
  ).stdout;
}

type Team = Awaited<ReturnType<typeof team>>;

/** Both have the same file, and a ServiceAccount of the same name. @returns the refusal */
async function expectOnlyFirstReads(
  [shop, other]: [Team, Team],
  file: string,
  provider: Provider,
  stringData?: object,
): Promise<string> {
  const results = [];
  for (const [one, reason] of [
    [shop, 'Applied'],
    [other, 'SourceFailed'],
  ] as const) {
    await one.post('configmaps', { metadata: { name: 'source' }, data: { 'a.json': file } });
    if (stringData !== undefined) await one.post('secrets', { metadata: { name: 'vault' }, stringData });
    const sops = { identity: { provider }, ...(stringData && { secretRef: { name: 'vault' } }) };
    await one.create({ source: { configMap: { name: 'source' } }, content: { decryption: { sops } } });
    results.push(await one.is(reason));
  }
  expect(
    await home.kubectl('get', 'secret', 'db', '-n', shop.namespace, '-o', 'jsonpath={.data.password}'),
  ).toBe(btoa(CANARY));
  expect(await other.has('secrets/db')).toBe(false);
  expect(results[1]).toContain(`the issuer ${ISSUER}, the subject ${other.subject} and the audience`);
  return results[1] ?? '';
}

const twoTeams = (annotations: object = {}) =>
  Promise.all([team(annotations), team(annotations, { isTrusted: false })]);

test.each(['jwt', 'kubernetes'])('Vault opens a key for one namespace, by the method %s', async (method) => {
  const { address, post } = await startVault();
  const teams = await twoTeams();
  const [{ namespace, subject }] = teams;
  const audience = `convoy:${address}`;
  await post('sys/policy/decrypt', { policy: 'path "transit/decrypt/shop" { capabilities = ["update"] }' });
  await post(`sys/auth/${method}`, { type: method });
  if (method === 'jwt') {
    await post('auth/jwt/config', {
      jwks_url: `${home.plane.url}/openid/v1/jwks`,
      jwks_ca_pem: home.plane.caPem,
      bound_issuer: ISSUER,
      jwt_supported_algs: ['RS256', 'ES256'],
    });
    await post('auth/jwt/role/shop', {
      role_type: 'jwt',
      user_claim: 'sub',
      bound_subject: subject,
      bound_audiences: [audience],
      token_policies: ['decrypt'],
    });
  } else {
    await home.kubectl('create', 'serviceaccount', 'vault');
    await home.kubectl(
      'create',
      'clusterrolebinding',
      'vault',
      '--clusterrole=system:auth-delegator',
      '--serviceaccount=default:vault',
    );
    const reviewer = (await home.kubectl('create', 'token', 'vault')).trim();
    await post('auth/kubernetes/config', {
      kubernetes_host: home.plane.url,
      kubernetes_ca_cert: home.plane.caPem,
      token_reviewer_jwt: reviewer,
    });
    await post('auth/kubernetes/role/shop', {
      bound_service_account_names: ['deployer'],
      bound_service_account_namespaces: [namespace],
      audience,
      token_policies: ['decrypt'],
    });
  }
  const file = await encryptedBySops([`--hc-vault-transit=${address}/v1/transit/keys/shop`], {
    VAULT_TOKEN: CANARY,
  });
  const entries = {
    'sops.vault-address': address,
    'sops.vault-role': 'shop',
    ...(method === 'jwt' && { 'sops.vault-mount': 'jwt' }),
  };
  expect(await expectOnlyFirstReads(teams, file, 'Kubernetes', entries)).toContain(audience);

  await home.kubectl(
    'patch',
    'secret',
    'vault',
    '-n',
    namespace,
    '-p',
    '{"stringData": {"sops.vault-token": "stored"}}',
  );
  expect(await teams[0].is('SourceFailed')).toContain('sops takes only one login');
});

test.each([
  [
    'Google',
    (key: Buffer) => ({
      gcp_kms: [
        {
          resource_id: 'projects/acme/locations/global/keyRings/a/cryptoKeys/b',
          created_at,
          enc: key.toString('base64'),
        },
      ],
    }),
  ],
  [
    'Azure',
    (key: Buffer) => ({
      azure_kv: [
        {
          vault_url: 'https://acme.vault.azure.net',
          name: 'a',
          version: 'b',
          created_at,
          enc: key.toString('base64url'),
        },
      ],
    }),
  ],
] as const)('The imitation of %s opens a key for one namespace', async (provider, recipients) => {
  const file = await encrypted(SECRET, 'password', recipients);
  expect(
    await expectOnlyFirstReads(await twoTeams(PROVIDERS[provider].annotations), file, provider),
  ).toContain(PROVIDERS[provider].code);
});

const AWS_ENV = {
  AWS_ACCESS_KEY_ID: 'a',
  AWS_SECRET_ACCESS_KEY: 'b',
  AWS_DEFAULT_REGION: 'eu-west-1',
  AWS_EC2_METADATA_DISABLED: 'true',
};
const boto = async (script: string, env: object) =>
  (await run(join(python, 'python'), ['-c', script], { env: { ...AWS_ENV, ...env } })).stdout.trim();

test('moto checks the signatures for ECR and KMS, and the policy of the role', async () => {
  const [port = 0] = await freePorts(1);
  const { pid } = spawn(...tied(join(python, 'moto_server'), ['-H', '127.0.0.1', '-p', String(port)]), {
    stdio: 'ignore',
  });
  onTestFinished(() => endAll(pid === undefined ? [] : [pid]));
  const AWS_ENDPOINT_URL = (clouds.behind.moto = `http://127.0.0.1:${port}`);
  await expect
    .poll(async () => (await fetch(`${AWS_ENDPOINT_URL}/moto-api/`)).ok, { timeout: 60_000 })
    .toBe(true);
  const arn = await boto(
    `import boto3, json
iam = boto3.client('iam')
for role, actions in [('puller', ['ecr:GetAuthorizationToken', 'kms:Decrypt']), ('idle', ['s3:GetObject'])]:
  iam.create_role(RoleName=role, AssumeRolePolicyDocument='{}')
  policy = {'Version': '2012-10-17', 'Statement': [{'Effect': 'Allow', 'Action': actions, 'Resource': '*'}]}
  iam.put_role_policy(RoleName=role, PolicyName='own', PolicyDocument=json.dumps(policy))
print(boto3.client('kms').create_key()['KeyMetadata']['Arn'])`,
    { AWS_ENDPOINT_URL },
  );
  const file = await encryptedBySops([`--kms=${arn}`], { ...AWS_ENV, AWS_ENDPOINT_URL });
  await expectOnlyFirstReads(await twoTeams(PROVIDERS.AWS.annotations), file, 'AWS');

  const content = tarGzOf([{ path: 'a.yaml', content: configMapYaml('private') }]);
  await pushArtifact(`oci://${registry().host}/shop`, '1', [{ mediaType: FLUX_LAYER, content }]);
  const [shop, idle] = await Promise.all([
    team(PROVIDERS.AWS.annotations),
    team({ 'eks.amazonaws.com/role-arn': 'arn:aws:iam::123456789012:role/idle' }),
  ]);
  const source = {
    oci: { url: `oci://${PROVIDERS.AWS.registry}/shop`, tag: '1', identity: { provider: 'AWS' } },
  } as const;
  await shop.create({ source });
  await shop.is('Applied');
  await idle.create({ source });
  expect(await idle.is('SourceFailed')).toContain('the role must allow ecr:GetAuthorizationToken');
});

test('The token for EKS is the URL that botocore signs', async () => {
  const keys = { accessKeyId: 'a', secretAccessKey: 'b', sessionToken: 'c+d/e=' };
  const theirs = new URL(
    await boto(
      `import boto3
sts = boto3.client('sts', endpoint_url='https://sts.eu-west-1.amazonaws.com')
sts.meta.events.register('before-sign.sts.GetCallerIdentity', lambda request, **_: request.headers.add_header('x-k8s-aws-id', 'prod'))
print(sts.generate_presigned_url('get_caller_identity', ExpiresIn=60, HttpMethod='GET'))`,
      { AWS_SESSION_TOKEN: keys.sessionToken },
    ),
  );
  const date = new Date(
    theirs.searchParams.get('X-Amz-Date')?.replace(/(....)(..)(..T..)(..)/, '$1-$2-$3:$4:') ?? '',
  );
  const token = await eksToken(keys, { region: 'eu-west-1', name: 'prod' }, date);
  const own = new URL(Buffer.from(token.replace(/^k8s-aws-v1\./, ''), 'base64url').toString());
  expect([own.origin, Object.fromEntries(own.searchParams)]).toEqual([
    theirs.origin,
    Object.fromEntries(theirs.searchParams),
  ]);
  // aws-iam-authenticator allows nine.
  expect(own.searchParams.size).toBe(9);
});
