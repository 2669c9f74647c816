import { createHash, createHmac } from 'node:crypto';
import { SignatureV4 } from '@smithy/signature-v4';
import { AWS_AUDIENCE, type Claims, ROLE_ARN } from '../../engine/identity/trust.ts';
import type { RegistryCredentials } from '../registry/credentials.ts';
import type { LoginAccount } from './account.ts';
import { ask, lifeUntil } from './exchange.ts';
import type { Issued } from './login.ts';

export interface AwsKeys {
  accessKeyId: string;
  secretAccessKey: string;
  sessionToken: string;
}

/** EKS accepts a token for 15 minutes, whatever its URL says. */
const EKS_TOKEN_MS = 600_000;

/** The temporary keys of the role that the ServiceAccount names. @throws LoginError */
export async function awsKeys(
  account: LoginAccount,
  region: string,
): Promise<Issued<AwsKeys> & { claims: Claims }> {
  const { token, ...claims } = await account.assertion(AWS_AUDIENCE);
  const role = account.annotations[ROLE_ARN] ?? '';
  const reply = await ask(account, {
    ...{
      service: 'AWS STS',
      url: `https://sts.${region}.amazonaws.com/`,
      claims,
      needs: `let it assume ${role}`,
    },
    body: new URLSearchParams({
      Action: 'AssumeRoleWithWebIdentity',
      Version: '2011-06-15',
      RoleArn: role,
      RoleSessionName: 'convoy',
      WebIdentityToken: token,
    }),
  });
  const value = {
    accessKeyId: reply.text('AccessKeyId'),
    secretAccessKey: reply.text('SecretAccessKey'),
    sessionToken: reply.text('SessionToken'),
  };
  return { value, claims, lifeMs: lifeUntil(Date.parse(reply.text('Expiration'))) };
}

/** @throws LoginError */
export async function ecrLogin(account: LoginAccount, region: string): Promise<Issued<RegistryCredentials>> {
  const { value: keys, claims } = await awsKeys(account, region);
  const [hostname, body] = [`api.ecr.${region}.amazonaws.com`, '{}'];
  const { headers } = await signerFor('ecr', region, keys).sign({
    method: 'POST',
    protocol: 'https:',
    hostname,
    path: '/',
    body,
    headers: {
      host: hostname,
      'content-type': 'application/x-amz-json-1.1',
      'x-amz-target': 'AmazonEC2ContainerRegistry_V20150921.GetAuthorizationToken',
    },
  });
  const needs = 'the role must allow ecr:GetAuthorizationToken';
  const reply = await ask(account, {
    service: 'ECR',
    url: `https://${hostname}/`,
    headers,
    body,
    claims,
    needs,
  });
  const [username = '', ...rest] = Buffer.from(
    reply.text('/authorizationData/0/authorizationToken'),
    'base64',
  )
    .toString()
    .split(':');
  return {
    value: { username, password: rest.join(':') },
    lifeMs: lifeUntil(reply.number('/authorizationData/0/expiresAt') * 1000),
  };
}

/** @throws LoginError */
export async function eksLogin(
  account: LoginAccount,
  cluster: { region: string; name: string },
): Promise<Issued<string>> {
  const { value: keys, lifeMs } = await awsKeys(account, cluster.region);
  return { value: await eksToken(keys, cluster, new Date()), lifeMs: Math.min(lifeMs, EKS_TOKEN_MS) };
}

/** A presigned `GetCallerIdentity`, by which EKS learns who has signed it. */
export async function eksToken(
  keys: AwsKeys,
  { region, name }: { region: string; name: string },
  signingDate: Date,
): Promise<string> {
  const hostname = `sts.${region}.amazonaws.com`;
  const { query = {} } = await signerFor('sts', region, keys).presign(
    {
      method: 'GET',
      protocol: 'https:',
      hostname,
      path: '/',
      query: { Action: 'GetCallerIdentity', Version: '2011-06-15' },
      headers: { host: hostname, 'x-k8s-aws-id': name },
    },
    { expiresIn: 60, signingDate },
  );
  const url = `https://${hostname}/?${new URLSearchParams(query as Record<string, string>).toString()}`;
  return `k8s-aws-v1.${Buffer.from(url).toString('base64url')}`;
}

function signerFor(service: string, region: string, credentials: AwsKeys): SignatureV4 {
  return new SignatureV4({ service, region, credentials, sha256: Sha256, applyChecksum: false });
}

type Data = string | ArrayBuffer | ArrayBufferView;

function bytesOf(data: Data): Uint8Array {
  if (typeof data === 'string') return Buffer.from(data);
  return ArrayBuffer.isView(data)
    ? new Uint8Array(data.buffer, data.byteOffset, data.byteLength)
    : new Uint8Array(data);
}

/** The hash of Node, as the signer wants it. */
class Sha256 {
  readonly #hash: ReturnType<typeof createHash | typeof createHmac>;

  constructor(secret?: Data) {
    this.#hash = secret === undefined ? createHash('sha256') : createHmac('sha256', bytesOf(secret));
  }

  update(data: Data): void {
    this.#hash.update(bytesOf(data));
  }

  digest(): Promise<Uint8Array> {
    return Promise.resolve(this.#hash.digest());
  }
}
