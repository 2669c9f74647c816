import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { API_VERSION } from '../../api/group.ts';
import type { Release } from '../../api/release.ts';
import { condition, NAME, rolloutIs, useReleases } from '../integration/controller/fixture.ts';
import { useConvoy } from '../integration/plugin/plugin.ts';
import { Repository } from '../sources/repository.ts';
import { serveRepository } from '../sources/servedRepository.ts';
import { testFolder } from '../sources/standIn.ts';
import { Receiver } from '../support/receiver.ts';
import { SHARED_LOGIN } from '../../api/annotations.ts';
import { CertificateAuthority } from '../controlplane/certificates.ts';
import { GitServer } from '../sources/gitServer.ts';
import { configMapYaml, readyMessage, releasesPath } from '../support/releases.ts';
import { SEED, sized, someOf } from '../support/size.ts';
import { Marker } from './planted/marker.ts';
import { type Version, WAYS_IN, withTokenInUrl } from './planted/waysIn.ts';
import { ofCommands, ofController, ofDashboard, ofPullRequest, type Outputs } from './planted/waysOut.ts';
import { chartWith, ends } from '../integration/apply/fixture.ts';

const receiver = await Receiver.start();
vi.stubEnv('SSL_CERT_DIR', receiver.folder);
afterAll(async () => {
  vi.unstubAllEnvs();
  await receiver.stop();
});
const releases = useReleases([
  '--allow-loopback-clusters',
  '--allow-loopback-sources',
  '--leader-elect-namespace=default',
]);
const convoy = useConvoy(releases.cluster);
const marker = new Marker(SEED);

let repository: Repository;
let git: object;
beforeEach(async () => {
  repository = await Repository.create();
  ({ git } = await serveRepository(releases, repository));
  receiver.messages.length = 0;
});

/** Makes a version the source of the Release. @returns a folder with its files */
async function publish({ files, content }: Version): Promise<string> {
  await repository.git('rm', '-r', '--quiet', '--ignore-unmatch', '.');
  const commit = await repository.commit(files);
  const folder = await testFolder();
  await repository.git('checkout-index', '--all', `--prefix=${folder}/`);
  const spec = {
    ...{ source: { git: { ...git, commit } }, content, syncPolicy: { prune: { orphaned: true } } },
    ...{ healthAssessment: { deadline: '1h' }, failurePolicy: { rollback: 'OnReleaseFailure' } },
    notifications: ['JSON', 'Teams', 'GitHub', 'GitLab'].map((format) => ({
      format,
      secretRef: { name: 'chat' },
    })),
  };
  const release = {
    apiVersion: API_VERSION,
    kind: 'Release',
    metadata: { name: NAME, labels: { app: NAME } },
    spec,
  };
  const file = join(await testFolder(), 'release.json');
  await writeFile(file, JSON.stringify(release));
  await releases.cluster.kubectl('apply', '-n', releases.namespace, '-f', file);
  return folder;
}

function hasFailed(release: Release): boolean {
  const isCurrent = release.status?.observedGeneration === release.metadata.generation;
  return isCurrent && /Failed$/.test(condition(release, 'Ready')?.reason ?? '');
}

async function expectHidden(when: string, ...more: Outputs[]): Promise<void> {
  const outputs = [await ofController(releases, receiver), ...more].flatMap((one) => Object.entries(one));
  const leaks = outputs.flatMap(([where, text]) => {
    const found = marker.foundIn(text);
    return found === undefined ? [] : [`${when}, in ${where}: ${found}`];
  });
  expect(leaks).toEqual([]);
}

const commands = (folder: string, which?: RegExp) =>
  ofCommands(convoy, { namespace: releases.namespace, folder }, which);
const dashboardIfLong = async (): Promise<Outputs> =>
  sized({ short: false, long: true }) ? await ofDashboard(convoy, releases) : {};
/** The commands that render the source. */
const RENDERING = sized({ short: /^render$/, long: /^(?:render|waves plan|release (?:diff|why|status))$/ });

/** Uses of the value that make a render fail. */
const BAD_USES = someOf(['in a label', 'without quotes'] as const, { short: 1, long: 2 });

