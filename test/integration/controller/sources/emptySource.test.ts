import { describe, expect, test } from 'vitest';
import { configMapYaml, readyMessage } from '../../../support/releases.ts';
import { condition, documents, useReleases } from '../fixture.ts';

const releases = useReleases();

const ALLOW = 'convoy.kumodo.io/allow-empty';
const PRUNE = { prune: { orphaned: true } };
const BOTH = documents(configMapYaml('one'), configMapYaml('two'));

const allow = (value: string | null): object => ({ metadata: { annotations: { [ALLOW]: value } } });

async function createApplied(more: object = {}): Promise<void> {
  await releases.create({ source: { inline: BOTH }, syncPolicy: PRUNE, ...more });
  await releases.ready('Applied');
}

/** Expects that nothing has changed, and that the message explains what to do. */
async function expectRefused(): Promise<void> {
  const refused = await releases.ready('RenderFailed');
  expect(readyMessage(refused)).toContain(ALLOW);
  expect(condition(refused, 'Applied')).toMatchObject({ status: 'True' });
  expect(refused.status?.lastAttempted?.failure?.stage).toBe('Render');
  expect(await releases.listed()).toEqual(['one', 'two']);
  for (const name of ['one', 'two']) expect(await releases.find(`configmaps/${name}`)).toBeDefined();
}

async function expectGone(): Promise<void> {
  for (const name of ['one', 'two']) expect(await releases.find(`configmaps/${name}`)).toBeUndefined();
}

describe('A source without objects', () => {
  test.each([
    ['only comments', '# all is commented out\n'],
    ['empty documents', '---\n---\n'],
    ['null', 'null\n'],
    ['a List without items', 'apiVersion: v1\nkind: List\nitems: []\n'],
    ['a typed list without items', 'apiVersion: v1\nkind: ConfigMapList\nitems: []\n'],
  ])('is rejected if it contains %s', async (_, inline) => {
    await createApplied();
    await releases.inline(inline);
    await expectRefused();
  });

  test('is rejected if it contains only a kustomization that is read as plain YAML', async () => {
    await createApplied();
    const inline = 'apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\n';
    await releases.patch({ spec: { source: { inline }, content: { type: 'yaml' } } });
    await expectRefused();
  });

  test('is rejected if its ConfigMap is emptied, and accepted when that is filled again', async () => {
    await releases.createConfigMap('source', { data: { 'objects.yaml': BOTH } });
    await releases.create({ source: { configMap: { name: 'source' } }, syncPolicy: PRUNE });
    await releases.ready('Applied');
    await releases.patchConfigMap('source', { data: { 'objects.yaml': '' } });
    await expectRefused();
    await releases.patchConfigMap('source', { data: { 'objects.yaml': BOTH } });
    await releases.ready('Applied');
  });

  test('is rejected if the annotation allow-empty is not "true", also in a forced sync', async () => {
    await createApplied();
    await releases.patch(allow('yes'));
    await releases.inline('---\n');
    await expectRefused();
    await releases.requestSync('now', { force: true });
    await releases.until(({ status }) => status?.sync?.recent?.some(({ id }) => id === 'now') === true);
    await expectRefused();
  });
});

describe('A source without objects and with the annotation allow-empty', () => {
  test('prunes all objects and counts as applied', async () => {
    await createApplied();
    await releases.inline('---\n');
    await expectRefused();
    await releases.patch(allow('true'));
    const done = await releases.ready('Applied');
    expect(readyMessage(done)).toBe('0 objects in 0 waves applied');
    expect(done.status?.inventory).toMatchObject({ entries: 0 });
    expect(done.status?.lastAttempted).not.toHaveProperty('failure');
    await expectGone();
    expect(await releases.listed()).toEqual([]);
  });

  test('is healthy, and its rollout succeeds', async () => {
    await createApplied({
      healthAssessment: { deadline: '5m' },
      failurePolicy: { rollback: 'OnReleaseFailure' },
    });
    await releases.patch({ ...allow('true'), spec: { source: { inline: '---\n' } } });
    const done = await releases.until(
      ({ status }) => status?.rollout?.state === 'Succeeded' && status.inventory?.entries === 0,
    );
    expect(condition(done, 'Healthy')).toMatchObject({ status: 'True' });
    expect(done.status?.lastHealthy?.renderRef).toBe(done.status?.lastSuccessful?.renderRef);
    await expectGone();
  });

  test('keeps the objects without prune, and names them', async () => {
    await createApplied({ syncPolicy: { prune: { orphaned: false } } });
    await releases.patch({ ...allow('true'), spec: { source: { inline: '---\n' } } });
    await releases.untilPruneWaits('ConfigMap one');
    for (const name of ['one', 'two']) expect(await releases.find(`configmaps/${name}`)).toBeDefined();
  });

  test('can be the first one, get objects later, and be deleted with its Release', async () => {
    await releases.create(
      { source: { inline: '---\n' }, syncPolicy: PRUNE },
      { annotations: { [ALLOW]: 'true' } },
    );
    await releases.ready('Applied');
    await releases.inline(BOTH);
    await releases.ready('Applied');
    expect(await releases.listed()).toEqual(['one', 'two']);
    await releases.inline('---\n');
    await releases.ready('Applied');
    await expectGone();
    await releases.deleteAndWait();
    expect(await releases.inventory()).toEqual([]);
  });

  test('is rejected again when the annotation is removed, and nothing changes', async () => {
    await createApplied();
    await releases.patch({ ...allow('true'), spec: { source: { inline: '---\n' } } });
    await releases.until(({ status }) => status?.inventory?.entries === 0);
    await releases.patch(allow(null));
    const refused = await releases.ready('RenderFailed');
    expect(condition(refused, 'Applied')).toMatchObject({ status: 'True', reason: 'Applied' });
  });
});
