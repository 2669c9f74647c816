import type { KubeObject } from '../../api/object.ts';
import type { V1ValidatingWebhook, Wire } from '../../api/wire.ts';
import {
  CONTROLLER_USER,
  NOT_BY_CONTROLLER,
  NOT_BY_OTHERS,
  notByOthers,
} from '../../engine/admission/registration.ts';
import type { KubeClient } from '../../kube/client.ts';
import type { ApiResource } from '../../kube/resource.ts';
import { reflectorOf, type ReflectorFault, type Reflector } from '../../kube/watch/reflector.ts';
import type { Log } from '../../runtime/program/log.ts';
import { MEMBER_WEBHOOKS } from '../fleet/memberWebhooks.ts';
import { Confirmation } from './confirmation.ts';

export const VALIDATE_PATH = '/validate';
export const MUTATE_PATH = '/mutate';

/** A mutating webhook has these fields too. */
type RegisteredWebhook = Wire<V1ValidatingWebhook>;

interface WebhookConfiguration extends KubeObject {
  webhooks?: RegisteredWebhook[];
}

const configurations = (kind: string, plural: string): ApiResource => ({
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  kind,
  plural,
  namespaced: false,
  verbs: ['get', 'list', 'watch', 'patch'],
});

/** Each kind of configuration, and the path that its webhooks call. */
const KINDS: [ApiResource, string][] = [
  [configurations('ValidatingWebhookConfiguration', 'validatingwebhookconfigurations'), VALIDATE_PATH],
  [configurations('MutatingWebhookConfiguration', 'mutatingwebhookconfigurations'), MUTATE_PATH],
];

/** How the API server reaches the webhook. */
export interface Access {
  /** CA bundle (PEM). */
  bundle: string;
  /** See Material. */
  secretPath: string;
}

export interface ConfigurationsOptions {
  client: KubeClient;
  /** Name of both configurations. */
  name: string;
  /** User names of the controllers, which the API server must not send to the webhook. */
  controllerUsers: readonly string[];
  log: Log;
  onFault: (fault: ReflectorFault) => void;
  /** Called when a configuration has changed, so that `write` has to run. */
  onChange: () => void;
}

/**
 * Keeps the CA bundle and the paths in both webhook configurations up to date, even if other tools overwrite them. The match conditions for the
 * controllers are written at the start and together with a new bundle, but not whenever they differ: replicas with different flags
 * would overwrite each other's conditions without end.
 */
