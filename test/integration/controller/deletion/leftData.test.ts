// A deleted Release leaves its data, which can be found, taken over or deleted.
import { expect, test } from 'vitest';
import { LEFT_BY_LABEL } from '../../../../api/annotations.ts';
import { ANY_SCHEMA, crdOf } from '../../../support/crd.ts';
import { defineKind } from '../../../support/customKinds.ts';
import '../../../support/renderPrograms.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { claimOf, sourceOf } from '../../../support/wavedObjects.ts';
import { ends, folderWith } from '../../apply/fixture.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { useReleases } from '../fixture.ts';
import { useSet } from '../sets/fixture.ts';
import {
  childOf,
  DATA,
  filler,
  KEEPS_DATA,
  LOGIN,
  NONE,
  objectsOf,
  statefulSetOf,
  workloadOf,
} from './database.ts';

const releases = useReleases();
const set = useSet(releases);
const convoy = useConvoy(releases.cluster);
const command = (...words: string[]) => convoy([...words, '-n', releases.namespace]);
const { uids, install, change, release, ownerOfClaim, setPassword } = objectsOf(releases);

const claimsPath = () => `/api/v1/namespaces/${releases.namespace}/persistentvolumeclaims`;
const untilClaimOfTemplate = () => releases.cluster.api.waitForNamed(claimsPath(), 'data-db-0', () => true);

/** The commands of `doctor` for this namespace. */
async function advised() {
  const { findings } = JSON.parse((await convoy(['doctor', '-o', 'json'])).stdout) as {
    findings: { fix: string[] }[];
  };
  return findings
    .flatMap(({ fix }) => fix)
    .filter((line) => line.startsWith('kubectl delete') && line.endsWith(` -n ${releases.namespace}`));
}

test('A removed Release stops, its parent names its data, and a successor continues with that', async () => {
  const database = [LOGIN, DATA, workloadOf()];
  await install('app', [childOf('db', database, {})]);
  await releases.applied('db');
  await setPassword();
  const before = await uids();

  await change('app', []);

  await releases.untilGone('release', 'db');
  expect([await releases.find('deployments/db', '/apis/apps/v1'), await uids()]).toEqual([undefined, before]);
  await releases.event('Warning', 'LeftBehind', 'the removed Release db has left');
  const deletion = 'kubectl delete persistentvolumeclaim/data secret/login';
  await expect
    .poll(async () => (await command('release', 'why', 'app', '-o', 'json')).stdout)
    .toContain(deletion);

  await install('next', database);
  expect([await uids(), await ownerOfClaim()]).toEqual([before, 'next']);
  expect(JSON.stringify((await releases.find('persistentvolumeclaims/data'))?.metadata.labels)).not.toContain(
    LEFT_BY_LABEL,
  );
  expect((await command('release', 'why', 'app')).stdout).not.toContain('has left');
});

test('`doctor` lists the data of a deleted Release while nothing uses it, and its command deletes that', async () => {
  const database = [LOGIN, statefulSetOf('Retain')];
  await install('app', database, KEEPS_DATA);
  await untilClaimOfTemplate();
  await setPassword();
  const before = await uids('data-db-0');
  expect(await ends(0, command('delete', 'app'))).toMatch(/These stay:[^]*Secret login[^]*data-db-0/);
  expect(await uids('data-db-0')).toEqual(before);

  await install('next', database, KEEPS_DATA);
  expect(await advised()).toEqual([]);

  await releases.deleteAndWait('next');
  await expect.poll(advised).toHaveLength(1);
  await releases.cluster.kubectl(...((await advised())[0] ?? '').split(' ').slice(1));
  expect(await uids('data-db-0')).toEqual(NONE);
});

test('`doctor` lists the claim of a Release that was deleted without its objects', LONG_ONLY, async () => {
  await install('app', [DATA], { deletionPolicy: 'Orphan' });
  expect(await advised()).toEqual([]);
  await releases.deleteAndWait();
  expect(await advised()).toEqual([`kubectl delete persistentvolumeclaim/data -n ${releases.namespace}`]);
});

test('A left database gets no advice while its Secret is in use', LONG_ONLY, async () => {
  const group = `${releases.namespace}.example.com`;
  await defineKind(releases.cluster, { group, kind: 'Database' });
  const path = `/apis/${group}/v1/namespaces/${releases.namespace}/databases/main`;
  const metadata = { name: 'main', finalizers: ['example.com/operator'] };
  const database = { apiVersion: `${group}/v1`, kind: 'Database' };
  await install('db', [{ ...database, metadata }], {});
  const { uid } = (await releases.cluster.api.must('GET', path)).metadata;
  await releases.deleteAndWait('db');
  expect(await advised()).toHaveLength(1);

  const ownerReferences = [{ ...database, name: 'main', uid }];
  const secrets = `/api/v1/namespaces/${releases.namespace}/secrets`;
  await releases.cluster.api.must('POST', secrets, { metadata: { name: 'login', ownerReferences } });
  await install('web', [DATA, workloadOf()], {});
  expect(await advised()).toEqual([]);
  await releases.cluster.api.must('PATCH', path, { metadata: { finalizers: null } });
});

