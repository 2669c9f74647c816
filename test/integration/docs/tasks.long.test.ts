// The output that the pages on sets, Fleets, deletion and restores show.
import { expect, test } from 'vitest';
import { API_VERSION } from '../../../api/group.ts';
import { createChart, hookJob } from '../../sources/chart.ts';
import { backUpNamespace, restore } from '../../support/backup.ts';
import { deploymentIn, sourceOf } from '../../support/wavedObjects.ts';
import { useReleases } from '../controller/fixture.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { expectRecorded } from './recorded.ts';

const releases = useReleases();
const { cluster } = releases;
const run = useConvoy(cluster);

const inApps = (text: string) => text.replaceAll(releases.namespace, 'apps');
const kubectl = async (line: string) =>
  inApps(await cluster.kubectl('-n', releases.namespace, ...line.split(' ')));
const convoy = async (line: string) =>
  inApps((await run([...line.split(' '), '-n', releases.namespace])).stdout);
const eventsOf = (reason: string) => () =>
  kubectl(`get events --field-selector reason=${reason} -o custom-columns=EVENT:.message`);

/** For a command that does something, and so runs only once. */
async function expectOnce(name: string, line: string): Promise<void> {
  // How much progress it shows depends on the time.
  const text = (await convoy(line)).replace(/.* 0 of \d+ object.*\n/, '');
  await expectRecorded(name, () => Promise.resolve(text));
}

async function create(plural: string, kind: string, name: string, spec: object): Promise<void> {
  const path = `/apis/${API_VERSION}/namespaces/${releases.namespace}/${plural}`;
  await cluster.api.must('POST', path, { apiVersion: API_VERSION, kind, metadata: { name }, spec });
}

function deploymentOf(name: string, tag: string, annotations = {}, labels = {}) {
  const template = {
    metadata: { labels: { name }, annotations },
    spec: { containers: [{ name: 'main', image: `shop:${tag}` }] },
  };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, labels },
    spec: { selector: { matchLabels: { name } }, template },
  };
}

test('One application of a set fails in staging, and goes back', async () => {
  const specOf = (tag: string, key: string) => ({
    application: 'app.name',
    generators: [
      { as: 'env', list: [{ name: 'staging' }, { name: 'prod' }] },
      {
        as: 'app',
        list: [
          { name: 'web', tag, key },
          { name: 'db', tag: '1', key: 'fine' },
        ],
      },
    ],
    template: {
      metadata: {
        name: '<< app.name >>-<< env.name >>',
        labels: { 'convoy.kumodo.io/account': '<< env.name >>' },
      },
      spec: {
        source: { inline: JSON.stringify(deploymentOf('${name}', '${tag}', { '${key}': 'crash' })) },
        content: {
          variables: { name: '<< app.name >>-<< env.name >>', tag: '<< app.tag >>', key: '<< app.key >>' },
        },
        healthAssessment: {},
      },
    },
    fleet: {
      ownAccounts: ['staging'],
      canary: { soak: '1s' },
      waves: [{ soak: '1s' }],
      pace: { waveDeadline: '10s' },
    },
  });
  await create('releasesets', 'ReleaseSet', 'services', specOf('1', 'fine'));
  await kubectl('wait --for=condition=Ready releaseset/services --timeout=2m');
  await expectRecorded('set/ready', () => convoy('set status services'));
  const first = await kubectl('get releaseset services -o jsonpath={.status.revision}');
  await cluster.api.must(
    'PATCH',
    `/apis/${API_VERSION}/namespaces/${releases.namespace}/releasesets/services`,
    { spec: specOf('2', 'convoy.kumodo.io/test-fail') },
  );
  await expect.poll(() => convoy('set status services')).toContain('Failed');
  await expectRecorded('set/held', () => convoy('set status services'));
  await expectRecorded('set/why', () => convoy('set why services'));
  await expectOnce(
    'set/back',
    `fleet set-version services ${first} --expedite --application web --reason INC-1234`,
  );
});

test('A Fleet shows its plan, its state, and what it waits for', async () => {
  for (const account of ['internal', 'acme', 'birch', 'cedar', 'dune']) {
    const member = deploymentOf(
      `shop-${account}`,
      '1.27',
      {},
      { app: 'shop', 'convoy.kumodo.io/account': account },
    );
    await cluster.api.must('POST', `/apis/apps/v1/namespaces/${releases.namespace}/deployments`, member);
  }
  await kubectl('wait --for=condition=Available deployments --all --timeout=2m');
  await create('fleets', 'Fleet', 'shop', {
    version: '1.27',
    members: {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      selector: { matchLabels: { app: 'shop' } },
      container: 'main',
    },
    ownAccounts: ['internal'],
  });
  await kubectl('wait --for=condition=Converged fleet/shop --timeout=2m');
  await expectRecorded('fleet/plan', () => convoy('fleet plan shop'));
  await convoy('fleet set-version shop 1.28 --reason CHG-1');
  await expect.poll(() => convoy('fleet why shop')).toContain('15m in wave 0');
  await expectRecorded('fleet/status', () => convoy('fleet status shop'));
  await expectRecorded('fleet/why', () => convoy('fleet why shop'));
});

test('A restored Release says that it has its record, and one without a record that it is upgraded', async () => {
  const template = [sourceOf(deploymentIn({ wave: 0 }, 'web')), hookJob('migrate', 'pre-upgrade')].join(
    '\n---\n',
  );
  await createChart(releases, template);
  const { spec } = await releases.ready('Applied');
  await kubectl('delete release app');
  await releases.create(spec, { name: 'shop' });
  await releases.ready('Applied', 'shop');
  const backup = await backUpNamespace(cluster.api, releases.namespace);
  await cluster.kubectl('delete', 'namespace', releases.namespace);
  await cluster.kubectl('create', 'namespace', releases.namespace);
  await restore(cluster, backup);
  await releases.ready('Applied', 'shop');
  await expectRecorded('restore/releases', () => convoy('release get'));
  await expectRecorded('restore/checkpoint', eventsOf('StatusRestored'));

  await kubectl('patch release shop --type merge -p {"spec":{"syncPolicy":{"deletionPolicy":"Orphan"}}}');
  await kubectl('delete release shop');
  await releases.create(spec, { name: 'shop' });
  await releases.ready('Applied', 'shop');
  await expectRecorded('restore/upgraded', eventsOf('InstallOrUpgrade'));
});
