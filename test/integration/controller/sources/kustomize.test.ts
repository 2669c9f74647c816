import { describe, expect, test } from 'vitest';
import type { Content } from '../../../../api/release.ts';
import { tarGzOf } from '../../../support/archive.ts';
import { configMapYaml, readyMessage } from '../../../support/releases.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases();

/** Creates a Release with these files as its source. */
async function createFrom(files: Readonly<Record<string, string>>, content: Content): Promise<void> {
  const archive = tarGzOf(Object.entries(files).map(([path, text]) => ({ path, content: text })));
  await releases.createConfigMap('source', { binaryData: { 'source.tgz': archive.toString('base64') } });
  await releases.create({
    source: { configMap: { name: 'source' } },
    content: { type: 'kustomize', ...content },
  });
}

describe('A kustomization', () => {
  test('is built from its folder and the bases outside of it, with variables', async () => {
    const files = {
      'base/kustomization.yaml': 'resources: [a.yaml]\n',
      'base/a.yaml': configMapYaml('web'),
      'prod/kustomization.yaml': 'resources: [../base]\nnamePrefix: ${PREFIX}-\n',
    };
    await createFrom(files, { path: 'prod', variables: { PREFIX: 'prod' } });
    await releases.ready('Applied');
    expect(await releases.listed()).toEqual(['prod-web']);
  });

  test.each([
    ['a remote base', 'resources: [https://github.com/stefanprodan/podinfo//kustomize]'],
    ['a base outside of the source', 'resources: [../../../etc]'],
    ['an absolute path', 'resources: [/etc/passwd]'],
    ['a remote patch', 'patches: [{path: "https://files.example/patch.yaml"}]'],
    [
      'a server on this machine',
      'configMapGenerator: [{name: a, files: ["a=http://127.0.0.1:8080/metrics"]}]',
    ],
    ['a remote base in a field with capitals', 'Resources: ["http://127.0.0.1:8080/a.yaml"]'],
  ])('is rejected before kustomize starts if it refers to %s', async (_, text) => {
    await createFrom({ 'kustomization.yaml': `${text}\n` }, {});
    expect(readyMessage(await releases.ready('RenderFailed'))).toMatch(
      /^kustomization\.yaml: ".*" is not in the source(?:: add \{url: .*\} to spec\.content\.remotes|, but outside of it)/,
    );
  });

  test('that is invalid is reported with the words of kustomize', async () => {
    await createFrom({ 'kustomization.yaml': 'resource: [a.yaml]\n' }, {});
    expect(readyMessage(await releases.ready('RenderFailed'))).toMatch(
      /^\.: kustomize failed: invalid Kustomization: .*unknown field "resource": correct the kustomization$/,
    );
  });
});
