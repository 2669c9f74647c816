import { setTimeout as sleep } from 'node:timers/promises';
import { CLUSTER_NOTES } from '../../../api/annotations.ts';
import type { Cluster, Kubeconfig } from '../../../api/cluster.ts';
import { API_VERSION, RESOURCES } from '../../../api/group.ts';
import type { KubeObject } from '../../../api/object.ts';
import { shortened } from '../../../api/ownership.ts';
import { conditionOf } from '../../../engine/status/conditions.ts';
import type { KubeClient } from '../../../kube/client.ts';
import { findLive } from '../../../kube/find.ts';
import { SECRETS, SERVICE_ACCOUNTS } from '../../../kube/resource.ts';
import { isForbidden, unless, unlessGone } from '../../../kube/transport/errors.ts';
import { resourceOf } from '../../install/objects.ts';
import { type Login, loginObjects } from './identity.ts';
import { CliProblem } from '../../../client/base/problem.ts';
import type { Note } from '../../install/steps.ts';
import type { Address } from './kubeconfig.ts';
import type { Grants } from './access.ts';
import { outdatedCrds, UPGRADE_CRDS } from '../../../apply/stored/crds.ts';

const fieldManager = 'kubectl-convoy-cluster';
const POLL_MS = 200;
/** The controller retries, and a new token may not have reached every API server yet. */
const PATIENCE_MS = 8000;

/** The Cluster and its Secret, as far as they exist. */
export interface Registered {
  cluster: Cluster | undefined;
  secret: KubeObject | undefined;
  /** The ServiceAccount of an identity. */
  account?: KubeObject | undefined;
}

/** What an earlier run has noted. */
export function notesOf({
  cluster,
  secret,
  account,
}: Registered): Address & Record<'target' | 'origin' | 'user', string | undefined> {
  const notes =
    (cluster?.spec?.kubeconfig?.identity === undefined ? secret : account)?.metadata.annotations ?? {};
  return {
    target: notes[CLUSTER_NOTES.target],
    origin: notes[CLUSTER_NOTES.origin],
    user: notes[CLUSTER_NOTES.user],
    server: notes[CLUSTER_NOTES.server],
    tlsServerName: notes[CLUSTER_NOTES.tlsServerName],
  };
}

/** A kubeconfig, and the key of the Secret for it. */
export interface Entry {
  key: string;
  text: string;
  target: string;
  origin: string;
  labels: Record<string, string>;
  /** For `spec.namespaces`. */
  namespaces: string[];
  grants: Grants;
  /** Replaces the Secret. */
  login: Login | undefined;
}

/**
 * What `cluster add` does on the cluster of the controller. Each token gets a new key in the Secret. That changes the generation
 * of the Cluster, so its status tells whether the controller has connected with the new token, and not with the old one.
 */
export class Home {
  readonly #client: KubeClient;
  readonly at: { namespace: string; name: string };
  readonly secretAt: { namespace: string; name: string };
  readonly accountAt: { namespace: string; name: string };

  constructor(client: KubeClient, namespace: string, name: string) {
    this.#client = client;
    this.at = { namespace, name };
    this.secretAt = { namespace, name: shortened(`${name}-kubeconfig`, 253) };
    this.accountAt = { namespace, name: shortened(`${name}-login`, 253) };
  }

