import { APPROVE_PRUNE } from '../../../../api/annotations.ts';
import { API_VERSION } from '../../../../api/group.ts';
import type { Release } from '../../../../api/release.ts';
import type { ReleaseSet } from '../../../../api/set.ts';
import { expand } from '../../../../engine/sets/expand.ts';
import { pinned } from '../../../../source/sets/pin.ts';
import { randomFrom } from '../../../support/random.ts';
import { HOUR, MINUTE } from '../fleet/server.ts';
import { SetWorld } from './world.ts';

const STEPS = 9;
const MAX_PRUNED = 2;

const SET: ReleaseSet = {
  apiVersion: API_VERSION,
  kind: 'ReleaseSet',
  metadata: { name: 'kura', namespace: 'fleets', generation: 1 },
  spec: {
    generators: [
      { as: 'cluster', clusters: {} },
      { as: 'app', folders: { source: {}, include: [] } },
    ],
    // This one has no member in staging, so its canary is another cluster.
    where: "app.name != 'gpu' || cluster.name != 'staging'",
    template: { metadata: {}, spec: {} },
    fleet: {
      ownAccounts: ['staging'],
      canary: { soak: '30s' },
      waves: [{ percent: 1, soak: '20s' }, { soak: '10s' }],
      pace: { waveDeadline: '1m' },
    },
    prune: { orphaned: true, max: MAX_PRUNED },
  },
};

/**
 * Commits, templates and clusters change, and users interfere. The judge knows only the repository and the specs of the Releases: it
 * looks at no digest, revision or record.
 */
class Incident {
  readonly steps: string[] = [];
  readonly findings: string[] = [];
  readonly #random: () => number;
  readonly #world: SetWorld;
  /** The content of each application, by commit. A content or a template that begins with `bad` crashes. */
  readonly #commits: Record<string, string>[] = [{ web: 'good-0', db: 'good-1', gpu: 'good-2' }];
  readonly #clusters = new Set(['staging', 'eu', 'us', 'asia']);
  #template = 'good-3';
  #count = 4;
  #isDown = false;
  /** The names that the generators gave when they last worked. */
  #generated = new Set<string>();
  readonly #approved = new Set<string | undefined>();
  #deletedMs: number[] = [];
  readonly #hasOutages: boolean;
  /** A Release in staging that is down for reasons of its own. */
  #sick: string | undefined;
  /** Contents whose canary was deleted before a user resumed their rollout, which makes the next wave the canary. */
  readonly #resumed = new Set<string>();

