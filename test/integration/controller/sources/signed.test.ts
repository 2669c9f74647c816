import { writeFile } from 'node:fs/promises';
import { expect, onTestFinished, test } from 'vitest';
import { FLUX_LAYER, pushArtifact } from '../../../sources/artifact.ts';
import { useRegistry } from '../../../sources/registryServer.ts';
import { Repository } from '../../../sources/repository.ts';
import { serveRepository } from '../../../sources/servedRepository.ts';
import { cosignKey, sshKey } from '../../../sources/signing.ts';
import { testFolder } from '../../../sources/standIn.ts';
import { tarGzOf } from '../../../support/archive.ts';
import { CANARY } from '../../../support/canary.ts';
import { readyMessage } from '../../../support/releases.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { NAME, useReleases } from '../fixture.ts';
import { API_VERSION } from '../../../../api/group.ts';

const releases = useReleases(['--allow-loopback-sources']);
const convoy = useConvoy(releases.cluster);
const registry = useRegistry();

const verify = { secretRef: { name: 'signers' } };
const SET = { apiVersion: API_VERSION, kind: 'ReleaseSet', metadata: { name: 'sites' } };
const setsPath = () => `/apis/${API_VERSION}/namespaces/${releases.namespace}/releasesets`;
const saidBySet = () =>
  releases.cluster.kubectl(
    ...['get', 'releaseset', 'sites', '-n', releases.namespace, '-o'],
    'jsonpath={.status.conditions[0].status} {.status.conditions[0].message}',
  );
const web = (version: string) =>
  JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'web' }, data: { version } });
const running = async () => (await releases.find('configmaps/web'))?.['data'];
const refusedWith = (text: string) => releases.until((release) => readyMessage(release).includes(text));
const ask = (...args: string[]) => convoy([...args, NAME, '-n', releases.namespace]);
const trust = (stringData: object) =>
  releases.cluster.api.must('PATCH', `/api/v1/namespaces/${releases.namespace}/secrets/signers`, {
    stringData,
  });

async function signing(files: Record<string, string>) {
  const [repository, key] = [await Repository.create(), await sshKey(await testFolder())];
  const signed = (...args: string[]) => repository.git(...key.options, ...args);
  const commit = async (changes: Record<string, string>) => {
    await repository.commit(changes);
    await signed('commit', '--amend', '--no-edit', '-S');
  };
  await commit(files);
  await releases.createSecret('signers', key.entries);
  return { repository, key, signed, commit, ...(await serveRepository(releases, repository)) };
}

test('Only signed commits are applied, a changed Secret counts at once, and a stored render needs no signature', async () => {
  const { repository, key, commit, git } = await signing({ 'web.json': web('1') });
  await releases.create({ source: { git } });
  await releases.ready('Applied');
  await trust({ 'ci.sshpub': CANARY });
  await releases.patch({ spec: { source: { git: { verify } } } });
  await refusedWith('ci.sshpub in Secret signers (from verify) cannot be read');
  await commit({ 'web.json': web('2') });
  await trust(key.entries);
  await releases.ready('Applied');
  expect((await ask('release', 'status')).stdout).toContain('signed by ci.sshpub, SSH key SHA256:');
  expect((await ask('release', 'history')).stdout).toMatch(/SIGNER.*\n2 .* ci.sshpub /);

  await repository.commit({ 'web.json': web('3') });
  for (const command of [
    ['release', 'sync', '--wait'],
    ['release', 'diff'],
    ['apply', '--branch=main'],
  ])
    expect((await ask(...command)).stderr.replaceAll(/\s+/g, ' ')).toContain('it has no signature');
  await releases.ready('SourceFailed');
  expect(await running()).toEqual({ version: '2' });

  await releases.patch({ spec: { pin: { history: 1 } } });
  await expect.poll(running).toEqual({ version: '1' });
});

test('A remote base of a signed source needs a commit or a signature', LONG_ONLY, async () => {
  const { repository, commit, git, server } = await signing({
    'base/web.json': web('1'),
    'base/kustomization.yaml': 'resources: [web.json]',
  });
  const first = await repository.git('rev-parse', 'HEAD');
  const baseAt = (ref: string) =>
    commit({ 'app/kustomization.yaml': `resources: ["${server.url}/shop.git//base?ref=${ref}"]` });
  const entry = { url: server.url, secretRef: git.secretRef };
  await baseAt('main');
  await releases.create({
    source: { git: { ...git, verify } },
    content: { path: 'app', type: 'kustomize', remotes: [entry] },
  });
  await refusedWith('the signature of the source does not cover it');
  await releases.patch({ spec: { content: { remotes: [{ ...entry, verify }] } } });
  await releases.ready('Applied');
  await baseAt(first);
  await releases.patch({ spec: { content: { remotes: [entry] } } });
  expect((await ask('release', 'sync', '--wait')).stdout).toContain('is synced');
});

