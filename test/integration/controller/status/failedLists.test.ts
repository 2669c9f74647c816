import { expect, onTestFinished, test } from 'vitest';
import { API_VERSION, GROUP } from '../../../../api/group.ts';
import type { Release } from '../../../../api/release.ts';
import { useCluster, useNamespace } from '../../../controlplane/fixture.ts';
import { ControllerProcess } from '../../../support/controllerProcess.ts';
import { configMapYaml } from '../../../support/releases.ts';
import { condition, Releases } from '../fixture.ts';

const cluster = useCluster();
const releases = new Releases(cluster, useNamespace(cluster));

test('Releases and Fleets that wait for a list which the controller may not read say so', async () => {
  const { namespace } = releases;
  const listed = ['releases', 'releaseinventories', 'fleets', 'fleetrollouts', 'fleetwaves'];
  const rules = [
    { apiGroups: [GROUP], resources: listed.flatMap((plural) => [plural, `${plural}/status`]), verbs: ['*'] },
    { apiGroups: ['events.k8s.io'], resources: ['events'], verbs: ['*'] },
  ];
  await cluster.api.must('POST', `/apis/rbac.authorization.k8s.io/v1/namespaces/${namespace}/roles`, {
    metadata: { name: 'some' },
    rules,
  });
  await cluster.kubectl('create', 'rolebinding', 'some', '-n', namespace, '--role=some', '--user=limited');
  await releases.create({ source: { inline: configMapYaml('web') }, clusterRef: { name: 'prod' } });
  const fleets = `/apis/${API_VERSION}/namespaces/${namespace}/fleets`;
  const members = { apiVersion: API_VERSION, kind: 'Release', selector: { matchLabels: { app: 'web' } } };
  await cluster.api.must('POST', fleets, {
    apiVersion: API_VERSION,
    kind: 'Fleet',
    metadata: { name: 'web' },
    spec: { members },
  });
  onTestFinished(async () => {
    await cluster.api.must('DELETE', fleets);
  });

  await ControllerProcess.start(await cluster.kubeconfigFor('limited'), [
    '--act-as-controller',
    `--namespace=${namespace}`,
  ]);
  const release = await releases.ready('UnexpectedError');
  expect(condition(release, 'Ready')?.message).toContain('cannot list resource "clusters"');
  const fleet = await cluster.api.waitFor(fleets, (object) => 'status' in object);
  expect(condition(fleet as unknown as Release, 'Ready')).toMatchObject({
    reason: 'UnexpectedError',
    message: expect.stringContaining('cannot list resource "fleetactions"') as string,
  });
});