/** As a kubelet or a scheduler would quote it: in a message that is so long that Convoy cuts it within the value. */
async function quoteInPod(): Promise<void> {
  const { api } = releases.cluster;
  const pods = `/api/v1/namespaces/${releases.namespace}/pods`;
  const pod = await api.waitFor(pods, () => true, { query: 'labelSelector=tag%3D2' });
  const message = `${'cannot start; '.repeat(12)}${JSON.stringify(marker.text)} ${marker.text}`;
  const conditions = [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message }];
  await api.must('PATCH', `${pods}/${pod.metadata.name}/status`, { status: { conditions } });
}

test.each(someOf(WAYS_IN, { short: 1, long: WAYS_IN.length }))(
  `No part of a value that comes by $name is shown, in any state and for any version (CONVOY_TEST_SEED=${SEED})`,
  async (way) => {
    const secrets = {
      ...way.secrets(marker.text),
      chat: { url: receiver.url('/chat'), token: encodeURIComponent(marker.text) },
    };
    for (const [name, data] of Object.entries(secrets)) await releases.createSecret(name, data);
    await publish(await way.version(marker.text, 'in a pod', '1'));
    await releases.until(rolloutIs('Succeeded'));
    const planted = await releases.cluster.kubectl(
      'get',
      'deployments,configmaps,secrets',
      '-n',
      releases.namespace,
      '-o',
      'json',
    );
    expect(marker.foundIn(planted)).toBeDefined();
    await expectHidden(
      'in a pull request',
      await ofPullRequest(convoy, await way.version(marker.text, 'in a pod', '1')),
    );

    for (const use of BAD_USES) {
      const folder = await publish(await way.version(marker.text, use, '1'));
      await releases.until(hasFailed);
      await expectHidden(use, await commands(folder, RENDERING));
      // The output of a chart is now read from its store.
      await releases.patch({
        spec: { mutations: [{ type: 'labels', labels: { use: String(use.length) } }] },
      });
      await releases.until(hasFailed);
      await expectHidden(`${use}, with a mutation`);
    }

    const second = await publish(await way.version(marker.text, 'in a pod', '2'));
    await quoteInPod();
    await releases.until(rolloutIs('Progressing'));
    const why = await commands(second, /^release why$/);
    expect(Object.values(why).join()).toContain('cannot start');
    await expectHidden('while a pod fails', why, await dashboardIfLong());
    await releases.patch({ spec: { healthAssessment: { deadline: '1s' } } });
    expect((await releases.until(rolloutIs('RolledBack'))).status?.rollout?.message).toContain(
      'cannot start',
    );
    const failures = () => receiver.messages.filter(({ body }) => body['state']?.startsWith('fail'));
    // The status of each commit that has failed says why.
    await expect
      .poll(() => new Set(failures().map(({ path }) => path)).size, { timeout: 60_000 })
      .toBe(BAD_USES.length + 1);
    await expectHidden('after the rollback');

    await releases.suspend();
    const third = await publish(await way.version(marker.text, 'not at all', '3'));
    await expectHidden('before it is removed', await commands(third, /^release diff$/));
    await releases.patch({ spec: { suspend: false } });
    await releases.until(rolloutIs('Succeeded'));
    await releases.patch({ spec: { content: { helm: { values: { version: '1' } } } } });
    await releases.cluster.api.must('POST', releasesPath(releases.namespace).replace(/releases$/, 'fleets'), {
      ...{ apiVersion: API_VERSION, kind: 'Fleet', metadata: { name: NAME } },
      spec: {
        version: '1',
        members: {
          ...{ apiVersion: API_VERSION, kind: 'Release', selector: { matchLabels: { app: NAME } } },
          versionPath: '/spec/content/helm/values/version',
        },
      },
    });
    const dashboard = await ofDashboard(convoy, releases);
    expect(dashboard['GET /api/objects ']).toContain('example.com/web:1');
    const all = await commands(third, sized({ short: /^(?:release|render)/, long: /./ }));
    expect(Object.values(all).join()).toContain('example.com/web:1');
    await expectHidden('when it is no longer used', dashboard, all);
    await releases.cluster.kubectl('delete', 'fleet', NAME, '-n', releases.namespace);
  },
);

