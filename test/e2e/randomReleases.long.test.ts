import * as fc from 'fast-check';
import pMap from 'p-map';
import { expect, test } from 'vitest';
import type { ApiObject } from '../controlplane/apiAccess.ts';
import { createNamespace, useAuditedCluster } from '../controlplane/fixture.ts';
import { expectedInventory, expectedSummary, inventoryIn, liveIn, summary } from '../model/live.ts';
import { type Expected, ReleaseModel } from '../model/releaseModel.ts';
import { renderOf, type Scenario, scenario, sourceOf } from '../model/scenario.ts';
import { type Span, wireProblems, writesIn } from '../model/wire.ts';
import { HOLD, idOf, type Slot, type World, worldOf } from '../model/world.ts';
import { repeats, SEED } from '../support/size.ts';
import { useController } from '../support/useController.ts';
import { createRelease, patchRelease, releasesPath, waitForReady } from '../support/releases.ts';

const RUNS = repeats({ short: 12, long: 40 });
const AT_ONCE = 8;
const TIMEOUT_MS = 120_000;
const NAME = 'random';

const cluster = useAuditedCluster();
const controller = useController(cluster);

/** A Release from its creation to its deletion, which is compared with the model after each step. */
class RandomRelease {
  readonly spans: Span[] = [];
  readonly #name: string;
  readonly #world: World;
  readonly #scenario: Scenario;
  readonly #model: ReleaseModel;
  readonly #foreign = new Map<string, ApiObject>();

  constructor(name: string, home: string, drawn: Scenario) {
    this.#name = name;
    this.#world = worldOf(home);
    this.#scenario = drawn;
    this.#model = new ReleaseModel(drawn.prune);
  }

  async run(): Promise<void> {
    const { home } = this.#world;
    await this.#createForeign(`/api/v1/namespaces/${home}/configmaps`, 'ConfigMap');
    await this.#createForeign(`/api/v1/namespaces/${home}/serviceaccounts`, 'ServiceAccount');
    for (const [index, step] of this.#scenario.steps.entries()) {
      const render = renderOf(this.#world, this.#model, this.#scenario, step);
      const held = this.#heldObjects();
      await this.#step(`step ${index + 1}`, this.#model.apply(render), held, () =>
        index === 0 ? this.#create(sourceOf(render)) : this.#change(sourceOf(render)),
      );
      if (this.#scenario.foreignBoat) await this.#createForeignInstance();
    }
    const held = this.#heldObjects();
    await this.#step('deletion', this.#model.delete(), held, () =>
      cluster.api.must('DELETE', `${releasesPath(home)}/${NAME}`),
    );
  }

  async #createForeign(collection: string, kind: string, more: object = {}): Promise<void> {
    const { home } = this.#world;
    const created = await cluster.api.must('POST', collection, { metadata: { name: 'foreign' }, ...more });
    this.#foreign.set(idOf({ kind, namespace: home, name: 'foreign' }), created);
  }

  /** Creates an instance of another user as soon as its type exists. */
  async #createForeignInstance(): Promise<void> {
    const { home, group } = this.#world;
    const isTypeThere = this.#model.live.has(`customresourcedefinitions//boats.${group}`);
    if (!isTypeThere || this.#model.hasForeignInstance) return;
    const apiVersion = `${group}/v1`;
    await this.#createForeign(`/apis/${apiVersion}/namespaces/${home}/boats`, 'Boat', {
      apiVersion,
      kind: 'Boat',
    });
    this.#model.hasForeignInstance = true;
  }

  async #create(inline: string): Promise<unknown> {
    const syncPolicy = { prune: { orphaned: this.#scenario.prune } };
    return await createRelease(cluster.api, {
      ...{ namespace: this.#world.home, name: NAME },
      spec: { source: { inline }, syncPolicy },
    });
  }

  async #change(inline: string): Promise<unknown> {
    const patch = { spec: { source: { inline } } };
    return await patchRelease(cluster.api, { namespace: this.#world.home, name: NAME }, patch);
  }

  async #step(what: string, expected: Expected, held: Slot[], act: () => Promise<unknown>): Promise<void> {
    const from = Date.now() / 1000;
    await act();
    const going = new Set(expected.deletions.flat().map(({ id }) => id));
    await Promise.all([
      this.#untilDone(expected),
      ...held.filter(({ id }) => going.has(id)).map((slot) => this.#removeFinalizer(slot)),
    ]);
    this.spans.push({
      ...{ what: `${this.#name}, ${what}`, world: this.#world, expected, from },
      to: Date.now() / 1000,
    });
    await this.#check(`${this.#name}, ${what}`);
  }

  #heldObjects(): Slot[] {
    return [...this.#model.live.values()].filter(({ object }) =>
      JSON.stringify(object.metadata['finalizers'] ?? []).includes(HOLD),
    );
  }

  async #untilDone({ reason }: Expected): Promise<void> {
    const { api } = cluster;
    const { home } = this.#world;
    if (reason === undefined) await api.waitForGone(releasesPath(home), NAME, TIMEOUT_MS);
    else await waitForReady(api, { namespace: home, name: NAME }, reason, TIMEOUT_MS);
  }

  /** Removes the finalizer of an object that is being deleted, so that its deletion takes some time. */
  async #removeFinalizer({ collection, object }: Slot): Promise<void> {
    const name = String(object.metadata['name']);
    await cluster.api.waitForNamed(
      collection,
      name,
      ({ metadata }) => metadata['deletionTimestamp'] !== undefined,
      TIMEOUT_MS,
    );
    await cluster.api.must('PATCH', `${collection}/${name}`, { metadata: { finalizers: null } });
  }

  async #check(what: string): Promise<void> {
    const { api } = cluster;
    const live = await liveIn(api, this.#world);
    const { live: expected, inventory } = this.#model;
    expect(summary(live), `${what}: live`).toEqual(expectedSummary(expected, [...this.#foreign.keys()]));
    for (const [id, object] of this.#foreign)
      expect(live.get(id), `${what}: ${id} is not touched`).toMatchObject({ metadata: object.metadata });
    expect(await inventoryIn(api, this.#world), `${what}: inventory`).toEqual(
      expectedInventory(inventory, live),
    );
  }
}

test(`${RUNS} random Releases reach the state that the model predicts after each step, in the order that it allows (CONVOY_TEST_SEED=${SEED})`, async () => {
  const { api } = cluster;
  const drawn = await fc.sample(scenario, { numRuns: RUNS, seed: SEED });
  const runs = await pMap(
    drawn,
    async (one, index) => {
      const release = new RandomRelease(`Release ${index}`, await createNamespace(api, 'model'), one);
      return await release.run().then(
        () => ({ spans: release.spans, failure: undefined }),
        (error: unknown) => ({ spans: release.spans, failure: error }),
      );
    },
    { concurrency: AT_ONCE },
  );
  const writes = writesIn(await cluster.audit.events());
  const failures = runs.flatMap(({ spans, failure }) => [
    ...(failure === undefined ? [] : [failure]),
    ...spans.flatMap((span) => wireProblems(writes, span)),
  ]);
  if (failures.length > 0) throw new AggregateError(failures, failures.map(String).join('\n'));
  expect(controller.process.log.filter(({ level }) => level === 'error')).toEqual([]);
});
