import { beforeEach, expect, onTestFinished, test } from 'vitest';
import type { ReleaseSpec } from '../../api/release.ts';
import { useCluster, useNamespace } from '../controlplane/fixture.ts';
import { documents, NAME, Releases } from '../integration/controller/fixture.ts';
import { type Answer, useConvoy } from '../integration/plugin/plugin.ts';
import { RefusingPolicy } from '../support/admissionPolicy.ts';
import { CANARY } from '../support/canary.ts';
import { useController } from '../support/useController.ts';
import { configMapYaml, readyMessage } from '../support/releases.ts';
import { deploymentIn, type Fate, sourceOf } from '../support/wavedObjects.ts';

// Secret values must not be leaked. The fixtures search for them in the log and the metrics of the controller, in Events,
// statuses and inventories of the namespace, and in the output of kubectl convoy.

const cluster = useCluster();
const namespace = useNamespace(cluster);
const controller = useController(cluster);
const releases = new Releases(cluster, namespace, controller);
const convoy = useConvoy(cluster);

const base64 = (text: string): string => Buffer.from(text).toString('base64');

/** A Secret with the canary in each of its values. */
function secretYaml(version: string, more = ''): string {
  return `apiVersion: v1
kind: Secret
metadata: {name: keys}
stringData:
  password: "${CANARY}${version}"
  url: "postgres://shop:${CANARY}${version}@db/shop"
data: {token: ${base64(`${CANARY}${version}-token`)}}
${more}`;
}

const copyYaml = configMapYaml('copy', { url: 'db://${PASS}@db', open: 'yes' });

async function write(...texts: readonly string[]): Promise<void> {
  const data = { 'all.yaml': documents(...texts) };
  if ((await releases.find('configmaps/source')) === undefined)
    await releases.createConfigMap('source', { data });
  else await releases.patchConfigMap('source', { data });
}

const store = (fate: Fate = {}): string => sourceOf(deploymentIn({ wave: 1 }, 'store', fate));

/** Runs all commands that show a Release. */
async function runAllCommands(): Promise<Answer[]> {
  const on = [NAME, '-n', namespace()];
  return [
    await convoy(['release', 'status', ...on]),
    await convoy(['release', 'why', ...on]),
    await convoy(['release', 'why', ...on, '-o', 'json']),
    await convoy(['release', 'diff', ...on]),
    await convoy(['release', 'diff', ...on, '-o', 'json']),
    await convoy(['release', 'get', ...on]),
    await convoy(['waves', 'status', ...on]),
  ];
}

const SPEC: Omit<ReleaseSpec, 'source'> = {
  content: { variablesFrom: [{ kind: 'Secret', name: 'vars' }] },
  healthAssessment: { deadline: '4s' },
  failurePolicy: { rollback: 'OnReleaseFailure' },
  syncPolicy: { prune: { orphaned: true } },
};

beforeEach(async () => {
  await cluster.api.must('POST', `/api/v1/namespaces/${namespace()}/secrets`, {
    metadata: { name: 'vars' },
    stringData: { PASS: `${CANARY}-variable` },
  });
});

async function applyFirstVersion(more = ''): Promise<void> {
  await write(secretYaml('1', more), copyYaml, store());
  await releases.create({ source: { configMap: { name: 'source' } }, ...SPEC });
  await releases.until(({ status }) => status?.rollout?.state === 'Succeeded');
}

/** Makes the API server reject the Secret with a message that contains its values, as webhooks may do. */
async function refuseWithValues(): Promise<void> {
  const name = `tell-${namespace()}`;
  const path = '/apis/admissionregistration.k8s.io/v1';
  const policy = {
    metadata: { name },
    spec: {
      failurePolicy: 'Fail',
      matchConstraints: {
        namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespace() } },
        resourceRules: [
          { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE', 'UPDATE'], resources: ['secrets'] },
        ],
      },
      matchConditions: [
        { name: 'by-convoy', expression: `request.options.?fieldManager.orValue('') == 'convoy'` },
      ],
      validations: [
        {
          expression: `object.metadata.name != 'keys'`,
          messageExpression: `'too weak: ' + string(object.data['url']) + ' and ' + string(object.data['password'])`,
        },
      ],
    },
  };
  await cluster.api.must('POST', `${path}/validatingadmissionpolicies`, policy);
  onTestFinished(async () => {
    await cluster.api.must('DELETE', `${path}/validatingadmissionpolicybindings/${name}`);
    await cluster.api.must('DELETE', `${path}/validatingadmissionpolicies/${name}`);
  });
  await cluster.api.must('POST', `${path}/validatingadmissionpolicybindings`, {
    metadata: { name },
    spec: { policyName: name, validationActions: ['Deny'] },
  });
  // The API server uses a policy only some time after it was created.
  const probe = { metadata: { name: 'keys' }, stringData: { url: 'none', password: 'none' } };
  await expect
    .poll(
      async () =>
        (
          await cluster.api.request(
            'PUT',
            `/api/v1/namespaces/${namespace()}/secrets/keys?dryRun=All&fieldManager=convoy`,
            probe,
          )
        ).status,
    )
    .toBe(422);
}

