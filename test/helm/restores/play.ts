// Plays a story on the real API server.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'vitest';
import { API_VERSION } from '../../../api/group.ts';
import type { KubeObject } from '../../../api/object.ts';
import type { Release } from '../../../api/release.ts';
import { valueAt } from '../../../engine/objects/pointer.ts';
import { conditionOf } from '../../../engine/status/conditions.ts';
import type { Cluster } from '../../controlplane/cluster.ts';
import { createNamespace } from '../../controlplane/fixture.ts';
import { Releases } from '../../integration/controller/fixture.ts';
import { tarGzOf } from '../../support/archive.ts';
import { type Backup, backUpNamespace, restore } from '../../support/backup.ts';
import { configMapYaml, releasesPath } from '../../support/releases.ts';
import { orphan } from '../losses.ts';
import { chartOf, specOf } from './application.ts';
import { type Data, judge, type Sight } from './data.ts';
import type { Application, Deed, Disaster, Failure, Story } from './story.ts';

/** @returns what has gone wrong in the first step that breaks a promise */
export async function findingsIn(cluster: Cluster, { application, steps }: Story): Promise<string[]> {
  const home = await createNamespace(cluster.api, 'restore');
  const target = application.isApart ? await createNamespace(cluster.api, 'restore') : home;
  const team = new Team(new Releases(cluster, () => home), application, target);
  const all = ['install' as const, ...steps];
  try {
    for (const [index, step] of all.entries()) {
      const found = await team.take(step).catch((error: unknown) => [String(error)]);
      if (found.length > 0) return [`after ${all.slice(0, index + 1).join('; ')}`, ...found];
    }
    return [];
  } finally {
    for (const name of new Set([home, target]))
      await cluster.api.request('DELETE', `/api/v1/namespaces/${name}`);
  }
}

interface Saved {
  objects: Backup;
  data: Data | undefined;
  version: number;
  isPinned: boolean;
}

/** The kinds of docs/operation/backup.md, "With kubectl", with the claims. */
const BY_KUBECTL = /^(?:serviceaccounts|configmaps|secrets|persistentvolumeclaims|release.*)$/;

class Team {
  readonly #releases: Releases;
  readonly #application: Application;
  readonly #target: string;
  readonly #jobs = new Set<unknown>();
  #data: Data | undefined;
  #saved: Saved = { objects: [], data: undefined, version: 0, isPinned: false };
  /** The version in the spec, and the latest one that there has been. */
  #version = 0;
  #latest = 0;
  #isPinned = false;
  /** The versions that lack the key of the replica, and whether the next one does. */
  readonly #withoutReplica = new Set<number>();
  #dropsReplica = false;
  /** Whether the step brings all back as it was. */
  #isQuiet = false;
  /** A hook of the version in the spec fails whenever it runs. */
  #failure: Failure | undefined;

  constructor(releases: Releases, application: Application, target: string) {
    this.#releases = releases;
    this.#application = application;
    this.#target = target;
  }

