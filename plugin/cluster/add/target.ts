import { setTimeout as sleep } from 'node:timers/promises';
import { DEFAULTS } from '../../../api/limits.ts';
import type { KubeObject } from '../../../api/object.ts';
import type { KubeClient, ObjectName } from '../../../kube/client.ts';
import { findLive } from '../../../kube/find.ts';
import { NAMESPACES, SECRETS } from '../../../kube/resource.ts';
import { isAllowed } from '../../../kube/reviews.ts';
import { secretText } from '../../../kube/secretText.ts';
import { ApiError, unlessGone } from '../../../kube/transport/errors.ts';
import { Refused, resourceOf, untilObjects } from '../../install/objects.ts';
import type { Note } from '../../install/steps.ts';
import {
  type Access,
  ACCESS_LABEL,
  ACCOUNT_NAMESPACE,
  accountObjects,
  deployerObjects,
  managerOf,
  otherGrants,
} from './access.ts';
import type { Issued } from './kubeconfig.ts';
import { isHeldBy, otherHolders } from './grants.ts';

const POLL_MS = 200;

/** A binding that gives a team more than its grant. */
export interface Kept {
  team: string;
  binding: KubeObject;
  /** See `otherHolders`. */
  holders: string[];
}

/** What `cluster add` does on the cluster that is added. */
export class Target {
  readonly #client: KubeClient;
  readonly #access: Access;
  readonly #signal: AbortSignal;
  readonly #manager: string;

  constructor(client: KubeClient, access: Access, signal: AbortSignal) {
    this.#client = client;
    this.#access = access;
    this.#signal = signal;
    this.#manager = managerOf(access.account);
  }

  /** Creates the namespaces, the accounts and their rights. @throws Refused */
  async grant({ dryRun }: { dryRun: boolean }): Promise<void> {
    const created = new Set<string | undefined>();
    for (const name of this.#access.grants.keys()) {
      if ((await findLive(this.#client, NAMESPACES, { name })) !== undefined) continue;
      await this.#apply({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } }, dryRun);
      created.add(name);
    }
    for (const object of [...accountObjects(this.#access), ...deployerObjects(this.#access)])
      if (!(dryRun && created.has(object.metadata.namespace))) await this.#apply(object, dryRun);
  }

  /**
   * Takes back what an earlier run has granted.
   * @param named the teams of this run, which also lose a binding that has no field of this Cluster, as after a restore
   * @returns the bindings that stay, because others need them
   */
  async withdrawOtherGrants(named: ReadonlySet<string>): Promise<Kept[]> {
    const { account, grants } = this.#access;
    const kept: Kept[] = [];
    for (const [team, grant] of grants)
      for (const binding of otherGrants(team, grant)) {
        const at: ObjectName = binding.metadata;
        const live = await findLive(this.#client, resourceOf(binding), at);
        if (live === undefined) continue;
        const { managedFields = [], resourceVersion = '' } = live.metadata;
        const holders = await otherHolders(this.#client, live, account);
        const isOurs = isHeldBy(live, account);
        if (holders.length === 0 && (isOurs || named.has(team))) {
          await this.#client.delete(resourceOf(binding), at, { resourceVersion });
          continue;
        }
        // Without our entry, the last Cluster that needs the binding can delete it.
        const rest = managedFields.filter(({ manager }) => manager !== this.#manager);
        const patch = { metadata: { resourceVersion, managedFields: rest } };
        if (isOurs)
          await this.#client.patch(
            resourceOf(binding),
            at,
            { type: 'merge', patch },
            { fieldManager: this.#manager },
          );
        if (grant !== 'cluster-admin') kept.push({ team, binding, holders });
      }
    return kept;
  }

  /** Waits until the rights have effect, which takes a moment with several API servers. */
  async untilAllowed(note: Note): Promise<void> {
    const { account, grants } = this.#access;
    const name = DEFAULTS.serviceAccountName;
    const controller = this.#access.users.at(-1) ?? `system:serviceaccount:${ACCOUNT_NAMESPACE}:${account}`;
    const needs = [
      { user: controller, verb: 'watch', resource: 'serviceaccounts' },
      ...[...grants].flatMap(([namespace, grant]) => [
        { user: controller, verb: 'impersonate', resource: 'serviceaccounts', namespace, name },
        ...(grant === 'none'
          ? []
          : [
              {
                user: `system:serviceaccount:${namespace}:${name}`,
                verb: 'patch',
                resource: 'configmaps',
                namespace,
              },
            ]),
      ]),
    ];
    for (const { user, ...resourceAttributes } of needs)
      while (!(await isAllowed(this.#client, { user, resourceAttributes }))) {
        note(`waiting until ${user} may ${resourceAttributes.verb} ${resourceAttributes.resource}`);
        await sleep(POLL_MS);
        this.#signal.throwIfAborted();
      }
  }

  /** The names of the Secrets with tokens of the account. */
  async tokens(): Promise<string[]> {
    const { items } = await this.#client.listAll(SECRETS, {
      namespace: ACCOUNT_NAMESPACE,
      labelSelector: `${ACCESS_LABEL}=${this.#access.account}`,
      metadataOnly: true,
    });
    return items.map(({ metadata }) => metadata.name);
  }

  /** Creates a token that is valid until its Secret is deleted. One of the TokenRequest API would expire. */
  async issue(name: string): Promise<Issued> {
    const { account } = this.#access;
    const at = { namespace: ACCOUNT_NAMESPACE, name };
    const marks = {
      labels: { [ACCESS_LABEL]: account },
      annotations: { 'kubernetes.io/service-account.name': account },
    };
    const type = 'kubernetes.io/service-account-token';
    const request = { apiVersion: 'v1', kind: 'Secret', metadata: { ...at, ...marks }, type };
    await this.#apply(request, false);
    await untilObjects(this.#client, [request], (live) => secretText(live, 'token') !== '', this.#signal);
    const secret = await this.#client.get(SECRETS, at);
    return { token: secretText(secret, 'token'), caPem: secretText(secret, 'ca.crt') };
  }

  async revoke(tokens: readonly string[]): Promise<void> {
    for (const name of tokens)
      await this.#client.delete(SECRETS, { namespace: ACCOUNT_NAMESPACE, name }).catch(unlessGone);
  }

  /** Not forced: the subjects that somebody has added to a shared binding must not be lost. */
  async #apply(object: KubeObject, dryRun: boolean): Promise<void> {
    const force = object.metadata.labels?.[ACCESS_LABEL] !== undefined;
    const options = { fieldManager: this.#manager, force, dryRun, signal: this.#signal };
    try {
      await this.#client.apply(resourceOf(object), object, options);
    } catch (error) {
      throw error instanceof ApiError && [400, 403, 409, 422].includes(error.status)
        ? new Refused(object, error)
        : error;
    }
  }
}
