import { expect, test } from 'vitest';
import { useCluster, useNamespace } from '../../../controlplane/fixture.ts';
import { ControllerProcess } from '../../../support/controllerProcess.ts';
import { configMapYaml } from '../../../support/releases.ts';
import { documents, Releases } from '../fixture.ts';
import {
  hook,
  hookNamed,
  hookStates,
  hookYaml,
  jobNamed,
  jobs,
  untilHook,
  untilJobExists,
} from '../hookObjects.ts';

const cluster = useCluster();
const releases = new Releases(cluster, useNamespace(cluster));

const start = (): Promise<ControllerProcess> =>
  ControllerProcess.start(cluster.kubeconfigPath, ['--act-as-controller']);

test('A hook runs once, no matter when the controller is killed', async () => {
  const first = await start();
  await releases.create({
    source: { inline: documents(configMapYaml('web'), hookYaml('second', 'preSync')) },
    lifecycleHooks: { preSync: [hook('first', { delay: '4s' })], postSync: [hook('third')] },
  });
  // The status names the Job before it is created.
  await untilHook(releases, 'first', 'Running');
  await first.kill();

  const second = await start();
  const made = await untilJobExists(releases, 'first');
  await second.kill();
  const { job = '', uid } = hookNamed(made, 'first');
  expect((await jobNamed(releases, job)).metadata['uid']).toBe(uid);

  const third = await start();
  await untilHook(releases, 'second', 'Running');
  await third.kill();

  await start();
  const done = await releases.ready('Applied');
  expect(hookStates(done)).toEqual([
    'preSync first Succeeded',
    'preSync second Succeeded',
    'postSync third Succeeded',
  ]);
  expect(hookNamed(done, 'first').uid).toBe(uid);
  const names = (await jobs(releases)).map(({ metadata }) => metadata.name).sort();
  expect(names).toEqual((done.status?.hooks ?? []).map(({ job: name }) => name).sort());
  expect(names).toHaveLength(3);
});

test('The result of a Job with a TTL of 0 is known even if it ended while no controller was running', async () => {
  const first = await start();
  await releases.create({
    source: { inline: configMapYaml('web') },
    lifecycleHooks: { preSync: [hook('migrate', { delay: '2s' }, { spec: { ttlSecondsAfterFinished: 0 } })] },
  });
  const running = await untilJobExists(releases, 'migrate');
  await first.kill();
  const { job = '' } = hookNamed(running, 'migrate');
  await releases.cluster.api.waitForNamed(
    `/apis/batch/v1/namespaces/${releases.namespace}/jobs`,
    job,
    ({ status }) => JSON.stringify(status).includes('"type":"Complete"'),
  );
  await start();
  const done = await releases.ready('Applied');
  expect(hookStates(done)).toEqual(['preSync migrate Succeeded']);
  await releases.untilGone('job', job);
});
