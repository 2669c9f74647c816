import { expect, test } from 'vitest';
import { importAll } from '../../../../engine/import/importAll.ts';
import { needsEdit } from '../../../../plugin/import/findings.ts';
import { importText } from '../../../../plugin/import/output.ts';

const CIPHER = 'ENC[AES256_GCM,data:canary,iv:a,tag:a,type:str]';
const metadata = { name: 'a', namespace: 'a' };
const flux = (kind: string, spec: object) => ({
  apiVersion: `${kind === 'HelmRelease' ? 'helm' : 'kustomize'}.toolkit.fluxcd.io/v1`,
  kind,
  metadata,
  spec,
});
const chart = (values: object, more = {}) =>
  flux('HelmRelease', {
    chart: { spec: { chart: 'a', sourceRef: { kind: 'HelmRepository', name: 'a' } } },
    values,
    ...more,
  });
const kustomization = (spec: object) =>
  flux('Kustomization', { sourceRef: { kind: 'GitRepository', name: 'a' }, ...spec });
const application = (source: object) => ({
  apiVersion: 'argoproj.io/v1alpha1',
  kind: 'Application',
  metadata,
  spec: { source: { repoURL: 'https://a.example/a', path: 'a', ...source } },
});

async function imported(object: ReturnType<typeof flux>, showsSecrets = false) {
  const all = importAll({
    all: [{ object, file: '' }],
    repository: 'https://a.example',
    typeAt: () => 'yaml',
    showsSecrets,
  });
  return { text: await importText(all, []), isReady: !all.some(needsEdit), release: all[0]?.release };
}

test.for([
  ['a password of a chart', chart({ auth: { password: 'canary' } }), true],
  ['a short key', chart({ db: { pass: 'canary' }, redisPass: 'canary' }), true],
  ['the password of a user', chart({ userPassword: 'canary', user_token: 'canary' }), true],
  ['a password with a dollar sign', chart({ db: 'postgres://u:canary$x@h/d', password: 'canary$(x' }), true],
  [
    'a password that begins like a path or a template',
    chart({ password: '/canary', token: 'canary{{' }),
    true,
  ],
  ['an address with a token', chart({ feed: 'https://a.example/?a=b&X-Signature=canary1234' }), true],
  [
    'a token in the query of a source',
    application({ repoURL: 'https://a.example/a?token=canary1234' }),
    false,
  ],
  [
    'an annotation of all objects',
    kustomization({ commonMetadata: { annotations: { password: 'canary' } } }),
    false,
  ],
  [
    'the secret key of a service',
    chart({ s3SecretKey: 'A1/canary', jwtSecretKey: '3f9a7c2canary81be' }),
    true,
  ],
  ['a flag', chart({ args: ['--db-password=canary'] }), true],
  ['a flag and its argument', chart({ args: ['--token', 'canary'] }), true],
  ['a variable in a list', chart({ env: ['DB_PASSWORD=canary'] }), true],
  [
    'a file in a value',
    chart({ a: 'db:\n  password: canary\n', b: '{"apiKey": "canary"}', c: 'pwd = canary' }),
    true,
  ],
  ['a connection', chart({ db: 'Server=x;Password=canary' }), true],
  ['a key beside no Secret', chart({ s3: { existingSecret: '', secretKey: 'canary' } }), true],
  ['a random key beside a Secret', chart({ existingSecret: 'a', secretKey: 'canary+8Fq/2' }), true],
  ['a header', chart({ headers: { Authorization: 'Bearer canary' }, secretKeyBase: 'canary' }), true],
  [
    'a parameter below a password',
    application({ helm: { parameters: [{ name: 'auth.password.value', value: 'canary' }] } }),
    false,
  ],
  [
    'a variable in two parameters',
    application({
      helm: {
        parameters: [
          { name: 'env[0].name', value: 'DB_PASSWORD' },
          { name: 'env[0].value', value: 'canary', forceString: true },
        ],
      },
    }),
    false,
  ],
  ['an encrypted value', chart({ host: CIPHER }), true],
  ['a variable of a container', chart({ env: [{ name: 'API_TOKEN', value: 'canary' }] }), true],
  ['an address with a password', chart({ db: 'postgres://shop:canary@db/shop' }), true],
  ['a Secret among extra objects', chart({ extra: [{ kind: 'Secret', data: { a: 'canary' } }] }), true],
  ['a value of an Application', application({ helm: { valuesObject: { apiKey: 'canary' } } }), true],
  ['a value in a text', application({ helm: { values: 'apiKey: canary' } }), false],
  ['a parameter', application({ helm: { parameters: [{ name: 'db.password', value: 'canary' }] } }), false],
  ['a token in place of a user', application({ repoURL: 'https://canary@a.example/a' }), false],
  ['a variable', kustomization({ postBuild: { substitute: { DB_PASSWORD: 'canary' } } }), false],
  [
    'a patch of a Secret',
    kustomization({ patches: [{ patch: 'kind: Secret\nstringData: {a: canary}' }] }),
    false,
  ],
  [
    'a post-renderer',
    chart(
      {},
      {
        postRenderers: [
          { kustomize: { patches: [{ patch: '[{op: add, path: /data/token, value: canary}]' }] } },
        ],
      },
    ),
    false,
  ],
  ['an encrypted setting', chart({}, { releaseName: CIPHER }), false],
] as const)('%s is not printed', async ([, object, isReady]) => {
  const found = await imported(object);
  expect(found.text).not.toContain('canary');
  expect(found.isReady).toBe(isReady);
});

