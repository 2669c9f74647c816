import { expect, test } from 'vitest';
import type { KubeObject } from '../../../../api/object.ts';
import type { Release } from '../../../../api/release.ts';
import { isRepeated, isUnfilled } from '../../../../engine/hooks/afterRestore.ts';

const hook = (kind: string, name: string, phases: string): KubeObject => ({
  ...{ apiVersion: kind === 'Job' ? 'batch/v1' : 'v1', kind },
  metadata: { name, namespace: 'apps', annotations: { 'helm.sh/hook': phases } },
});
const OF_INSTALL = [
  hook('Job', 'seed', 'post-install'),
  hook('Secret', 'key', 'pre-install'),
  hook('ConfigMap', 'rules', 'post-install'),
];
const ALL = [...OF_INSTALL, hook('Job', 'patch', 'post-install,post-upgrade')];

test.each([
  [{}, ALL, []],
  [{ missing: ['ConfigMap rules in apps'] }, ALL, ['rules', 'patch']],
  [{ missing: ['ConfigMap rules in apps'] }, OF_INSTALL, ['rules']],
  [{ unfilled: ['a webhook'] }, ALL, ['patch']],
  [{ unfilled: ['a webhook'] }, OF_INSTALL, ['seed']],
])('With %j, a sync request repeats only the hooks that are needed', (afterRestore, all, names) => {
  const release = { status: { afterRestore } } as Release;
  expect(all.filter((one) => isRepeated(release, one, all)).map(({ metadata }) => metadata.name)).toEqual(
    names,
  );
});

test.each([
  [{ service: {} }, {}, true],
  [{ service: {}, caBundle: 'Y2E=' }, {}, false],
  [{ url: 'https://example.com' }, {}, false],
  [{ service: {} }, { 'cert-manager.io/inject-ca-from': 'apps/web' }, false],
])('Whether a webhook with %j and %j waits for a hook is %s', (clientConfig, annotations, expected) => {
  const live = {
    apiVersion: '',
    kind: '',
    metadata: { name: 'a', annotations },
    webhooks: [{ clientConfig }],
  };
  expect(isUnfilled(live)).toBe(expected);
});
