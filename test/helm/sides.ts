import { execFile } from 'node:child_process';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { create } from 'tar';
import { expect } from 'vitest';
import type { Release } from '../../api/release.ts';
import { conditionOf } from '../../engine/status/conditions.ts';
import type { Cluster } from '../controlplane/cluster.ts';
import { WAIT_LIMIT_MS } from '../controlplane/limits.ts';
import { Releases } from '../integration/controller/fixture.ts';
import { filesOf } from './charts.ts';
import { lose, type Loss } from './losses.ts';
import type { Input, Outcome, Sequence } from './sequences.ts';

/** Where a sequence is played. */
export interface Place {
  cluster: Cluster;
  namespace: string;
  /** The installation: the namespace of its objects, and what its name has after `app`. */
  target: { namespace: string; suffix: string };
  folder: string;
  sequence: Sequence;
}

/** Each method returns what has gone wrong, or nothing. */
export interface Tool {
  apply: (input: Input, outcome: Outcome, step: number) => Promise<string>;
  pin: (step: number) => Promise<string>;
  rotate: (password: string) => Promise<string>;
  delete: () => Promise<string>;
}

export function groupIn({ namespace }: Place): string {
  return `${namespace}.example.com`;
}

export function pathOf({ namespace, suffix }: Place['target'], object: string): string {
  return `/api/v1/namespaces/${namespace}/${object}${suffix}`;
}

async function writeChart(place: Place, { edition }: Input, build = ''): Promise<string> {
  const chart = join(place.folder, 'shop');
  await rm(chart, { recursive: true, force: true });
  for (const [path, content] of filesOf(place.sequence.shape, edition, groupIn(place))) {
    await mkdir(dirname(join(chart, path)), { recursive: true });
    const text = path === 'Chart.yaml' ? String(content).replace('1.0.0', `1.0.0${build}`) : content;
    await writeFile(join(chart, path), text);
  }
  return chart;
}

function valuesOf({ isSet }: Sequence, { values }: Input): { values: object; set: string[] } {
  const { limit, ...rest } = values;
  return isSet ? { values: rest, set: [`limit=${limit}`] } : { values, set: [] };
}

async function editPassword(place: Place, random: string): Promise<void> {
  await place.cluster.api.must('PATCH', pathOf(place.target, 'secrets/db'), { stringData: { random } });
}

export class Helm implements Tool {
  readonly #place: Place;
  readonly #revisions = new Map<number, string>();
  /** A takeover follows, so that a failed release stays as it is. */
  isLeaving = false;

  constructor(place: Place) {
    this.#place = place;
  }

  async apply(input: Input, outcome: Outcome, step: number): Promise<string> {
    const { sequence, folder } = this.#place;
    const build = this.isLeaving && sequence.helm.hasBuildMetadata ? '+4f9c2ab87d10' : '';
    const chart = await writeChart(this.#place, input, build);
    const { values, set } = valuesOf(sequence, input);
    await writeFile(join(folder, 'values.json'), JSON.stringify(values));
    const rollsBack = sequence.rollsBack && outcome === 'after' && !this.isLeaving;
    const { said, failure } = await this.#run([
      ...['upgrade', '--install', this.#name, chart, '--values', join(folder, 'values.json')],
      ...set.map((text) => `--set=${text}`),
      '--disable-openapi-validation',
      // Helm 4 would stop at a password that was edited by hand.
      '--force-conflicts',
      ...(rollsBack ? ['--rollback-on-failure'] : []),
    ]);
    this.#revisions.set(step, /REVISION: (\d+)/.exec(said)?.[1] ?? '');
    return failure;
  }

  /** The step has changed nothing. */
  skip(step: number): void {
    this.#revisions.set(step, [...this.#revisions.values()].findLast((revision) => revision !== '') ?? '');
  }

