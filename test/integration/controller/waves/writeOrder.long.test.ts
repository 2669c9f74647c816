// One change updates applications and breaks the database that they wait for, whose name comes last.
import { expect, test } from 'vitest';
import { API_VERSION } from '../../../../api/group.ts';
import { configMapYaml } from '../../../support/releases.ts';
import { deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { useReleases } from '../fixture.ts';
import { useSet } from '../sets/fixture.ts';

const releases = useReleases();
const set = useSet(releases);

/** More than are written at once. */
const APPS = Array.from({ length: 40 }, (_, index) => `app-${index}`);

const WAYS = [
  ['WaitingForDependency', { dependsOn: [{ name: 'db' }] }],
  ['WaitingForClusterWave', { waveStrategy: { wave: 1, strategy: 'waitForHealthy' } }],
] as const;

const elementsOf = (round: string, syncPolicy: object) => [
  ...APPS.map((name) => ({ name, syncPolicy, inline: configMapYaml(name, { round }) })),
  {
    name: 'db',
    syncPolicy: {},
    inline: sourceOf(deploymentIn({ wave: 0 }, 'db', round === 'one' ? {} : { fail: 'unready' })),
  },
];

const templateOf = ({ name, syncPolicy, inline }: Record<string, unknown>) => ({
  metadata: { name },
  spec: { source: { inline }, healthAssessment: {}, syncPolicy },
});

const TEMPLATE = templateOf({
  name: '<< one.name >>',
  syncPolicy: '<< one.syncPolicy >>',
  inline: '<< one.inline >>',
});

async function expectHeld(reason: string, change: () => Promise<unknown>) {
  for (const name of APPS) await releases.ready('Applied', name);
  await change();
  for (const name of APPS) {
    await releases.until(
      ({ status }) =>
        status?.conditions?.some(
          (one) =>
            one.type === 'Ready' && one.observedGeneration === 2 && [reason, 'Applied'].includes(one.reason),
        ) === true,
      name,
    );
    expect(await releases.dataOf(name)).toEqual({ round: 'one' });
  }
}

test.each(WAYS)('The Releases of a parent do not overtake each other (%s)', async (reason, syncPolicy) => {
  const inline = (round: string) =>
    sourceOf(
      ...elementsOf(round, syncPolicy).map((one) => ({
        apiVersion: API_VERSION,
        kind: 'Release',
        ...templateOf(one),
      })),
    );
  await releases.create({ source: { inline: inline('one') } });
  await expectHeld(reason, () => releases.inline(inline('two')));
});

test.each(WAYS)('The Releases of a set do not overtake each other (%s)', async (reason, syncPolicy) => {
  const generators = (round: string) => [{ as: 'one', list: elementsOf(round, syncPolicy) }];
  await set.create({ generators: generators('one'), template: TEMPLATE });
  await expectHeld(reason, () => set.edit({ generators: generators('two') }));
});

test('The members of a Fleet that are updated together do not overtake each other', async () => {
  const [[reason, syncPolicy]] = WAYS;
  const generators = (round: string) => [{ as: 'one', list: elementsOf(round, syncPolicy) }];
  const metadata = { ...TEMPLATE.metadata, labels: { 'convoy.kumodo.io/account': 'own' } };
  const fleet = { ownAccounts: ['own'], pace: { maxConcurrent: 50 } };
  await set.create({ generators: generators('one'), template: { ...TEMPLATE, metadata }, fleet });
  await set.until('ReleasesReady');
  await expectHeld(reason, () => set.edit({ generators: generators('two') }));
});
