import { setTimeout as delay } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { configMapYaml, releasesPath } from '../../support/releases.ts';
import { exchange } from '../../support/tlsExchange.ts';
import type { WebhookProcess } from '../../support/webhookProcess.ts';
import { release, useAdmission, WEBHOOK_NAMESPACE } from './fixture.ts';
import { LONG_ONLY } from '../../support/size.ts';

const admission = useAdmission({ replicas: 0 });
const INSTALL = new URL('../../../manifests/install', import.meta.url).pathname;
const SECRET = `/api/v1/namespaces/${WEBHOOK_NAMESPACE}/secrets/convoy-webhook-tls`;
/**
 * The shortest practical lifetime. A new authority is announced after one lifetime and issues certificates a
 * quarter later.
 */
const LIFETIME = '16s';
const REQUESTS = 200;
/** Enough requests to notice a failure, without using all CPU time (ms). */
const PAUSE_MS = 75;

async function secretData(): Promise<Record<string, string>> {
  return (await admission.api.must('GET', SECRET))['data'] as Record<string, string>;
}

async function fingerprint(webhook: WebhookProcess): Promise<string> {
  const url = `${await webhook.url}/healthz`;
  return (await exchange(url, await admission.bundle(), { method: 'GET' })).fingerprint;
}

test('the install manifests are accepted in a namespace with the restricted Pod Security level', async () => {
  const enforced = {
    'pod-security.kubernetes.io/enforce': 'restricted',
    'pod-security.kubernetes.io/warn': 'restricted',
  };
  await admission.api.must('PATCH', `/api/v1/namespaces/${WEBHOOK_NAMESPACE}`, {
    metadata: { labels: enforced },
  });
  const answer = await admission.kubectl([
    'apply',
    '--server-side',
    '--force-conflicts',
    '--dry-run=server',
    '-k',
    `${INSTALL}/webhook`,
  ]);
  expect(answer).toMatchObject({ code: 0, stderr: '' });
  expect(answer.stdout).toContain(
    'validatingwebhookconfiguration.admissionregistration.k8s.io/convoy serverside-applied',
  );
});

test('with --given-certificates the webhook serves the certificate in the Secret and never changes the Secret', async () => {
  const authority = await admission.cluster.authority();
  const issued = async (): Promise<object> => {
    const { cert, key } = await authority.issueServer(['localhost'], ['127.0.0.1']);
    const encoded = (pem: string) => Buffer.from(pem).toString('base64');
    return { data: { 'tls.crt': encoded(cert), 'tls.key': encoded(key) } };
  };
  const [, collection = '', name = ''] = /^(.*)\/(.*)$/.exec(SECRET) ?? [];
  await admission.api.must('POST', collection, { metadata: { name }, ...(await issued()) });
  const webhook = await admission.start(['--given-certificates']);
  const served = async () =>
    (await exchange(`${await webhook.url}/healthz`, authority.pem, { method: 'GET' })).fingerprint;

  const first = await served();
  await admission.api.must('PATCH', SECRET, await issued());
  await expect.poll(served).not.toBe(first);
  const second = await served();
  await admission.api.must('PATCH', SECRET, { data: { 'tls.key': 'bm8ga2V5' } });
  await webhook.logged('has no valid certificate');
  expect(await served()).toBe(second);
  const { data } = await admission.api.must('GET', SECRET);
  expect(Object.keys(data as object)).toEqual(['tls.crt', 'tls.key']);
  expect(await webhook.stop()).toBe(0);
  await admission.api.must('DELETE', SECRET);

  const overlay = await admission.kubectl(['kustomize', `${INSTALL}/webhook-cert-manager`]);
  expect(overlay.code, overlay.stderr).toBe(0);
  expect(
    overlay.stdout.match(/cert-manager.io\/inject-ca-from: convoy-system\/convoy-webhook/g),
  ).toHaveLength(2);
  expect(overlay.stdout).toContain('- --given-certificates');
  expect(overlay.stdout.match(/^ +path: \/(validate|mutate)$/gm)).toHaveLength(3);
});

