import { expect, test } from 'vitest';
import { releasesPath, waitForReady } from '../../support/releases.ts';
import { configMap, inline, releaseOf, usePlatform } from './platform.ts';

const platform = usePlatform();

async function readyOf(name: string, reason: string): Promise<string> {
  const { status } = await waitForReady(platform.admin, { namespace: platform.home, name }, reason);
  return JSON.stringify(status?.conditions?.map(({ message }) => message));
}

test('dependsOn tells a tenant nothing about Releases that she may not read, and blocks none', async () => {
  const { neighbour: namespace, admin } = platform;
  await admin.must('POST', releasesPath(namespace), releaseOf('real', inline(configMap('real'))));
  await waitForReady(admin, { namespace, name: 'real' }, 'Applied');
  const answers = [];
  for (const name of ['real', 'none']) {
    await platform.create(name, {
      ...inline(configMap(name)),
      syncPolicy: { dependsOn: [{ namespace, name }] },
    });
    answers.push((await readyOf(name, 'AccessDenied')).replaceAll(name, 'NAME'));
  }
  expect(answers[0]).toBe(answers[1]);

  await admin.must('DELETE', `${releasesPath(namespace)}/real`);
  await admin.waitForGone(releasesPath(namespace), 'real');
  await platform.endAttack();
});

test.each([
  ['an absolute path', 'configMapGenerator: [{name: a, files: [/etc/hostname]}]', /\/etc\/hostname/],
  ['a path above the source', 'resources: [../../other/a.yaml]', /\.\.\/other\/a\.yaml/],
  ['a base that remotes does not list', 'resources: ["https://127.0.0.1:1/a/b.git//c"]', /content\.remotes/],
  ['an argument for helm', 'helmCharts: [{name: a, releaseName: --post-renderer=sh}]', /releaseName/],
])('a kustomization cannot read through %s', async (what, text, why) => {
  const name = what.replaceAll(' ', '-');
  await platform.mallory.must('POST', `/api/v1/namespaces/${platform.home}/configmaps`, {
    metadata: { name },
    data: { 'kustomization.yaml': text },
  });
  await platform.refuses({ source: { configMap: { name } }, content: { type: 'kustomize' } }, why);
});

test('remotes reach neither the addresses of the controller nor the Secrets of others', async () => {
  await platform.mallory.must('POST', `/api/v1/namespaces/${platform.home}/configmaps`, {
    metadata: { name: 'remote' },
    data: { 'kustomization.yaml': 'resources: ["https://127.0.0.1:1/a/b.git//c"]' },
  });
  const spec = (remote: object) => ({
    source: { configMap: { name: 'remote' } },
    content: { type: 'kustomize', remotes: [{ url: 'https://127.0.0.1:1/', ...remote }] },
  });
  await platform.refuses(spec({}), /loopback|may not|not allowed/);
  await platform.refuses(spec({ secretRef: { name: 'theirs' } }), new RegExp(`theirs in ${platform.home}`));
  await platform.servesNeighbour();
});
