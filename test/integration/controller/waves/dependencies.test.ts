import { expect, test } from 'vitest';
import { createNamespace } from '../../../controlplane/fixture.ts';
import { configMapYaml, readyMessage } from '../../../support/releases.ts';
import { deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { Releases, useReleases } from '../fixture.ts';

const releases = useReleases();

const database = (isReady: boolean) =>
  sourceOf(deploymentIn({ wave: 0 }, 'db', isReady ? {} : { fail: 'unready' }));

test('A new render waits for a Release of another namespace, and drift is corrected meanwhile', async () => {
  const namespace = await createNamespace(releases.cluster.api, 'data');
  const others = new Releases(releases.cluster, () => namespace);
  await releases.create({
    source: { inline: configMapYaml('web', { round: 'one' }) },
    syncPolicy: { dependsOn: [{ namespace, name: 'db' }] },
  });
  expect(readyMessage(await releases.ready('WaitingForDependency'))).toContain(
    `${namespace}/db (it does not exist)`,
  );
  expect(await releases.dataOf('web')).toBeUndefined();

  await others.create({ source: { inline: database(true) }, healthAssessment: {} }, { name: 'db' });
  await releases.ready('Applied');

  await others.inline(database(false), 'db');
  await others.ready('Progressing', 'db');
  await releases.sync();
  await releases.inline(configMapYaml('web', { round: 'two' }));
  await releases.ready('WaitingForDependency');
  await releases.patchConfigMap('web', { data: { round: 'by hand' } });
  await expect.poll(() => releases.dataOf('web')).toEqual({ round: 'one' });

  await others.inline(database(true), 'db');
  await releases.ready('Applied');
  expect(await releases.dataOf('web')).toEqual({ round: 'two' });
  await others.deleteAndWait('db');
});

test('A cycle is named, nothing is applied, and it ends with the dependency that is removed', async () => {
  for (const [name, other] of [
    ['a', 'b'],
    ['b', 'c'],
    ['c', 'a'],
  ] as const)
    await releases.create(
      { source: { inline: configMapYaml(name) }, syncPolicy: { dependsOn: [{ name: other }] } },
      { name },
    );
  for (const name of ['a', 'b', 'c'])
    expect(readyMessage(await releases.ready('DependencyFailed', name))).toContain(
      `wait for each other: ${releases.namespace}/${name} → `,
    );
  expect(await releases.listed()).toEqual([]);

  await releases.patch({ spec: { syncPolicy: { dependsOn: null } } }, 'c');
  await releases.ready('Applied', 'a');
});

test.each([
  ['pinned', { pin: { history: 1 } }, { pin: null }, 'it is pinned to another revision'],
  ['in manual mode', { syncPolicy: { mode: 'Manual' } }, { syncPolicy: null }, 'WaitingForSync'],
])(
  'Production does not take a revision that staging does not run since it is %s',
  async (_, held, free, why) => {
    const files = (round: string) => ({ data: { 'a.yaml': configMapYaml('web-${stage}', { round }) } });
    const stage = (name: string) => ({
      source: { configMap: { name: 'files' } },
      content: { variables: { stage: name } },
      healthAssessment: {},
    });
    await releases.createConfigMap('files', files('one'));
    await releases.create(stage('staging'), { name: 'staging' });
    await releases.create({ ...stage('production'), syncPolicy: { dependsOn: [{ name: 'staging' }] } });
    await releases.ready('Applied');

    const { metadata } = await releases.patch({ spec: held }, 'staging');
    await releases.until(({ status }) => status?.observedGeneration === metadata.generation, 'staging');
    await releases.patchConfigMap('files', files('two'));
    await releases.until((release) => readyMessage(release).includes(`/staging (${why})`));
    expect(await releases.dataOf('web-production')).toEqual({ round: 'one' });

    await releases.patch({ spec: free }, 'staging');
    await expect.poll(() => releases.dataOf('web-production')).toEqual({ round: 'two' });
  },
);