export class Configurations {
  readonly #options: ConfigurationsOptions;
  /** Kinds whose match conditions were checked since the start. */
  readonly #checked = new Set<string>();
  readonly #kinds: {
    resource: ApiResource;
    path: string;
    found: Reflector<WebhookConfiguration>;
    confirmation: Confirmation;
  }[];

  constructor(options: ConfigurationsOptions) {
    this.#options = options;
    const { client, name, onFault, onChange } = options;
    const fieldSelector = `metadata.name=${name}`;
    this.#kinds = KINDS.map(([resource, path]) => {
      const found = reflectorOf<WebhookConfiguration>(client, resource, {
        scope: { fieldSelector },
        onFault,
      });
      found.onChange(onChange);
      return { resource, path, found, confirmation: new Confirmation() };
    });
  }

  /**
   * Returns the kinds of webhook configurations that do not trust this authority (PEM) yet. A deleted
   * configuration is ignored, because the API server does not use it and it must not block the other one.
   */
  distrusting(authority: string): string[] {
    return this.#kinds
      .filter(({ found }) => {
        const configuration = found.get(this.#options.name);
        if (configuration === undefined) return !found.hasSynced;
        const { webhooks = [] } = configuration;
        return !webhooks.every(({ clientConfig }) => decoded(clientConfig).includes(authority.trim()));
      })
      .map(({ resource }) => resource.kind);
  }

  async run(signal: AbortSignal): Promise<void> {
    await Promise.all(this.#kinds.map(({ found }) => found.run(signal)));
  }

  /** Writes the bundle, the paths and the match conditions to the configurations that do not have them. */
  async write({ bundle, secretPath }: Access): Promise<void> {
    for (const { resource, path, found } of this.#kinds) {
      const configuration = found.get(this.#options.name);
      const access = { bundle, path: `${path}/${secretPath}` };
      if (configuration !== undefined) await this.#patch(resource, configuration, access);
    }
  }

  /** Makes the webhooks for members of Fleets be these. They reach this server in the same way as the first one. */
  async writeMembers(wanted: readonly { name: string }[]): Promise<void> {
    const { client, name } = this.#options;
    const { resource, found } = this.#kinds.find(({ path }) => path === MUTATE_PATH) ?? {};
    const { webhooks = [] } = found?.get(name) ?? {};
    const has = (all: readonly { name: string }[], one: { name: string }): boolean =>
      all.some((other) => other.name === one.name);
    const { clientConfig } = webhooks.find((webhook) => !webhook.name.endsWith(MEMBER_WEBHOOKS)) ?? {};
    const changes = [
      ...wanted.filter((webhook) => !has(webhooks, webhook)).map((webhook) => ({ ...webhook, clientConfig })),
      ...webhooks
        .filter((webhook) => webhook.name.endsWith(MEMBER_WEBHOOKS) && !has(wanted, webhook))
        .map((webhook) => ({ name: webhook.name, $patch: 'delete' })),
    ];
    if (resource !== undefined && clientConfig !== undefined && changes.length > 0)
      await client.patch(resource, { name }, { type: 'strategic', patch: { webhooks: changes } });
  }

  /**
   * Writes the configurations once more that have changed a moment ago (Confirmation).
   * @returns the delay until it has to be called again, in milliseconds; undefined: after the next change
   */
  async confirm(): Promise<number | undefined> {
    const { client, name } = this.#options;
    const waits: number[] = [];
    for (const { resource, found, confirmation } of this.#kinds) {
      const configuration = found.get(name);
      const next = configuration && confirmation.next(configuration, performance.now());
      if (next === undefined) continue;
      if ('waitMs' in next) waits.push(next.waitMs);
      else await client.patch(resource, { name }, { type: 'merge', patch: next.patch });
    }
    return waits.length === 0 ? undefined : Math.min(...waits);
  }

  async #patch(
    resource: ApiResource,
    { webhooks = [] }: WebhookConfiguration,
    { bundle, path }: { bundle: string; path: string },
  ): Promise<void> {
    const { client, name, controllerUsers, log } = this.#options;
    const others = controllerUsers.filter((user) => user !== CONTROLLER_USER);
    const isChecked = this.#checked.has(resource.kind);
    const stale = webhooks.filter(
      (webhook) =>
        decoded(webhook.clientConfig) !== bundle ||
        pathOf(webhook.clientConfig) !== path ||
        !(isChecked || exempts(webhook, others)),
    );
    if (stale.length > 0) {
      const caBundle = Buffer.from(bundle).toString('base64');
      // A strategic merge patch merges webhooks and match conditions by name, and keeps their other fields.
      const patch = {
        webhooks: stale.map((webhook) => ({
          name: webhook.name,
          clientConfig: { caBundle, ...withPath(webhook.clientConfig, path) },
          ...(exemptsController(webhook) ? { matchConditions: [conditionPatch(others)] } : {}),
        })),
      };
      await client.patch(resource, { name }, { type: 'strategic', patch });
      log.info({ kind: resource.kind, name }, 'the webhook configuration was updated');
    }
    this.#checked.add(resource.kind);
  }
}

/** Whether the webhook has the condition for these users, or needs none. */
function exempts(webhook: RegisteredWebhook, others: readonly string[]): boolean {
  if (!exemptsController(webhook)) return true;
  const found = webhook.matchConditions?.find(({ name }) => name === NOT_BY_OTHERS);
  return found?.expression === (others.length === 0 ? undefined : notByOthers(others).expression);
}

/** Only the webhooks for Convoy's own kinds do. */
function exemptsController({ matchConditions = [] }: RegisteredWebhook): boolean {
  return matchConditions.some(({ name }) => name === NOT_BY_CONTROLLER);
}

function conditionPatch(others: readonly string[]): object {
  return others.length === 0 ? { name: NOT_BY_OTHERS, $patch: 'delete' } : notByOthers(others);
}

function pathOf({ url, service }: RegisteredWebhook['clientConfig']): string | undefined {
  return url === undefined ? service?.path : new URL(url).pathname;
}

function withPath({ url }: RegisteredWebhook['clientConfig'], path: string): object {
  return url === undefined ? { service: { path } } : { url: new URL(path, url).href };
}

function decoded({ caBundle = '' }: { caBundle?: string }): string {
  return Buffer.from(caBundle, 'base64').toString('utf8');
}