  async pin(step: number): Promise<string> {
    return (await this.#run(['rollback', this.#name, this.#revisions.get(step) ?? '', '--force-conflicts']))
      .failure;
  }

  async rotate(password: string): Promise<string> {
    await editPassword(this.#place, password);
    return '';
  }

  async delete(): Promise<string> {
    return (await this.#run(['uninstall', this.#name])).failure;
  }

  /** Deletes the objects of the installation that another one has replaced. */
  async remove({ namespace, suffix }: Place['target']): Promise<string> {
    return (await this.#run(['uninstall', `app${suffix}`, '--no-hooks'], namespace)).failure;
  }

  get #name(): string {
    return `app${this.#place.target.suffix}`;
  }

  /** Leaves the failed record as a helm does that is killed. */
  async interrupt(): Promise<void> {
    const { cluster, target, sequence } = this.#place;
    const records = [`${sequence.helm.driver}s`, '-n', target.namespace, '-l', 'owner=helm,status=failed'];
    await cluster.kubectl('label', '--overwrite', ...records, 'status=pending-upgrade');
  }

  #run(
    words: string[],
    namespace = this.#place.target.namespace,
  ): Promise<{ said: string; failure: string }> {
    const { cluster, folder, sequence } = this.#place;
    const env = { ...process.env, HOME: folder, HELM_DRIVER: sequence.helm.driver };
    const flags = ['-n', namespace, '--kubeconfig', cluster.kubeconfigPath, '--wait'];
    return new Promise((resolve) => {
      execFile('helm', [...words, ...flags, `--timeout=${WAIT_LIMIT_MS}ms`], { env }, (error, said) =>
        resolve({ said, failure: error?.message ?? '' }),
      );
    });
  }
}

export class Convoy implements Tool {
  readonly #place: Place;
  readonly #releases: Releases;
  readonly #renders = new Map<number, string | undefined>();

  constructor(place: Place) {
    this.#place = place;
    this.#releases = new Releases(place.cluster, () => place.namespace);
  }

  async apply(input: Input, _: Outcome, step: number): Promise<string> {
    const { sequence, folder, target } = this.#place;
    await writeChart(this.#place, input);
    const file = join(folder, 'chart.tgz');
    await create({ file, gzip: true, cwd: folder }, ['shop']);
    const binaryData = { 'chart.tgz': (await readFile(file)).toString('base64') };
    await this.#releases.createConfigMap(`source-${step}`, { binaryData });
    const { values, set } = valuesOf(sequence, input);
    const given = sequence.hasValuesFrom ? await this.#inConfigMap(values, step) : { values };
    const spec = {
      source: { configMap: { name: `source-${step}` } },
      targetNamespace: target.namespace,
      content: {
        type: 'helm',
        helm: { ...given, releaseName: `app${target.suffix}`, set },
        deleteHooks: true,
      },
      syncPolicy: { prune: { orphaned: true, ...(sequence.shape.hasKeys !== true && { grace: '0s' }) } },
      healthAssessment: { deadline: input.values.failing === 'pods' ? '1s' : '1h' },
      failurePolicy: { rollback: sequence.rollsBack ? 'OnReleaseFailure' : 'Never' },
    };
    // A merge patch cannot have a null.
    if (this.#renders.size === 0) await this.#releases.create(spec as Release['spec']);
    else await this.#replace(spec);
    const release = await this.#releases.until(isSettled);
    this.#renders.set(step, release.status?.lastSuccessful?.renderRef);
    return failureOf(release);
  }

  async pin(step: number): Promise<string> {
    const pin = { renderRef: this.#renders.get(step) };
    await this.#releases.patch({ spec: { pin, healthAssessment: { deadline: '1h' } } });
    return failureOf(await this.#releases.until(isSettled));
  }

  async delete(): Promise<string> {
    await this.#releases.deleteAndWait();
    this.#renders.clear();
    return '';
  }

  /** It must neither cause a failure nor hide one. */
  async lose(loss: Loss, step: number): Promise<string> {
    const before = failureOf(await this.#releases.get());
    await lose(this.#releases, loss);
    const release = await this.#releases.until(isSettled);
    this.#renders.set(step, release.status?.lastSuccessful?.renderRef);
    const after = failureOf(release);
    return (before === '') === (after === '') ? '' : `was ${before || 'ready'}, is ${after || 'ready'}`;
  }

  /** Waits until Convoy has reacted, by another render or by a correction. */
  async rotate(password: string): Promise<string> {
    const applied = async () => (await this.#releases.get()).status?.lastSuccessful?.renderRef;
    const before = await applied();
    await editPassword(this.#place, password);
    const isCorrected = async () =>
      !JSON.stringify(await this.#releases.findAt(pathOf(this.#place.target, 'secrets/db'))).includes(
        btoa(password),
      );
    await expect.poll(async () => (await applied()) !== before || (await isCorrected())).toBe(true);
    return failureOf(await this.#releases.until(isSettled));
  }

  async #inConfigMap(values: object, step: number): Promise<object> {
    const lines = Object.entries(values).map(([key, value]) => `${key}: ${JSON.stringify(value)}`);
    const text = [`# step ${step}`, ...(step % 2 === 0 ? lines : lines.toReversed())].join('\n');
    await this.#releases.createConfigMap(`values-${step}`, { data: { 'values.yaml': text } });
    return { valuesFrom: [{ kind: 'ConfigMap', name: `values-${step}` }] };
  }

  async #replace(spec: object): Promise<void> {
    const patch = JSON.stringify([{ op: 'replace', path: '/spec', value: spec }]);
    const { cluster, namespace } = this.#place;
    await cluster.kubectl('patch', 'release', 'app', '-n', namespace, '--type=json', '-p', patch);
  }
}

function isSettled({ metadata, spec, status = {} }: Release): boolean {
  const ready = conditionOf(status.conditions, 'Ready');
  const { rollout, hooks = [], lastAttempted } = status;
  if (ready?.observedGeneration !== metadata.generation || hooks.some(({ state }) => state === 'Running'))
    return false;
  const isAfterApply = hooks.some(({ phase, state }) => phase === 'postSync' && state === 'Failed');
  if (ready?.reason === 'HookFailed') return !isAfterApply || rollout?.state !== 'Progressing';
  const hasFailed = spec.pin === undefined && rollout?.state === 'Failed';
  return (
    ready?.status === 'True' ||
    /Failed|RolledBack|Conflict|Error/.test(ready?.reason ?? '') ||
    (hasFailed && rollout.renderRef === lastAttempted?.renderRef)
  );
}

function failureOf({ status }: Release): string {
  const ready = conditionOf(status?.conditions, 'Ready');
  return ready?.status === 'True' ? '' : `${ready?.reason}: ${ready?.message}`;
}
