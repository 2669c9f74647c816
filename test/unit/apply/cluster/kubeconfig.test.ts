import { expect, it } from 'vitest';
import { readKubeconfig } from '../../../../apply/cluster/kubeconfig.ts';

const NOT_PEM = Buffer.from('s3cret').toString('base64');

function read(cluster: object, user: object) {
  const text = JSON.stringify({
    'current-context': 'x',
    contexts: [{ name: 'x', context: { cluster: 'c', user: 'u' } }],
    clusters: [{ name: 'c', cluster: { server: 'https://prod.example', ...cluster } }],
    users: [{ name: 'u', user }],
  });
  return readKubeconfig({ secret: { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'prod' } }, text });
}

it.each([
  ['a line break inside the token', {}, { token: 's3cret\ns3cret' }, 'token'],
  [
    'an authority that is not PEM',
    { 'certificate-authority-data': NOT_PEM },
    {},
    'certificate-authority-data',
  ],
  [
    'a certificate that is not PEM',
    {},
    { 'client-certificate-data': NOT_PEM, 'client-key-data': NOT_PEM },
    'client-certificate-data',
  ],
])('A kubeconfig with %s is refused, since no retry can help', async (_, cluster, user, field) => {
  const error: unknown = await read(cluster, user).catch((thrown: unknown) => thrown);
  expect(error).toMatchObject({
    reason: 'KubeconfigRefused',
    message: expect.stringContaining(field) as string,
  });
  expect(String(error)).not.toContain('s3cret');
});

it.each([
  ['a line break after the token', {}, { token: 'a\n' }],
  [
    'an authority that is not used',
    { 'certificate-authority-data': NOT_PEM, 'insecure-skip-tls-verify': true },
    {},
  ],
])('A kubeconfig with %s is read', async (_, cluster, user) => {
  await expect(read(cluster, user)).resolves.toMatchObject({ server: 'https://prod.example' });
});
