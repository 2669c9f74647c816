import { expect, test } from 'vitest';
import { configMapYaml, readyMessage } from '../../../support/releases.ts';
import { deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { documents, useReleases } from '../fixture.ts';

const releases = useReleases();

test('A pin keeps a CRD that has stored a new version, names it, and restores and prunes the rest', async () => {
  const group = `${releases.namespace}.example.com`;
  const crd = (...names: string[]) => {
    const schema = { openAPIV3Schema: { type: 'object' } };
    const versions = names.map((name) => ({ name, served: true, storage: name === names.at(-1), schema }));
    const spec = { group, scope: 'Namespaced', names: { kind: 'Thing', plural: 'things' }, versions };
    return sourceOf({
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: `things.${group}` },
      spec,
    });
  };
  await releases.create({
    source: { inline: documents(crd('v1'), configMapYaml('old')) },
    syncPolicy: { prune: { orphaned: true } },
  });
  await releases.ready('Applied');
  await releases.inline(documents(crd('v1', 'v2'), configMapYaml('new')));
  await releases.ready('Applied');
  await releases.patch({ spec: { pin: { history: 1 } } });
  expect(readyMessage(await releases.ready('Pinned'))).toContain(`things.${group}: it stays as it is`);
  expect((await releases.listed()).sort()).toEqual(['old', `things.${group}`]);
  await releases.deleteAndWait();
});

test('With prune.after: Healthy, a renamed Deployment stays until the new one is healthy', async () => {
  const syncPolicy = { prune: { orphaned: true, after: 'Healthy' as const } };
  await releases.create({
    source: { inline: sourceOf(deploymentIn({ wave: 0 }, 'old')) },
    healthAssessment: {},
    syncPolicy,
  });
  await releases.ready('Applied');
  await releases.inline(sourceOf(deploymentIn({ wave: 0 }, 'new', { fail: 'unready' })));
  await releases.until(({ status }) => status?.history?.length === 2);
  expect((await releases.listed()).sort()).toEqual(['new', 'old']);
  await releases.inline(sourceOf(deploymentIn({ wave: 0 }, 'new')));
  await releases.ready('Applied');
  expect(await releases.listed()).toEqual(['new']);
});
