// One member as Kubernetes runs it: its pods are the truth, and its object is all that Convoy gets to see.
import { FLEET_ATTEMPT, FLEET_HOLD, SYNC } from '../../../../../api/annotations.ts';
import type { FleetSpec } from '../../../../../api/fleet/fleet.ts';
import { API_VERSION } from '../../../../../api/group.ts';
import type { KubeObject } from '../../../../../api/object.ts';
import { assess } from '../../../../../engine/health/assess.ts';
import { doubtsAbout, workloadPodsOf } from '../../../../../engine/members/pods.ts';
import { START } from '../server.ts';

const selector = { matchLabels: { app: 'kura' } };

export const KINDS = {
  Release: { apiVersion: API_VERSION, kind: 'Release', selector },
  Workload: { apiVersion: 'apps/v1', kind: 'Deployment', selector, container: 'main' },
  Cache: {
    ...{ apiVersion: 'example.com/v1', kind: 'Cache', selector },
    ...{ versionPath: '/spec/version', observedVersionPath: '/status/version' },
  },
} satisfies Record<string, FleetSpec['members']>;

export type Kind = keyof typeof KINDS;
/** How pods are replaced. A StatefulSet waits for one that is not ready. */
export type Strategy = 'Recreate' | 'RollingUpdate' | 'StatefulSet';
export type Symptom = 'crash' | 'errors' | 'failed';

export interface Pod {
  version: string;
  startedMs: number;
  /** Only a pod that a scale-up adds takes time to start. */
  readyMs?: number;
}

const START_UP_MS = 20_000;

export interface Physics {
  kind: Kind;
  strategy: Strategy;
  nowMs: () => number;
  symptomOf: (pod: Pod, instance: Instance) => Symptom | undefined;
}

let uids = 0;

export class Instance {
  readonly uid = `uid-${(uids += 1)}`;
  readonly name: string;
  readonly createdMs: number;
  /** What stands in its spec. */
  version: string;
  attempt: string | undefined;
  pods: Pod[] = [];
  replicas = 1;
  isLabelled = true;
  /** Suspended, paused, or selected by skipWhen. */
  isPaused = false;
  /** The version to which a user has taken it back: by a pin, or while skipWhen selects it. */
  pinned: string | undefined;
  /** The version to which an allowed edit has set the workload of a Release. */
  undone: string | undefined;
  /** A partition holds back its pods. */
  isHeldBack = false;
  /** It has the annotation fleet-hold. */
  isHeld = false;
  /** It has the label of Velero. */
  isRestored = false;
  #wasAsleep = false;
  /** The version of the workload of a Release. */
  #applied: string;
  readonly #physics: Physics;
  #shown: { from: string; object: KubeObject } | undefined;

  constructor(name: string, version: string, physics: Physics) {
    this.name = name;
    this.version = version;
    this.#applied = version;
    this.#physics = physics;
    this.createdMs = physics.nowMs();
  }

  get account(): string {
    return this.name.split('-')[0] ?? '';
  }

  get isLeftOut(): boolean {
    return this.isPaused || this.pinned !== undefined;
  }