  constructor(seed: number) {
    this.#random = randomFrom(seed);
    this.#world = new SetWorld(SET, {
      crashes: (release) =>
        release.metadata.name === this.#sick || this.#partsOf(release).some((part) => part.startsWith('bad')),
      onWrite: (before, after) => this.#judgeWrite(before, after),
      onDelete: (release) => this.#judgeDeletion(release),
      onStatus: (set) => this.#judgeStatus(set),
    });
    this.#hasOutages = seed % 4 === 0;
    this.#world.isKilled = this.#random() < 0.5;
  }

  async play(): Promise<void> {
    await this.#expand();
    this.#world.run(3 * MINUTE);
    for (let step = 0; step < STEPS; step += 1) {
      if (this.#hasOutages && this.#random() < 0.3) this.#outage(`${this.#app()}.staging`);
      const [name, act] = this.#pick(Object.entries(this.#acts));
      this.steps.push(`${this.#world.nowMs / 1000}s ${name} ${act() ?? ''}`);
      await this.#expand();
      this.#world.run(this.#pick([0, 10_000, 30_000, MINUTE, 3 * MINUTE]));
    }
    await this.#repair();
  }

  readonly #acts: Record<string, () => string | undefined> = {
    'good commit': () => this.#commit(this.#someApps(), 'good'),
    'bad commit': () => this.#commit(this.#someApps(), 'bad'),
    'good and bad commit': () =>
      `${this.#commit([this.#app()], 'good')}, ${this.#commit([this.#app()], 'bad')}`,
    'commit elsewhere': () => void this.#commits.push(this.#head),
    revert: () => void this.#commits.push(this.#commits.at(-2) ?? this.#head),
    template: () => (this.#template = `${this.#pick(['good', 'bad'])}-${(this.#count += 1)}`),
    'new application': () =>
      this.#commit([`app${(this.#count += 1)}`], this.#count % 3 === 0 ? 'bad' : 'good'),
    'removed application': () => {
      const app = this.#app();
      if (app !== 'web')
        this.#commits.push(Object.fromEntries(Object.entries(this.#head).filter(([name]) => name !== app)));
      return app;
    },
    cluster: () => {
      const name = this.#pick(['us', 'asia', 'africa']);
      if (!this.#clusters.delete(name)) this.#clusters.add(name);
      return name;
    },
    'generator fails or recovers': () => String((this.#isDown = !this.#isDown)),
    pin: () => this.#withRelease((release) => this.#edit(release, { pin: { history: 1 } })),
    'edit by hand': () => this.#withRelease((release) => this.#edit(release, { interval: '1h' })),
    'deletion by hand': () => this.#withRelease(({ metadata }) => this.#world.releases.delete(metadata.name)),
    resume: () => this.#resume(),
    abort: () => this.#world.server?.act('Abort'),
    'go back': () => {
      const version = this.#pick(this.#world.server?.fleet.status?.completedVersions ?? []);
      return this.#world.server?.act('SetVersion', { version, expedite: true });
    },
    approve: () => this.#approve(),
  };

  #judgeWrite(before: Release | undefined, after: Release): void {
    const [app = '', cluster = ''] = after.metadata.name.split('.');
    if (JSON.stringify(before?.spec.pin) !== JSON.stringify(after.spec.pin))
      this.findings.push(`the pin of ${after.metadata.name} was changed`);
    for (const part of this.#partsOf(after).filter((one) => one.startsWith('bad'))) {
      if (before !== undefined && this.#partsOf(before).includes(part)) continue;
      const isMoved = app === 'gpu' || (this.#resumed.has(part) && cluster !== 'staging');
      // A former canary that comes back broken is a canary again.
      const wasCanary = before !== undefined && this.#partsOf(before)[0]?.startsWith('bad') === true;
      const isCanary = isMoved ? wasCanary || this.#isOnlyOne(after, part) : cluster === 'staging';
      // A canary may begin with any content, but not with a template that is not proven.
      const mayBegin = part !== this.#partsOf(after)[1];
      if ((before === undefined && !mayBegin) || !isCanary)
        this.findings.push(`${this.#world.nowMs / 1000}s: ${after.metadata.name} has got ${part}`);
    }
  }

  /** Without staging, a bad content may be in one cluster at a time. A canary that was deleted or pinned is replaced. */
  #isOnlyOne({ metadata }: Release, part: string): boolean {
    return ![...this.#world.releases.values()].some(
      (other) =>
        other.metadata.name !== metadata.name &&
        other.metadata.name.startsWith(`${metadata.name.split('.')[0]}.`) &&
        this.#generated.has(other.metadata.name) &&
        other.spec.pin === undefined &&
        this.#partsOf(other).includes(part),
    );
  }

  #judgeDeletion({ metadata: { name, uid }, spec }: Release): void {
    const { nowMs } = this.#world;
    if (this.#generated.has(name) || spec.pin !== undefined || this.#isDown)
      this.findings.push(`${name} was deleted`);
    if (this.#approved.has(uid)) return;
    this.#deletedMs = [...this.#deletedMs.filter((ms) => nowMs - ms < HOUR), nowMs];
    if (this.#deletedMs.length > MAX_PRUNED) this.findings.push(`${name} was deleted beyond the limit`);
  }

  #judgeStatus({ status }: ReleaseSet): void {
    if (status?.conditions?.[0]?.status !== 'True') return;
    for (const name of this.#generated) {
      const release = this.#world.releases.get(name);
      const wanted = [this.#head[name.split('.')[0] ?? ''], this.#template].join();
      if (
        release?.spec.pin === undefined &&
        (release === undefined || this.#partsOf(release).join() !== wanted || wanted.includes('bad'))
      )
        this.findings.push(
          `${this.#world.nowMs / 1000}s: the set is ready, but ${name} does not run ${wanted}`,
        );
    }
  }

  /** In the end, everything is fixed, and that has to arrive. */
  async #repair(): Promise<void> {
    const world = this.#world;
    this.#isDown = false;
    this.#outage(undefined);
    // A controller that never lives for five minutes waits for ever for a member that has just broken.
    world.isKilled = false;
    if (world.server !== undefined) world.server.maxWrites = Infinity;
    this.#template = 'good-last';
    this.#commit(Object.keys(this.#head), 'good');
    for (const release of world.releases.values()) this.#edit(release, { pin: undefined });
    await this.#expand();
    const isReady = () =>
      world.set.status?.conditions?.[0]?.status === 'True' && world.releases.size === this.#generated.size;
    for (let minute = 0; minute < 30 && (minute === 0 || !isReady()); minute += 1) {
      world.run(MINUTE);
      this.#approve();
      if (world.server?.state === 'Paused') world.server.act('Resume');
    }
    if (!isReady())
      this.findings.push(`the set does not become ready: ${JSON.stringify(world.server?.rollout.status)}`);
  }

  async #expand(): Promise<void> {
    const world = this.#world;
    world.latest = undefined;
    if (this.#isDown) return;
    const template = {
      metadata: {
        name: '<< app.name >>.<< cluster.name >>',
        labels: { 'convoy.kumodo.io/account': '<< cluster.name >>' },
      },
      spec: {
        source: { git: { url: 'https://git.example/a' } },
        content: { path: '<< app.name >>', variables: { template: this.#template } },
        healthAssessment: {},
      },
    };
    const steps = expand({ ...SET, spec: { ...SET.spec, template } });
    let step = steps.next([]);
    while (step.done !== true)
      step = steps.next(
        (step.value?.clusters ? [...this.#clusters] : Object.keys(this.#head)).map((name) => ({ name })),
      );
    const fetched = { revision: `main@sha1:${this.#commits.length - 1}`, files: [], archives: [] };
    world.latest = await pinned(step.value, {
      fetch: () => Promise.resolve(fetched),
      survey: (_, { reads }) =>
        Promise.resolve(reads.map(({ content }) => this.#head[content?.path ?? ''] ?? '')),
    });
    const all = Object.keys(this.#head).flatMap((app) =>
      [...this.#clusters].map((cluster) => `${app}.${cluster}`),
    );
    this.#generated = new Set(all.filter((name) => name !== 'gpu.staging'));
  }

  #partsOf({ spec: { source, content } }: Release): string[] {
    return [
      this.#commits[Number(source.git?.commit)]?.[content?.path ?? ''] ?? 'bad-missing',
      content?.variables?.['template'] ?? '',
    ];
  }

  get #head(): Record<string, string> {
    return this.#commits.at(-1) ?? {};
  }

  #commit(apps: readonly string[], kind: 'good' | 'bad'): string {
    const changes = apps.map((app) => [app, `${kind}-${(this.#count += 1)}`] as const);
    this.#commits.push({ ...this.#head, ...Object.fromEntries(changes) });
    return changes.join(' ');
  }

  #outage(name: string | undefined): void {
    const { releases, nowMs } = this.#world;
    for (const one of [this.#sick, name]) {
      const release = releases.get(one ?? '');
      if (release !== undefined) releases.set(release.metadata.name, { ...release, status: {} });
    }
    this.#sick = name;
    this.steps.push(`${nowMs / 1000}s outage of ${name ?? 'nothing'}`);
  }

  #resume(): string | undefined {
    const { server, releases } = this.#world;
    if (server?.state === 'Paused')
      for (const [app, content] of this.#commits.flatMap((commit) => Object.entries(commit)))
        if (!releases.has(`${app}.staging`)) this.#resumed.add(content);
    return server?.act('Resume');
  }

  #approve(): string | undefined {
    const { set, releases } = this.#world;
    const { pruneApproval, orphaned = [] } = set.status ?? {};
    if (pruneApproval === undefined) return undefined;
    for (const name of orphaned) this.#approved.add(releases.get(name)?.metadata.uid);
    this.#world.set = {
      ...set,
      metadata: { ...set.metadata, annotations: { [APPROVE_PRUNE]: pruneApproval } },
    };
    return orphaned.join();
  }

  #edit(release: Release, spec: object): void {
    this.#world.put(
      { ...release, spec: JSON.parse(JSON.stringify({ ...release.spec, ...spec })) as Release['spec'] },
      true,
    );
  }

  #withRelease(act: (release: Release) => unknown): string {
    const release = this.#pick([...this.#world.releases.values()]);
    act(release);
    return release.metadata.name;
  }

  #app(): string {
    return this.#pick(Object.keys(this.#head));
  }

  #someApps(): string[] {
    return [...new Set([this.#app(), this.#app()])];
  }

  #pick<T>(choices: readonly T[]): T {
    return choices[Math.floor(this.#random() * choices.length)] as T;
  }
}

export async function play(seed: number): Promise<{ findings: string[]; steps: string[] }> {
  const incident = new Incident(seed);
  await incident.play().catch((error: unknown) => incident.findings.push(String(error)));
  return { findings: [...new Set(incident.findings)], steps: incident.steps };
}
