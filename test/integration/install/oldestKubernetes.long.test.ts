import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { oldestBinaries } from '../../controlplane/conda.ts';
import { createRelease, releasesPath, waitForReady } from '../../support/releases.ts';
import { useEmptyCluster } from './installed.ts';

const LIMIT = { timeout: 300_000 };
const cluster = useEmptyCluster(() => oldestBinaries(console.log));

/** Its pods crash if the variable `mark` names the annotation for that. */
function deployment(name: string): string {
  const pods = {
    metadata: { labels: { app: name }, annotations: { '${mark}': 'crash' } },
    spec: { containers: [{ name: 'main', image: 'shop:${version}' }] },
  };
  return stringify({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: { selector: { matchLabels: { app: name } }, template: pods },
  });
}

async function works(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await cluster.convoy(args);
  expect(code, stdout + stderr).toBe(0);
  return stdout;
}

const imageOf = (name: string) =>
  cluster.plane.kubectl('get', 'deployment', name, '-n', 'default', '-o=jsonpath={..image}');

test('Convoy installs on Kubernetes 1.30', LIMIT, async () => {
  expect(await cluster.plane.api.must('GET', '/version')).toMatchObject({ minor: '30' });
  await works('install', '--grant', 'edit');
  await works('doctor');
});

test('A version that crashes is rolled back', LIMIT, async () => {
  const { api } = cluster.plane;
  const spec = {
    source: { inline: deployment('web') },
    content: { variables: { version: 'one', mark: 'unused' } },
    healthAssessment: { deadline: '20s' },
    failurePolicy: { rollback: 'OnReleaseFailure' as const },
  };
  await createRelease(api, { namespace: 'default', name: 'web', spec });
  await works('release', 'sync', 'web', '--wait');
  await api.must('PATCH', `${releasesPath('default')}/web`, {
    spec: { content: { variables: { version: 'two', mark: 'convoy.kumodo.io/test-fail' } } },
  });
  await waitForReady(api, { namespace: 'default', name: 'web' }, 'RolledBack');
  expect(await imageOf('web')).toBe('shop:one');
});

test('A Fleet rolls a version out', LIMIT, async () => {
  const { api } = cluster.plane;
  const apiVersion = 'core.convoy.kumodo.io/v1alpha1';
  await api.must('POST', `/apis/${apiVersion}/namespaces/default/fleets`, {
    ...{ apiVersion, kind: 'Fleet', metadata: { name: 'kura' } },
    spec: {
      version: 'one',
      members: { apiVersion, kind: 'Release', selector: { matchLabels: { app: 'kura' } } },
      ...{ ownAccounts: ['own'], canary: { soak: '2s' }, waves: [{ soak: '1s' }] },
    },
  });
  for (const name of ['own', 'acme'])
    await api.must('POST', releasesPath('default'), {
      ...{
        apiVersion,
        kind: 'Release',
        metadata: { name, labels: { app: 'kura', 'convoy.kumodo.io/account': name } },
      },
      spec: {
        source: { inline: deployment(name) },
        content: { variables: { mark: 'unused' } },
        healthAssessment: { deadline: '20s' },
      },
    });
  await works('fleet', 'gate', 'kura', '--version', 'one');
  await works('fleet', 'set-version', 'kura', 'two', '--reason', 'test');
  await works('fleet', 'gate', 'kura', '--version', 'two');
  expect(await imageOf('acme')).toBe('shop:two');
});
