import type { FleetActionSpec } from '../../../../api/fleet/action.ts';
import type { Release } from '../../../../api/release.ts';
import type { ReleaseSet } from '../../../../api/set.ts';
import { expand, type Generated } from '../../../../engine/sets/expand.ts';
import { pinned } from '../../../../source/sets/pin.ts';
import { MINUTE } from '../fleet/server.ts';
import { SetWorld } from './world.ts';

const ignore = () => undefined;
export const FLEET = {
  ownAccounts: ['staging'],
  canary: { soak: '1m' },
  waves: [{ soak: '10s' }],
  pace: { waveDeadline: '1m' },
};
export const WITH_APPROVAL = { fleet: { ...FLEET, waves: [{ soak: '10s', approval: 'Required' }] } };

/** The set of the guide. Files that begin with `bad` crash. */
export class AddOns {
  readonly world: SetWorld;
  clusters = ['staging', 'eu', 'us'];
  /** More fields for the Releases. */
  template: object = {};
  readonly #commits: Record<string, string | undefined>[] = [];

  constructor(spec: object = {}) {
    const set = {
      metadata: { name: 'kura', namespace: 'fleets', generation: 1 },
      spec: { fleet: FLEET, prune: { orphaned: true, max: 10 }, ...spec },
    };
    this.world = new SetWorld(set as ReleaseSet, {
      crashes: (release) => this.#filesOf(release).startsWith('bad'),
      ...{ onWrite: ignore, onDelete: ignore, onStatus: ignore },
    });
  }

  /** With `web` and `db` at 1 everywhere. */
  static async running(spec: object = {}): Promise<AddOns> {
    const addOns = new AddOns(spec);
    await addOns.push({ web: '1', db: '1' });
    return addOns;
  }

  /** Commits files, of which undefined removes a folder, and lets time pass. */
  async push(files: Record<string, string | undefined>, ms = 8 * MINUTE): Promise<void> {
    const head = { ...this.#commits.at(-1), ...files };
    this.#commits.push(head);
    const apps = Object.keys(head).filter((name) => head[name] !== undefined);
    this.change({
      generators: Object.entries({ cluster: this.clusters, app: apps }).map(([as, names]) => ({
        as,
        list: names.map((name) => ({ name })),
      })),
      template: {
        metadata: {
          name: '<< app.name >>.<< cluster.name >>',
          labels: { 'convoy.kumodo.io/account': '<< cluster.name >>' },
        },
        spec: {
          source: { git: { url: 'https://git.example/a' } },
          content: { path: '<< app.name >>' },
          healthAssessment: {},
          ...this.template,
        },
      },
    });
    this.world.latest = await pinned(expand(this.world.set).next([]).value as Generated[], {
      fetch: () =>
        Promise.resolve({ revision: `main@sha1:${this.#commits.length - 1}`, files: [], archives: [] }),
      survey: (_, { reads }) => Promise.resolve(reads.map(({ content }) => head[content?.path ?? ''] ?? '')),
    });
    this.wait(ms);
  }

  wait(ms = 8 * MINUTE): void {
    this.world.run(ms);
  }

  change(spec: object): void {
    this.world.set = { ...this.world.set, spec: { ...this.world.set.spec, ...spec } };
  }

  edit(name: string, spec: object): void {
    const release = this.world.releases.get(name);
    if (release === undefined) throw new Error(`there is no Release ${name}`);
    this.world.put({ ...release, spec: { ...release.spec, ...spec } }, true);
  }

  act(verb: FleetActionSpec['verb'], spec: Partial<FleetActionSpec> = {}): void {
    const { server } = this.world;
    const name = server?.act(verb, spec) ?? '';
    this.wait();
    const { result, message } = server?.action(name).status ?? {};
    if (result !== 'Done') throw new Error(`${verb} was refused: ${message}`);
  }

  /** The files of an application in each cluster; `-` where it has no Release. */
  has(app: string): string {
    return this.clusters
      .map((cluster) => this.#filesOf(this.world.releases.get(`${app}.${cluster}`)))
      .join(' ');
  }

  row(name: string) {
    return this.world.set.status?.applications?.find((one) => one.name === name);
  }

  get reason(): string | undefined {
    return this.world.set.status?.conditions?.[0]?.reason;
  }

  #filesOf(release: Release | undefined): string {
    return (
      this.#commits[Number(release?.spec.source.git?.commit)]?.[release?.spec.content?.path ?? ''] ?? '-'
    );
  }
}