test(`No part of a token in a URL is shown (CONVOY_TEST_SEED=${SEED})`, async () => {
  const token = encodeURIComponent(marker.text);
  await releases.createSecret('chat', { url: `https://localhost:1/hooks/${token}?key=${token}`, token });
  let folder = '';
  for (const version of someOf(withTokenInUrl(marker.text), { short: 1, long: 10 })) {
    folder = await publish(version);
    await releases.until(hasFailed);
    await expectHidden(JSON.stringify(version.content), await commands(folder, RENDERING));
  }
  await releases.patch({
    spec: { source: { git: null, http: { url: `https://localhost:1/all.tgz?key=${token}` } } },
  });
  await releases.until(hasFailed);
  const all = await commands(folder, sized({ short: /^release (?:status|why)$/, long: /./ }));
  await expectHidden('in spec.source', all, await dashboardIfLong());
});

test(`No part of a shared login is shown, also if its server quotes it (CONVOY_TEST_SEED=${SEED})`, async () => {
  const { api } = releases.cluster;
  const ca = await CertificateAuthority.create(await testFolder());
  let quotes = false;
  const { url } = await GitServer.start(repository.root, {
    ...{ ca, login: `robot:${marker.text}` },
    before: ({ headers }, response) => {
      if (quotes)
        response
          .writeHead(403, { 'content-type': 'text/plain' })
          .end(`${marker.text} ${headers.authorization}`);
      return quotes;
    },
  });
  const path = '/api/v1/namespaces/default/secrets';
  await api.must('POST', path, {
    metadata: { name: 'planted', labels: { [SHARED_LOGIN]: 'true' } },
    stringData: {
      type: 'git',
      url,
      namespaces: releases.namespace,
      username: 'robot',
      password: marker.text,
      'ca.crt': ca.pem,
    },
  });
  onTestFinished(async () => {
    await api.must('DELETE', `${path}/planted`);
  });
  await releases.createSecret('chat', { url: receiver.url('/chat'), token: 'a' });
  git = { url: `${url}/shop.git` };
  const folder = await publish({ files: { 'a.yaml': configMapYaml('a') }, content: {} });
  await releases.until(rolloutIs('Succeeded'));
  const shown = await commands(
    folder,
    sized({ short: /^release (?:status|why)$/, long: /^(?:release (?:status|why|diff|get)|doctor)$/ }),
  );
  expect(Object.values(shown).join()).toContain('the shared login planted');
  await expectHidden('with a shared login', shown, await dashboardIfLong());

  quotes = true;
  await releases.patch({ spec: { source: { git: { commit: null, branch: 'main' } } } });
  expect(readyMessage(await releases.ready('SourceFailed'))).toContain('the shared login planted');
  await api.must('PATCH', `${path}/planted`, {
    stringData: { url: `https://robot:${encodeURIComponent(marker.text)}@localhost` },
  });
  const event = await api.waitFor(
    '/apis/events.k8s.io/v1/namespaces/default/events',
    ({ reason, note }) => reason === 'SharedLoginInvalid' && String(note).includes('planted'),
  );
  await expectHidden('when it fails', await commands(folder, /^release why$/), {
    event: JSON.stringify(event),
  });
});

test('No part of a value of --set is shown: not in the Release, the notes or the printed values', async () => {
  const secret =
    'apiVersion: v1\nkind: Secret\nmetadata: {name: db}\ndata: {a: {{ .Values.db.password | b64enc }}, b: {{ .Values.license | b64enc }} }';
  const notes =
    'Tag {{ .Values.tag }}: {{ .Values.db.password }} {{ .Values.license | b64enc | b64enc }} {{ .Values.license | upper }}';
  const shown = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: shown}\ndata: {tag: "{{ .Values.tag }}"}';
  const chart = await chartWith(secret, { 'templates/NOTES.txt': notes, 'templates/shown.yaml': shown });
  const value = marker.text.replaceAll(/[,{\\]/g, '\\$&');
  const run = (...words: string[]) => ends(0, convoy([...words, '-n', releases.namespace]));
  const applied = await run(
    'apply',
    NAME,
    '-f',
    chart,
    '--set',
    `tag=1.4.2,db.password=${value},license=L${value}`,
  );
  const values = await run('release', 'history', NAME, 'show', '1', '--show-values');
  expect(applied).toContain('Tag 1.4.2:');
  expect(values).toContain('tag: 1.4.2');
  expect(marker.foundIn(JSON.stringify(await releases.find('secrets/db')))).toBeDefined();
  await expectHidden('after apply', { applied, values, release: JSON.stringify(await releases.get()) });
});