  async read(): Promise<Registered> {
    const outdated = await outdatedCrds(this.#client);
    if (outdated !== undefined) throw new CliProblem(outdated, { hints: [UPGRADE_CRDS] });
    const [cluster, secret, account] = await Promise.all([
      findLive<Cluster>(this.#client, RESOURCES.Cluster, this.at),
      findLive(this.#client, SECRETS, this.secretAt),
      // Only an identity needs this right.
      findLive(this.#client, SERVICE_ACCOUNTS, this.accountAt).catch(unless(isForbidden)),
    ]);
    return { cluster, secret, account };
  }

  /** Adds a kubeconfig to the Secret, and makes the Cluster use it. @throws CliProblem if the Cluster has changed since `before` */
  async register(before: Registered, entry: Entry, { dryRun }: { dryRun: boolean }): Promise<Cluster> {
    const options = { fieldManager, dryRun };
    const kubeconfig = await this.#store(before, entry, options);
    const { namespaces, grants, labels } = entry;
    const spec = {
      kubeconfig,
      grants: Object.fromEntries(grants),
      ...(namespaces.length > 0 && { namespaces }),
    };
    const cluster: Cluster = {
      apiVersion: API_VERSION,
      kind: 'Cluster',
      metadata: { ...this.at, labels },
      spec,
    };
    return await (before.cluster === undefined
      ? this.#client.create(RESOURCES.Cluster, cluster, options)
      : this.#point(before.cluster, spec, dryRun));
  }

  /** @returns `spec.kubeconfig` */
  async #store(
    before: Registered,
    entry: Entry,
    options: { fieldManager: string; dryRun: boolean },
  ): Promise<Kubeconfig> {
    const annotations = { [CLUSTER_NOTES.target]: entry.target, [CLUSTER_NOTES.origin]: entry.origin };
    if (entry.login !== undefined) {
      for (const object of loginObjects(this.accountAt, {
        ...annotations,
        [CLUSTER_NOTES.run]: entry.key,
        [CLUSTER_NOTES.user]: entry.login.user,
        ...(entry.login.isOwnAddress && { [CLUSTER_NOTES.server]: entry.login.kubeconfig.server }),
      }))
        await this.#client.apply(resourceOf(object), object, { ...options, force: true });
      return entry.login.kubeconfig;
    }
    const data = { [entry.key]: Buffer.from(entry.text).toString('base64') };
    if (before.secret === undefined)
      await this.#client.create(
        SECRETS,
        { apiVersion: 'v1', kind: 'Secret', metadata: { ...this.secretAt, annotations }, data },
        options,
      );
    else await this.#client.patch(SECRETS, this.secretAt, { type: 'merge', patch: { data } }, options);
    return { secretRef: { name: this.secretAt.name, key: entry.key } };
  }

  /** Makes the Cluster use the kubeconfig that it had before, and removes the new one. Its grants stay, as on the target. */
  async restore(
    registered: Cluster,
    before: Cluster,
    { key, login }: Pick<Entry, 'key' | 'login'>,
  ): Promise<void> {
    await this.#point(
      registered,
      { kubeconfig: before.spec?.kubeconfig, namespaces: before.spec?.namespaces },
      false,
    );
    if (login !== undefined) return;
    const patch = { data: { [key]: null } };
    await this.#client.patch(SECRETS, this.secretAt, { type: 'merge', patch }, { fieldManager });
  }

  /** Waits until the controller has connected with this generation. @throws CliProblem if it cannot */
  async untilConnected(
    registered: Cluster,
    { note, signal, user }: { note: Note; signal: AbortSignal; user: string | undefined },
  ): Promise<Cluster> {
    let failingSince: number | undefined;
    for (;;) {
      signal.throwIfAborted();
      const cluster = await this.#unchanged(registered);
      const ready = conditionOf(cluster.status?.conditions, 'Ready');
      if (ready !== undefined && ready.observedGeneration === cluster.metadata.generation) {
        if (ready.status === 'True') return requireUser(cluster, user);
        failingSince ??= performance.now();
        if (ready.reason === 'KubeconfigRefused' || performance.now() - failingSince > PATIENCE_MS)
          throw this.#notConnected(ready.message, cluster);
        note(ready.message);
      } else note('waiting for the controller');
      await sleep(POLL_MS);
    }
  }

  /** Sets the labels, notes what has worked, and removes the earlier kubeconfigs. */
  async settle(
    before: Registered,
    { target, origin, labels, login }: Entry,
    address: Address,
  ): Promise<void> {
    const annotations = {
      [CLUSTER_NOTES.target]: target,
      [CLUSTER_NOTES.origin]: origin,
      [CLUSTER_NOTES.server]: address.server ?? null,
      [CLUSTER_NOTES.tlsServerName]: address.tlsServerName ?? null,
    };
    const data = Object.fromEntries(Object.keys(before.secret?.['data'] ?? {}).map((key) => [key, null]));
    const patch = { metadata: { annotations }, data };
    if (login === undefined)
      await this.#client.patch(SECRETS, this.secretAt, { type: 'merge', patch }, { fieldManager });
    else if (before.secret !== undefined) await this.#client.delete(SECRETS, this.secretAt).catch(unlessGone);
    const labelled = { type: 'merge', patch: { metadata: { labels } } } as const;
    await this.#client.patch(RESOURCES.Cluster, this.at, labelled, { fieldManager });
  }

  /** Of two commands at the same time only one gets past this, so neither revokes the token that is in use. */
  async #point(seen: Cluster, fields: object, dryRun: boolean): Promise<Cluster> {
    const { spec } = await this.#unchanged(seen);
    const patch = [
      { op: 'test', path: '/metadata/generation', value: seen.metadata.generation },
      { op: 'add', path: '/spec', value: { ...spec, ...fields } },
    ];
    const options = { fieldManager, dryRun };
    return await this.#client.patch<Cluster>(RESOURCES.Cluster, this.at, { type: 'json', patch }, options);
  }

  async #unchanged({ metadata }: Cluster): Promise<Cluster> {
    const live = await findLive<Cluster>(this.#client, RESOURCES.Cluster, this.at);
    if (live !== undefined && live.metadata.generation === metadata.generation) return live;
    throw new ChangedMeanwhile(
      `Cluster ${this.at.name} in ${this.at.namespace} was changed by somebody else`,
      {
        why: ['its spec changed while this command ran'],
        hints: ['wait until the other change has ended, and repeat the command'],
      },
    );
  }

  #notConnected(message: string, { spec }: Cluster): CliProblem {
    return new CliProblem(
      `the controller cannot connect to Cluster ${this.at.name} in ${this.at.namespace}`,
      {
        why: [message],
        hints: [
          'if it reaches the API server at another address than you do: add --server https://HOST:PORT',
          spec?.kubeconfig?.identity === undefined
            ? 'if the certificate has another name than this address: add --tls-server-name NAME'
            : 'if the login above is not trusted yet: set that up, and repeat the command',
        ],
      },
    );
  }
}

/** The Cluster is no longer as this command has left it. */
export class ChangedMeanwhile extends CliProblem {}

/** Any user that the target knows can connect, but only this one has the rights. @throws CliProblem */
function requireUser(cluster: Cluster, wanted: string | undefined): Cluster {
  const { user = wanted } = cluster.status ?? {};
  if (wanted === undefined || user === wanted) return cluster;
  throw new CliProblem(`the target knows this login as ${user ?? ''}, not as ${wanted}`, {
    hints: ['if that is right, repeat the command with it as --target-user'],
  });
}