test('`doctor` lists a left Namespace until a workload runs in it', LONG_ONLY, async () => {
  const name = `${releases.namespace}-left`;
  const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name } };
  const doctor = async () => (await convoy(['doctor'])).stdout;
  await install('app', [namespace], {});
  await releases.cluster.api.must('POST', `/api/v1/namespaces/${name}/persistentvolumeclaims`, DATA);
  await releases.deleteAndWait();
  expect(await doctor()).toContain(`namespace/${name}`);

  await install('next', [{ ...workloadOf(), metadata: { name: 'db', namespace: name } }], {});
  expect(await doctor()).not.toContain(`namespace/${name}`);
});

test('`delete --with-data` reaches child Releases and the claims of templates, but nothing that is marked', async () => {
  const kept = {
    ...claimOf('kept'),
    metadata: { name: 'kept', annotations: { 'helm.sh/resource-policy': 'keep' } },
  };
  await install('app', [DATA, childOf('other', [kept], {})], KEEPS_DATA);
  await install('parent', [childOf('team', [childOf('db', [LOGIN, statefulSetOf('Retain')], {})], {})], {});
  await untilClaimOfTemplate();
  for (const name of ['other', 'db']) await releases.applied(name);
  await setPassword();

  await ends(0, command('delete', 'parent', '--with-data'));
  await ends(0, command('delete', 'app', '--with-data'));

  const left = await releases.cluster.kubectl('get', 'pvc', '-n', releases.namespace, '-o', 'name');
  expect([left.trim(), await uids()]).toEqual(['persistentvolumeclaim/kept', NONE]);
});

test('`delete` names the instances and the hooks that stay, and the commands of `doctor` remove an instance without its operator', async () => {
  const group = `left.${releases.namespace}.example.com`;
  const metadata = { name: 'main', finalizers: ['example.com/operator'] };
  const hook = { ...LOGIN, metadata: { name: 'seed', annotations: { 'helm.sh/hook': 'pre-install' } } };
  const chart = await folderWith({
    'Chart.yaml': '{apiVersion: v2, name: app, version: 1.0.0}',
    'crds/widgets.yaml': sourceOf(crdOf({ group, kind: 'Widget', schema: ANY_SCHEMA })),
    'templates/all.yaml': sourceOf(
      { apiVersion: `${group}/v1`, kind: 'Widget', metadata },
      hook,
      filler('app'),
    ),
  });
  await ends(0, command('apply', 'app', '-f', chart));

  expect(await ends(0, command('delete', 'app'))).toMatch(
    /These stay:[^]*Widget main[^]*Secret seed .*a hook has made it[^]*kubectl delete secret\/seed/,
  );

  const { findings } = JSON.parse((await convoy(['doctor', '-o', 'json'])).stdout) as {
    findings: { fix: string[] }[];
  };
  for (const line of findings.flatMap(({ fix }) => fix).filter((one) => one.includes(`widget.${group}/main`)))
    await releases.cluster.kubectl(...line.replaceAll("'", '').split(' ').slice(1));
  expect(await releases.find('widgets/main', `/apis/${group}/v1`)).toBeUndefined();
});

test('`apply` under another name continues with left data, but does not overwrite a left password', async () => {
  const apply = async (name: string, password: string) => {
    const chart = await folderWith({
      'Chart.yaml': '{apiVersion: v2, name: app, version: 1.0.0}',
      'templates/login.yaml': `{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: ${password} }}`,
    });
    return await command('apply', name, '-f', chart);
  };
  await ends(0, apply('old', '{{ randAlpha 20 }}'));
  const data = (await releases.find('secrets/login'))?.['data'];
  await ends(0, command('delete', 'old'));
  expect(await ends(1, apply('namesake', 'fixed'))).toContain('--take-ownership');
  await ends(0, apply('new', '{{ randAlpha 20 }}'));
  expect(await releases.find('secrets/login')).toMatchObject({ data });
});

const FLEET = { fleet: { ownAccounts: ['own'], canary: { soak: '1s' }, waves: [{ soak: '1s' }] } };

test.for([{}, FLEET])(
  'A set with %j deletes a Release at once, and names its data',
  LONG_ONLY,
  async (more) => {
    const element = (name: string, ...objects: object[]) => ({
      name,
      text: sourceOf(filler(name), ...objects),
    });
    const generators = (...list: object[]) => [{ as: 'app', list }];
    await set.create({
      generators: generators(element('web'), element('db', DATA)),
      template: {
        metadata: { name: '<< app.name >>', labels: { 'convoy.kumodo.io/account': 'own' } },
        spec: { source: { inline: '<< app.text >>' } },
      },
      ...{ application: 'app.name', prune: { orphaned: true }, ...more },
    });
    const { metadata } = await set.until('ReleasesReady', '2 Releases');
    const before = await uids();

    await set.edit({ generators: generators(element('web')) });

    await expect.poll(() => release('db')).toBeUndefined();
    await expect
      .poll(async () => (await command('set', 'why', metadata.name)).stdout)
      .toContain('kubectl delete persistentvolumeclaim/data');
    expect(await uids()).toEqual(before);
  },
);
