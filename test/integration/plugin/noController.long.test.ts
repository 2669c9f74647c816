import { readFile } from 'node:fs/promises';
import { expect, onTestFinished, test } from 'vitest';
import { API_VERSION } from '../../../api/group.ts';
import { useCluster, useNamespace } from '../../controlplane/fixture.ts';
import { ControllerProcess } from '../../support/controllerProcess.ts';
import { configMapYaml } from '../../support/releases.ts';
import { Releases } from '../controller/fixture.ts';
import { useConvoy } from './plugin.ts';
import { LONG_ONLY } from '../../support/size.ts';

const cluster = useCluster();
const releases = new Releases(cluster, useNamespace(cluster));
const convoy = useConvoy(cluster);
const run = (command: string, kubeconfig = cluster.kubeconfigPath) =>
  convoy([...command.split(' '), '-n', releases.namespace], { kubeconfig });
const NO_CONTROLLER = 'no controller runs, so the status may be old';

async function startLeader(): Promise<ControllerProcess> {
  const election = ['--leader-elect', `--leader-elect-namespace=${releases.namespace}`];
  return await ControllerProcess.start(cluster.kubeconfigPath, ['--act-as-controller', ...election]);
}

/** A Release, its Cluster and its Fleet, which are all ready. */
async function allReady(): Promise<ControllerProcess> {
  const controller = await startLeader();
  const create = async (plural: string, kind: string, spec: object) => {
    const path = `/apis/${API_VERSION}/namespaces/${releases.namespace}/${plural}`;
    await cluster.api.must('POST', path, { apiVersion: API_VERSION, kind, metadata: { name: 'prod' }, spec });
    onTestFinished(async () => {
      await cluster.api.must('DELETE', path);
    });
  };
  await create('clusters', 'Cluster', {});
  const content = { variables: { version: '1.0.0' } };
  await releases.create({ source: { inline: configMapYaml('web') }, content, healthAssessment: {} });
  await releases.patch({ metadata: { labels: { app: 'web' } } });
  await releases.ready('Applied');
  const members = { apiVersion: API_VERSION, kind: 'Release', selector: { matchLabels: { app: 'web' } } };
  await create('fleets', 'Fleet', { version: '1.0.0', members });
  expect(await run('fleet gate prod --version 1.0.0')).toMatchObject({ code: 0 });
  return controller;
}

test('Nothing is shown as ready while no controller runs, and pipelines wait until one is back', async () => {
  const controller = await allReady();
  expect(await run('release get')).toMatchObject({
    stdout: expect.stringMatching(/app +True/) as string,
    stderr: '',
  });
  await controller.stop();

  for (const kind of ['release', 'cluster', 'fleet']) {
    const { code, stdout, stderr } = await run(`${kind} get`);
    expect(stdout).toMatch(/(?:app|prod) +Unknown/);
    expect({ code, stderr }).toEqual({ code: 0, stderr: expect.stringContaining(NO_CONTROLLER) as string });
  }
  for (const command of [
    'release status app',
    'waves status app',
    'cluster status prod',
    'fleet status prod',
    'fleet why prod',
  ])
    expect((await run(command)).stdout, command).toContain(NO_CONTROLLER);
  expect(JSON.parse((await run('release why app -o json')).stdout)).toMatchObject({
    ready: { status: 'Unknown' },
  });
  for (const command of ['fleet gate prod --version 1.0.0', 'release sync app --wait'])
    expect(await run(`${command} --timeout 1s`)).toMatchObject({
      code: 124,
      stderr: expect.stringContaining(NO_CONTROLLER) as string,
    });

  const waiting = convoy.start(['release', 'sync', 'app', '--wait', '-n', releases.namespace]);
  await waiting.says('requested');
  await startLeader();
  expect(await waiting.ended).toMatchObject({ code: 0 });
});

test('A command that watches notices a controller that is killed', LONG_ONLY, async () => {
  const election = ['--leader-elect', `--leader-elect-namespace=${releases.namespace}`];
  const times = ['lease-duration=4s', 'renew-deadline=3s', 'retry-period=500ms'].map(
    (flag) => `--leader-elect-${flag}`,
  );
  const controller = await ControllerProcess.start(cluster.kubeconfigPath, [
    '--act-as-controller',
    ...election,
    ...times,
  ]);
  await releases.create({ source: { inline: configMapYaml('web') } });
  const watching = convoy.start(['release', 'status', 'app', '--watch', '-n', releases.namespace]);
  await watching.says('ready: ');
  await controller.kill();
  expect(await watching.says(NO_CONTROLLER)).toContain('has not been renewed since');
});

test('A user who may not read the Lease gets a warning and the same exit code; the installed Role lets everybody read it', async () => {
  const { namespace } = releases;
  await startLeader();
  await releases.create({ source: { inline: configMapYaml('web') } });
  await releases.ready('Applied');
  const resources = 'releases.core.convoy.kumodo.io,releaseinventories.core.convoy.kumodo.io';
  await cluster.kubectl(
    'create',
    'role',
    'user',
    '-n',
    namespace,
    '--verb=get,list,watch,patch',
    `--resource=${resources}`,
  );
  await cluster.kubectl('create', 'rolebinding', 'user', '-n', namespace, '--role=user', '--user=ann');
  const ann = await cluster.kubeconfigFor('ann');
  const warned = {
    code: 0,
    stderr: expect.stringMatching(/^Warning: it is not known whether a controller runs.*\n$/) as string,
  };
  await expect
    .poll(() => run('release get', ann))
    .toMatchObject({ ...warned, stdout: expect.stringMatching(/app +True/) as string });
  expect(await run('release sync app --wait', ann)).toMatchObject(warned);

  const account = await readFile('manifests/install/controller/account.yaml', 'utf8');
  await releases.create(
    { source: { inline: account.replaceAll('convoy-system', namespace) } },
    { name: 'rights' },
  );
  await expect.poll(() => run('release sync app --wait', ann)).toMatchObject({ code: 0, stderr: '' });
});
