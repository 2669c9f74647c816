import { expect, test } from 'vitest';
import { flux, imported, ks, map } from './importedCheckout.ts';

const ECR = 'oci://123456789012.dkr.ecr.eu-west-1.amazonaws.com/shop';

test.each([
  [
    `url: "${ECR}", provider: aws, serviceAccountName: puller`,
    { provider: 'AWS', serviceAccountName: 'puller' },
    '0 to edit',
  ],
  ['url: "oci://gcr.io/shop", provider: gcp', { provider: 'Google' }, '1 to edit'],
  ['url: "oci://registry.example/shop", provider: azure', undefined, '1 to edit'],
])('A source with %s', async (spec, identity, result) => {
  const { releases, summary } = await imported({
    'cluster/a.yaml':
      flux('source', 'OCIRepository', 'shop', spec) +
      flux('kustomize', 'Kustomization', 'web', 'sourceRef: {kind: OCIRepository, name: shop}'),
  });
  expect(releases.get('web')?.spec.source.oci?.identity).toEqual(identity);
  expect(summary).toContain(result);
});

test.each([
  [{ 'eks.amazonaws.com/role-arn': 'a' }, 'AWS', '0 to edit'],
  [{}, 'Google', '1 to edit'],
])('Decryption as a ServiceAccount with %j', async (annotations, provider, result) => {
  const metadata = { name: 'keys', namespace: 'flux-system', annotations };
  const { releases, summary } = await imported({
    'cluster/a.yaml': ks('web', 'decryption: {provider: sops, serviceAccountName: keys}'),
    'cluster/account.yaml': JSON.stringify({ apiVersion: 'v1', kind: 'ServiceAccount', metadata }),
    'web/a.yaml': map('a'),
  });
  expect(releases.get('web')?.spec.content?.decryption).toEqual({
    sops: { identity: { provider, serviceAccountName: 'keys' }, ignoreMAC: true },
  });
  expect(summary).toContain(result);
});