test('The Releases of a set verify the tag of the commit that they are pinned to', LONG_ONLY, async () => {
  const { git, signed } = await signing({ 'web.json': web('1') });
  await signed('tag', '-s', 'v1.0.0', '-m', 'one');
  const template = {
    metadata: { name: NAME },
    spec: { source: { git: { ...git, semver: '*', verify: { ...verify, object: 'Tag' } } } },
  };
  await releases.cluster.api.must(
    'POST',
    `/apis/${API_VERSION}/namespaces/${releases.namespace}/releasesets`,
    {
      ...{ apiVersion: API_VERSION, kind: 'ReleaseSet', metadata: { name: 'all' } },
      spec: { generators: [{ as: 'one', list: [{ name: 'a' }] }], template },
    },
  );
  const { spec, status } = await releases.ready('Applied');
  expect(spec.source.git?.commit).toBe(await signed('rev-parse', 'HEAD'));
  expect(status?.source?.signer).toContain('ci.sshpub');
});

test('An artifact is applied once its signature follows', LONG_ONLY, async () => {
  const key = await cosignKey(await testFolder(), 'cosign3');
  await releases.createSecret('signers', key.entries);
  const content = tarGzOf([{ path: 'web.json', content: web('1') }]);
  const digest = await pushArtifact(`oci://${registry().host}/shop`, '1.0.0', [
    { mediaType: FLUX_LAYER, content },
  ]);
  await releases.create({
    source: { oci: { url: `oci://${registry().host}/shop`, semver: '*', insecure: true, verify } },
  });
  await refusedWith('it has no signature');
  expect(await running()).toBeUndefined();
  await key.sign(`${registry().host}/shop@${digest}`);
  expect((await releases.ready('Applied')).status?.history?.[0]?.signer).toBe('ci.pub, cosign key');
});

test('The policy of the guide rejects a source without verify, but not the suspension of an older Release', async () => {
  const { cluster, namespace } = releases;
  const file = `${import.meta.dirname}/../../../../manifests/examples/require-signatures.yaml`;
  const { git } = await signing({ 'web.json': web('1') });
  await releases.create({ source: { git } });
  await cluster.kubectl('apply', '-f', file);
  onTestFinished(async () => {
    await cluster.kubectl('delete', '-f', file);
  });
  await cluster.kubectl('label', 'namespace', namespace, 'signatures=required');
  const patch = (spec: object) =>
    cluster
      .kubectl(
        'patch',
        'release',
        NAME,
        '-n',
        namespace,
        '--dry-run=server',
        '--type=merge',
        '-p',
        JSON.stringify({ spec }),
      )
      .catch(String);
  await expect.poll(() => patch({ source: { git: { branch: 'other' } } })).toContain('with verify');
  for (const spec of [{ suspend: true }, { source: { git: { verify } } }])
    expect(await patch(spec)).toContain('patched');

  const [signed, fixed] = [{ git: { ...git, verify } }, { git: { ...git, commit: 'a'.repeat(40) } }];
  const withValues = (valuesSource: object) => ({
    source: signed,
    content: { type: 'helm', helm: { valuesSource, valuesFiles: [{ path: 'a.yaml' }] } },
  });
  expect(await patch(withValues({ git }))).toContain('needs verify, a commit or a digest');
  for (const source of [signed, fixed]) expect(await patch(withValues(source))).toContain('patched');

  const generators = [{ as: 'one', files: { source: { git }, include: ['web.json'] } }];
  const template = { metadata: { name: 'other' }, spec: { source: signed } };
  await cluster.api.must('POST', setsPath(), { ...SET, spec: { generators, template } });
  await expect.poll(saidBySet).toContain('Not verified: spec.generators[0].files.source of its set');
});

test('While the newest commit is refused, a resume begins no earlier one, and a begun one is finished', async () => {
  const named = (version: string) => web(version).replace('"web"', '"${name}"');
  const gated = (delay: string) => sourceOf(deploymentIn({ wave: -1 }, '${name}', { delay }));
  const { repository, commit, git } = await signing({ 'web.json': named('1'), 'gate.yaml': gated('0s') });
  const specOf = (name: string) => ({
    source: { git: { ...git, verify } },
    content: { variables: { name } },
    healthAssessment: {},
    syncPolicy: { defaultStrategy: 'waitForHealthy' as const },
  });
  await releases.create(specOf('web'));
  await releases.create(specOf('staging'), { name: 'staging' });
  await releases.ready('Applied');
  await releases.suspend();
  const sync = () => convoy(['release', 'sync', 'staging', '-n', releases.namespace]);
  await commit({ 'web.json': named('harmful'), 'gate.yaml': gated('4s') });
  await sync();
  await releases.ready('WaitingForWaveHealth', 'staging');
  await repository.commit({ 'web.json': named('1') });
  await sync();
  await releases.ready('SourceFailed', 'staging');
  await expect.poll(() => releases.dataOf('staging')).toEqual({ version: 'harmful' });
  await releases.patch({ spec: { suspend: false } });
  await refusedWith('it has no signature');
  expect([await running(), (await releases.get()).status?.attempt]).toEqual([{ version: '1' }, undefined]);
});

