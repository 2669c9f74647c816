import { detailsIn } from '../../../engine/summary/listedState.ts';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect } from 'vitest';
import { parse } from 'yaml';
import { API_VERSION } from '../../../api/group.ts';
import type { Release } from '../../../api/release.ts';
import { CONTROLLER_USER } from '../../../engine/admission/registration.ts';
import { conditionOf } from '../../../engine/status/conditions.ts';
import { ApiAccess, type ApiObject, type Reply } from '../../controlplane/apiAccess.ts';
import { createNamespace, useCluster } from '../../controlplane/fixture.ts';
import { ControllerProcess } from '../../support/controllerProcess.ts';
import { limitMemory, type MemoryLimit } from '../../support/memoryLimit.ts';
import { releasesPath, waitForReady } from '../../support/releases.ts';
import { type Admission, useAdmission } from '../webhook/fixture.ts';
import { expectWithin } from '../../support/timeLimits.ts';

const INSTALL = new URL('../../../manifests/install/', import.meta.url).pathname;
const RBAC = '/apis/rbac.authorization.k8s.io/v1';
const RBAC_GROUP = 'rbac.authorization.k8s.io';
/** The time in which a Release of a neighbour has to be applied during an attack. */
const NEIGHBOUR_LIMIT_MS = 2_000;

const ACCOUNT_RIGHTS = [
  { apiGroups: [''], resources: ['configmaps', 'secrets'], verbs: ['*'] },
  { apiGroups: ['batch'], resources: ['jobs'], verbs: ['*'] },
];
const AUTHOR_RIGHTS = [
  ...ACCOUNT_RIGHTS,
  { apiGroups: ['core.convoy.kumodo.io'], resources: ['releases', 'clusters'], verbs: ['*'] },
];

/** A controller that teams share, as the install manifests run it. One of its users is `mallory`. */
export class Platform {
  readonly admission: Admission;
  /** The namespace of mallory, where she and the ServiceAccount `deployer` have rights. */
  home = '';
  /** The namespace of others, with a ConfigMap and a Secret `theirs`. */
  neighbour = '';
  /** Sends requests as mallory. */
  mallory!: ApiAccess;
  controller!: ControllerProcess;
  memory!: MemoryLimit;
  #releases = 0;

  constructor(admission: Admission) {
    this.admission = admission;
  }

  /** Sends requests as cluster-admin. */
  get admin(): ApiAccess {
    return this.admission.api;
  }

  /** Gives rights in a namespace to a user or a ServiceAccount. */
  async grant(namespace: string, name: string, subject: object, rules = ACCOUNT_RIGHTS): Promise<void> {
    const rbac = `${RBAC}/namespaces/${namespace}`;
    await this.admin.must('POST', `${rbac}/roles`, { metadata: { name }, rules });
    const roleRef = { apiGroup: RBAC_GROUP, kind: 'Role', name };
    await this.admin.must('POST', `${rbac}/rolebindings`, {
      metadata: { name },
      roleRef,
      subjects: [subject],
    });
  }

  /** Creates a Release as mallory. */
  async create(name: string, spec: object = inline(configMap(name))): Promise<Reply> {
    return await this.mallory.request('POST', releasesPath(this.home), releaseOf(name, spec));
  }

  /** Creates a Release as mallory, and waits until the API server, the webhook or the Release itself says why it is refused. */
  async refuses(spec: object, why: RegExp): Promise<void> {
    this.#releases += 1;
    const name = `attack-${this.#releases}`;
    const { status, body } = await this.create(name, spec);
    if (status >= 400) expect(String(body['message'])).toMatch(why);
    else await this.says(name, why);
  }

  /** Deletes all Releases of mallory. */
  async endAttack(): Promise<void> {
    const { items } = await this.mallory.must('GET', releasesPath(this.home));
    await this.mallory.must('DELETE', releasesPath(this.home));
    for (const { metadata } of items as ApiObject[])
      await this.admin.waitForGone(releasesPath(this.home), metadata.name);
  }

  /** Waits until the condition Ready of a Release of mallory has this reason and message. */
  async says(name: string, what: RegExp): Promise<void> {
    await this.admin.waitForNamed(releasesPath(this.home), name, (object) => what.test(readyOf(object)));
  }

  /** Creates a Release in the namespace of the neighbour, which has to be applied as fast as ever. */
  async servesNeighbour(data: object = { key: 'value' }): Promise<void> {
    this.#releases += 1;
    const at = { namespace: this.neighbour, name: `neighbour-${this.#releases}` };
    const start = performance.now();
    await this.admin.must(
      'POST',
      releasesPath(at.namespace),
      releaseOf(at.name, inline(configMap(at.name, data))),
    );
    await waitForReady(this.admin, at, 'Applied');
    const ms = performance.now() - start;
    expectWithin('until the Release of a neighbour is applied (ms)', ms, NEIGHBOUR_LIMIT_MS);
  }

  /** The objects that nobody but the neighbour may change. */
  async neighboursObjects(): Promise<unknown[]> {
    const paths = ['/api/v1', '/apis/batch/v1'].map((api) => `${api}/namespaces/${this.neighbour}`);
    const all = [`${paths[0]}/configmaps/theirs`, `${paths[0]}/secrets/theirs`, `${paths[1]}/jobs`];
    const objects = await Promise.all(all.map((path) => this.admin.must('GET', path)));
    return objects.map(({ data, items }) => data ?? items);
  }

