// A version begins only when it and its way back are stored.
import { expect, test } from 'vitest';
import { configMapYaml, readyMessage } from '../../../support/releases.ts';
import { sourceOf } from '../../../support/wavedObjects.ts';
import { ends, folderWith } from '../../apply/fixture.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { useReleases } from '../fixture.ts';
import { hook } from '../hookObjects.ts';

const releases = useReleases();
const convoy = useConvoy(releases.cluster);
const kubectl = (line: string) => releases.cluster.kubectl(...line.split(' '), '-n', releases.namespace);
const ROLLS_BACK = {
  healthAssessment: { deadline: '1h' },
  failurePolicy: { rollback: 'OnReleaseFailure' },
} as const;

const quotaOf = (secrets: number) => ({
  ...{ apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name: 'secrets' } },
  spec: { hard: { 'count/secrets': String(secrets) } },
});

async function untilQuotaIs(secrets: number) {
  const quotas = `/api/v1/namespaces/${releases.namespace}/resourcequotas`;
  await releases.cluster.api.waitForNamed(quotas, 'secrets', ({ status }) =>
    JSON.stringify(status).includes(`"hard":{"count/secrets":"${secrets}"},"used"`),
  );
}

async function limitSecretsTo(secrets: number) {
  await releases.cluster.api.must(
    'POST',
    `/api/v1/namespaces/${releases.namespace}/resourcequotas`,
    quotaOf(secrets),
  );
  await untilQuotaIs(secrets);
}

/** Runs the command with which the message of a Release ends. */
async function followAdvice(message: string) {
  const [, command = ''] = /without a way back: kubectl convoy (.*)/.exec(message) ?? [];
  await ends(0, convoy([...command.split(' '), '--wait']));
}

async function loseRenders() {
  for (const name of (await kubectl('get secrets --field-selector=type=convoy.kumodo.io/render -o name'))
    .trim()
    .split('\n')) {
    await kubectl(`delete ${name} --wait=false`);
    await kubectl(`patch ${name} --type=merge -p {"metadata":{"finalizers":null}}`);
  }
}

test('A full quota holds the version that raises it, and the status names the way out', async () => {
  const versionOf = (secrets: number) =>
    `${sourceOf(quotaOf(secrets))}---\n${configMapYaml('web', { value: String(secrets) })}`;
  await releases.create({ source: { inline: versionOf(1) }, ...ROLLS_BACK });
  await releases.ready('Applied');
  await untilQuotaIs(1);

  await releases.inline(versionOf(9));

  const message = readyMessage(await releases.ready('Retrying'));
  expect([message.includes('exceeded quota'), await releases.dataOf('web')]).toEqual([true, { value: '1' }]);
  await followAdvice(message);
  expect(await releases.dataOf('web')).toEqual({ value: '9' });
  await untilQuotaIs(9);
  await releases.inline(versionOf(8));
  await releases.ready('Applied');
});

test('A first version waits for room, and begins when the quota is raised', async () => {
  await limitSecretsTo(0);
  await releases.create({ source: { inline: configMapYaml('web') } });
  await releases.ready('Retrying');
  expect(await releases.find('configmaps/web')).toBeUndefined();
  await kubectl('delete resourcequota secrets');
  await releases.ready('Applied');
});

test('With a rollback policy, a version waits if the render of the running one is lost', async () => {
  await releases.create({ source: { inline: configMapYaml('web', { value: '1' }) }, ...ROLLS_BACK });
  await releases.ready('Applied');
  await loseRenders();
  await releases.inline(configMapYaml('web', { value: '2' }));
  const message = readyMessage(await releases.ready('DryRunFailed'));
  expect(message).toContain('a rollback could not restore the running version');
  await followAdvice(message);
  expect(await releases.dataOf('web')).toEqual({ value: '2' });
});

test('`apply --retry` applies a version whose way back is lost', async () => {
  const apply = async (value: string, ...words: string[]) => {
    const folder = await folderWith({ 'web.yaml': configMapYaml('web', { value }) });
    return await convoy(['apply', 'app', '-f', folder, ...words, '-n', releases.namespace]);
  };
  await ends(0, apply('1'));
  await loseRenders();
  await ends(1, apply('2'));
  await ends(0, apply('2', '--retry'));
});

test('A rollback needs no room, and replaces the pods that a version without a stored render has restarted', async () => {
  const labels = { app: 'web' };
  const containers = [{ name: 'main', image: 'web', envFrom: [{ configMapRef: { name: 'web' } }] }];
  const spec = {
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers } },
  };
  const deployment = sourceOf({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' }, spec });
  const versionOf = (value: string) => `${deployment}---\n${configMapYaml('web', { value })}`;
  const revision = () =>
    kubectl('get deployment web -o jsonpath={.metadata.annotations.deployment\\.kubernetes\\.io/revision}');
  await limitSecretsTo(1);
  await releases.create({ source: { inline: versionOf('good') }, ...ROLLS_BACK });
  await releases.ready('Applied');
  const lifecycleHooks = { postSync: [hook('smoke', { fail: 'exit' })] };
  await releases.patch({ spec: { source: { inline: versionOf('bad') }, lifecycleHooks } });
  await releases.ready('Retrying');

  await releases.requestSync('forced', { force: true });

  await releases.event('Warning', 'RenderNotStored', 'exceeded quota');
  await releases.ready('RolledBack');
  expect(await releases.dataOf('web')).toEqual({ value: 'good' });
  await expect.poll(revision).toBe('3');
});
