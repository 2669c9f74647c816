// What a live workload names stays, and so does the password of a claim.
import { expect, test } from 'vitest';
import { LONG_ONLY } from '../../../support/size.ts';
import { sourceOf } from '../../../support/wavedObjects.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { useReleases } from '../fixture.ts';
import {
  childOf,
  DATA,
  filler,
  LOGIN,
  NONE,
  objectsOf,
  podOf,
  prunes,
  statefulSetOf,
  workloadOf,
} from './database.ts';

const releases = useReleases();
const convoy = useConvoy(releases.cluster);
const command = (...words: string[]) => convoy(['release', ...words, '-n', releases.namespace]);
const { uids, waits, install, change, release, setPassword } = objectsOf(releases);
const path = (plural: string, api = '/api/v1') => `${api}/namespaces/${releases.namespace}/${plural}`;
const create = (plural: string, object: object, api?: string) =>
  releases.cluster.api.must('POST', path(plural, api), object);
const untilClaimOfTemplate = () =>
  releases.cluster.api.waitForNamed(path('persistentvolumeclaims'), 'data-db-0', () => true);

test('A Secret and a claim stay while a workload that no Release has applied names them', async () => {
  await install('app', [LOGIN, DATA]);
  await create('deployments', workloadOf(), '/apis/apps/v1');
  const before = await uids();

  await change('app', []);
  await releases.untilPruneWaits('apps/Deployment db');
  expect(await command('prune', 'app')).toMatchObject({ code: 0 });
  expect(await uids()).toEqual(before);

  await releases.cluster.api.must('DELETE', `${path('deployments', '/apis/apps/v1')}/db`);
  await expect.poll(() => uids()).toEqual(NONE);
});

test(
  'A deletion leaves the certificate of an Ingress, and not what a finished pod names',
  LONG_ONLY,
  async () => {
    await install('app', [LOGIN, { ...LOGIN, metadata: { name: 'tls' } }]);
    const spec = {
      tls: [{ secretName: 'tls' }],
      defaultBackend: { service: { name: 'web', port: { number: 80 } } },
    };
    await create('ingresses', { metadata: { name: 'web' }, spec }, '/apis/networking.k8s.io/v1');
    const template = { spec: { ...podOf({ hasClaim: false }), restartPolicy: 'Never' } };
    await create('jobs', { metadata: { name: 'seed' }, spec: { template } }, '/apis/batch/v1');
    await releases.cluster.kubectl('wait', '--for=condition=Complete', 'job/seed', '-n', releases.namespace);

    await releases.deleteAndWait();

    await releases.event('Warning', 'LeftBehind', 'Ingress web');
    expect([await releases.find('secrets/tls'), await uids()]).toEqual([expect.anything(), NONE]);
  },
);

test('A Secret stays for a workload that a suspended Release has yet to apply', LONG_ONLY, async () => {
  await install('app', [LOGIN]);
  await install('db', []);
  await releases.suspend('db');
  await releases.inline(JSON.stringify(workloadOf()), 'db');
  await change('app', []);
  await releases.untilPruneWaits('the render of the Release db names it');
});

test.for([
  ['its parent', [childOf('store', [LOGIN, DATA]), workloadOf()]],
  ['a sibling', [childOf('store', [LOGIN, DATA]), childOf('user', [workloadOf()])]],
  [
    'a sibling that is deleted later',
    [
      childOf('store', [LOGIN, DATA], { ...prunes(), waveStrategy: { wave: 1 } }),
      childOf('user', [workloadOf()], { waveStrategy: { wave: 0 } }),
    ],
  ],
] as const)(
  'A deleted Release leaves nothing for a workload of %s that goes too',
  LONG_ONLY,
  async ([, objects]) => {
    await install('app', [...objects]);
    await expect.poll(async () => Object.values(await uids())).not.toContain(undefined);
    await releases.cluster.api.waitFor(path('pods'), () => true);

    await change('app', []);

    await expect.poll(() => releases.listed()).toEqual(['app']);
    expect(await uids()).toEqual(NONE);
  },
);

test('The password of a StatefulSet stays as long as its claim, also after a restart', async () => {
  await install('app', [LOGIN, statefulSetOf('Retain')]);
  await untilClaimOfTemplate();
  await setPassword();
  const before = await uids('data-db-0');

  await change('app', []);
  await releases.untilPruneWaits('PersistentVolumeClaim data-db-0');
  await releases.restartController();
  await releases.sync();
  expect([await uids('data-db-0'), await waits()]).toEqual([before, { Secret: 'Claim' }]);

  await releases.cluster.api.must('DELETE', `${path('persistentvolumeclaims')}/data-db-0`);
  await expect.poll(() => uids('data-db-0')).toEqual(NONE);
});

test(
  'The password stays if a later commit removes it from another Release, until a user ends that',
  LONG_ONLY,
  async () => {
    await install('app', [LOGIN]);
    await setPassword();
    await install('db', [DATA, workloadOf()], prunes({ confirm: ['PersistentVolumeClaim'] }));
    const before = await uids();
    await change('db', []);
    await change('app', []);
    await expect.poll(() => waits()).toEqual({ Secret: 'Claim' });

    expect(await command('prune', 'app', 'secret/login')).toMatchObject({ code: 0 });
    expect(await uids()).toEqual({ ...before, secret: undefined });
    await command('prune', 'db', '--with-data');
  },
);

