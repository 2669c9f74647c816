// Random sequences of what happens to two Releases in an incident.
import * as fc from 'fast-check';
import pMap from 'p-map';
import { expect, test } from 'vitest';
import { createNamespace } from '../controlplane/fixture.ts';
import { Releases, useReleases } from '../integration/controller/fixture.ts';
import { repeats, SEED } from '../support/size.ts';
import { deploymentIn, sourceOf } from '../support/wavedObjects.ts';

const shared = useReleases(['--log-level=info']);

const STEPS = ['change', 'move', 'rename', 'edit', 'adopt', 'pin', 'rollBack', 'delete', 'kill'] as const;
type Name = 'a' | 'b';
const sequence = fc.array(fc.tuple(fc.constantFrom(...STEPS), fc.constantFrom<Name>('a', 'b')), {
  minLength: 4,
  maxLength: 7,
});

const claimOf = (name: string) => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name, annotations: { 'convoy.kumodo.io/health': 'ignore' } },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
});

let restarting = Promise.resolve();

class Incident {
  readonly #releases: Releases;
  readonly #wanted = {
    a: { version: 0, web: 'a', claims: ['a-0'] },
    b: { version: 0, web: 'b', claims: ['b-0'] },
  };
  readonly #uids = new Map<string, string | undefined>();

  constructor(namespace: string) {
    this.#releases = new Releases(shared.cluster, () => namespace);
  }

  get #claims(): string {
    return `/api/v1/namespaces/${this.#releases.namespace}/persistentvolumeclaims`;
  }

  async begin(): Promise<void> {
    await Promise.all([this.#create('a'), this.#create('b')]);
  }

  /** Both Releases become ready, and no claim has another UID than before. */
  async check(what: string): Promise<void> {
    for (const name of ['a', 'b'] as const) await this.#releases.ready('Applied', name);
    for (const claim of [...this.#wanted.a.claims, ...this.#wanted.b.claims]) {
      const { metadata } = await shared.cluster.api.must('GET', `${this.#claims}/${claim}`);
      const { uid, deletionTimestamp } = metadata;
      expect({ uid, deletionTimestamp }, `${claim} after ${what}`).toEqual({
        uid: this.#uids.get(claim) ?? uid,
      });
      this.#uids.set(claim, uid);
    }
  }

  async change(name: Name): Promise<void> {
    this.#wanted[name].version++;
    await this.#write(name);
  }

  /** As one commit would: neither Release waits for the other. */
  async move(name: Name): Promise<void> {
    await this.#give(name, 1);
    await this.#write(name);
  }

  async rename(name: Name): Promise<void> {
    this.#wanted[name].web += 'x';
    await this.#write(name);
  }

  async edit(name: Name): Promise<void> {
    await this.#releases.patchConfigMap(name, { data: { version: 'by hand' } });
    await expect
      .poll(() => this.#releases.dataOf(name))
      .toEqual({ version: String(this.#wanted[name].version) });
  }

  async adopt(name: Name): Promise<void> {
    const claim = `found-${this.#uids.size}`;
    const path = `${this.#claims}?fieldManager=helm`;
    this.#uids.set(claim, (await shared.cluster.api.must('POST', path, claimOf(claim))).metadata.uid);
    this.#wanted[name].claims.push(claim);
    await this.#write(name);
  }

  async pin(name: Name): Promise<void> {
    const renderRef = (await this.#releases.get(name)).status?.lastSuccessful?.renderRef;
    await this.change(name);
    await this.#releases.patch({ spec: { pin: { renderRef } } }, name);
    await this.#releases.ready('Pinned', name);
    await this.#releases.patch({ spec: { pin: null } }, name);
  }

  async rollBack(name: Name): Promise<void> {
    const deadline = (time: string, source: string) => ({
      spec: { source: { inline: source }, healthAssessment: { deadline: time } },
    });
    await this.#releases.patch(deadline('1s', this.#source(name, true)), name);
    await this.#releases.ready('RolledBack', name);
    await this.#releases.patch(deadline('5m', this.#source(name)), name);
  }

  async delete(name: Name): Promise<void> {
    await this.#give(name, Infinity);
    await this.#releases.deleteAndWait(name);
    await this.#create(name);
  }

  /** In the middle of a move, and of whatever the other sequences do. */
  async kill(name: Name): Promise<void> {
    await this.move(name);
    restarting = restarting.then(() => shared.restartController());
    await restarting;
  }

  async #give(name: Name, count: number): Promise<void> {
    const other = name === 'a' ? 'b' : 'a';
    this.#wanted[other].claims.push(...this.#wanted[name].claims.splice(0, count));
    await this.#write(other);
  }

  async #write(name: Name): Promise<void> {
    await this.#releases.inline(this.#source(name), name);
  }

  async #create(name: Name): Promise<void> {
    const policies = {
      failurePolicy: { rollback: 'OnReleaseFailure' as const },
      syncPolicy: { prune: { orphaned: true } },
    };
    await this.#releases.create(
      { source: { inline: this.#source(name) }, healthAssessment: { deadline: '5m' }, ...policies },
      { name },
    );
  }

  #source(name: Name, crashes = false): string {
    const { version, web, claims } = this.#wanted[name];
    const map = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name },
      data: { version: String(version) },
    };
    return sourceOf(
      map,
      deploymentIn({ wave: 0 }, web, crashes ? { fail: 'crash' } : {}),
      ...claims.map(claimOf),
    );
  }
}

test(`No claim of a render is ever replaced, and both Releases end ready (CONVOY_TEST_SEED=${SEED})`, async () => {
  const drawn = await fc.sample(sequence, { numRuns: repeats({ short: 3, long: 15 }), seed: SEED });
  await pMap(
    drawn,
    async (steps) => {
      const namespace = await createNamespace(shared.cluster.api, 'incident');
      const incident = new Incident(namespace);
      await incident.begin();
      await incident.check('the start');
      for (const [index, [step, name]] of steps.entries()) {
        await incident[step](name);
        await incident.check(`step ${index + 1} of ${JSON.stringify(steps)}`);
      }
      await new Releases(shared.cluster, () => namespace).deleteAndWait('a', 'b');
    },
    { concurrency: 5 },
  );
}, 1_800_000);
