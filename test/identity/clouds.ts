// Imitations of the login servers, registries, key services and clusters of three clouds. Each verifies the token of a ServiceAccount.
// Refusals quote what they were sent, as no message of Convoy may.
import { createPublicKey, randomBytes, verify, type webcrypto } from 'node:crypto';
import { text } from 'node:stream/consumers';
import { type Call, forward, forwarded, type Host, Internet, refusal } from './internet.ts';

export const ISSUER =
  'https://container.googleapis.com/v1/projects/acme/locations/europe-west1/clusters/home';
export const TENANT = '11111111-2222-3333-4444-555555555555';
export const CLIENT = 'aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee';
export const GOOGLE_ACCOUNT = 'puller@acme.iam.gserviceaccount.com';

export const PROVIDERS = {
  AWS: {
    ...{
      registry: '123456789012.dkr.ecr.eu-west-1.amazonaws.com',
      cluster: 'abc.gr7.eu-west-1.eks.amazonaws.com',
    },
    ...{ audience: 'sts.amazonaws.com', code: 'AccessDenied' },
    annotations: { 'eks.amazonaws.com/role-arn': 'arn:aws:iam::123456789012:role/puller' },
  },
  Google: {
    ...{ registry: 'europe-docker.pkg.dev', cluster: 'gke-abc.europe-west1.gke.goog' },
    ...{ audience: 'acme.svc.id.goog', code: 'invalid_grant' },
    annotations: { 'iam.gke.io/gcp-service-account': GOOGLE_ACCOUNT },
  },
  Azure: {
    ...{ registry: 'acme.azurecr.io', cluster: 'prod-abc.hcp.westeurope.azmk8s.io' },
    ...{ audience: 'api://AzureADTokenExchange', code: 'AADSTS700213' },
    annotations: { 'azure.workload.identity/client-id': CLIENT, 'azure.workload.identity/tenant-id': TENANT },
  },
} as const;

const ENTRA = `https://login.microsoftonline.com/${TENANT}`;
const AKS = '6dae42f8-4368-4678-94ff-3960e28e3630/.default';

export class Clouds {
  readonly internet = new Internet();
  /** The subjects that all three trust. */
  readonly trusted = new Set<string>();
  /** Each token that was sent or issued. */
  readonly secrets = new Set<string>();
  /** What each token that is still valid is for. */
  readonly issued = new Map<string, string>();
  /** The real programs behind the imitations. */
  behind = { keys: [] as webcrypto.JsonWebKey[], registry: '', moto: '', cluster: { url: '', caPem: '' } };
  /** Where the registries send their clients for a token, if not to themselves. */
  realm: string | undefined;
  lifeSeconds = 3600;

  async start(): Promise<void> {
    const { AWS, Google, Azure } = PROVIDERS;
    const toCluster: Host = (call) => forward(call, this.behind.cluster.url, this.behind.cluster.caPem);
    await this.internet.start({
      'sts.eu-west-1.amazonaws.com': this.#awsSts,
      'api.ecr.eu-west-1.amazonaws.com': this.#ecrApi,
      'kms.eu-west-1.amazonaws.com': (call) => forward(call, this.behind.moto),
      'sts.googleapis.com': this.#googleSts,
      'iamcredentials.googleapis.com': this.#googleIam,
      'cloudkms.googleapis.com': (call) =>
        this.#allows(call, 'cloud-platform')
          ? { plaintext: call.fields['ciphertext'] }
          : refusal(call, 401, {}),
      'login.microsoftonline.com': this.#entra,
      'acme.vault.azure.net': (call) =>
        this.#allows(call, 'vault.azure.net')
          ? { value: call.fields['value'] }
          : refusal(call, 401, {}, `Bearer authorization="${ENTRA}", resource="https://vault.azure.net"`),
      ...{ [AWS.registry]: this.#ecr, [Google.registry]: this.#registry, [Azure.registry]: this.#registry },
      ...{ [AWS.cluster]: toCluster, [Google.cluster]: toCluster, [Azure.cluster]: toCluster },
      '127.0.0.1': this.#tokenReview,
    });
  }

  #issue(scope: unknown): string {
    const token = randomBytes(20).toString('hex');
    this.issued.set(token, String(scope));
    this.secrets.add(token);
    return token;
  }