test.for([
  { existingSecret: 'canary' },
  { secretKeyRef: { name: 'canary', key: 'password' } },
  { database: { existingSecret: 'db', secretKey: 'canary' } },
  {
    data: [
      { secretKey: 'MAIL_TOKEN', remoteKey: 'canary' },
      { secretKey: 'a', remoteRef: { key: 'b' } },
    ],
  },
  { envFrom: [{ secret: 'canary-env' }] },
  { auth: { secretKeys: { userPasswordKey: 'canary' } } },
  { password: '{{ .Values.canary }}' },
  { usePassword: 'canary', password: '/run/canary', token: '$(CANARY)', dsn: 'pg://u:${CANARY}@h' },
  { db: 'pg://u:$CANARY@h', feed: 'https://a.example/?token=${CANARY_TOKEN}&page=canary1234' },
  { bypass: 'canary', proxyPass: 'http://canary' },
  { adminPasswordKey: 'admin-password', s3SecretKey: 'S3_SECRET_KEY', oidcSecretKey: 'oauth2ClientSecret' },
  { args: ['--password-file=/run/a', '--token=$(TOKEN)', '--password', '--verbose', '--use-token=yes'] },
  { config: 'password: {{ .Values.a }}\ntoken: ${A}\napiKey: ""\nsecretKey:\n  name: a\npwd = $__env{A}' },
  { image: 'example/refresh-token:1.2', url: 'http://token:8080', authorization: 'rbac' },
  {
    a: 'password = sys.env("PW")',
    b: 'api_key: os.environ/KEY',
    c: 'password: vault:a/b#c',
    d: 'TOKEN=`cat a`',
  },
  {
    a: 'password: ~',
    b: 'PASSWORD = None',
    c: '--pass-access-token=1',
    d: '{"id_token":true}',
    e: '- secretKey: db-user',
  },
  { script: 'echo "Waiting for token: retrying"', clientSecretKey: 'oauth2-k8s-secret' },
  { args: ['--no-password', 'shop', '--tls-secret', 'kube-system/tls', '--credentials', './creds.json'] },
  { tolerations: [{ key: 'canary' }] },
])('%j only names a secret, and stays', async (values) => {
  expect((await imported(chart(values))).release?.spec.content?.helm?.values).toEqual(values);
});

test('--show-secrets prints a password, but no ciphertext', async () => {
  const { release } = await imported(chart({ password: 'plain', host: CIPHER }), true);
  expect(release?.spec.content?.helm).toMatchObject({
    valuesFrom: [{ kind: 'Secret', name: 'a-secret-values' }],
  });
  expect(release?.spec.content?.helm?.values).toEqual({ password: 'plain' });
});

test.for([
  ['a parameter', application({ helm: { parameters: [{ name: 'host', value: CIPHER }] } })],
  [
    'a text parameter',
    application({ helm: { parameters: [{ name: 'a', value: CIPHER, forceString: true }] } }),
  ],
  ['values in a text', application({ helm: { values: `host: ${CIPHER}` } })],
  ['all values', application({ helm: { values: CIPHER } })],
  ['an image', application({ kustomize: { images: [CIPHER] } })],
  ['an annotation', application({ kustomize: { commonAnnotations: { a: CIPHER } } })],
  ['a values file', application({ helm: { valueFiles: [CIPHER] } })],
  ['a revision', application({ targetRevision: CIPHER })],
  ['a variable', kustomization({ postBuild: { substitute: { HOST: CIPHER } } })],
  ['a patch', kustomization({ patches: [{ patch: `kind: A\nspec: {a: "${CIPHER}"}` }] })],
  ['the data key', chart({ sops: { kms: [{ enc: `canary${'A'.repeat(60)}` }] } })],
] as const)('Ciphertext in %s is not printed, whatever the flags', async ([, object]) => {
  expect((await imported(object)).text).not.toContain('canary');
  expect((await imported(object, true)).text).not.toMatch(/canary|--show-secrets/);
});

test('A failure of all elements of an ApplicationSet is printed once', async () => {
  const { text } = await imported({
    ...application({}),
    kind: 'ApplicationSet',
    spec: {
      generators: [{ list: { elements: [{ e: 'A' }, { e: 'B' }] } }],
      template: { metadata: { name: 'web' }, spec: { source: { plugin: {} } } },
    },
  });
  expect(text.match(/Not imported/g)).toHaveLength(1);
});

test('A variable that is no text needs an edit', async () => {
  const found = await imported(kustomization({ postBuild: { substitute: { a: { b: 'c' } } } }));
  expect(found.text).toContain('postBuild.substitute');
  expect(found.isReady).toBe(false);
});
