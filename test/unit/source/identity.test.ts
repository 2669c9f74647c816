import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { reviewObject } from '../../../engine/admission/reviewObject.ts';
import { problemOfRegistry } from '../../../engine/identity/hosts.ts';
import { Login, LoginError } from '../../../source/identity/login.ts';
import { convoyObject } from '../api/cases.ts';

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
  const server = { count: 0, failure: undefined as LoginError | undefined };
  const login = new Login({ key: expect.getState().currentTestName ?? '' }, [], () => {
    server.count++;
    return server.failure === undefined
      ? Promise.resolve({ value: server.count, lifeMs })
      : Promise.reject(server.failure);
  });
  const after = (seconds: number) => {
    vi.advanceTimersByTime(seconds * 1000);
    return login.get();
  };
  return { server, login, after };
}

test.each([
  [600, 480],
  [12 * 3600, 3600],
  [-5, 10],
])('A login that lasts %i s is renewed after %i s', async (life, renewal) => {
  const { after } = counting(life * 1000);
  expect([...(await Promise.all([after(0), after(0)])), await after(renewal - 1), await after(1)]).toEqual([
    1, 1, 1, 2,
  ]);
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

test('An outage keeps the login until it expires', async () => {
  const { server, after } = counting(600_000);
  await after(0);
  server.failure = new LoginError('down', { isOutage: true });
  expect(await after(599)).toBe(1);
  await expect(after(10)).rejects.toThrow('down');
});

test('A refusal ends the login at once, and is not asked for again within ten seconds', async () => {
  const { server, after } = counting(600_000);
  await after(0);
  server.failure = new LoginError('refused');
  for (const seconds of [480, 9]) await expect(after(seconds)).rejects.toThrow('refused');
  expect(server.count).toBe(2);
});
