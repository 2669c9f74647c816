// Without a type, the files decide. A Release that an earlier Convoy has applied raw waits for its user.
import { expect, test } from 'vitest';
import { configMapYaml, readyMessage, releasesPath } from '../../../support/releases.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases();
const FILES = { 'web.yaml': configMapYaml('web', { a: 'raw' }) };
const KUSTOMIZATION = { 'kustomization.yaml': 'resources: [web.yaml]\nnamePrefix: built-\n' };
const source = { configMap: { name: 'source' } };

test('A commit that adds a kustomization is built', async () => {
  await releases.createConfigMap('source', { data: FILES });
  await releases.create({ source });
  await releases.ready('Applied');
  await releases.patchConfigMap('source', { data: KUSTOMIZATION });
  await expect.poll(() => releases.dataOf('built-web')).toEqual({ a: 'raw' });
});

test('A Release that has applied a kustomization raw is listed, is not ready, and corrects its drift until it has a type', async () => {
  await releases.createConfigMap('source', { data: { ...FILES, ...KUSTOMIZATION } });
  await releases.create({ source, content: { type: 'yaml' } });
  await releases.ready('Applied');
  // As an earlier release has left it.
  await releases.patch({ spec: { suspend: true, content: null } });
  await releases.ready('Suspended');
  await releases.cluster.api.must('PATCH', `${releasesPath(releases.namespace)}/app/status`, {
    status: { contentType: null },
  });
  const advice = 'set spec.content.type: kustomize to build it';
  await releases.patch({ spec: { suspend: null } });
  expect(readyMessage(await releases.ready('RenderFailed'))).toContain(advice);
  await releases.patchConfigMap('web', { data: { a: 'edited' } });
  await expect.poll(() => releases.dataOf('web')).toEqual({ a: 'raw' });
  expect(await releases.dataOf('built-web')).toBeUndefined();
  await releases.patch({ spec: { content: { type: 'kustomize' } } });
  await releases.ready('Applied');
  expect(await releases.dataOf('built-web')).toEqual({ a: 'raw' });
});
