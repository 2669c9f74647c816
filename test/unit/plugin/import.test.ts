import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { objectsIn } from '../../../plugin/import/input.ts';
import { followed } from '../../../plugin/import/follow.ts';
import { testFolder } from '../../sources/standIn.ts';

const CLUSTER = `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: apps, namespace: flux-system}
spec: {path: ./apps, targetNamespace: shop, sourceRef: {kind: GitRepository, name: flux-system}, POST_BUILD}`;
const CHART = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: web}
spec:
  values:
    host: \${HOST}
    key: a-\${KEY}`;

test.each([
  ['its own', 'postBuild: {substitute: {HOST: own}}', {}, { host: 'own', key: 'a-' }],
  ['those of --variables', '', { HOST: 'given' }, { host: 'given', key: 'a-${KEY}' }],
  [
    'none of a Secret',
    'postBuild: {substituteFrom: [{kind: Secret, name: a}]}',
    {},
    { host: '${HOST}', key: 'a-${KEY}' },
  ],
])(
  'import follows a Kustomization into its folder, with variables: %s',
  async (_, postBuild, given, values) => {
    const root = await testFolder();
    const file = { path: join(root, 'clusters/a/apps.yaml'), text: CLUSTER.replace('POST_BUILD', postBuild) };
    for (const { path, text } of [file, { path: join(root, 'apps/web.yaml'), text: CHART }]) {
      await mkdir(dirname(path), { recursive: true });
      await writeFile(path, text);
    }
    const warn = (text: string) => expect.fail(text);
    const written = objectsIn([file], warn).map((object) => ({ object, file: file.path }));
    const all = await followed({ folder: dirname(file.path), written, given, warn });
    expect(all.map(({ object }) => object)).toMatchObject([
      { kind: 'Kustomization' },
      { metadata: { name: 'web', namespace: 'shop' }, spec: { values } },
    ]);
  },
);