  async open(): Promise<void> {
    await this.#install();
    await this.#createTenants();
    await this.#start();
  }

  /** Starts the controller again after an attack that has ended it, so that others are tested nevertheless. */
  async restart(): Promise<void> {
    await this.controller.kill();
    await this.memory.remove();
    for (const namespace of [this.home, this.neighbour]) {
      await this.admin.must('DELETE', releasesPath(namespace));
      await this.#removeFinalizers(namespace);
    }
    await this.#start();
  }

  async #start(): Promise<void> {
    const { args, memoryMiB } = installed('controller');
    this.memory = limitMemory(memoryMiB);
    const kubeconfig = await this.admission.cluster.kubeconfigFor(CONTROLLER_USER);
    const flags = [...args, '--leader-elect=false'];
    this.controller = await ControllerProcess.start(kubeconfig, flags, this.memory.command);
    this.memory.watch(this.controller.pid);
  }

  async close(): Promise<void> {
    for (const namespace of [this.home, this.neighbour])
      await this.admin.must('DELETE', releasesPath(namespace));
    await this.controller.kill();
    await this.memory.remove();
    for (const namespace of [this.home, this.neighbour]) await this.#removeFinalizers(namespace);
    await this.mallory.close();
  }

  async #install(): Promise<void> {
    for (const path of ['controller/access.yaml', 'impersonation/access.yaml'])
      await this.admission.cluster.kubectl('apply', '--server-side', '-f', join(INSTALL, path));
  }

  async #createTenants(): Promise<void> {
    this.home = await createNamespace(this.admin, 'mallory');
    this.neighbour = await createNamespace(this.admin, 'neighbour');
    this.mallory = await ApiAccess.fromKubeconfig(await this.admission.cluster.kubeconfigFor('mallory'));
    await this.grant(
      this.home,
      'mallory',
      { kind: 'User', name: 'mallory', apiGroup: RBAC_GROUP },
      AUTHOR_RIGHTS,
    );
    for (const namespace of [this.home, this.neighbour]) {
      const metadata = { name: 'deployer' };
      await this.admin.must('POST', `/api/v1/namespaces/${namespace}/serviceaccounts`, { metadata });
      await this.grant(namespace, 'deployer', { kind: 'ServiceAccount', name: 'deployer', namespace });
    }
    const core = `/api/v1/namespaces/${this.neighbour}`;
    const metadata = { name: 'theirs' };
    await this.admin.must('POST', `${core}/configmaps`, { metadata, data: { key: 'theirs' } });
    await this.admin.must('POST', `${core}/secrets`, { metadata, stringData: { key: 'hidden' } });
  }

  /** Some Releases cannot be deleted, such as those on a cluster that does not answer. */
  async #removeFinalizers(namespace: string): Promise<void> {
    const { items } = await this.admin.must('GET', releasesPath(namespace));
    const patch = { metadata: { finalizers: null } };
    for (const { metadata } of items as ApiObject[])
      await this.admin.request('PATCH', `${releasesPath(namespace)}/${metadata.name}`, patch);
  }
}

/** Provides the platform to a test file. After each test, both programs must still be there, within their memory limits. */
export function usePlatform(cluster = useCluster()): Platform {
  const webhookMemory = limitMemory(installed('webhook').memoryMiB);
  afterAll(() => webhookMemory.remove());
  const platform = new Platform(useAdmission({ command: webhookMemory.command, cluster }));
  beforeAll(async () => {
    webhookMemory.watch(platform.admission.webhook.pid);
    await platform.open();
  });
  afterEach(async () => {
    expect(platform.admission.webhook.isRunning, 'the webhook is running').toBe(true);
    expect(webhookMemory.isExceeded(), 'the webhook needs more memory than its limit').toBe(false);
    const { controller, memory } = platform;
    const [isRunning, isExceeded] = [controller.isRunning, memory.isExceeded()];
    if (!isRunning || isExceeded) await platform.restart();
    expect(isRunning, `the controller is running; its log:\n${controller.tail()}`).toBe(true);
    expect(isExceeded, 'the controller needs more memory than its limit').toBe(false);
  });
  afterAll(() => platform.close());
  return platform;
}

/** The flags and the memory limit of the shipped Deployment. */
function installed(program: 'controller' | 'webhook'): { args: string[]; memoryMiB: number } {
  const deployment = parse(readFileSync(join(INSTALL, program, 'deployment.yaml'), 'utf8')) as {
    spec: {
      template: { spec: { containers: [{ args: string[]; resources: { limits: { memory: string } } }] } };
    };
  };
  const [{ args, resources }] = deployment.spec.template.spec.containers;
  const [, number, unit] = /^(\d+)([MG]i)$/.exec(resources.limits.memory) ?? [];
  return { args, memoryMiB: Number(number) * (unit === 'Gi' ? 1024 : 1) };
}

export function releaseOf(name: string, spec: object): object {
  return { apiVersion: API_VERSION, kind: 'Release', metadata: { name }, spec };
}

function readyOf(object: ApiObject): string {
  const ready = conditionOf((object as unknown as Release).status?.conditions, 'Ready');
  return `${ready?.reason}: ${detailsIn(ready?.message ?? '')}`;
}

export function configMap(name: string, data: object = { key: 'value' }, metadata: object = {}): object {
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, ...metadata }, data };
}

/** The spec of a Release with these objects. */
export function inline(...objects: readonly object[]): { source: { inline: string } } {
  return { source: { inline: objects.map((object) => JSON.stringify(object)).join('\n---\n') } };
}
