// A ServiceAccount as the one who logs in (docs/guides/identity.md, "Logins without stored passwords").
import type { Provider } from '../../api/identity.ts';
import { jsonObjectIn } from '../../api/json.ts';
import type { KubeObject } from '../../api/object.ts';
import { ANNOTATIONS, type Claims } from '../../engine/identity/trust.ts';
import { textAt } from '../../engine/objects/pointer.ts';
import type { KubeClient } from '../../kube/client.ts';
import { issuerOf } from '../../kube/issuer.ts';
import { adviceOnRights, isAccessDenied, lacksImpersonation, UnknownUser } from '../../kube/refusal.ts';
import { SERVICE_ACCOUNTS } from '../../kube/resource.ts';
import { KubeError } from '../../kube/transport/errors.ts';
import type { Transport } from '../../kube/transport/transport.ts';
import type { AllowedNetworks } from '../../runtime/web/allowedNetworks.ts';
import { LoginError } from './login.ts';
import { shellWord } from '../../api/text.ts';

/** The shortest time that Kubernetes grants. */
export const TOKEN_LIFE_MS = 600_000;

/** A token of the ServiceAccount. */
export interface Assertion extends Claims {
  token: string;
}

export interface AccountOptions {
  provider: Provider;
  live: KubeObject;
  /** The ServiceAccount of the same namespace that requests the token, and a client that acts as it. */
  acting: { name: string; client: KubeClient };
  /** To the same cluster, as the controller. */
  transport: Transport;
  /** Where login servers may be. */
  networks: AllowedNetworks;
}

export class LoginAccount {
  readonly provider: Provider;
  readonly networks: AllowedNetworks;
  /** Equal only for those who may share a login, and what was read with it. It has no token. */
  readonly key: string;
  /** Such as `the ServiceAccount deployer in shop`. */
  readonly label: string;
  /** Those that its provider reads, checked. */
  readonly annotations: Readonly<Record<string, string>>;
  readonly #options: AccountOptions;

  /** @throws LoginError if an annotation is missing or invalid */
  constructor(options: AccountOptions) {
    const { provider, live, acting } = options;
    const { name, namespace = '', uid, annotations = {} } = live.metadata;
    this.#options = options;
    this.provider = provider;
    this.networks = options.networks;
    this.label = `the ServiceAccount ${name} in ${namespace}`;
    const read = ANNOTATIONS[provider].flatMap((one) => {
      const value = annotations[one.name];
      if (value === undefined && one.isOptional === true) return [];
      if (value !== undefined && one.pattern.test(value)) return [[one.name, value] as const];
      throw new LoginError(
        `${this.label} cannot log in to ${provider}: its annotation ${one.name} is ${value === undefined ? 'missing' : 'not valid'}: kubectl -n ${namespace} annotate serviceaccount ${name} --overwrite ${shellWord(`${one.name}=${one.example}`)}`,
      );
    });
    this.annotations = Object.fromEntries(read);
    this.key = JSON.stringify([namespace, acting.name, uid, provider, read]);
  }

  /** @throws LoginError */
  async issuer(): Promise<string> {
    return await issuerOf(this.#options.transport).catch((cause: unknown) => {
      if (!(cause instanceof KubeError)) throw cause;
      throw new LoginError(`the issuer of this cluster cannot be read: ${cause.message}`, {
        isOutage: true,
        cause,
      });
    });
  }

  /** @throws LoginError */
  async assertion(audience: string): Promise<Assertion> {
    const { live, acting } = this.#options;
    const { name, namespace = '' } = live.metadata;
    const request = {
      apiVersion: 'authentication.k8s.io/v1',
      kind: 'TokenRequest',
      metadata: { name, namespace },
      spec: { audiences: [audience], expirationSeconds: TOKEN_LIFE_MS / 1000 },
    };
    const answer = await acting.client
      .create(SERVICE_ACCOUNTS, request, { subresource: 'token' })
      .catch((cause: unknown) => {
        throw cause instanceof KubeError ? this.#noToken(cause) : cause;
      });
    const token = textAt(answer, '/status/token') ?? '';
    const claims = jsonObjectIn<{ iss: string }>(
      Buffer.from(token.split('.')[1] ?? '', 'base64url').toString(),
    );
    return {
      token,
      audience,
      issuer: claims?.iss ?? '',
      subject: `system:serviceaccount:${namespace}:${name}`,
    };
  }

  #noToken(cause: KubeError): LoginError {
    const { live, acting } = this.#options;
    const { name, namespace = '' } = live.metadata;
    const failed = `no token is issued for ${this.label}`;
    if (!isAccessDenied(cause))
      return new LoginError(`${failed}: ${cause.message}`, { isOutage: true, cause });
    if (cause instanceof UnknownUser || lacksImpersonation(cause))
      return new LoginError(`${failed}: ${cause.message} – ${adviceOnRights(cause)}`, { cause });
    const [kubectl, role] = [`kubectl -n ${namespace} create`, `token-of-${name}`];
    return new LoginError(
      `${failed}, since ${acting.name} may not request one: ${kubectl} role ${role} --verb create --resource serviceaccounts/token --resource-name ${name}; ${kubectl} rolebinding ${acting.name}-${role} --role ${role} --serviceaccount ${namespace}:${acting.name}`,
      { cause },
    );
  }
}
