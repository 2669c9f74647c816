import { afterEach, expect, test } from 'vitest';
import { createNamespace } from '../../../controlplane/fixture.ts';
import { configMapYaml, readyMessage } from '../../../support/releases.ts';
import { documents, useReleases } from '../fixture.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const releases = useReleases();

let ending = '';
afterEach(() => hold(ending, []));

const pathOf = (namespace: string): string => `/api/v1/namespaces/${namespace}`;

/** A terminating Namespace, blocked by an object in it. */
async function createEnding(): Promise<string> {
  ending = await createNamespace(releases.cluster.api);
  await releases.cluster.api.must('POST', `${pathOf(ending)}/configmaps`, {
    metadata: { name: 'holder', finalizers: ['example.org/hold'] },
  });
  await releases.cluster.api.must('DELETE', pathOf(ending));
  return ending;
}

async function hold(namespace: string, finalizers: string[]): Promise<void> {
  const path = `${pathOf(namespace)}/configmaps/holder`;
  await releases.cluster.api.request('PATCH', path, { metadata: { finalizers } });
}

const later = (name: string): string =>
  configMapYaml(`${name}, annotations: {convoy.kumodo.io/sync-wave: "1"}`);

test('Objects in a terminating Namespace are reported, all others are applied, and the Release can be deleted', async () => {
  const namespace = await createEnding();
  const lost = configMapYaml(`lost, namespace: ${namespace}`);
  await releases.create({ source: { inline: documents(lost, configMapYaml('web'), later('late')) } });
  const release = await releases.ready('Retrying');
  const message = readyMessage(release);
  expect(message).toContain(`ConfigMap lost in ${namespace}`);
  expect(message).toContain(
    'its Namespace is being deleted: make it again when it is gone, or choose another one',
  );
  expect(await releases.find('configmaps/web')).toBeDefined();
  expect(await releases.find('configmaps/late')).toBeDefined();

  await releases.deleteAndWait();
  expect(await releases.find('configmaps/web')).toBeUndefined();
});

test('If a Namespace is deleted, its objects are reported, and drift of all others is still corrected', async () => {
  ending = await createNamespace(releases.cluster.api);
  const lost = configMapYaml(`lost, namespace: ${ending}`);
  await releases.create({ source: { inline: documents(lost, later('late')) } });
  await releases.ready('Applied');
  await releases.cluster.api.must('POST', `${pathOf(ending)}/configmaps`, {
    metadata: { name: 'holder', finalizers: ['example.org/hold'] },
  });
  await releases.cluster.api.must('DELETE', pathOf(ending));
  const message = readyMessage(await releases.ready('Retrying'));
  expect(message).toContain(`ConfigMap lost in ${ending}`);
  await releases.cluster.api.must('DELETE', `${pathOf(releases.namespace)}/configmaps/late`);
  await releases.cluster.api.waitForNamed(`${pathOf(releases.namespace)}/configmaps`, 'late', () => true);
});

test.each([
  ['was deleted', async () => await createEnding()],
  ['did not exist', () => Promise.resolve(`${releases.namespace}-later`)],
])('A Release is applied as soon as a Namespace that %s is created', LONG_ONLY, async (_, missing) => {
  const { api } = releases.cluster;
  const namespace = await missing();
  // A waiting wave does not hide the cause.
  const gated =
    'gated, annotations: {convoy.kumodo.io/sync-wave: "1", convoy.kumodo.io/sync-strategy: waitForHealthyWithTimeout, convoy.kumodo.io/sync-timeout: 1s}';
  await releases.create({
    source: { inline: documents(configMapYaml(`web, namespace: ${namespace}`), configMapYaml(gated)) },
    healthAssessment: {},
  });
  await releases.until(({ status }) => JSON.stringify(status?.conditions ?? []).includes(namespace));
  await hold(namespace, []);
  while ((await api.request('POST', '/api/v1/namespaces', { metadata: { name: namespace } })).status === 409);
  await releases.ready('Applied');
  expect(await releases.findAt(`${pathOf(namespace)}/configmaps/web`)).toBeDefined();
});

test(
  'A Namespace of the render that is still ending is created again as soon as it is gone',
  LONG_ONLY,
  async () => {
    ending = `${releases.namespace}-again`;
    const inside = documents(
      `{apiVersion: v1, kind: Namespace, metadata: {name: ${ending}}}\n`,
      configMapYaml(`web, namespace: ${ending}`),
    );
    await releases.create({ source: { inline: inside } });
    await releases.ready('Applied');
    await releases.cluster.api.must('POST', `${pathOf(ending)}/configmaps`, {
      metadata: { name: 'holder', finalizers: ['example.org/hold'] },
    });
    await releases.suspend();
    await releases.cluster.api.must('DELETE', pathOf(ending));
    const changed = documents(inside, configMapYaml(`new, namespace: ${ending}`), configMapYaml('outside'));
    await releases.patch({ spec: { suspend: false, source: { inline: changed } } });
    await expect.poll(() => releases.find('configmaps/outside')).toBeDefined();

    await hold(ending, []);

    await releases.ready('Applied');
    expect(await releases.findAt(`${pathOf(ending)}/configmaps/new`)).toBeDefined();
  },
);
