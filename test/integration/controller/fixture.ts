import { expect } from 'vitest';
import { SYNC } from '../../../api/annotations.ts';
import type { ReleaseInventorySpec } from '../../../api/inventory.ts';
import type { Condition, Release, ReleaseSpec } from '../../../api/release.ts';
import { conditionOf } from '../../../engine/status/conditions.ts';
import type { ApiObject } from '../../controlplane/apiAccess.ts';
import type { AuditLog } from '../../controlplane/audit.ts';
import type { Cluster } from '../../controlplane/cluster.ts';
import { useAuditedCluster, useCluster, useNamespace } from '../../controlplane/fixture.ts';
import type { ControllerProcess } from '../../support/controllerProcess.ts';
import {
  isApplied,
  createRelease,
  patchRelease,
  releasesPath,
  waitForReady,
} from '../../support/releases.ts';
import {
  type Flag,
  useController,
  type UsedController,
  useOwnController,
} from '../../support/useController.ts';

export const NAME = 'app';

/** What tests do with Releases, with one namespace for each test. */
export class Releases {
  readonly cluster: Cluster;
  readonly #namespace: () => string;
  readonly #controller: UsedController | undefined;

  /** @param controller undefined if each test starts its own */
  constructor(cluster: Cluster, namespace: () => string, controller?: UsedController) {
    this.cluster = cluster;
    this.#namespace = namespace;
    this.#controller = controller;
  }

  get namespace(): string {
    return this.#namespace();
  }

  get controller(): ControllerProcess {
    return this.#used.process;
  }

  /** Starts a controller after the previous one was stopped. */
  startController(): Promise<void> {
    return this.#used.start();
  }

  /** Kills the controller, and starts another one. */
  restartController(): Promise<void> {
    return this.#used.restart();
  }

  get #used(): UsedController {
    if (this.#controller === undefined) throw new Error('each test of the file starts its own controllers');
    return this.#controller;
  }

  async create(spec: ReleaseSpec, { name = NAME, annotations = {}, soaks = false } = {}): Promise<Release> {
    return await createRelease(this.cluster.api, {
      namespace: this.namespace,
      name,
      spec,
      annotations,
      soaks,
    });
  }

  /** Merge patch. */
  async patch(patch: object, name = NAME): Promise<Release> {
    return await patchRelease(this.cluster.api, { namespace: this.namespace, name }, patch);
  }

  /** Sets an inline source, whatever the source was before. */
  async inline(text: string, name = NAME): Promise<Release> {
    return await this.patch({ spec: { source: { inline: text, configMap: null } } }, name);
  }

  /** Sets an inline source with its deadline: a long one if it should succeed. */
  async inlineWithin(deadline: string, inline: string): Promise<Release> {
    return await this.patch({ spec: { source: { inline }, healthAssessment: { deadline } } });
  }

  /** Requests a sync, which sends all objects again, and waits until they are applied. */
  async sync(id = 'again', name = NAME): Promise<Release> {
    await this.requestSync(id, {}, name);
    return await this.until((release) => resultOfSync(release, id) === 'Applied', name);
  }

  /** Requests a sync without waiting for it. */
  async requestSync(id: string, request: object = {}, name = NAME): Promise<void> {
    const annotations = { [SYNC]: JSON.stringify({ id, ...request }) };
    await this.patch({ metadata: { annotations } }, name);
  }

  /** Requests a sync, and waits until it has a result, which may be an error. */
  async requestSyncAndWait(id: string, request: object = {}, name = NAME): Promise<Release> {
    await this.requestSync(id, request, name);
    return await this.until((release) => resultOfSync(release, id) !== undefined, name);
  }

  /** Suspends the Release, and waits until it is. */
  async suspend(name = NAME): Promise<void> {
    await this.patch({ spec: { suspend: true } }, name);
    await this.ready('Suspended', name);
  }

  /** Requests the deletion of the Release without waiting for it. */
  async delete(): Promise<void> {
    await this.cluster.api.must('DELETE', `${releasesPath(this.namespace)}/${NAME}`);
  }

  /** Deletes Releases, and waits until they are gone. */
  async deleteAndWait(...names: readonly string[]): Promise<void> {
    const deleted = names.length === 0 ? [NAME] : names;
    const path = releasesPath(this.namespace);
    for (const name of deleted) await this.cluster.api.must('DELETE', `${path}/${name}`);
    for (const name of deleted) await this.cluster.api.waitForGone(path, name);
  }

  /** Waits until Ready has this reason for the current generation. */
  async ready(reason: string, name = NAME): Promise<Release> {
    return await waitForReady(this.cluster.api, { namespace: this.namespace, name }, reason);
  }

  /** Like `ready('Applied')`, for objects that never become healthy here, such as a claim that nothing binds. */
  async applied(name = NAME): Promise<Release> {
    return await this.until(isApplied, name);
  }

  /** Waits until the predicate is true for the Release. */
  async until(predicate: (release: Release) => boolean, name = NAME): Promise<Release> {
    const path = releasesPath(this.namespace);
    const found = await this.cluster.api.waitForNamed(path, name, (object) =>
      predicate(object as unknown as Release),
    );
    return found as unknown as Release;
  }

  /** The current state of the Release. */
  async untilPruneWaits(part: string, name = NAME): Promise<Release> {
    return await this.until(
      (release) => condition(release, 'Pruned')?.message?.includes(part) === true,
      name,
    );
  }

