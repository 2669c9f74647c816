import { expect } from 'vitest';
import { configMapIn, deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { documents, type Releases } from '../fixture.ts';
import { hookYaml } from '../hookObjects.ts';

/** The versions of one Release. Each object says which version it is from. */
export class Incident {
  readonly releases: Releases;
  readonly sources: string[] = [];
  readonly bad = new Set<number>();
  isManual = false;
  requests = 0;

  constructor(releases: Releases) {
    this.releases = releases;
  }

  version({ isBad = false, isGated = false, more = [] as string[] } = {}) {
    const number = this.sources.length + 1;
    if (isBad) this.bad.add(number);
    const objects = sourceOf(
      deploymentIn({ wave: 0 }, 'web', { delay: `${number}ms`, ...(isBad && { fail: 'unready' }) }),
      configMapIn({ wave: 0 }, `only-${number}`),
      {
        ...configMapIn(isGated ? { wave: 1, strategy: 'waitForHealthy' } : { wave: 0 }, 'front'),
        data: { version: String(number) },
      },
    );
    const text = documents(objects, ...more);
    this.sources.push(text);
    return text;
  }

  observed() {
    return this.releases.until(({ metadata, status }) => status?.observedGeneration === metadata.generation);
  }

  deadline(deadline: string) {
    return this.releases.patch({ spec: { healthAssessment: { deadline } } });
  }

  async onCluster() {
    const live = await this.releases.find('deployments/web', '/apis/apps/v1');
    const maps = JSON.stringify(await this.releases.find('configmaps'));
    return {
      web: Number(/test-delay":"(\d+)ms/.exec(JSON.stringify(live?.['spec']))?.[1]),
      front: Number(/"version":"(\d+)"/.exec(maps)?.[1]),
      only: [...maps.matchAll(/"name":"only-(\d+)"/g)].map(([, number]) => Number(number)),
    };
  }

  /** Whatever has happened, a good version replaces everything. */
  async end() {
    await this.releases.patch({
      spec: {
        source: { inline: this.version() },
        healthAssessment: { deadline: '10m' },
        syncPolicy: { mode: null, dependsOn: null, waveStrategy: null },
        pin: null,
        suspend: null,
      },
    });
    await this.releases.ready('Applied');
    await expect.poll(() => this.onCluster()).toEqual(whole(this.sources.length));
  }
}

export const whole = (number: number) => ({ web: number, front: number, only: [number] });

const TYPO = sourceOf({ ...configMapIn({ wave: 0 }, 'typo'), typo: true });

export const STEPS = {
  good: (one) => one.releases.inline(one.version()),
  goodGated: (one) => one.releases.inline(one.version({ isGated: true })),
  bad: (one) => one.releases.inline(one.version({ isBad: true })),
  badGated: (one) => one.releases.inline(one.version({ isBad: true, isGated: true })),
  rejected: (one) => one.releases.inline(one.version({ more: [TYPO] })),
  failingHook: (one) =>
    one.releases.inline(one.version({ more: [hookYaml('migrate', 'preSync', { fail: 'exit' })] })),
  noRender: (one) => one.releases.inline('kind: ['),
  latest: (one) => one.releases.inline(one.sources.at(-1) ?? ''),
  revert: (one) => one.releases.inline(one.sources.at(-2) ?? ''),
  mode: (one) => {
    one.isManual = !one.isManual;
    return one.releases.patch({ spec: { syncPolicy: { mode: one.isManual ? 'Manual' : 'Automatic' } } });
  },
  dependency: (one) => one.releases.patch({ spec: { syncPolicy: { dependsOn: [{ name: 'missing' }] } } }),
  sync: (one) => one.releases.requestSync(`request-${++one.requests}`),
  kill: (one) => one.releases.restartController(),
  deadline: async (one) => {
    await one.deadline('1ms');
    await one.observed();
    await one.deadline('10m');
  },
} satisfies Record<string, (one: Incident) => Promise<unknown>>;