test('No Secret value is leaked when a Secret is applied, edited by another user, updated and rolled back', async () => {
  await applyFirstVersion();
  await runAllCommands();
  const path = `/api/v1/namespaces/${namespace()}/secrets/keys`;
  await cluster.api.must('PATCH', path, { stringData: { password: `${CANARY}-by-hand` } });
  await expect
    .poll(async () => (await cluster.api.must('GET', path))['data'])
    .toMatchObject({ password: base64(`${CANARY}1`) });
  await write(secretYaml('2'), copyYaml, store({ fail: 'crash' }));
  await releases.until(({ status }) => status?.rollout?.state === 'RolledBack');
  const [, , , diff] = await runAllCommands();
  expect(diff?.stdout).toContain('(hidden, before)');
  await convoy(['release', 'sync', NAME, '-n', namespace(), '--force']);
  await releases.until(({ status }) => status?.rollout?.state === 'Progressing');
  await runAllCommands();
});

test('No Secret value is leaked when an update of an immutable Secret is rejected', async () => {
  await applyFirstVersion('immutable: true\n');
  await write(secretYaml('2', 'immutable: true\n'), copyYaml, store());
  expect(readyMessage(await releases.ready('DryRunFailed'))).toContain('Secret keys');
  await runAllCommands();
});

test('No Secret value is leaked when an admission policy rejects a Secret with a message that quotes it', async () => {
  await applyFirstVersion();
  await refuseWithValues();
  await write(secretYaml('2'), copyYaml, store());
  const message = readyMessage(await releases.ready('DryRunFailed'));
  expect(message).toContain('too weak: (a value from a Secret) and (a value from a Secret)');
  await releases.event('Warning', 'DryRunFailed', 'too weak: (a value from a Secret)');
  await runAllCommands();
  // A forced sync has no dry run, so the apply is rejected.
  await convoy(['release', 'sync', NAME, '-n', namespace(), '--force']);
  expect(readyMessage(await releases.ready('ApplyFailed'))).toContain('too weak: (a value from a Secret)');
  await runAllCommands();
});

test('No Secret value is leaked when a rollout fails, since another object that has the value is rejected', async () => {
  await applyFirstVersion();
  const invalid = configMapYaml('labelled, labels: {key: "${PASS}!"}');
  await write(secretYaml('1'), copyYaml, store(), invalid);
  await releases.ready('DryRunFailed');
  await convoy(['release', 'sync', NAME, '-n', namespace(), '--force']);
  const { status } = await releases.until((release) => release.status?.rollout?.state === 'RolledBack');
  expect(status?.rollout?.message).toContain('Invalid value: "(a value from a Secret)!"');
  await runAllCommands();
});

test('No Secret value is leaked when a deletion is forced, although a policy denies it and quotes the object', async () => {
  await applyFirstVersion();
  const allows = 'oldObject.metadata.name != "copy"';
  const policy = await RefusingPolicy.start(
    cluster.api,
    namespace(),
    { resource: 'configmaps', operation: 'DELETE', allows, says: '"in use: " + oldObject.data.url' },
    () => cluster.api.request('DELETE', `/api/v1/namespaces/${namespace()}/configmaps/copy?dryRun=All`),
  );
  onTestFinished(() => policy.end());
  await releases.patch({ metadata: { annotations: { 'convoy.kumodo.io/force-finalize': 'true' } } });
  await releases.deleteAndWait();
  const event = await releases.event('Warning', 'LeftBehind', 'in use: ');
  expect(JSON.stringify(event)).toContain('in use: db://(a value from a Secret)');
});

test('No Secret value is leaked when drift is reported in manual mode and the dry run fails with a message that quotes it', async () => {
  const { content = {} } = SPEC;
  await write(secretYaml('1'), copyYaml);
  await releases.create({
    source: { configMap: { name: 'source' } },
    content,
    syncPolicy: { mode: 'Manual' },
  });
  await releases.ready('WaitingForSync');
  await convoy(['release', 'sync', NAME, '-n', namespace()]);
  await releases.ready('Applied');
  await refuseWithValues();
  const path = `/api/v1/namespaces/${namespace()}/secrets/keys`;
  await cluster.api.must('PATCH', path, { stringData: { password: `${CANARY}-by-hand` } });
  const reported = await releases.until((release) => readyMessage(release).startsWith('Drifted: '));
  expect(readyMessage(reported)).toContain('too weak: (a value from a Secret) and (a value from a Secret)');
  await releases.event('Warning', 'Drifted', 'too weak: (a value from a Secret)');
  await runAllCommands();
});

test.each([
  ['a value of another type', `stringData: {password: {nested: "${CANARY}"}}`, 'RenderFailed'],
  ['a list of values', `stringData: ["${CANARY}"]`, 'RenderFailed'],
  ['invalid base64', `data: {password: "${CANARY}!"}`, 'DryRunFailed'],
  ['an unknown field', `stringDat: {password: "${CANARY}"}`, 'DryRunFailed'],
  ['an unclosed quote', `stringData: {password: "${CANARY}}`, 'RenderFailed'],
  ['a tab', `stringData:\n\tpassword: ${CANARY}`, 'RenderFailed'],
  ['a duplicate key', `stringData: {${CANARY}x: 1, a: ${CANARY}, a: ${CANARY}}`, 'RenderFailed'],
  ['a value after a value', `stringData:\n  password: "a" ${CANARY}`, 'RenderFailed'],
  ['an unknown anchor', `stringData:\n  password: *${CANARY}`, 'RenderFailed'],
])('No Secret value is leaked when a Secret is rejected because of %s', async (_, fields, reason) => {
  await write(`apiVersion: v1\nkind: Secret\nmetadata: {name: keys}\n${fields}\n`);
  await releases.create({ source: { configMap: { name: 'source' } } });
  expect(readyMessage(await releases.ready(reason))).not.toBe('');
  for (const command of ['why', 'diff']) await convoy(['release', command, NAME, '-n', namespace()]);
});