test.for([
  ['a parent prunes it', () => change('app', [])],
  ['a user deletes its parent', () => releases.deleteAndWait()],
] as const)('If %s, a Release leaves the password of its claim', LONG_ONLY, async ([, remove]) => {
  await install('app', [childOf('db', [LOGIN, statefulSetOf('Retain')])]);
  await untilClaimOfTemplate();
  await releases.ready('Applied', 'db');
  await setPassword();
  const before = await uids('data-db-0');

  await remove();

  await expect.poll(() => releases.listed()).not.toContain('login');
  expect([await release('db'), await uids('data-db-0')]).toEqual([undefined, before]);
});

test('A claim that was made by hand outlasts each Release that applies it', async () => {
  await create('persistentvolumeclaims', DATA);
  const before = await uids();
  await install('app', [DATA]);
  await releases.event('Normal', 'Adopted', 'never deletes it');
  await releases.deleteAndWait();

  await install('next', [DATA]);
  await change('next', []);

  await releases.event('Warning', 'LeftBehind', 'is no longer in the source, but left: it existed before');
  expect(await uids()).toEqual(before);
});

test(
  'A Release that may not list workloads keeps what they use, and does not name them',
  LONG_ONLY,
  async () => {
    const kubectl = (words: string) =>
      releases.cluster.kubectl(...words.split(' '), '-n', releases.namespace);
    await kubectl('create serviceaccount narrow');
    await kubectl(
      'create role narrow --verb=get,create,patch,delete --resource=secrets,persistentvolumeclaims',
    );
    await kubectl(`create rolebinding narrow --role=narrow --serviceaccount=${releases.namespace}:narrow`);
    await releases.create({
      source: { inline: sourceOf(LOGIN, DATA) },
      syncPolicy: prunes(),
      serviceAccountName: 'narrow',
    });
    await releases.ready('Applied');
    await create('deployments', workloadOf(), '/apis/apps/v1');

    await releases.inline(sourceOf(LOGIN));
    await releases.untilPruneWaits('a Deployment that this Release may not list still names it');

    await kubectl('delete deployment db');
    await expect.poll(async () => (await uids()).claim).toBeUndefined();
  },
);

test('The password of a claim stays if the workload changes to others', LONG_ONLY, async () => {
  const renamed = JSON.stringify([LOGIN, DATA, workloadOf()]).replaceAll(/:"(login|data)"/g, ':"new-$1"');
  await install('app', [LOGIN, DATA, workloadOf('Deployment', { replicas: 0 })], prunes({ grace: '1h' }));
  await setPassword();
  await change('app', JSON.parse(renamed) as object[]);
  await releases.sync();
  await expect.poll(() => waits()).toEqual({ PersistentVolumeClaim: 'Grace', Secret: 'Grace' });
});

test(
  'The password of a claim stays if a user has deleted the workload before the prune',
  LONG_ONLY,
  async () => {
    await install('app', [LOGIN, statefulSetOf('Retain')]);
    await untilClaimOfTemplate();
    await setPassword();
    await releases.suspend();
    await releases.cluster.kubectl(
      'delete',
      'statefulset/db',
      '--cascade=foreground',
      '-n',
      releases.namespace,
    );
    await releases.patch({ spec: { suspend: false, source: { inline: sourceOf(filler('app')) } } });
    await releases.ready('Applied');
    await expect.poll(() => waits()).toEqual({ Secret: 'Claim' });
  },
);

test(
  'A custom resource waits for the workload and the claim of a Secret that it owns',
  LONG_ONLY,
  async () => {
    const group = `${releases.namespace}.example.com`;
    await releases.cluster.api.must('POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
      metadata: { name: `passwords.${group}` },
      spec: {
        ...{ group, scope: 'Namespaced', names: { kind: 'Password', plural: 'passwords' } },
        versions: [
          { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } },
        ],
      },
    });
    const owner = { apiVersion: `${group}/v1`, kind: 'Password', metadata: { name: 'login' } };
    await install('app', [owner, DATA, workloadOf()], prunes({ grace: '1h' }));
    const { uid } = (await releases.find('passwords/login', `/apis/${group}/v1`))?.metadata ?? {};
    const ownerReferences = [{ apiVersion: owner.apiVersion, kind: owner.kind, name: 'login', uid }];
    await create('secrets', { metadata: { name: 'login', ownerReferences } });

    await change('app', [DATA, workloadOf()]);
    await expect.poll(() => waits()).toEqual({ Password: 'Workload' });
    await releases.inline(sourceOf(filler('app')));
    await expect.poll(() => waits()).toEqual({ PersistentVolumeClaim: 'Grace', Password: 'Grace' });

    expect(await command('prune', 'app', '--with-data')).toMatchObject({ code: 0 });
    expect(await releases.listed()).toEqual(['app']);
  },
);
