import { readFileSync } from 'node:fs';
import { generateX25519Identity } from 'age-encryption';
import { expect, test } from 'vitest';
import { tarGzOf } from '../../../support/archive.ts';
import { readyMessage } from '../../../support/releases.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { NAME, useReleases } from '../fixture.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const releases = useReleases();
const convoy = useConvoy(releases.cluster);

const fixture = (name: string) =>
  readFileSync(new URL(`../../../fixtures/sops/${name}`, import.meta.url), 'utf8');
const PLAIN = 'plain-7f3a';
const decryption = { sops: { secretRef: { name: 'key' } } };
const source = { configMap: { name: 'source' } };
const archive = (files: Record<string, string>) => ({
  binaryData: {
    'all.tgz': tarGzOf(Object.entries(files).map(([path, content]) => ({ path, content }))).toString(
      'base64',
    ),
  },
});

async function valuesOf(secret: string): Promise<string[]> {
  const data = (await releases.find(`secrets/${secret}`))?.['data'] as Record<string, string>;
  return Object.values(data).map((value) => Buffer.from(value, 'base64').toString());
}

/** Everything that people without the right to read Secrets get to see. */
async function expectHidden(): Promise<void> {
  const at = [NAME, '-n', releases.namespace];
  const env = { SOPS_AGE_KEY: fixture('test.agekey') };
  const answers = await Promise.all(['why', 'diff'].map((verb) => convoy(['release', verb, ...at], { env })));
  const all = await releases.cluster.kubectl(
    ...['get', 'releases,releaseinventories,events', '-n', releases.namespace, '-o', 'json'],
  );
  const shown = JSON.stringify([answers, all, releases.controller.tail()]);
  for (const form of [PLAIN, ...(await valuesOf('from-yaml')).map((value) => btoa(value))])
    expect(shown).not.toContain(form);
}

test(
  'Files of each format are applied, and what cannot be decrypted changes nothing',
  LONG_ONLY,
  async () => {
    const files = {
      ...Object.fromEntries(
        ['secret.yaml', 'secret.json', 'app.env', 'blob.bin'].map((name) => [name, fixture(name)]),
      ),
      'kustomization.yaml': `resources: [secret.yaml, secret.json]
generatorOptions: {disableNameSuffixHash: true}
secretGenerator: [{name: from-env, envs: [app.env]}, {name: from-binary, files: [blob.bin]}]
`,
    };
    await releases.createConfigMap('source', archive(files));
    await releases.create({ source, content: { type: 'kustomize' } });
    expect(readyMessage(await releases.ready('RenderFailed'))).toMatch(/SOPS.*content\.decryption/);

    await releases.createSecret('key', { 'a.agekey': fixture('test.agekey') });
    await releases.patch({ spec: { content: { decryption } } });
    await releases.ready('Applied');
    for (const name of ['from-yaml', 'from-json', 'from-env', 'from-binary'])
      expect((await valuesOf(name)).join(), name).toContain(PLAIN);

    const env = { SOPS_AGE_KEY: await generateX25519Identity() };
    const { stderr } = await convoy(['release', 'diff', NAME, '-n', releases.namespace], { env });
    expect(stderr).toContain('this is about your key');

    const changed = fixture('secret.yaml').replace('name: from-yaml', 'name: stolen');
    await releases.patchConfigMap('source', archive({ ...files, 'secret.yaml': changed }));
    expect(readyMessage(await releases.ready('RenderFailed'))).toMatch(/secret\.yaml/);
    expect(await releases.find('secrets/stolen')).toBeUndefined();
    await expectHidden();
  },
);

test('Decrypted values of a chart are hidden, also where the chart prints them', async () => {
  const chart = (template: string) =>
    archive({
      'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
      'secrets.yaml': fixture('values.yaml'),
      'templates/all.yaml': `apiVersion: v1\nkind: Secret\nmetadata: {name: from-yaml}\nstringData: {a: {{ .Values.password | quote }}}\n---\n${template}`,
    });
  const settings = (key: string) =>
    `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\ndata: {${key}: {{ .Values.password | quote }}}\n`;
  await releases.createSecret('key', { 'a.agekey': fixture('test.agekey') });
  await releases.createConfigMap('source', chart(settings('a')));
  await releases.create({
    source,
    content: { type: 'helm', decryption, helm: { valuesFiles: [{ path: 'secrets.yaml' }] } },
  });
  await releases.ready('Applied');
  expect((await valuesOf('from-yaml')).join()).toContain(PLAIN);

  await releases.patch({ spec: { syncPolicy: { mode: 'Manual' } } });
  await releases.patchConfigMap('source', chart(settings('b')));
  await releases.ready('WaitingForSync');
  await expectHidden();

  await releases.patchConfigMap('source', chart('{{ fail .Values.password }}'));
  await releases.ready('RenderFailed');
  await expectHidden();
});
