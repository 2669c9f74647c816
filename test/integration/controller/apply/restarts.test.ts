// docs/reference/applying.md, "Changed settings"
import { expect, test } from 'vitest';
import { PREFIX } from '../../../../api/annotations.ts';
import { textAt } from '../../../../engine/objects/pointer.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { sourceOf } from '../../../support/wavedObjects.ts';
import { ends, folderWith } from '../../apply/fixture.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases();
const convoy = useConvoy(releases.cluster);
const kubectl = (...words: string[]) => releases.cluster.kubectl(...words, '-n', releases.namespace);
const command = (code: number, ...words: string[]) =>
  ends(code, convoy([...words, '-n', releases.namespace]));

const settings = (mode: string, other = 'x') => ({
  ...{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' } },
  data: { mode, other },
});
const login = (password: string) => ({
  ...{ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'login' } },
  stringData: { password },
});
const MODE = { env: [{ name: 'MODE', valueFrom: { configMapKeyRef: { name: 'settings', key: 'mode' } } }] };
const LOGIN = { envFrom: [{ secretRef: { name: 'login' } }] };
const FOLDER = { volumeMounts: [{ name: 'files', mountPath: '/etc/shop' }] };

function app(name: string, container: object, { ofPods = {}, annotations = {} } = {}) {
  const labels = { app: name };
  const spec = {
    containers: [
      {
        name: 'main',
        image: 'registry.example/main:1',
        readinessProbe: { tcpSocket: { port: 80 } },
        ...container,
      },
    ],
    volumes: [{ name: 'files', configMap: { name: 'settings' } }],
  };
  const template = { metadata: { labels, annotations: ofPods }, spec };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, annotations },
    spec: { selector: { matchLabels: labels }, template },
  };
}

/** How often the template of each Deployment has changed, plus one. */
async function revisions(...names: string[]) {
  const all = await Promise.all(names.map((name) => releases.find(`deployments/${name}`, '/apis/apps/v1')));
  return all.map((one) => Number(textAt(one, '/metadata/annotations/deployment.kubernetes.io~1revision')));
}

async function apply(...objects: object[]) {
  await releases.inline(sourceOf(...objects));
  await releases.ready('Applied');
}

test('Only a change of what a pod reads replaces it, and only once', async () => {
  const apps = (checksum: string) => [
    app('web', MODE),
    app('api', LOGIN),
    app('files', FOLDER),
    app('summed', MODE, { ofPods: { checksum } }),
  ];
  const all = () => revisions('web', 'api', 'files', 'summed');
  const first = sourceOf(settings('a'), login('first-Password'), ...apps('a'));
  await kubectl('apply', '-f', await folderWith({ 'all.yaml': first }));
  await releases.create({ source: { inline: first } });
  await releases.ready('Applied');
  await apply(settings('a', 'y'), login('first-Password'), ...apps('a'));
  expect(await all()).toEqual([1, 1, 2, 1]);

  await apply(settings('b', 'y'), login('first-Password'), ...apps('b'));
  expect(await all()).toEqual([2, 1, 3, 2]);
  await releases.event('Normal', 'Restarted', 'its pods restart for a change of ConfigMap settings');
  await apply(settings('b', 'y'), login('second-Password'), ...apps('b'));
  expect(await all()).toEqual([2, 2, 3, 2]);

  await releases.restartController();
  await releases.sync();
  await releases.patchConfigMap('settings', { data: { mode: 'by hand' } });
  await expect.poll(() => releases.dataOf('settings')).toMatchObject({ mode: 'b' });
  await apply(settings('b', 'z'), login('second-Password'), ...apps('b'));
  await command(0, 'release', 'diff', 'app');
  expect(await all()).toEqual([2, 2, 4, 2]);
});

