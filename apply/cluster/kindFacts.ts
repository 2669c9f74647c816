import type { KubeObject } from '../../api/object.ts';
import { factsOf, type KindFacts } from '../../engine/health/subject.ts';
import type { KubeClient } from '../../kube/client.ts';
import { crdResources } from '../../kube/discovery/crdResources.ts';
import {
  type ApiResource,
  CUSTOM_RESOURCE_DEFINITIONS,
  resourceApiVersion,
  STORAGE_CLASSES,
} from '../../kube/resource.ts';
import { isForbidden, isNotFound, unless } from '../../kube/transport/errors.ts';
import { GROUP } from '../../api/group.ts';
import { isBuiltInGroup } from '../../engine/objects/builtIn.ts';

/** Caches facts about kinds that their objects do not contain, but that health depends on: from CRDs and StorageClasses. */
export class KindFactsCache {
  readonly #client: KubeClient;
  readonly #known = new Map<string, Promise<KindFacts>>();

  constructor(client: KubeClient) {
    this.#client = client;
  }

  /**
   * Returns no facts for a kind without a CRD, or if the controller is not allowed to read it.
   * @throws ApiError, ConnectionError
   */
  async of(resource: ApiResource): Promise<KindFacts> {
    if (resource.group === '' && resource.kind === 'PersistentVolumeClaim') return await this.#ofClaims();
    // Convoy's own kinds have CRDs.
    if (resource.group !== GROUP && isBuiltInGroup(resource.group)) return {};
    const id = idOf(resource);
    const facts = this.#known.getOrInsertComputed(id, () => this.#ask(resource));
    try {
      return await facts;
    } catch (error) {
      this.#known.delete(id);
      throw error;
    }
  }

  /** Caches the facts in a CRD that was just applied, which saves a request. */
  learn(definition: KubeObject): void {
    for (const resource of crdResources(definition)) {
      this.#known.set(idOf(resource), Promise.resolve(factsOf(definition, resource.version)));
    }
  }

  /** Not cached: StorageClasses change, and there are few claims. */
  async #ofClaims(): Promise<KindFacts> {
    const classes = await this.#client.listAll(STORAGE_CLASSES).catch(unless(isForbidden));
    const late = classes?.items.filter((item) => item['volumeBindingMode'] === 'WaitForFirstConsumer');
    return late === undefined ? {} : { lateBinding: new Set(late.map(({ metadata }) => metadata.name)) };
  }

  async #ask({ group, plural, version }: ApiResource): Promise<KindFacts> {
    const read = this.#client.get(CUSTOM_RESOURCE_DEFINITIONS, { name: `${plural}.${group}` });
    const definition = await read.catch(unless(isNotFound, isForbidden));
    return definition === undefined ? {} : factsOf(definition, version);
  }
}

function idOf(resource: ApiResource): string {
  return `${resourceApiVersion(resource)}|${resource.kind}`;
}
