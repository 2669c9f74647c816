import { afterAll, expect, test, vi } from 'vitest';
import { Receiver } from '../../../support/receiver.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { rolloutIs, useReleases } from '../fixture.ts';

const receiver = await Receiver.start();
vi.stubEnv('SSL_CERT_DIR', receiver.folder);
afterAll(async () => {
  vi.unstubAllEnvs();
  await receiver.stop();
});
const releases = useReleases(['--allow-loopback-clusters']);
const run = useConvoy(releases.cluster);
const convoy = async (...words: string[]) =>
  (await run(['release', ...words, '-n', releases.namespace])).stdout;

const source = (
  tag: number,
  fail = '',
) => `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {
  selector: {matchLabels: {a: b}}, template: {spec: {containers: [{name: main, image: "example.com/web:${tag}"}]},
  metadata: {labels: {a: b}, annotations: {${fail && `convoy.kumodo.io/test-fail: ${fail}`}}}}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: after, annotations: {convoy.kumodo.io/sync-wave: "1",
  convoy.kumodo.io/sync-strategy: waitForHealthy}}, data: {tag: "${tag}"}}`;

test('A rollback is announced once, also over a restart, `changes` shows it, and its recovery follows', async () => {
  for (const name of ['slack', 'json', 'hang'])
    await releases.createSecret(name, { url: receiver.url(`/${name}`) });
  const to = (name: string) => ({ secretRef: { name } });
  await releases.create({
    source: { inline: source(1) },
    healthAssessment: { deadline: '1h' },
    failurePolicy: { rollback: 'OnReleaseFailure' },
    notifications: [
      { format: 'JSON', ...to('hang'), events: ['Succeeded', 'Failed'] },
      { format: 'JSON', ...to('missing') },
      { format: 'Slack', ...to('slack') },
      { format: 'JSON', ...to('json'), events: ['Failed', 'Recovered', 'Succeeded'] },
    ],
  });
  const events = () => receiver.at('/json').map(({ event }) => event);
  await expect.poll(events).toEqual(['Succeeded']);

  await releases.inline(source(2, 'image-pull'));
  await expect.poll(() => convoy('why', 'app')).toContain('ImagePullBackOff');
  await releases.patch({ spec: { healthAssessment: { deadline: '1s' } } });
  await releases.ready('RolledBack');
  await expect.poll(() => receiver.at('/slack')).toHaveLength(1);
  const { text = '' } = receiver.at('/slack')[0] ?? {};
  expect(text.split('\n')[1]).toBe((await convoy('why', 'app')).split('\n')[1]);
  expect(text).toMatch(
    /^Release app in \S+: Rolled back \(RolledBack\)\n[^]*ImagePullBackOff[^]*kubectl convoy /,
  );
  await releases.event('Warning', 'NotificationFailed', 'Secret missing was not sent: it does not exist');
  await expect.poll(events).toEqual(['Succeeded', 'Failed']);

  await releases.restartController();
  await releases.requestSyncAndWait('again');
  await releases.patch({ spec: { source: { inline: source(3) }, healthAssessment: { deadline: '1h' } } });
  await releases.until(rolloutIs('Succeeded'));
  await expect.poll(events).toEqual(['Succeeded', 'Failed', 'Recovered', 'Succeeded']);

  const changes = await convoy('changes', '--since', '45m');
  expect(
    changes
      .match(/(?<=^\S+ )(?:#\d|sha256)\S* [^,]*|(?<=^  [+~] .*)web:.*|--to \d/gm)
      ?.map((part) => part.replace(/:\w{12}/, '')),
  ).toEqual([
    ...['#2: applied', 'web:1 → 3', '--to 1'],
    ...['#1: applied again', 'web:2 → 1'],
    ...['sha256: failed', 'web:1 → 2', '--to 1'],
    ...['#1: applied', 'web:1'],
  ]);
  const [, command = ''] = /to go back: kubectl convoy (.*)/.exec(changes) ?? [];
  expect(await run(command.split(' '))).toMatchObject({ code: 0 });
  await releases.ready('Pinned');

  await convoy('allow-drift', 'app', 'deploy/web', '--for', '8s', '--reason', '<!channel> *now* \u001b[31m');
  await expect
    .poll(() => receiver.at('/slack').at(-1))
    .toMatchObject({
      text: expect.stringMatching(
        /an emergency edit ends soon[^]*: &lt;!channel&gt; \*now\* \ufffd\[31m/,
      ) as unknown,
      mrkdwn: false,
    });
  expect(receiver.at('/slack')).toHaveLength(3);
});

test('A version that is left at its gate by a pin stays in the list of changes, with its render', async () => {
  await releases.create({ source: { inline: source(1) }, healthAssessment: {} });
  await releases.ready('Applied');
  await releases.inline(source(2, 'image-pull'));
  await releases.ready('WaitingForWaveHealth');
  const listed = async () =>
    (JSON.parse(await convoy('changes', 'app', '-o', 'json')) as { items: object[] }).items;
  const to2 = {
    objects: [{ images: [{ container: 'main', from: 'example.com/web:1', to: 'example.com/web:2' }] }, {}],
  };
  expect(await listed()).toMatchObject([{ outcome: 'InProgress', ...to2 }, { number: 1 }]);
  await releases.patch({ spec: { pin: { history: 1 } } });
  await releases.ready('Pinned');
  expect(await listed()).toMatchObject([
    { outcome: 'Restored', number: 1 },
    { outcome: 'Replaced', ...to2 },
    { number: 1 },
  ]);
});

test('A version that was only healthy by an emergency edit has to prove itself when that ends', async () => {
  const policy = {
    healthAssessment: { deadline: '1h' },
    failurePolicy: { rollback: 'OnReleaseFailure' },
  } as const;
  await releases.create({ source: { inline: source(1) }, ...policy });
  const { lastHealthy } = (await releases.ready('Applied')).status ?? {};
  await releases.inline(source(2, 'image-pull'));
  await releases.ready('WaitingForWaveHealth');
  await convoy('allow-drift', 'app', 'deploy/web', '--for', '1h', '--reason', 'undo');
  await releases.cluster.kubectl('rollout', 'undo', 'deploy/web', '-n', releases.namespace);
  expect((await releases.until(rolloutIs('Succeeded'))).status?.lastHealthy).toEqual(lastHealthy);
  await convoy('allow-drift', 'app', 'deploy/web', '--for', '0');
  await releases.until(rolloutIs('Progressing'));
  await releases.patch({ spec: { healthAssessment: { deadline: '1s' } } });
  expect((await releases.ready('RolledBack')).status?.lastHealthy).toEqual(lastHealthy);
});

test('An image that comes from a Secret is hidden where pods are described', async () => {
  await releases.createSecret('values', { TAG: 'from-a-secret' });
  await releases.create({
    source: { inline: source(1, 'image-pull').replace('web:1', () => 'web:${TAG}') },
    content: { variablesFrom: [{ kind: 'Secret', name: 'values' }] },
    healthAssessment: {},
  });
  await expect.poll(() => convoy('why', 'app')).toContain('web:(a value from a Secret)');
  expect(await convoy('changes', 'app')).not.toContain('from-a-secret');
});
