import { expect, test } from 'vitest';
import { importAll } from '../../../../engine/import/importAll.ts';

const objectOf = (kind: string, name: string, spec: object) => ({
  file: '',
  object: { apiVersion: 'argoproj.io/v1alpha1', kind, metadata: { name, namespace: 'argocd' }, spec },
});
const secretRef = { name: 'signers-default' };
const signatureKeys = [{ keyID: '0123456789abcdef' }];

function imported(targetRevision: string, project?: object) {
  const application = objectOf('Application', 'shop', {
    project: 'default',
    source: { repoURL: 'https://git.example/shop.git', path: 'deploy', targetRevision },
    destination: { server: 'https://kubernetes.default.svc', namespace: 'shop' },
  });
  const all = [application, ...(project === undefined ? [] : [objectOf('AppProject', 'default', project)])];
  const [one] = importAll({ all, repository: undefined, typeAt: () => 'yaml' });
  const fates = one?.findings.filter(({ why }) => /signature/.test(why)).map(({ fate }) => fate);
  return {
    verify: one?.release?.spec.source.git?.verify,
    fates,
    prepare: one?.steps.prepare?.flat().join(' '),
  };
}

test.each([
  ['keys', 'main', { signatureKeys }, { secretRef }, ['differs']],
  ['keys, and a range of tags', '1.*', { signatureKeys }, { secretRef, object: 'Tag' }, ['differs']],
  ['a key that is none', 'main', { signatureKeys: [{ keyID: 'a b' }] }, { secretRef }, ['edit', 'differs']],
  ['sourceIntegrity', 'main', { sourceIntegrity: { git: { policies: [{}] } } }, undefined, ['edit']],
  ['no keys', 'main', {}, undefined, []],
  ['no object in the input', 'main', undefined, undefined, ['note']],
])('A project with %s', (_, revision, project, verify, fates) => {
  expect(imported(revision, project)).toMatchObject({ verify, fates });
});

test('The handover copies the keys from Argo CD', () => {
  expect(imported('main', { signatureKeys }).prepare).toMatch(
    /argocd-gpg-keys-cm .*"0123456789ABCDEF".* -n shop create secret generic signers-default/,
  );
});

test('A set verifies its generator, too, with the keys of the project beside it', () => {
  const source = { repoURL: 'https://git.example/shop.git', path: '{{path}}' };
  const set = objectOf('ApplicationSet', 'all', {
    generators: [{ git: { repoURL: source.repoURL, revision: 'main', directories: [{ path: 'apps/*' }] } }],
    template: {
      metadata: { name: '{{path.basename}}' },
      spec: { project: 'default', source, destination: { name: 'in-cluster', namespace: 'shop' } },
    },
  });
  const other = objectOf('AppProject', 'default', {});
  other.object.metadata.namespace = 'argocd-dev';
  const all = [other, objectOf('AppProject', 'default', { signatureKeys }), set];
  const [one] = importAll({ all, repository: undefined, typeAt: () => 'yaml' });
  const verified = { source: { git: { verify: { secretRef } } } };
  expect(one?.made).toMatchObject({
    spec: { generators: [{ folders: verified }], template: { spec: verified } },
  });
  expect(one?.steps.prepare?.flat().join(' ')).toContain('-n argocd create secret generic signers-default');
});