  async take(step: Deed | Disaster | 'install'): Promise<string[]> {
    await this.#steps[step]();
    const isQuiet = this.#isQuiet;
    this.#isQuiet = false;
    if (step === 'rebuild, and then Velero') return [];
    if (this.#failure !== undefined) {
      if (this.#application.isChild) await this.#settled('parent');
      await this.#settled();
      const isAhead = this.#failure === 'failed migration' && (await this.#runs(this.#version));
      return isAhead ? [`version ${this.#version} runs although its upgrade hook has failed`] : [];
    }
    const sight = await this.#look();
    const { data, findings } = judge(this.#data, sight, { hasInstallHook: this.#application.isChart });
    this.#data = data;
    if (sight.isPinned !== this.#isPinned) findings.push('the pin is not as the team has left it');
    if (!sight.isPinned && sight.version !== String(this.#version))
      findings.push(`version ${sight.version} runs`);
    const hasReplica = this.#application.isChart && !this.#withoutReplica.has(Number(sight.version));
    if ((sight.replica !== undefined) !== hasReplica) findings.push('the keys are not those of the version');
    if (isQuiet && sight.hooks.length > 0) findings.push('a hook has run again');
    if (sight.settings.length > 2) findings.push('a field of an earlier version stays');
    return findings;
  }

  readonly #steps: Record<Deed | Disaster | 'install', () => Promise<unknown>> = {
    install: () => this.#install((this.#latest += 1)),
    upgrade: () => this.#upgrade(undefined),
    'dropped key': () => {
      this.#dropsReplica = true;
      return this.#upgrade(undefined);
    },
    'returning key': () => {
      this.#dropsReplica = false;
      return this.#upgrade(undefined);
    },
    'deletion, and a reinstall': async () => {
      await this.#remove();
      await this.#deploy(this.#version, { isNew: !this.#application.isChild });
    },
    'failed migration': () => this.#upgrade('failed migration'),
    'failed smoke test': () => this.#upgrade('failed smoke test'),
    rollback: async () => {
      const { history = [] } = (await this.#releases.get()).status ?? {};
      // Version 0 has only the data that an install has found, and is no version of the application.
      const oldest = history.findLast(({ number }) => number > 0);
      await this.#releases.patch({ spec: { pin: { history: oldest?.number } } });
      this.#isPinned = true;
    },
    rotation: async () => {
      const before = (await this.#releases.get()).status?.lastSuccessful?.renderRef;
      const password = `rotated-${(this.#latest += 1)}`;
      await this.#editSecret({ password }, 'kubectl-patch');
      if (this.#data !== undefined) this.#data = { ...this.#data, password };
      if (!this.#isPinned)
        await this.#releases.until(({ status }) => status?.lastSuccessful?.renderRef !== before);
    },
    'key of the application': async () => {
      await this.#editSecret({ key: 'made-at-first-start' }, 'shop');
      if (this.#data !== undefined) this.#data = { ...this.#data, hasKey: true };
    },
    backup: async () => {
      const objects = await backUpNamespace(this.#releases.cluster.api, this.#target);
      this.#saved = { objects, data: this.#data, version: this.#version, isPinned: this.#isPinned };
    },
    'Velero restores all': async () => {
      await this.#lose();
      await restore(this.#releases.cluster, this.#saved.objects);
      this.#returnToBackup();
    },
    'Velero restores Secrets and claims': async () => {
      await this.#lose();
      await restore(
        this.#releases.cluster,
        this.#only(({ metadata }) => /^(?:db$|db\.|data)/.test(metadata.name)),
      );
      this.#isPinned = false;
      await this.#install(this.#version);
    },
    'Velero restores the target': () => this.#restoreTarget(this.#saved.objects),
    'Velero restores the target without workloads': () =>
      this.#restoreTarget(this.#only(({ apiVersion }) => apiVersion !== 'apps/v1')),
    'kubectl steps': async () => {
      await this.#lose();
      await this.#createByKubectl(this.#saved.objects);
      this.#returnToBackup();
    },
    'kubectl steps without data': async () => {
      await this.#lose();
      await this.#createByKubectl(
        this.#only(({ metadata }) => !/^(?:db$|db\.|data|settings)/.test(metadata.name)),
      );
      this.#returnToBackup();
      this.#data = undefined;
      this.#isQuiet = false;
    },
    'the Release is lost': async () => {
      if (this.#application.isChild) await orphan(this.#releases, 'parent');
      await orphan(this.#releases, 'app');
      this.#isPinned = false;
      await this.#deploy(this.#version, { isNew: true });
    },
    'removal, and a fresh start': async () => {
      const { api } = this.#releases.cluster;
      await this.#remove();
      const claims = `/api/v1/namespaces/${this.#target}/persistentvolumeclaims`;
      await api.must('DELETE', claims);
      for (const name of ['data', 'data-web-0']) await api.waitForGone(claims, name);
      this.#data = undefined;
      this.#isPinned = false;
      await this.#deploy(this.#version, { isNew: !this.#application.isChild });
    },
    'rebuild, and then Velero': async () => {
      await this.#lose();
      await this.#install(this.#version);
      await this.#settled();
      const before = await this.#releases.inventory();
      await restore(this.#releases.cluster, this.#saved.objects);
      await this.#releases.event('Warning', 'RestoreIgnored', 'Release app');
      expect((await this.#releases.inventory()).length).toBe(2 * before.length);
    },
  };

  /** A user deletes the Release, or removes it from its parent. */
  async #remove(): Promise<void> {
    const without = { source: { inline: configMapYaml('other') }, syncPolicy: { prune: { orphaned: true } } };
    await (this.#application.isChild
      ? this.#releases.patch({ spec: without }, 'parent')
      : this.#releases.deleteAndWait());
    await this.#releases.cluster.api.waitForGone(releasesPath(this.#releases.namespace), 'app');
  }

  async #upgrade(failure: Failure | undefined): Promise<void> {
    this.#failure = failure;
    if (this.#dropsReplica) this.#withoutReplica.add(this.#latest + 1);
    await this.#deploy((this.#latest += 1));
    await this.#releases.patch({ spec: { pin: null } });
    this.#isPinned = false;
  }

  async #install(version: number): Promise<void> {
    const chart = tarGzOf([
      { path: 'shop/Chart.yaml', content: 'apiVersion: v2\nname: shop\nversion: 1.0.0\n' },
      { path: 'shop/templates/all.yaml', content: chartOf(this.#application) },
    ]);
    await this.#releases.createConfigMap('chart', { binaryData: { 'chart.tgz': chart.toString('base64') } });
    await this.#deploy(version, { isNew: true });
  }

  async #deploy(version: number, { isNew = false } = {}): Promise<void> {
    this.#version = version;
    const { isChild } = this.#application;
    const values = { failure: this.#failure, hasReplica: !this.#withoutReplica.has(version) };
    const own = { ...specOf(this.#application, version, values), targetNamespace: this.#target };
    const child = { apiVersion: API_VERSION, kind: 'Release', metadata: { name: 'app' }, spec: own };
    const spec = (isChild ? { source: { inline: JSON.stringify(child) } } : own) as Release['spec'];
    const name = isChild ? 'parent' : 'app';
    await (isNew ? this.#releases.create(spec, { name }) : this.#releases.patch({ spec }, name));
    await this.#settled(name, { mayBePinned: true });
  }

  async #lose(): Promise<void> {
    const { api } = this.#releases.cluster;
    await api.must('DELETE', `/api/v1/namespaces/${this.#target}`);
    await api.waitForGone('/api/v1/namespaces', this.#target);
    await api.must('POST', '/api/v1/namespaces', { metadata: { name: this.#target } });
    await api.waitForNamed(`/api/v1/namespaces/${this.#target}/serviceaccounts`, 'default', () => true);
    this.#data = this.#saved.data;
  }

  #returnToBackup(): void {
    this.#version = this.#saved.version;
    this.#isPinned = this.#saved.isPinned;
    this.#isQuiet = true;
  }

  async #restoreTarget(objects: Backup): Promise<void> {
    await this.#releases.suspend();
    await this.#lose();
    await restore(this.#releases.cluster, objects);
    await this.#releases.patch({ spec: { suspend: null } });
  }

  async #createByKubectl(backup: Backup): Promise<void> {
    const items = backup
      .flatMap(({ plural, objects }) => (BY_KUBECTL.test(plural) ? objects : []))
      .filter(({ metadata: { name } }) => name !== 'default' && name !== 'kube-root-ca.crt')
      .map((object) => ({
        ...object,
        metadata: { ...object.metadata, ownerReferences: undefined, managedFields: undefined },
      }));
    const folder = await mkdtemp(join(tmpdir(), 'convoy-restore-'));
    try {
      await writeFile(join(folder, 'all.json'), JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
      await this.#releases.cluster.kubectl('create', '-f', folder);
    } finally {
      await rm(folder, { recursive: true });
    }
  }

  #only(isRestored: (object: KubeObject) => boolean): Backup {
    return this.#saved.objects.map(({ plural, objects }) => ({
      plural,
      objects: objects.filter(isRestored),
    }));
  }

  async #editSecret(stringData: object, manager: string): Promise<void> {
    const path = `/api/v1/namespaces/${this.#target}/secrets/db?fieldManager=${manager}`;
    await this.#releases.cluster.api.must('PATCH', path, { stringData });
  }

  async #settled(name = 'app', { mayBePinned = false } = {}): Promise<Release> {
    // A parent is not ready while a hook of its child has failed.
    if (name === 'parent' && this.#failure !== undefined) return await this.#releases.applied(name);
    const release = await this.#releases.until(({ metadata, status }) => {
      const { observedGeneration, reason = '' } = conditionOf(status?.conditions, 'Ready') ?? {};
      return (
        observedGeneration === metadata.generation && /^Applied|Pinned|Failed|Conflict|Error/.test(reason)
      );
    }, name);
    const { reason = '', message } = conditionOf(release.status?.conditions, 'Ready') ?? {};
    const mustFail = name === 'app' && this.#failure !== undefined && !(mayBePinned && reason === 'Pinned');
    if (mustFail && /^Applied|Pinned/.test(reason))
      throw new Error('a version is ready whose hook has failed');
    if (!(mustFail ? /^HookFailed/ : /^Applied|Pinned/).test(reason))
      throw new Error(`${reason}: ${message}`);
    return release;
  }

  /** A restore may have brought no workload. */
  async #runs(version: number): Promise<boolean> {
    const { body } = await this.#releases.cluster.api.request('GET', this.#workloadPath);
    return inPod(body, 'args/0') === String(version);
  }

  get #workloadPath(): string {
    const plural = this.#application.hasClaimTemplate ? 'statefulsets' : 'deployments';
    return `/apis/apps/v1/namespaces/${this.#target}/${plural}/web`;
  }

  async #look(): Promise<Sight> {
    const { api } = this.#releases.cluster;
    if (this.#application.isChild) await this.#settled('parent');
    const { spec } = await this.#settled();
    const read = (path: string, group = 'api/v1') =>
      api.must('GET', `/${group}/namespaces/${this.#target}/${path}`);
    // The data is where the claim is.
    await api.waitFor(`/api/v1/namespaces/${this.#target}/persistentvolumeclaims`, () => true);
    const [web, settings, db, jobs] = await Promise.all([
      api.must('GET', this.#workloadPath),
      read('configmaps/settings'),
      read('secrets/db'),
      read('jobs', 'apis/batch/v1'),
    ]);
    const fresh = (jobs['items'] as KubeObject[]).filter(({ metadata }) => !this.#jobs.has(metadata.uid));
    for (const { metadata } of fresh) this.#jobs.add(metadata.uid);
    // The workload cannot tell when it was applied, since its status is written later.
    const appliedAt = Number(settings.metadata.resourceVersion);
    return {
      version: inPod(web, 'args/0'),
      password: atob(valueAt(db, '/data/password') as string),
      replica: valueAt(db, '/data/replica') as string | undefined,
      settings: Object.keys(settings['data'] as object),
      secrets: Object.keys(db['data'] as object),
      hooks: fresh.map((job) => ({
        name: inPod(job, 'name'),
        version: inPod(job, 'args/0'),
        isLate: Number(job.metadata.resourceVersion) > appliedAt,
      })),
      isPinned: spec.pin !== undefined,
    };
  }
}

function inPod(object: unknown, field: string): string {
  return valueAt(object, `/spec/template/spec/containers/0/${field}`) as string;
}