  #opens(token: unknown, scope: string): boolean {
    return this.issued.get(String(token))?.includes(scope) === true;
  }

  #allows({ headers: { authorization = '' } }: Call, scope: string, user = ''): boolean {
    const [scheme, value = ''] = authorization.split(' ');
    return this.#opens(scheme === 'Basic' ? atob(value).replace(`${user}:`, '') : value, scope);
  }

  #trusts(token: unknown, audience: string): boolean {
    this.secrets.add(String(token));
    const [head = '', body = '', signature = ''] = String(token).split('.');
    const isSigned = this.behind.keys.some((jwk) => {
      const key = { key: createPublicKey({ key: jwk, format: 'jwk' }), dsaEncoding: 'ieee-p1363' } as const;
      return verify('sha256', Buffer.from(`${head}.${body}`), key, Buffer.from(signature, 'base64url'));
    });
    if (!isSigned) return false;
    const { iss, sub, aud } = JSON.parse(Buffer.from(body, 'base64url').toString()) as {
      iss: string;
      sub: string;
      aud: string[];
    };
    return iss === ISSUER && aud.join() === audience && this.trusted.has(sub);
  }

  get #end(): Date {
    return new Date(Date.now() + this.lifeSeconds * 1000);
  }

  readonly #awsSts: Host = async (call) => {
    const { WebIdentityToken: token, RoleSessionName: session } = call.fields;
    if (!this.#trusts(token, PROVIDERS.AWS.audience) || session !== 'convoy')
      call.response
        .writeHead(403)
        .end(
          `<ErrorResponse><Error><Code>AccessDenied</Code><Message>${String(token)}</Message></Error></ErrorResponse>`,
        );
    else if (this.behind.moto !== '') {
      // moto would ask for a signature even here. It checks all requests after this one.
      await fetch(`${this.behind.moto}/moto-api/reset-auth`, { method: 'POST', body: '1' });
      await forward(call, this.behind.moto);
    } else
      call.response.end(
        `<Credentials><AccessKeyId>ASIA1</AccessKeyId><SecretAccessKey>${this.#issue('')}</SecretAccessKey><SessionToken>${this.#issue('aws')}</SessionToken><Expiration>${this.#end.toISOString()}</Expiration></Credentials>`,
      );
  };

  readonly #ecrApi: Host = async (call) => {
    if (this.behind.moto !== '') {
      const answer = await forwarded(call, this.behind.moto);
      const body = await text(answer);
      this.issued.set(
        atob(/"authorizationToken": ?"(.*?)"/.exec(body)?.[1] ?? '').replace('AWS:', ''),
        'ecr',
      );
      return void call.response.writeHead(answer.statusCode ?? 502).end(body);
    }
    if (!this.#opens(call.headers['x-amz-security-token'], 'aws'))
      return refusal(call, 400, { __type: 'UnrecognizedClientException' });
    return {
      authorizationData: [
        { authorizationToken: btoa(`AWS:${this.#issue('ecr')}`), expiresAt: this.#end.getTime() / 1000 },
      ],
    };
  };

  readonly #ecr: Host = (call) => {
    const { authorization } = call.headers;
    if (this.#allows(call, 'ecr', 'AWS')) return forward(call, this.behind.registry);
    return authorization === undefined
      ? refusal(call, 401, {}, 'Basic realm="ecr"')
      : refusal(call, 403, { errors: [{ code: 'DENIED', message: `expired: ${authorization}` }] });
  };

  readonly #googleSts: Host = (call) => {
    const { subject_token: token, audience, scope } = call.fields;
    return this.#trusts(token, PROVIDERS.Google.audience) &&
      audience === `identitynamespace:acme.svc.id.goog:${ISSUER}`
      ? { access_token: this.#issue(scope), token_type: 'Bearer', expires_in: this.lifeSeconds }
      : refusal(call, 400, { error: 'invalid_grant', error_description: token });
  };

  readonly #googleIam: Host = (call) =>
    this.#allows(call, 'cloud-platform') &&
    call.url.pathname === `/v1/projects/-/serviceAccounts/${GOOGLE_ACCOUNT}:generateAccessToken`
      ? { accessToken: this.#issue(call.fields['scope']), expireTime: this.#end.toISOString() }
      : refusal(call, 403, { error: { status: 'PERMISSION_DENIED' } });

  readonly #entra: Host = (call) => {
    const discovery = `${ENTRA}/v2.0/.well-known/openid-configuration`;
    if (call.method === 'GET')
      return {
        ...{
          tenant_discovery_endpoint: discovery,
          metadata: [],
          issuer: `${ENTRA}/v2.0`,
          jwks_uri: `${ENTRA}/keys`,
        },
        ...{
          token_endpoint: `${ENTRA}/oauth2/v2.0/token`,
          authorization_endpoint: `${ENTRA}/oauth2/v2.0/authorize`,
        },
      };
    const { client_assertion: token, client_id: client, scope } = call.fields;
    return this.#trusts(token, PROVIDERS.Azure.audience) &&
      client === CLIENT &&
      call.url.href.startsWith(`${ENTRA}/oauth2/v2.0/token`)
      ? { access_token: this.#issue(scope), token_type: 'Bearer', expires_in: this.lifeSeconds }
      : refusal(call, 401, { error: 'invalid_client', error_codes: [700_213], error_description: token });
  };

  /** Artifact Registry and ACR. */
  readonly #registry: Host = (call) => {
    const { url, fields } = call;
    if (
      url.pathname === '/oauth2/exchange' &&
      this.#opens(fields['access_token'], 'containerregistry.azure.net')
    )
      return { refresh_token: this.#issue('acr') };
    if (
      url.pathname === '/token' &&
      (this.#opens(fields['refresh_token'], 'acr') ||
        this.#allows(call, 'cloud-platform', 'oauth2accesstoken'))
    )
      return { access_token: this.#issue('pull') };
    if (this.#allows(call, 'pull')) return forward(call, this.behind.registry);
    return refusal(call, 401, {}, `Bearer realm="${this.realm ?? url.origin}/token",service="${url.host}"`);
  };

  /** The token webhook of the second API server. */
  readonly #tokenReview: Host = ({ fields }) => {
    const { token } = fields['spec'] as { token: string };
    this.secrets.add(token);
    const presigned = URL.parse(
      Buffer.from(token.replace('k8s-aws-v1.', ''), 'base64url').toString(),
    )?.searchParams;
    const isOfAws =
      this.#opens(presigned?.get('X-Amz-Security-Token'), 'aws') &&
      presigned?.get('X-Amz-SignedHeaders') === 'host;x-k8s-aws-id';
    const authenticated = isOfAws || this.#opens(token, 'userinfo.email') || this.#opens(token, AKS);
    return { ...fields, spec: {}, status: { authenticated, user: { username: 'cloud-user' } } };
  };
}
