import { once } from 'node:events';
import { createServer, type Server } from 'node:https';
import { mkdtemp, rm } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import type { Fleet } from '../../../../api/fleet/fleet.ts';
import { Notifier } from '../../../../controller/base/notifier.ts';
import { fleetMessage, type FleetNews } from '../../../../engine/notifications/messages.ts';
import type { KubeClient } from '../../../../kube/client.ts';
import { ConnectionError } from '../../../../kube/transport/errors.ts';
import { AllowedNetworks } from '../../../../runtime/web/allowedNetworks.ts';
import { Outbox } from '../../../../runtime/web/outbox.ts';
import { CertificateAuthority } from '../../../controlplane/certificates.ts';
import { Sender } from '../../../../controller/base/sender.ts';

const received: string[] = [];
let answers: number[] = [];
let authorization: string | undefined;
let agent: string | undefined;
let limits: Record<string, string> = {};
let server: Server;
let folder = '';
const senders: Sender[] = [];

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'convoy-slack-'));
  const authority = await CertificateAuthority.create(folder);
  vi.stubEnv('SSL_CERT_DIR', folder);
  server = createServer(await authority.issueServer([], ['127.0.0.1']), (request, response) => {
    void text(request).then((body) => {
      received.push(body);
      ({ authorization, 'user-agent': agent } = request.headers);
      const status = answers.shift() ?? 200;
      response
        .writeHead(status, limits)
        .end(status === 410 ? 'channel_is_archived' : `no ${request.url ?? ''}`);
    });
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
});
afterEach(async () => {
  await Promise.all(senders.map((sender) => sender.stop()));
});
afterAll(async () => {
  vi.unstubAllEnvs();
  server.close();
  await rm(folder, { recursive: true });
});

const fleet = {
  metadata: { name: 'kura', namespace: 'shop' },
  spec: {},
} as unknown as Fleet;
const NEWS = {
  reason: 'RolloutPaused',
  message: 'kura-7: 1.43.0 is paused in wave 2: ready of acme/kura-eu is 0',
  rollout: {
    metadata: { name: 'kura-7' },
    spec: { version: '1.43.0' },
    status: { state: 'Paused', wave: 2 },
  },
} as FleetNews;

/** @returns the errors that are reported */
function notify(
  url: string,
  networks = new AllowedNetworks({ local: true }),
  format: 'Slack' | 'JSON' = 'Slack',
  faults: Error[] = [],
): Promise<string> {
  const failed = Promise.withResolvers<string>();
  const secret = { metadata: {}, data: { url: Buffer.from(url).toString('base64') } };
  const sender = new Sender(networks);
  const notifier = new Notifier({
    messageOf: fleetMessage,
    clientOf: () =>
      ({
        get: () =>
          faults.length > 0 ? Promise.reject(faults.shift() ?? new Error('none')) : Promise.resolve(secret),
      }) as unknown as KubeClient,
    sender,
    onError: (_, message) => failed.resolve(message),
  });
  senders.push(sender);
  notifier.send(
    { ...fleet, spec: { ...fleet.spec, notifications: [{ format, secretRef: { name: 'slack' } }] } },
    [NEWS],
  );
  return failed.promise;
}

const address = (): string => `https://127.0.0.1:${(server.address() as AddressInfo).port}/T0/secret`;

test('A message names the Fleet, what happened, and the command that explains it. It is tried again', async () => {
  answers = [500];
  void notify(address());
  await expect.poll(() => received).toHaveLength(2);
  expect(JSON.parse(received[1] ?? '')).toEqual({
    text: 'Fleet kura in shop, kura-7: 1.43.0 is paused in wave 2: ready of acme/kura-eu is 0\nkubectl convoy fleet why kura -n shop',
    ...{ mrkdwn: false, unfurl_links: false, unfurl_media: false },
  });
});

test('A message that cannot be sent is reported without its URL', async () => {
  answers = [403, 403, 403];
  const [refused, plain, local] = await Promise.all([
    notify(address()),
    notify('http://slack.example/secret'),
    notify(address(), new AllowedNetworks()),
  ]);
  expect(refused).toBe(
    'the notification of Secret slack was not sent: its receiver answers 403 – check the url and any token in the Secret',
  );
  expect(plain).toContain('it needs an https URL under the key url');
  expect(local).toContain('--allow-loopback-clusters');
});

test('A refusal repeats the code of the receiver', async () => {
  answers = [410, 410, 410];
  expect(await notify(address())).toContain('answers 410 (channel_is_archived)');
});

test('A login in the URL is sent, and a User-Agent, without which firewalls refuse a request', async () => {
  void notify(address().replace('//', '//robot:p%40ss@'));
  await expect.poll(() => authorization).toBe(`Basic ${btoa('robot:p@ss')}`);
  expect(agent).toBe('convoy');
});

test.for<Record<string, string>>([
  { 'retry-after': '3000' },
  { 'x-ratelimit-remaining': '0', 'x-ratelimit-reset': '9999999999' },
])('After %j, no commit of the repository is tried with that token', async (headers) => {
  const outbox = new Outbox(new AllowedNetworks({ local: true }));
  [received.length, answers, limits] = [0, [403], headers];
  onTestFinished(() => {
    limits = {};
    return outbox.stop();
  });
  const post = (path: string, token: string) =>
    outbox.post(address(), { path }, { path, headers: { token } });

  await expect(post('/a', 'one')).rejects.toThrow('answers 403 – it asks for a pause');
  await expect(post('/b', 'one')).rejects.toThrow('answers 403 – it asks for a pause');
  await post('/c', 'another');

  expect(received).toEqual(['{"path":"/a"}', '{"path":"/c"}']);
});