  async get(name = NAME): Promise<Release> {
    return (await this.cluster.api.must(
      'GET',
      `${releasesPath(this.namespace)}/${name}`,
    )) as unknown as Release;
  }

  /** The object at a path in the test's namespace (`configmaps/web`), or undefined. */
  async find(path: string, api = '/api/v1'): Promise<ApiObject | undefined> {
    return await this.findAt(`${api}/namespaces/${this.namespace}/${path}`);
  }

  /** The object at a path, or undefined. */
  async findAt(path: string): Promise<ApiObject | undefined> {
    const { status, body } = await this.cluster.api.request('GET', path);
    if (status === 404) return undefined;
    expect(status, JSON.stringify(body)).toBe(200);
    return body;
  }

  /** Waits until there is no object at a path. */
  async untilGone(collection: string, name: string): Promise<void> {
    await this.cluster.kubectl('wait', '--for=delete', '-n', this.namespace, `${collection}/${name}`);
  }

  async createConfigMap(name: string, content: object, labels: Record<string, string> = {}): Promise<void> {
    await this.cluster.api.must('POST', `/api/v1/namespaces/${this.namespace}/configmaps`, {
      metadata: { name, labels },
      ...content,
    });
  }

  async createSecret(name: string, stringData: object, type = 'Opaque'): Promise<void> {
    await this.cluster.api.must('POST', `/api/v1/namespaces/${this.namespace}/secrets`, {
      metadata: { name },
      type,
      stringData,
    });
  }

  async patchConfigMap(name: string, patch: object): Promise<void> {
    await this.cluster.api.must('PATCH', `/api/v1/namespaces/${this.namespace}/configmaps/${name}`, patch);
  }

  /** The data of a ConfigMap in the test's namespace, or undefined. */
  async dataOf(configMap: string): Promise<unknown> {
    return (await this.find(`configmaps/${configMap}`))?.['data'];
  }

  /** Makes the first pod in the test's namespace ready, without a new render. */
  async healPod(): Promise<void> {
    const pods = `/api/v1/namespaces/${this.namespace}/pods`;
    const pod = await this.cluster.api.waitFor(pods, ({ metadata }) =>
      Object.hasOwn(metadata.annotations ?? {}, 'convoy.kumodo.io/test-fail'),
    );
    const healed = { metadata: { annotations: { 'convoy.kumodo.io/test-fail': null } } };
    await this.cluster.api.must('PATCH', `${pods}/${pod.metadata.name}`, healed);
  }

  /** Names of all objects in the inventories of the test's namespace. */
  async listed(): Promise<string[]> {
    return (await this.inventory()).flatMap(namesIn);
  }

  /** All inventory shards in the test's namespace. */
  async inventory(): Promise<ApiObject[]> {
    const path = `/apis/core.convoy.kumodo.io/v1alpha1/namespaces/${this.namespace}/releaseinventories`;
    const { items } = (await this.cluster.api.must('GET', path)) as unknown as { items: ApiObject[] };
    return items;
  }

  /** Waits for an Event about the Release. */
  async event(type: string, reason: string, part: string): Promise<ApiObject> {
    const path = `/apis/events.k8s.io/v1/namespaces/${this.namespace}/events`;
    return await this.cluster.api.waitFor(
      path,
      (event) => event['type'] === type && event['reason'] === reason && String(event['note']).includes(part),
    );
  }
}

/**
 * Releases that act with the rights of the controller, which all files of the worker share. Call it at the top of a test file.
 * @param flags of the controller: if there are any, the file has a controller of its own
 */
export function useReleases(flags: readonly Flag[] = []): Releases {
  return releasesOn(useCluster(), flags);
}

/** The same with an audit log of all requests since the beginning of the file. */
export function useAuditedReleases(flags: readonly string[] = []): { releases: Releases; audit: AuditLog } {
  const cluster = useAuditedCluster();
  return { releases: releasesOn(cluster, flags), audit: cluster.audit };
}

/** The same on a given cluster. */
export function releasesOn(cluster: Cluster, flags: readonly Flag[] = []): Releases {
  const controller =
    flags.length === 0
      ? useController(cluster)
      : useOwnController(cluster, ['--act-as-controller', ...flags]);
  return new Releases(cluster, useNamespace(cluster), controller);
}

/** A condition without the fields that change with every write. */
export function condition(release: Release, type: Condition['type']): Partial<Condition> | undefined {
  const found = conditionOf(release.status?.conditions, type);
  if (found === undefined) return undefined;
  const { status, reason, message } = found;
  return { type, status, reason, message };
}

/** The result of a sync request; undefined: it has none yet. */
export function resultOfSync({ status }: Release, id: string): string | undefined {
  return status?.sync?.recent?.find((request) => request.id === id)?.result;
}

/** Whether the rollout of the current generation has this state. */
export function rolloutIs(state: string | undefined): (release: Release) => boolean {
  return ({ metadata, status }) =>
    status?.observedGeneration === metadata.generation && status?.rollout?.state === state;
}

/** Joins YAML documents into one text. */
export function documents(...texts: readonly string[]): string {
  return texts.join('---\n');
}

/** Names of the objects that an inventory shard lists. */
export function namesIn(shard: ApiObject): string[] {
  return (shard['spec'] as ReleaseInventorySpec).entries.map(({ name }) => name);
}