test('A typo stops at the first gate, and the rollback replaces only the pods that have read it', async () => {
  const gate = (wave: string) => ({
    annotations: { [`${PREFIX}sync-wave`]: wave, [`${PREFIX}sync-strategy`]: 'waitForHealthy' },
  });
  const apps = [app('staging', MODE, gate('1')), app('production', MODE, gate('2'))];
  await releases.create({
    source: { inline: sourceOf(settings('good'), ...apps) },
    healthAssessment: { deadline: '1m' },
    failurePolicy: { rollback: 'OnReleaseFailure' },
  });
  await releases.ready('Applied');
  // Simulated pods do not read their variables. Instead, no new pod starts while the quota is there.
  await kubectl('create', 'quota', 'none', '--hard=pods=0');
  await releases.inlineWithin('2s', sourceOf(settings('typo'), ...apps));
  await releases.until(({ status }) => status?.rollout?.state === 'RolledBack');
  await kubectl('delete', 'quota', 'none');
  await releases.ready('RolledBack');
  expect(await releases.dataOf('settings')).toMatchObject({ mode: 'good' });
  expect(await revisions('staging', 'production')).toEqual([3, 1]);
});

test('diff, apply and changes announce a restart with its cause', LONG_ONLY, async () => {
  const files = (mode: string) => folderWith({ 'all.yaml': sourceOf(settings(mode), app('web', MODE)) });
  const cause = 'its pods restart for a change of ConfigMap settings';
  await command(0, 'apply', 'app', '-f', await files('a'));
  expect(await command(1, 'release', 'diff', 'app', '-f', await files('b'))).toContain(cause);
  expect(await command(0, 'apply', 'app', '-f', await files('b'))).toContain(cause);
  expect(await command(0, 'apply', 'app', '-f', await files('b'))).toContain('2 objects unchanged');
  expect(await command(0, 'release', 'changes', 'app')).toContain(cause);
  expect(await command(0, 'rollback', 'app')).toContain(cause);
  expect(await revisions('web')).toEqual([3]);
});

test(
  'The fix of a first version that is stuck replaces its pods, and manual mode sees no drift in that',
  LONG_ONLY,
  async () => {
    const gated = {
      annotations: { [`${PREFIX}sync-wave`]: '1', [`${PREFIX}sync-strategy`]: 'waitForHealthy' },
    };
    const apps = [
      app('web', MODE, { ofPods: { [`${PREFIX}test-fail`]: 'unready' } }),
      app('later', {}, gated),
    ];
    await releases.create({ source: { inline: sourceOf(settings('typo'), ...apps) }, healthAssessment: {} });
    await releases.ready('WaitingForWaveHealth');
    await releases.inline(sourceOf(settings('good'), ...apps));
    await expect.poll(() => revisions('web')).toEqual([2]);

    await apply(settings('good'), app('web', MODE));
    await releases.patch({ spec: { syncPolicy: { mode: 'Manual' } } });
    await releases.restartController();
    await releases.ready('Applied');
    await command(0, 'release', 'diff', 'app');
  },
);

test(
  'The version after a return to version 0 restarts pods, and a mark that is out of date does not',
  LONG_ONLY,
  async () => {
    const web = (annotations = {}) => app('web', MODE, { annotations });
    await kubectl('apply', '-f', await folderWith({ 'all.yaml': sourceOf(settings('a'), web()) }));
    await kubectl('rollout', 'status', 'deployment/web');
    await releases.create({ source: { inline: sourceOf(settings('a'), web()) } });
    await releases.ready('Applied');
    await releases.patch({ spec: { pin: { history: 0 } } });
    await releases.ready('Pinned');
    await releases.patch({ spec: { pin: null, source: { inline: sourceOf(settings('b'), web()) } } });
    await releases.ready('Applied');
    expect(await revisions('web')).toEqual([2]);

    await apply(settings('c'), web({ [`${PREFIX}restart`]: 'never' }));
    await apply(settings('c'), web());
    expect(await revisions('web')).toEqual([2]);
  },
);
