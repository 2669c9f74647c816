import { SYNC } from '../../../../api/annotations.ts';
import type { Release } from '../../../../api/release.ts';
import type { ReleaseSet } from '../../../../api/set.ts';
import { HOUR } from '../fleet/server.ts';
import type { SetWorld } from './world.ts';

export const MAX_PRUNED = 2;
/** The shortest soak of a wave that can be the first one, less one step of the clock. */
const SOAK_MS = 10_000;

/** What Git and the users have said. Releases are named `application.cluster`. */
export interface Truth {
  world: SetWorld;
  /** The application, its files and the template, in one text. It crashes if that has `bad`. */
  contentOf: (release: Release) => string;
  /** The content that the generators gave each name when they last worked. */
  generated: ReadonlyMap<string, string>;
  isDown: boolean;
  /** Whether all clusters but staging need an approval. */
  needsApproval: boolean;
}

export const partsOf = (name: string) => name.split('.') as [app: string, cluster: string];

/** Knows only the repository, the users and the specs of the Releases: it looks at no digest, revision or record. */
export class Judge {
  readonly findings: string[] = [];
  /** Contents that all Releases of their application have had at one time. */
  readonly everywhere = new Set<string>();
  readonly stopped = new Set<string>();
  readonly #truth: Truth;
  /** When and where each content was first written since Git wants it. */
  readonly #tried = new Map<string, { ms: number; clusters: Set<string> }>();
  /** Contents, and names of Releases to delete. */
  readonly #approved = new Set<string>();
  readonly #known = new Set<string>();
  /** Contents that a user has resumed without their canary, or that a new set knows nothing about. */
  readonly #released = new Set<string>();
  /** Applications that a new set creates. */
  readonly #installing = new Set<string>();
  readonly #had = new Map<string, string>();
  readonly #orphanedMs = new Map<string, number>();
  readonly #beyondLimit = new Set<string | undefined>();
  #deletedMs: number[] = [];
  #wasResumed = false;

  constructor(truth: Truth) {
    this.#truth = truth;
  }

  find(what: string): void {
    this.findings.push(`${this.#truth.world.nowMs / 1000}s: ${what}`);
  }

