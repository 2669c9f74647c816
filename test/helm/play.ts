import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { Cluster } from '../controlplane/cluster.ts';
import { createNamespace } from '../controlplane/fixture.ts';
import { releasesPath } from '../support/releases.ts';
import { type Comparison, DIFFERENCES } from './differences.ts';
import { type Facts, Observer } from './observer.ts';
import { idOf, type Sequence, type Step } from './sequences.ts';
import { Convoy, Helm, pathOf, type Place, type Tool } from './sides.ts';

/**
 * Plays a sequence with helm in one namespace, and with Convoy in another one.
 * @returns what differs after the first step with a difference that is not intended
 */
export async function differencesIn(cluster: Cluster, sequence: Sequence): Promise<string[]> {
  // Seldom, helm stops waiting for a hook that is still running. That says nothing about Convoy.
  return await play(cluster, sequence).catch((error: unknown) => {
    if (error instanceof NoVerdict) return play(cluster, sequence);
    throw error;
  });
}

class NoVerdict extends Error {}

async function play(cluster: Cluster, sequence: Sequence): Promise<string[]> {
  const [judge, judged] = await Promise.all([
    Side.open(cluster, sequence, 'helm'),
    Side.open(cluster, sequence, 'convoy'),
  ]);
  try {
    const past: Comparison['past'][number][] = [];
    for (const [index, step] of sequence.steps.entries()) {
      const input = 'input' in step ? idOf(step.input) : '';
      const both = [judge.take(step, index), judged.take(step, index)] as const;
      await Promise.allSettled(both);
      const [helm, convoy] = await Promise.all(both);
      past.push({ step, input, facts: convoy.facts });
      const found = Object.keys({ ...helm.facts, ...convoy.facts })
        .map((fact) => ({ fact, helm: helm.facts[fact], convoy: convoy.facts[fact], past, sequence }))
        .filter((one) => one.helm !== one.convoy && !DIFFERENCES.some(({ explains }) => explains?.(one)))
        .map((one) => `${one.fact}: helm ${JSON.stringify(one.helm)}, Convoy ${JSON.stringify(one.convoy)}`);
      found.push(...(await judged.replacedKeys(step)));
      if ((helm.failure === '') !== (convoy.failure === ''))
        found.push(`helm: ${helm.failure || 'ok'}; Convoy: ${convoy.failure || 'ok'}`);
      const story = past.map(({ step }) => ('outcome' in step ? `${step.is} (${step.outcome})` : step.is));
      if (found.length > 0) return [`after ${story.join(', ')}`, ...found];
    }
    return [];
  } finally {
    await Promise.all([judge.close(), judged.close()]);
  }
}

class Side {
  readonly #place: Place;
  readonly #helm: Helm;
  readonly #convoy: Convoy | undefined;
  readonly #observer: Observer;
  readonly #takeover: number;
  /** The first value of each generated key in this installation. */
  readonly #keys = new Map<string, string>();

  static async open(cluster: Cluster, sequence: Sequence, tool: 'helm' | 'convoy'): Promise<Side> {
    const namespace = await createNamespace(cluster.api, tool);
    const folder = await mkdtemp(join(tmpdir(), 'convoy-like-helm-'));
    const isApart = sequence.steps.some(({ is }) => is === 'emptied target');
    const target = { namespace: isApart ? await createNamespace(cluster.api, tool) : namespace, suffix: '' };
    return new Side({ cluster, namespace, target, folder, sequence }, tool);
  }

  private constructor(place: Place, tool: 'helm' | 'convoy') {
    this.#place = place;
    this.#helm = new Helm(place);
    this.#convoy = tool === 'convoy' ? new Convoy(place) : undefined;
    this.#observer = new Observer(place);
    this.#takeover = place.sequence.steps.findIndex(({ is }) => is.startsWith('takeover'));
  }