test('A message outlasts one failed read of its Secret, and a lasting failure is not blamed on the Secret', async () => {
  received.length = 0;
  const reset = new ConnectionError('GET /', new Error('reset'));
  void notify(address(), undefined, 'JSON', [reset]);
  expect(await notify(address(), undefined, 'JSON', [reset, reset, reset])).toContain('the API server');
  await expect.poll(() => received).toHaveLength(1);
});

test('A JSON message has the event and the state of the rollout as fields', async () => {
  received.length = 0;
  void notify(address(), undefined, 'JSON');
  await expect.poll(() => received).toHaveLength(1);
  expect(JSON.parse(received[0] ?? '')).toEqual({
    ...{ event: 'RolloutPaused', namespace: 'shop', fleet: 'kura', rollout: 'kura-7', version: '1.43.0' },
    ...{ state: 'Paused', wave: 2, message: NEWS.message },
  });
});

test('A receiver of a Fleet hears only of the events that it names, and by default of all', () => {
  const send = vi.fn<Sender['send']>();
  const notifier = new Notifier({
    messageOf: fleetMessage,
    clientOf: () => ({}) as unknown as KubeClient,
    sender: { send, linkTo: () => undefined } as unknown as Sender,
    onError: () => undefined,
  });
  const notifications: Fleet['spec']['notifications'] = [
    { format: 'JSON', secretRef: { name: 'pager' }, events: ['RolloutPaused'] },
    { format: 'JSON', secretRef: { name: 'audit' } },
  ];
  notifier.send({ ...fleet, spec: { ...fleet.spec, notifications } }, [
    { ...NEWS, reason: 'RolloutStarted' },
    NEWS,
  ]);
  expect(
    send.mock.calls.map(([{ name }, postOf]) => [
      name,
      (postOf({ installation: '', token: () => '' }).body as { event: string }).event,
    ]),
  ).toEqual([
    ['audit', 'RolloutStarted'],
    ['pager', 'RolloutPaused'],
    ['audit', 'RolloutPaused'],
  ]);
});

test.each(['old', 'new'])(
  'A status that was not delivered is sent again by itself, unless a later one of the %s object has replaced it',
  (later) => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const send = vi.fn<Sender['send']>();
    const notifier = new Notifier({
      messageOf: fleetMessage,
      clientOf: () => ({}) as unknown as KubeClient,
      sender: { send, linkTo: () => undefined } as unknown as Sender,
      onError: () => undefined,
    });
    const notifications: Fleet['spec']['notifications'] = [{ format: 'GitHub', secretRef: { name: 'git' } }];
    const tell = (state: 'Pending' | 'Succeeded', uid = later) =>
      notifier.sendCommits(
        {
          ...fleet,
          kind: 'Fleet',
          metadata: { ...fleet.metadata, uid },
          spec: { ...fleet.spec, notifications },
        },
        [{ commit: 'a', state, description: '' }],
      );
    const fail = () => send.mock.lastCall?.[2]('its receiver answers 502');
    tell('Pending', 'old');
    fail();
    tell('Succeeded');
    fail();
    vi.runAllTimers();
    tell('Succeeded');
    expect(
      send.mock.calls.map(
        ([, postOf]) => (postOf({ installation: '', token: () => '' }).body as { state: string }).state,
      ),
    ).toEqual(['pending', 'success', 'success']);
  },
);

test('If the Secret has gone with its Namespace, a pending commit is still ended, and nothing else is sent', async () => {
  received.length = 0;
  answers = [];
  const data = { url: btoa(address()), token: btoa('token') };
  const get = vi.fn<() => Promise<object>>().mockResolvedValueOnce({ metadata: {}, data });
  get.mockRejectedValue(new Error('gone'));
  const sender = new Sender(new AllowedNetworks({ local: true }));
  senders.push(sender);
  const errors: string[] = [];
  const notifier = new Notifier({
    messageOf: fleetMessage,
    clientOf: () => ({ get }) as unknown as KubeClient,
    sender,
    onError: (_, message) => errors.push(message),
  });
  const notifications: Fleet['spec']['notifications'] = [{ format: 'GitHub', secretRef: { name: 'git' } }];
  notifier.sendCommits({ ...fleet, kind: 'Fleet', spec: { ...fleet.spec, notifications } }, [
    { commit: 'a', state: 'Pending', description: '' },
    { commit: 'a', state: 'Succeeded', description: '' },
    { commit: 'b', state: 'Replaced', description: '' },
    { commit: 'a', state: 'Replaced', description: '' },
  ]);
  await expect
    .poll(() => received.map((body) => (JSON.parse(body) as { state: string }).state))
    .toEqual(['pending', 'error']);
  expect(errors).toHaveLength(2);
});

test('With a shared dashboard, messages and statuses link to their page', async () => {
  received.length = 0;
  answers = [];
  const secret = { metadata: {}, data: { url: btoa(address()), token: btoa('token') } };
  const sender = new Sender(new AllowedNetworks({ local: true }), 'prod', 'https://convoy.example');
  senders.push(sender);
  const notifier = new Notifier({
    messageOf: fleetMessage,
    clientOf: () => ({ get: () => Promise.resolve(secret) }) as unknown as KubeClient,
    sender,
    onError: (_, message) => expect.fail(message),
  });
  const notifications = (['Slack', 'Teams', 'JSON', 'GitHub'] as const).map((format) => ({
    format,
    secretRef: { name: format },
  }));
  const told: Fleet = { ...fleet, kind: 'Fleet', spec: { ...fleet.spec, notifications } };
  notifier.send(told, [NEWS]);
  notifier.sendCommits(told, [{ commit: 'a', state: 'Succeeded', description: '' }]);
  await expect.poll(() => received).toHaveLength(4);
  for (const body of received) expect(body).toContain('https://convoy.example/fleets/shop/kura"');
});
