import { expect, test } from 'vitest';
import { configMapYaml } from '../../../support/releases.ts';
import { documents, useReleases } from '../fixture.ts';

const releases = useReleases();

test('An object that another Release waits for is handed over', async () => {
  const syncPolicy = { prune: { orphaned: true } };
  await releases.create({
    source: { inline: documents(configMapYaml('a'), configMapYaml('moved')) },
    syncPolicy,
  });
  await releases.ready('Applied');
  const uid = (await releases.find('configmaps/moved'))?.metadata.uid;
  await releases.create({ source: { inline: configMapYaml('moved') } }, { name: 'heir' });
  await releases.ready('OwnershipConflict', 'heir');
  await releases.inline(configMapYaml('a'));
  expect((await releases.ready('Applied', 'heir')).status?.awaited).toBeUndefined();
  expect((await releases.find('configmaps/moved'))?.metadata.uid).toBe(uid);
});

test('A Namespace with an object of another Release stays', async () => {
  const name = `${releases.namespace}-shared`;
  await releases.create({
    source: { inline: `{apiVersion: v1, kind: Namespace, metadata: {name: ${name}}}` },
  });
  await releases.ready('Applied');
  await releases.create({ source: { inline: configMapYaml('a') }, targetNamespace: name }, { name: 'other' });
  await releases.ready('Applied', 'other');
  await releases.deleteAndWait();
  expect((await releases.findAt(`/api/v1/namespaces/${name}`))?.['status']).toEqual({ phase: 'Active' });
});
