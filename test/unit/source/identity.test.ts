import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { reviewObject } from '../../../engine/admission/reviewObject.ts';
import { problemOfRegistry } from '../../../engine/identity/hosts.ts';
import { Login, LoginError } from '../../../source/identity/login.ts';
import { convoyObject } from '../api/cases.ts';
import { setImmediate as nextTurn } from 'node:timers/promises';

const ECR = '123456789012.dkr.ecr.eu-west-1.amazonaws.com';
const HOSTS = [
  ['AWS', ECR],
  ['AWS', '123456789012.dkr-ecr.us-east-2.on.aws'],
  ['Google', 'europe-west1-docker.pkg.dev'],
  ['Google', 'gcr.io'],
  ['Google', 'eu.gcr.io'],
  ['Azure', 'Acme.azurecr.io'],
] as const;

test.each(HOSTS)('The login of %s goes to %s, and to nothing that only looks like it', (provider, host) => {
  expect(problemOfRegistry(provider, { url: `oci://${host}/a` })).toBeUndefined();
  for (const other of [
    `${host}.evil.example`,
    `evil.example.${host}`,
    `${host}@evil.example`,
    `${host}:5000`,
    `evil.example/${host}`,
    host.replace(/\.(\w+)$/, 'x$1'),
  ])
    expect(problemOfRegistry(provider, { url: `oci://${other}/a` }), other).toContain('only sent to');
});

const aws = { identity: { provider: 'AWS' } };
const cluster = (provider: string, server: string, more = {}, ofIdentity = {}) =>
  convoyObject('Cluster', {
    kubeconfig: { server, identity: { provider, serviceAccountName: 'a', ...ofIdentity }, ...more },
  });
const inline = (content: object) => convoyObject('Release', { source: { inline: '' }, content });

test.each([
  [
    convoyObject('Release', { source: { oci: { url: 'oci://gcr.io/a', tag: '1', ...aws } } }),
    'spec.source.oci.identity: the login of AWS',
  ],
  [
    convoyObject('Release', { source: { oci: { url: `oci://${ECR}/a`, tag: '1', insecure: true, ...aws } } }),
    'remove insecure',
  ],
  [inline({ remotes: [{ url: `https://${ECR}/`, ...aws }] }), 'remotes[0].identity: it is only for oci://'],
  [inline({ decryption: { sops: { identity: { provider: 'Kubernetes' } } } }), 'needs a secretRef'],
  [cluster('Google', 'https://10.0.0.1'), 'only sent to *.gke.goog'],
  [cluster('Google', 'https://a.gke.goog', { certificateAuthorityData: 'YQ==' }), 'has a public authority'],
  [cluster('Azure', 'https://a.azmk8s.io.evil.example'), 'only sent to'],
  [cluster('AWS', 'https://lambda-url.eu-west-1.api.aws'), 'only sent to'],
  [cluster('AWS', 'https://A1.gr7.eu-west-1.eks.amazonaws.com', {}, { cluster: 'prod' }), 'needs the ARN'],
  [cluster('Kubernetes', 'https://user:password@prod.example'), 'without user'],
  [cluster('Kubernetes', 'https://prod.example', { certificateAuthorityData: 'YQ==' }), 'PEM file'],
])('The webhook rejects %j', async (object, part) => {
  expect((await reviewObject(object, 'apps'))?.problems.join()).toContain(part);
});

beforeEach(() => void vi.useFakeTimers({ toFake: ['Date'] }));
afterEach(() => void vi.useRealTimers());

function counting(lifeMs: number) {
  const server = {
    count: 0,
    failure: undefined as LoginError | undefined,
    hangs: false,
    revoked: [] as number[],
  };
  const login = new Login({ key: expect.getState().currentTestName ?? '' }, [], () => {
    const value = ++server.count;
    if (server.hangs) return new Promise<never>(() => undefined);
    const revoke = () => Promise.resolve(void server.revoked.push(value));
    return server.failure === undefined
      ? Promise.resolve({ value, lifeMs, revoke })
      : Promise.reject(server.failure);
  });
  const after = (seconds: number) => {
    vi.advanceTimersByTime(seconds * 1000);
    // A renewal in the background ends meanwhile.
    return login.get().then((value) => nextTurn(value));
  };
  return { server, login, after };
}

test.each([
  [600, 480],
  [12 * 3600, 3600],
  [-5, 10],
])('A login that lasts %i s is renewed after %i s', async (life, renewal) => {
  const { server, after } = counting(life * 1000);
  expect([...(await Promise.all([after(0), after(0)])), await after(renewal - 1)]).toEqual([1, 1, 1]);
  await after(1);
  expect([await after(0), server.revoked]).toEqual([2, [1]]);
});

test('A valid login is used at once while its renewal hangs', async () => {
  const { server, after } = counting(86_400_000);
  await after(0);
  server.hangs = true;
  expect([await after(3600), await after(15), await after(15), server.count]).toEqual([1, 1, 1, 2]);
});

test('A login is not revoked while it is in use', async () => {
  const { server, login, after } = counting(600_000);
  const { promise, resolve } = Promise.withResolvers<string>();
  const using = login.use(
    () => promise,
    () => false,
  );
  await after(0);
  await after(500);
  expect([await after(0), server.revoked]).toEqual([2, []]);
  resolve('done');
  await using.then(() => nextTurn());
  expect(server.revoked).toEqual([1]);
});

test('A rejected login is renewed once, but not within ten seconds', async () => {
  const { login, after } = counting(600_000);
  const tried: number[] = [];
  const rejected = () =>
    login
      .use(
        (value) => Promise.reject(new Error(String(tried.push(value)))),
        () => true,
      )
      .catch(() => tried);
  expect(await rejected()).toEqual([1]);
  await after(10);
  expect(await rejected()).toEqual([1, 1, 2]);
});

test.each([{ isOutage: true }, { isDenial: false }])(
  'A failure with %j keeps the login until it expires',
  async (kind) => {
    const { server, after } = counting(600_000);
    await after(0);
    server.failure = new LoginError('down', kind);
    expect(await after(599)).toBe(1);
    await expect(after(10)).rejects.toThrow('down');
  },
);

test('A clear refusal ends the login, and is not asked for again within ten seconds', async () => {
  const { server, after } = counting(600_000);
  await after(0);
  server.failure = new LoginError('refused');
  await after(480);
  for (const seconds of [0, 9]) await expect(after(seconds)).rejects.toThrow('refused');
  expect(server.count).toBe(2);
});
