import { setTimeout } from 'node:timers/promises';
import type { ApiAccess, ApiObject } from '../controlplane/apiAccess.ts';
import type { Behaviour } from './reportingMembers.ts';

const GROUP = 'fleet.example.com';
const CRDS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
const REPORT_EVERY_MS = 1_000;

/** `spec.members` of a Fleet of Instances, without its selector. */
export const INSTANCES = {
  apiVersion: `${GROUP}/v1`,
  kind: 'Instance',
  versionPath: '/spec/version',
  observedVersionPath: '/status/version',
  failedWhen: "status.phase == 'Failed'",
};

export function instancesPath(namespace: string): string {
  return `/apis/${INSTANCES.apiVersion}/namespaces/${namespace}/instances`;
}

export async function installInstances(api: ApiAccess): Promise<void> {
  await installKind(api, INSTANCES.kind);
}

/** Installs a CRD with a status, unless the cluster has it. */
export async function installKind(api: ApiAccess, kind: string): Promise<void> {
  const plural = `${kind.toLowerCase()}s`;
  const name = `${plural}.${GROUP}`;
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  const versions = [{ name: 'v1', served: true, storage: true, subresources: { status: {} }, schema }];
  const spec = {
    group: GROUP,
    scope: 'Namespaced',
    names: { kind, plural },
    versions,
  };
  if ((await api.request('GET', `${CRDS}/${name}`)).status === 404)
    await api.must('POST', CRDS, { metadata: { name }, spec });
  // A type is served a moment after it is established.
  while ((await api.request('GET', `/apis/${GROUP}/v1/${plural}`)).status === 404) await setTimeout(50);
}

/** The status of an Instance that runs the version of its spec. @param said what its pods report, with their names */
export function instanceStatus(
  version: string | undefined,
  generation: unknown,
  said: Record<string, unknown> = {},
): object {
  const {
    ready = true,
    outbox_messages: outboxDepth = 0,
    memory_pressure_state: memoryPressure = 0,
    phase = 'Running',
  } = said;
  return {
    ...{ version, phase, observedGeneration: generation },
    conditions: [
      { type: 'Ready', status: phase === 'Running' ? 'True' : 'False', message: `it is ${String(phase)}` },
    ],
    report: {
      version,
      ready,
      serving: true,
      outboxDepth,
      memoryPressure,
      sampledAt: new Date().toISOString(),
    },
  };
}

/** Runs the Instances of one namespace: each has its version at once, and reports every second. */
export class Operator {
  readonly #end = new AbortController();
  readonly #instances = new Map<string, ApiObject>();
  readonly #report: (instance: ApiObject) => void;
  readonly #timer: NodeJS.Timeout;
  #writing: Promise<unknown> = Promise.resolve();

  private constructor(api: ApiAccess, namespace: string, behaviour: Behaviour) {
    this.#report = ({ metadata: { name, generation }, spec }) => {
      const { version } = spec as { version?: string };
      if (version === undefined || this.#end.signal.aborted) return;
      const status = instanceStatus(version, generation, behaviour(version, name));
      this.#writing = this.#writing.then(() =>
        api.request('PATCH', `${instancesPath(namespace)}/${name}/status`, { status }),
      );
    };
    this.#timer = setInterval(() => this.#instances.forEach(this.#report), REPORT_EVERY_MS);
  }

  static async start(api: ApiAccess, namespace: string, behaviour: Behaviour): Promise<Operator> {
    await installInstances(api);
    const operator = new Operator(api, namespace, behaviour);
    void api.follow(instancesPath(namespace), (instance) => operator.#see(instance), operator.#end.signal);
    return operator;
  }

  async stop(): Promise<void> {
    clearInterval(this.#timer);
    this.#end.abort();
    await this.#writing;
  }

  #see(instance: ApiObject): void {
    const { name, generation } = instance.metadata;
    const isChanged = this.#instances.get(name)?.metadata['generation'] !== generation;
    this.#instances.set(name, instance);
    if (isChanged) this.#report(instance);
  }
}
