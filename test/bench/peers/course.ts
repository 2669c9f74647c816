// What is measured for each tool (docs/operation/performance.md, "Beside Flux and Argo CD").
import { setTimeout as elapse } from 'node:timers/promises';
import pMap from 'p-map';
import type { KubeObject } from '../../../api/object.ts';
import { createNamespace } from '../../controlplane/fixture.ts';
import type { Repository } from '../../sources/repository.ts';
import { configMapIn, sourceOf } from '../../support/wavedObjects.ts';
import { type Installation, say } from '../installation.ts';
import { type Cost, costOf, medianCost } from '../meter.ts';
import { ship, untilReady, write } from './ship.ts';
import type { Tool } from './tools.ts';
import { treeMiB } from '../../support/ownMemory.ts';
import { median } from '../measure.ts';

const RELEASES = Number(process.env['BENCH_RELEASES'] ?? 100);
const TOGETHER = 10;
const PUSHES = 7;
const REST_SECONDS = Number(process.env['BENCH_REST_SECONDS'] ?? 180);
/** The memory at rest is the median of the last seconds, since a reconcile may run in one of them. */
const SAMPLES = 11;

export interface Entrant {
  run: string;
  pids: readonly number[];
  toolIn: (namespace: string) => Tool;
}

type Work = Record<'install' | 'upgrade' | 'rest' | 'push' | 'steps', Cost>;

/** Memory is that of all processes of the tool together. */
export type Costs = Work & { peakMiB: number; restMiB: number };

export class Course {
  readonly #on: Installation;
  readonly #entrant: Entrant;

  constructor(on: Installation, entrant: Entrant) {
    this.#on = on;
    this.#entrant = entrant;
  }

  async run(repository: Repository): Promise<Costs> {
    const push = await this.#pushes(repository);
    const { restMiB, ...charts } = await this.#charts();
    const { tool, placed } = await this.#namespace('steps');
    const steps = await this.#measure('steps', () => ship(this.#on.client, tool.steps().map(placed)));
    const work = { ...charts, push, steps };
    return { ...work, restMiB, peakMiB: Math.max(...Object.values(work).map(({ peakMiB }) => peakMiB)) };
  }

  async #charts(): Promise<Pick<Costs, 'install' | 'upgrade' | 'rest' | 'restMiB'>> {
    const places = await pMap(Array.from({ length: RELEASES / TOGETHER }), () => this.#namespace('charts'));
    const shipAll = (round: string, interval = '1h'): Promise<void> => {
      const values = { replicaCount: 0, podAnnotations: { round } };
      const all = places.flatMap(({ tool, placed }) =>
        Array.from({ length: TOGETHER }, (_, index) => placed(tool.chart(`app-${index}`, values, interval))),
      );
      return ship(this.#on.client, all);
    };
    const install = await this.#measure('install', () => shipAll('one'));
    const upgrade = await this.#measure('upgrade', () => shipAll('two'));
    await shipAll('two', '1m');
    const samples: number[] = [];
    const rest = await this.#measure('rest', async () => {
      await elapse((REST_SECONDS - SAMPLES) * 1000);
      while (samples.length < SAMPLES) {
        await elapse(1000);
        samples.push(this.#entrant.pids.reduce((sum, pid) => sum + treeMiB(pid), 0));
      }
    });
    const restMiB = Math.round(median(samples));
    say(`${this.#entrant.run}, after the rest: ${restMiB} MiB`);
    await shipAll('two');
    return { install, upgrade, rest, restMiB };
  }

  async #pushes(repository: Repository): Promise<Cost> {
    const { client } = this.#on;
    const change = (wave: number): Promise<string> =>
      repository.commit({ 'app/settings.yaml': sourceOf(configMapIn({ wave }, 'settings')) });
    await change(0);
    const { tool, placed } = await this.#namespace('push');
    const app = await write(client, placed(tool.folder('app')));
    await untilReady(client, [app]);
    const costs: Cost[] = [];
    while (costs.length < PUSHES) {
      const commit = await change(costs.length + 1);
      await elapse(1_000);
      costs.push(
        await this.#measure('push', () =>
          Promise.all([write(client, placed(tool.pushed('app', commit))), untilReady(client, [app], commit)]),
        ),
      );
    }
    return medianCost(costs);
  }

  async #namespace(part: string): Promise<{ tool: Tool; placed: (object: KubeObject) => KubeObject }> {
    const { cluster, client, grant } = this.#on;
    const { run, toolIn } = this.#entrant;
    const namespace = await createNamespace(cluster.api, run);
    await grant(namespace);
    await cluster.api.must('POST', `/api/v1/namespaces/${namespace}/secrets`, {
      metadata: { name: 'login' },
      stringData: { 'ca.crt': (await cluster.authority()).pem },
    });
    const placed = (object: KubeObject): KubeObject => ({
      ...object,
      metadata: { namespace, ...object.metadata, labels: { part: `${run}-${part}` } },
    });
    const tool = toolIn(namespace);
    for (const source of tool.sources()) await ship(client, [placed(source)]);
    return { tool, placed };
  }

  async #measure(what: string, work: () => Promise<unknown>): Promise<Cost> {
    const { run, pids, toolIn } = this.#entrant;
    const cost = medianCost([
      await costOf(this.#on.cluster, { agent: toolIn('').agent, pids }, work, () => false),
    ]);
    say(`${run}, ${what}: ${cost.seconds} s, ${cost.requests} requests, ${cost.peakMiB} MiB`);
    return cost;
  }
}