  /** What new pods are made from. */
  get template(): string {
    if (this.#physics.kind !== 'Release') return this.version;
    if (!this.isPaused) this.#applied = this.pinned ?? this.version;
    return this.undone ?? this.#applied;
  }

  get symptoms(): Symptom[] {
    return this.pods.flatMap((pod) => this.#physics.symptomOf(pod, this) ?? []);
  }

  runsOnly(version: string): boolean {
    return this.pods.every((pod) => pod.version === version);
  }

  /** What Kubernetes does in one step of time. */
  live(): void {
    const { template, replicas } = this;
    const { strategy, nowMs } = this.#physics;
    const isStuck = strategy === 'StatefulSet' && this.pods.some((one) => !this.#isReady(one));
    if (replicas > 0 && this.pods.length > 0 && (this.isHeldBack || isStuck)) return;
    const updated = this.pods.filter(({ version }) => version === template).slice(0, replicas);
    const isAdded = (updated.length > 0 || this.#wasAsleep) && this.runsOnly(template);
    this.#wasAsleep = replicas === 0;
    const pod = { version: template, startedMs: nowMs(), ...(isAdded && { readyMs: nowMs() + START_UP_MS }) };
    while (updated.length < replicas) updated.push({ ...pod });
    const isServing = updated.every((one) => this.#isReady(one));
    const old = this.pods.filter((one) => one.version !== template && this.#isReady(one));
    this.pods = strategy === 'RollingUpdate' && !isServing ? [...updated, ...old.slice(0, 1)] : updated;
  }

  deleteStuckPods(): void {
    if (!this.isHeldBack)
      this.pods = this.pods.filter((pod) => pod.version === this.template || this.#isReady(pod));
  }

  #isReady(pod: Pod): boolean {
    return (
      this.#physics.symptomOf(pod, this) !== 'crash' && (pod.readyMs ?? -Infinity) <= this.#physics.nowMs()
    );
  }

  /** The same object as long as nothing changes. */
  get object(): KubeObject {
    const { version, template, attempt, pods, symptoms, replicas, isPaused, pinned, undone } = this;
    const from = JSON.stringify([
      version,
      template,
      attempt,
      pods,
      symptoms,
      replicas,
      isPaused,
      pinned,
      undone,
      this.isHeldBack,
      this.isHeld,
      pods.map((pod) => this.#isReady(pod)),
    ]);
    if (this.#shown?.from !== from) {
      const make = {
        Release: () => this.#release(),
        Workload: () => this.#workload(template),
        Cache: () => this.#cache(),
      };
      this.#shown = { from, object: make[this.#physics.kind]() };
    }
    return this.#shown.object;
  }

  #metadata(): KubeObject['metadata'] {
    const { name, uid, account, attempt } = this;
    return {
      ...{ name, uid, namespace: 'fleets', generation: 1 },
      creationTimestamp: new Date(START + this.createdMs).toISOString(),
      labels: {
        app: 'kura',
        'convoy.kumodo.io/account': account,
        tier: name.startsWith('bank') ? 'bank' : 'free',
        env: name.endsWith('-prod') ? 'prod' : 'staging',
        ...(this.isRestored && { 'velero.io/restore-name': 'nightly' }),
      },
      annotations: {
        ...(attempt !== undefined && { [FLEET_ATTEMPT]: attempt, [SYNC]: JSON.stringify({ id: attempt }) }),
        ...(this.isHeld && { [FLEET_HOLD]: 'INC-1' }),
      },
    };
  }

  #workload(version: string): KubeObject {
    const { pods, replicas } = this;
    const updated = pods.filter((pod) => pod.version === version).length;
    const ready = pods.filter((pod) => this.#isReady(pod)).length;
    const editor = { manager: 'kubectl', fieldsV1: { 'f:spec': { 'f:template': { 'f:spec': {} } } } };
    return {
      apiVersion: 'apps/v1',
      kind: this.#physics.strategy === 'StatefulSet' ? 'StatefulSet' : 'Deployment',
      metadata: { ...this.#metadata(), managedFields: this.undone === undefined ? [] : [editor] },
      spec: {
        replicas,
        ...(this.isHeldBack && { updateStrategy: { rollingUpdate: { partition: 9 } } }),
        template: { spec: { containers: [{ name: 'main', image: `kura:${version}` }] } },
      },
      status: {
        ...{ observedGeneration: 1, replicas: pods.length, updatedReplicas: updated },
        ...{ readyReplicas: ready, availableReplicas: ready },
        ...{ updateRevision: version, currentRevision: updated === pods.length ? version : 'before' },
        conditions: [{ type: 'Available', status: ready >= replicas ? 'True' : 'False' }],
      },
    };
  }

  /** As the controller of Releases reports it. */
  #release(): KubeObject {
    const { version, attempt, pinned } = this;
    const live = this.#workload(this.template);
    const isHealthy = assess(live, new Date(START)).state === 'Healthy';
    const at = new Date(START).toISOString();
    const condition = { lastTransitionTime: at, message: '', observedGeneration: 1, status: 'True' };
    const edits = this.undone === undefined ? undefined : 'Kept';
    const workloads = [{ object: this.#workload(this.#applied), live: workloadPodsOf(live), edits } as const];
    const reason = this.isPaused ? 'Suspended' : pinned === undefined ? 'Applied' : 'Pinned';
    return {
      ...{ apiVersion: API_VERSION, kind: 'Release', metadata: this.#metadata() },
      spec: {
        ...{ suspend: this.isPaused, healthAssessment: {}, content: { variables: { version } } },
        ...(pinned !== undefined && { pin: { history: 1 } }),
      },
      status: {
        conditions: [
          { ...condition, type: 'Applied', reason },
          {
            ...condition,
            type: 'Healthy',
            ...(isHealthy ? { reason: 'AllHealthy' } : { status: 'False', reason: 'Progressing' }),
          },
        ],
        sync: { recent: attempt === undefined ? [] : [{ id: attempt, force: false, at, result: 'Applied' }] },
        inFleet: doubtsAbout(workloads, { version, isNamed: true }),
      },
    };
  }

  /** Its operator names the version of its oldest pod. */
  #cache(): KubeObject {
    const { version, replicas, pods } = this;
    const isReady = pods.length >= replicas && pods.every((pod) => this.#isReady(pod));
    return {
      ...{ apiVersion: KINDS.Cache.apiVersion, kind: 'Cache', metadata: this.#metadata() },
      spec: { version, replicas },
      status: {
        version: pods.at(-1)?.version ?? (replicas === 0 ? version : undefined),
        conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False' }],
      },
    };
  }
}