test('replicas that start together share one certificate, and one new certificate after the Secret was deleted', async () => {
  const [one, other] = await Promise.all([admission.start(), admission.start()]);
  await admission.register(one);
  expect(await fingerprint(one)).toBe(await fingerprint(other));

  // Errors of the API server show the path while no webhook answers, so each start replaces it.
  const path = await admission.secretPath();
  expect(await (await admission.start()).stop()).toBe(0);
  await expect.poll(() => admission.secretPath()).not.toBe(path);
  expect((await admission.apply(release({ source: { inline: configMapYaml('web') } }))).code).toBe(0);

  const before = await fingerprint(one);
  await admission.api.must('DELETE', SECRET);
  await expect.poll(() => fingerprint(one)).not.toBe(before);
  await expect.poll(async () => (await fingerprint(one)) === (await fingerprint(other))).toBe(true);
  for (const webhook of [one, other]) expect(await webhook.stop()).toBe(0);
});

test('certificates and authorities are renewed without a failed request', LONG_ONLY, async () => {
  // Earlier tests may have left these.
  await admission.api.request('DELETE', SECRET);
  await Promise.all(
    ['validatingwebhookconfigurations', 'mutatingwebhookconfigurations'].map((plural) =>
      admission.api.request('DELETE', `/apis/admissionregistration.k8s.io/v1/${plural}/convoy`),
    ),
  );
  const webhook = await admission.start(['--certificate-lifetime', LIFETIME, '--log-level', 'trace']);
  await admission.register(webhook);
  const readiness = async () =>
    exchange(`${await webhook.url}/readyz`, await admission.bundle(), { method: 'GET' });
  await expect.poll(readiness).toMatchObject({ status: 200 });

  const seen = new Set<string>();
  const authorities = new Set<string>();
  const keys = new Set<string>();
  const done = new Set<unknown>();
  const steps = () =>
    webhook.log.filter(({ msg }) => msg === 'certificates were renewed').map(({ step }) => step);
  let requests = 0;
  const path = `${releasesPath(admission.namespace)}?dryRun=All`;
  while (requests < REQUESTS || !['issue', 'announce', 'promote'].every((step) => done.has(step))) {
    // Check both a new connection with the current CA bundle, and a request through the API server.
    const bundle = await admission.bundle();
    const [direct, created] = await Promise.all([
      exchange(`${await webhook.url}/readyz`, bundle, { method: 'GET' }),
      admission.api.request(
        'POST',
        path,
        release({ source: { inline: configMapYaml('web') } }, { name: `r-${requests}` }),
      ),
    ]);
    expect(direct.status, direct.body).toBe(200);
    expect(created.status, JSON.stringify(created.body)).toBe(201);
    seen.add(direct.fingerprint);
    authorities.add(bundle);
    requests += 1;
    await delay(PAUSE_MS);
    for (const step of steps()) done.add(step);
    const data = await secretData();
    for (const [name, value] of Object.entries(data)) if (name.endsWith('.key')) keys.add(value);
  }
  console.log(
    `${requests} requests over ${seen.size} certificates and ${authorities.size} bundles, none failed`,
  );
  expect(seen.size).toBeGreaterThan(1);
  expect(authorities.size).toBeGreaterThan(1);

  expect(await webhook.stop()).toBe(0);
  const log = JSON.stringify(webhook.log);
  expect(log).not.toContain('PRIVATE KEY');
  expect(keys.size).toBeGreaterThan(2);
  for (const key of keys) expect(log).not.toContain(key);
});

test('the webhook stays ready if one of its configurations was deleted', async () => {
  const name = 'convoy';
  const configurations = '/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations';
  const { apiVersion, kind, webhooks } = await admission.api.must('GET', `${configurations}/${name}`);
  await admission.api.must('DELETE', `${configurations}/${name}`);
  try {
    const webhook = await admission.start();
    const ready = async (): Promise<number> =>
      (await exchange(`${await webhook.url}/readyz`, await admission.bundle(), { method: 'GET' })).status;
    await expect.poll(ready).toBe(200);
  } finally {
    await admission.api.must('POST', configurations, { apiVersion, kind, metadata: { name }, webhooks });
  }
});