  async take(step: Step, index: number): Promise<{ failure: string; facts: Facts }> {
    this.#helm.isLeaving = index < this.#takeover;
    if (index === this.#takeover && this.#convoy !== undefined && this.#place.sequence.helm.isPending)
      await this.#helm.interrupt();
    const tool = this.#helm.isLeaving ? this.#helm : (this.#convoy ?? this.#helm);
    const failure = await this.#act(tool, step, index);
    if (tool === this.#helm && (failure === '') !== (!('outcome' in step) || step.outcome === 'ok'))
      throw new NoVerdict(`helm has not done what step ${index} expects: ${failure}`);
    return { failure, facts: await this.#observer.facts('input' in step ? idOf(step.input) : 'none') };
  }

  /** Convoy promises what helm does not: a key has one value, also after it was dropped, and after a deletion. */
  async replacedKeys(step: Step): Promise<string[]> {
    const isElsewhere = ['other name', 'other namespace', 'emptied target'].includes(step.is);
    if (isElsewhere || this.#helm.isLeaving) this.#keys.clear();
    return Object.entries(await this.#observer.keys())
      .filter(([key, value]) => this.#keys.getOrInsert(key, value) !== value)
      .map(([key]) => `the key ${key} has lost its value`);
  }

  async close(): Promise<void> {
    const { cluster, namespace, target, folder } = this.#place;
    await this.#observer.end();
    await cluster.api.must('DELETE', releasesPath(namespace), { propagationPolicy: 'Orphan' });
    await cluster.api.must('DELETE', `/apis/apps/v1/namespaces/${target.namespace}/deployments`);
    await rm(folder, { recursive: true });
  }

  async #rebuild(): Promise<void> {
    const { cluster, target } = this.#place;
    const path = `/api/v1/namespaces/${target.namespace}`;
    await cluster.api.must('DELETE', path);
    await expect.poll(async () => (await cluster.api.request('GET', path)).status).toBe(404);
    await cluster.api.must('POST', '/api/v1/namespaces', { metadata: { name: target.namespace } });
    // Until it exists, no Pod is admitted.
    await expect
      .poll(async () => (await cluster.api.request('GET', `${path}/serviceaccounts/default`)).status)
      .toBe(200);
  }

  async #act(tool: Tool, step: Step, index: number): Promise<string> {
    if ('isLoss' in step && 'input' in step && tool === this.#helm)
      return await tool.apply(step.input, 'ok', index);
    if ('isLoss' in step) {
      this.#helm.skip(index);
      return (await this.#convoy?.lose(step.is, index)) ?? '';
    }
    if (step.is === 'emptied target') await this.#rebuild();
    if (step.is === 'other name' || step.is === 'other namespace') {
      const { cluster, target: old } = this.#place;
      this.#place.target =
        step.is === 'other name'
          ? { ...old, suffix: `--${index}` }
          : { ...old, namespace: await createNamespace(cluster.api, 'moved') };
      this.#observer.follow();
      const failure = await tool.apply(step.input, step.outcome, index);
      return failure + (tool === this.#helm ? await this.#helm.remove(old) : '');
    }
    if ('outcome' in step) return await tool.apply(step.input, step.outcome, index);
    if (step.is === 'pin') return await tool.pin(step.to);
    if (step.is === 'rotation by hand') return await tool.rotate(step.password);
    if (step.is === 'delete') {
      // A takeover leaves the Pod of Helm's failed revision, with a warning. Helm's record counts until the user deletes that Pod.
      const { cluster, target } = this.#place;
      const failure = await tool.delete();
      await cluster.kubectl('delete', 'pod', 'worker', '-n', target.namespace, '--ignore-not-found');
      return failure;
    }
    if (!('input' in step)) {
      const { cluster, target } = this.#place;
      const metadata = { annotations: { 'helm.sh/resource-policy': 'keep' } };
      await cluster.api.must('PATCH', pathOf(target, 'configmaps/data'), { metadata });
    } else if (tool === this.#helm) this.#helm.skip(index);
    else return await tool.apply(step.input, 'ok', index);
    return '';
  }
}