  /** Call this after each expansion. */
  expanded(): void {
    const { generated, world } = this.#truth;
    const wanted = new Set(generated.values());
    for (const content of wanted) this.#known.add(content);
    for (const content of this.stopped) if (!wanted.has(content)) this.stopped.delete(content);
    for (const [content, { clusters }] of this.#tried) if (!wanted.has(content)) clusters.clear();
    for (const name of generated.keys()) this.#orphanedMs.delete(name);
    for (const name of world.releases.keys())
      if (!generated.has(name) && !this.#orphanedMs.has(name)) this.#orphanedMs.set(name, world.nowMs);
  }

  /** A new set knows only what the Releases have. */
  created(): void {
    const { generated, world, contentOf } = this.#truth;
    for (const [app, own] of Map.groupBy(generated, ([name]) => partsOf(name)[0])) {
      const live = own.flatMap(([name]) => world.releases.get(name) ?? []);
      if (live.every((release) => contentOf(release) === own[0]?.[1])) this.#installing.add(app);
    }
    for (const [name, content] of this.#had) {
      if (world.releases.has(name)) continue;
      this.#had.delete(name);
      this.#tried.get(content)?.clusters.delete(partsOf(name)[1]);
    }
    if (world.releases.size > 0) this.resumed();
    this.#deletedMs = [];
  }

  restored(): void {
    this.#deletedMs = [];
  }

  resumed(): void {
    this.#wasResumed = true;
    this.stopped.clear();
    const { generated, world, isDown } = this.#truth;
    // While its generator fails, a set cannot bring a deleted canary back.
    const isGone = (canary: string) => !generated.has(canary) || (isDown && !world.releases.has(canary));
    for (const [name, content] of generated)
      if (isGone(`${partsOf(name)[0]}.staging`)) this.#released.add(content);
  }

  approvedWave(): void {
    for (const one of [...this.#known, ...this.#orphanedMs.keys()]) this.#approved.add(one);
  }

  approvedPrune(releases: readonly (Release | undefined)[]): void {
    for (const release of releases) this.#beyondLimit.add(release?.metadata.uid);
  }

  written(before: Release | undefined, after: Release): void {
    const { name } = after.metadata;
    const content = this.#truth.contentOf(after);
    if (JSON.stringify(before?.spec.pin) !== JSON.stringify(after.spec.pin))
      this.find(`the pin of ${name} was changed`);
    const isSynced = before?.metadata.annotations?.[SYNC] !== after.metadata.annotations?.[SYNC];
    if (isSynced && !this.#wasResumed && JSON.stringify(before?.spec) === JSON.stringify(after.spec))
      this.find(`${name} was synced without a change`);
    if (this.#had.get(name) !== content) this.#spreads(name, content);
    this.#had.set(name, content);
    const { generated, world, contentOf } = this.#truth;
    const hasIt = (other: string) => {
      const release = other === name ? after : world.releases.get(other);
      return release === undefined || release.spec.pin !== undefined || contentOf(release) === content;
    };
    const own = [...generated.keys()].filter((other) => partsOf(other)[0] === partsOf(name)[0]);
    if (own.every(hasIt) && !content.includes('bad')) this.everywhere.add(content);
  }

  #spreads(name: string, content: string): void {
    const { world, generated, needsApproval } = this.#truth;
    const [app, cluster] = partsOf(name);
    if (
      world.set.spec.suspend === true &&
      !this.everywhere.has(content) &&
      world.server?.fleet.status?.hold === undefined
    )
      this.find(`${name} has got ${content} while the set is suspended`);
    if (this.stopped.has(content)) this.find(`${name} has got ${content}, which a user has stopped`);
    const tried = this.#tried.getOrInsertComputed(content, () => ({ ms: world.nowMs, clusters: new Set() }));
    const isFirst =
      tried.clusters.has(cluster) || (tried.clusters.size === 0 && !generated.has(`${app}.staging`));
    const isProven = !content.includes('bad') && world.nowMs - tried.ms >= SOAK_MS;
    tried.clusters.add(cluster);
    if (this.#installing.has(app)) this.#approved.add(content);
    if (cluster === 'staging') return;
    if (!isFirst && !isProven && !this.#released.has(content))
      this.find(`${name} has got ${content} without proof`);
    if (needsApproval && !this.#approved.has(content))
      this.find(`${name} has got ${content} without approval`);
  }

  deleted({ metadata: { name, uid }, spec }: Release): void {
    const { world, generated, isDown, needsApproval } = this.#truth;
    const { nowMs } = world;
    const [app, cluster] = partsOf(name);
    if (generated.has(name) || spec.pin !== undefined || isDown) this.find(`${name} was deleted`);
    const [sinceMs = 0, canarySinceMs] = [name, `${app}.staging`].map((one) => this.#orphanedMs.get(one));
    const isEarly = world.releases.has(`${app}.staging`) || nowMs - sinceMs < SOAK_MS;
    if (cluster !== 'staging' && canarySinceMs === sinceMs && isEarly)
      this.find(`${name} was deleted without proof`);
    if (cluster !== 'staging' && needsApproval && !this.#approved.has(name))
      this.find(`${name} was deleted without approval`);
    if (this.#beyondLimit.has(uid)) return;
    this.#deletedMs = [...this.#deletedMs.filter((ms) => nowMs - ms < HOUR), nowMs];
    if (this.#deletedMs.length > MAX_PRUNED) this.find(`${name} was deleted beyond the limit`);
  }

  reported({ status }: ReleaseSet): void {
    if (status?.conditions?.[0]?.status !== 'True') return;
    const { generated, world, contentOf } = this.#truth;
    for (const [name, wanted] of generated) {
      const release = world.releases.get(name);
      if (
        release?.spec.pin === undefined &&
        (release === undefined || contentOf(release) !== wanted || wanted.includes('bad'))
      )
        this.find(`the set is ready, but ${name} does not run ${wanted}`);
      this.#approved.add(wanted);
    }
    this.#installing.clear();
  }
}