test('A version whose key is revoked gets no further wave', LONG_ONLY, async () => {
  const gate = sourceOf(deploymentIn({ wave: -1 }, 'gate', { fail: 'unready' }));
  const { git } = await signing({ 'web.json': web('1'), 'gate.yaml': gate });
  const gated = { healthAssessment: {}, syncPolicy: { defaultStrategy: 'waitForHealthy' } } as const;
  await releases.create({ source: { git: { ...git, verify } }, ...gated });
  await releases.ready('WaitingForWaveHealth');
  await trust((await sshKey(await testFolder())).entries);
  await refusedWith('its signer may no longer be trusted');
  await releases.healPod();
  await releases.until(({ status }) => status?.health?.progressing === 0);
  await releases.requestSyncAndWait('again');
  expect(await running()).toBeUndefined();
});

test(
  'The Fleet of a set takes no approval while its source is refused, and goes on afterwards',
  LONG_ONLY,
  async () => {
    const named = (version: string) => web(version).replace('"web"', '"${name}"');
    const { repository, commit, git } = await signing({ 'web.json': named('1') });
    const name = '<< env.name >>';
    const template = {
      metadata: { name, labels: { 'convoy.kumodo.io/account': name } },
      spec: { source: { git: { ...git, verify } }, content: { variables: { name } }, healthAssessment: {} },
    };
    const fleet = {
      ownAccounts: ['staging'],
      canary: { soak: '1s' },
      waves: [{ soak: '1s', approval: 'Required' }],
    };
    const generators = [{ as: 'env', list: [{ name: 'staging' }, { name: 'web' }] }];
    const spec = { interval: '5s', application: '"shop"', generators, template, fleet };
    await releases.cluster.api.must('POST', setsPath(), { ...SET, spec });
    const ofFleet = (...args: string[]) => convoy(['fleet', ...args, 'sites', '-n', releases.namespace]);
    const why = async () => (await ofFleet('why')).stdout.replaceAll(/\s+/g, ' ');
    const approve = () => ofFleet('approve', '--reason=test');
    await expect.poll(saidBySet).toMatch(/^True/);
    await commit({ 'web.json': named('2') });
    await expect.poll(why).toContain('fleet approve');
    await repository.commit({ 'README.md': 'unsigned' });
    await expect.poll(why).toContain('it has no signature');
    expect((await approve()).stderr).toContain('refused');
    expect(await running()).toEqual({ version: '1' });
    await commit({ 'README.md': 'signed' });
    await expect.poll(why).toContain('fleet approve');
    await approve();
    await expect.poll(running).toEqual({ version: '2' });
  },
);

test('A Release is not "signed by" while a generator of its set is unverified', async () => {
  const { git } = await signing({ 'web.json': web('1') });
  const generators = (source: object) => [{ as: 'one', files: { source, include: ['web.json'] } }];
  const template = { metadata: { name: NAME }, spec: { source: { git: { ...git, verify } } } };
  const { api } = releases.cluster;
  await api.must('POST', setsPath(), { ...SET, spec: { generators: generators({ git }), template } });
  await releases.ready('Applied');
  for (const verb of ['status', 'history']) {
    const { stdout } = await ask('release', verb, ...(verb === 'history' ? ['-o', 'wide'] : []));
    expect(stdout).toContain('not verified: spec.generators[0].files.source of its set');
    expect(stdout).not.toContain('signed by');
  }
  await api.must('PATCH', `${setsPath()}/${SET.metadata.name}`, {
    spec: { generators: generators(template.spec.source) },
  });
  await releases.until(({ status }) => status?.source?.unverified === undefined);
  expect((await ask('release', 'status')).stdout).toContain('signed by');
});

test('Local files take the place of a verified source only with --force', async () => {
  const { git } = await signing({ 'web.json': web('1') });
  await releases.create({ source: { git: { ...git, verify } } });
  await releases.ready('Applied');
  const folder = await testFolder();
  await writeFile(`${folder}/web.json`, web('2'));
  const apply = (flag: string) => ask('apply', '-f', folder, flag);
  const { code, stdout, stderr } = await apply('--take-ownership');
  expect([code, stdout + stderr]).toEqual([1, expect.stringContaining('would lose verify of spec.source')]);
  expect((await apply('--force')).code).toBe(0);
});

test('The signature of a promoted commit is checked, and not only that of the head', LONG_ONLY, async () => {
  const { repository, commit, git } = await signing({
    'staging/web.json': sourceOf(deploymentIn({ wave: 0 }, 'web')),
    'production/web.json': web('1'),
  });
  await releases.create({ source: { git }, content: { path: 'staging' } }, { name: 'staging' });
  await releases.create({
    source: { git: { ...git, verify } },
    content: { path: 'production' },
    syncPolicy: { promoteFrom: [{ name: 'staging' }] },
  });
  await releases.ready('Applied');
  await releases.suspend();
  const unsigned = await repository.commit({ 'production/web.json': web('2') });
  await releases.sync('unsigned', 'staging');
  await commit({ 'staging/web.json': sourceOf(deploymentIn({ wave: 0 }, 'web', { fail: 'unready' })) });
  await releases.patch({ spec: { suspend: false } });
  expect(readyMessage(await releases.ready('SourceFailed'))).toContain(unsigned.slice(0, 7));
  expect(await running()).toEqual({ version: '1' });
});
