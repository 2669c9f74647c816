import type { ApiObject } from '../controlplane/apiAccess.ts';
import { groupIn, pathOf, type Place } from './sides.ts';

/** What a step has left, as facts such as `Secret db isNew`. */
export type Facts = Record<string, unknown>;

const KINDS = {
  ConfigMap: '/api/v1/namespaces/*/configmaps',
  Secret: '/api/v1/namespaces/*/secrets',
  ServiceAccount: '/api/v1/namespaces/*/serviceaccounts',
  Pod: '/api/v1/namespaces/*/pods',
  Job: '/apis/batch/v1/namespaces/*/jobs',
  Deployment: '/apis/apps/v1/namespaces/*/deployments',
};
const OF_THE_CHART = /^(?:web|settings|data|extra|db|token|init|situation|twin|[az]-hook-\d)(--\d+)?$/;

const FAIL = 'convoy.kumodo.io/test-fail';

interface Spec {
  activeDeadlineSeconds?: number;
  containers?: { args: string[] }[];
  template?: { spec: Spec };
  versions?: { schema: { openAPIV3Schema: { properties: Record<string, object>; required?: string[] } } }[];
}

/** Sees what a tool does in a namespace, by the API server alone. */
export class Observer {
  readonly #place: Place;
  readonly #stop = new AbortController();
  /** By namespace. */
  readonly #watches = new Map<string, Promise<unknown>>();
  readonly #uids = new Set<unknown>();
  readonly #runs = new Map<unknown, { name: string; at: number }>();
  #reportedRuns = 0;
  /** The input with which each random value has first appeared. */
  readonly #origins = new Map<string, string>();

  constructor(place: Place) {
    this.#place = place;
    this.follow();
  }

  /** Watches the present target. */
  follow(): void {
    const {
      cluster,
      target: { namespace },
    } = this.#place;
    if (this.#watches.has(namespace)) return;
    const ran = async ({ kind, metadata, status }: ApiObject) => {
      const { name, uid, resourceVersion, annotations = {} } = metadata;
      if (!OF_THE_CHART.test(name)) return;
      if (!this.#runs.has(uid)) this.#runs.set(uid, { name, at: Number(resourceVersion) });
      // Of the simulated pods, only those of Jobs come to an end by themselves.
      if (
        kind !== 'Pod' ||
        (status as { phase: string }).phase !== 'Running' ||
        FAIL in (annotations as object)
      )
        return;
      const path = `${KINDS.Pod.replace('*', namespace)}/${name}/status`;
      await cluster.api.request('PATCH', path, { metadata: { uid }, status: { phase: 'Succeeded' } });
    };
    const watches = [KINDS.Job, KINDS.Pod].map((path) =>
      cluster.api.follow(path.replace('*', namespace), ran, this.#stop.signal),
    );
    this.#watches.set(namespace, Promise.all(watches));
  }

  /** @param input names the input of the step */
  async facts(input: string): Promise<Facts> {
    const { cluster, target, sequence } = this.#place;
    const facts: Facts = {};
    for (const [kind, path] of Object.entries(KINDS)) {
      const { items } = await cluster.api.must('GET', path.replace('*', target.namespace));
      for (const object of items as ApiObject[]) {
        const { uid, deletionTimestamp } = object.metadata;
        const [name = ''] = object.metadata.name.split('--');
        if (
          !OF_THE_CHART.test(name) ||
          object.metadata.name !== name + target.suffix ||
          deletionTimestamp !== undefined
        )
          continue;
        const found = { isNew: !this.#uids.has(uid), ...this.#contentOf(kind, object, input) };
        for (const [what, value] of Object.entries(found)) facts[`${kind} ${name} ${what}`] = value;
        this.#uids.add(uid);
      }
    }
    const runs = [...this.#runs.values()].sort((a, b) => a.at - b.at).slice(this.#reportedRuns);
    this.#reportedRuns += runs.length;
    facts['hooks that ran'] = runs.map(({ name }) => name).join(' ');
    facts['generated keys'] = Object.keys(await this.keys()).join(' ');
    if (sequence.shape.hasCrd) {
      const { versions = [] } = (await cluster.api.must('GET', this.#crd('things')))['spec'] as Spec;
      facts['fields of the CRD'] = Object.keys(versions[0]?.schema.openAPIV3Schema.properties ?? {}).length;
    }
    if (sequence.shape.templatedCrd !== 'none') {
      const { body } = await cluster.api.request('GET', this.#crd('parts'));
      const { required, properties } =
        (body['spec'] as Spec | undefined)?.versions?.[0]?.schema.openAPIV3Schema ?? {};
      facts['rules of the templated CRD'] = JSON.stringify([required?.length, properties?.['field0']]);
      facts['fields of the templated CRD'] = Object.keys(properties ?? {}).length;
    }
    return facts;
  }

  /** The values of the Secret `keys`. */
  async keys(): Promise<Record<string, string>> {
    const { cluster, target } = this.#place;
    const { body } = await cluster.api.request('GET', pathOf(target, 'secrets/keys'));
    return (body['data'] ?? {}) as Record<string, string>;
  }

  async end(): Promise<void> {
    this.#stop.abort();
    await Promise.all(this.#watches.values());
    for (const plural of ['things', 'parts'])
      await this.#place.cluster.api.request('DELETE', this.#crd(plural));
  }

  #crd(plural: string): string {
    return `/apis/apiextensions.k8s.io/v1/customresourcedefinitions/${plural}.${groupIn(this.#place)}`;
  }

  #contentOf(kind: string, { data = {}, spec = {} }: ApiObject, input: string): Facts {
    const { activeDeadlineSeconds, template, containers = template?.spec.containers } = spec as Spec;
    if (containers !== undefined) return { args: containers[0]?.args.join(' '), activeDeadlineSeconds };
    const texts = Object.entries(data as Record<string, string>).map(
      ([key, text]) => [key, kind === 'Secret' ? atob(text) : text] as const,
    );
    const random = new Map(texts).get('random');
    // Only a password that a user has chosen has a dash.
    if (random === undefined || random.includes('-')) return Object.fromEntries(texts);
    if (!this.#origins.has(random)) this.#origins.set(random, input);
    return {
      ...Object.fromEntries(texts.map(([key, text]) => [key, text.replace(random, 'RANDOM')])),
      random: this.#origins.get(random),
    };
  }
}
