import { afterEach, describe, expect, test } from 'vitest';
import { createNamespace } from '../../../controlplane/fixture.ts';
import { JudgingWebhook } from '../../../support/admissionWebhook.ts';
import { configMapYaml, createRelease, readyMessage, releasesPath } from '../../../support/releases.ts';
import { isEstablished } from '../../kube/boats.ts';
import { documents, NAME, useReleases } from '../fixture.ts';
import { boatCrdYaml, boatYaml, namespaceYaml } from '../objects.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const releases = useReleases();

const HOLD = 'test.convoy.kumodo.io/hold';
const CRDS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';

const configMaps = (): string => `/api/v1/namespaces/${releases.namespace}/configmaps`;

/** Waits until nothing of the Release is left. */
async function expectGone(timeoutMs?: number): Promise<void> {
  await releases.cluster.api.waitForGone(releasesPath(releases.namespace), NAME, timeoutMs);
  expect(await releases.inventory()).toEqual([]);
}

describe('A webhook that does not answer', () => {
  let webhook: JudgingWebhook | undefined;
  let answer = Promise.withResolvers<undefined>();

  /** Does not answer requests for the object `web`. `asked` resolves at the first one. */
  async function silent(
    operation: 'CREATE' | 'DELETE',
    timeoutSeconds: number,
  ): Promise<{ asked: Promise<undefined> }> {
    const asked = Promise.withResolvers<undefined>();
    answer = Promise.withResolvers();
    const { api } = releases.cluster;
    const watched = { resource: 'configmaps', operation, timeoutSeconds };
    webhook = await JudgingWebhook.start(api, releases.namespace, watched, async ({ name, dryRun }) => {
      if (name !== 'web' || dryRun) return undefined;
      asked.resolve(undefined);
      await answer.promise;
      return undefined;
    });
    const probe = { metadata: { name: 'probe' } };
    await api.must('POST', configMaps(), probe);
    await webhook.inUse(() =>
      operation === 'DELETE'
        ? api.request('DELETE', `${configMaps()}/probe?dryRun=All`)
        : api.request('POST', `${configMaps()}?dryRun=All`, probe),
    );
    return { asked: asked.promise };
  }

  afterEach(async () => {
    answer.resolve(undefined);
    await webhook?.end();
    webhook = undefined;
  });

  test('to an apply does not block the deletion, and nothing is left when it answers', async () => {
    const { asked } = await silent('CREATE', 30);
    await releases.create({ source: { inline: configMapYaml('web') } });
    await asked;
    await releases.delete();
    await expectGone();
    answer.resolve(undefined);
    // The webhook gets this request after it has answered the other one.
    await releases.createConfigMap('after', {});
    expect(await releases.find('configmaps/web')).toBeUndefined();
  });

  test('to a delete is reported in the status, and the Release is removed when it answers', async () => {
    await releases.create({ source: { inline: configMapYaml('web') } });
    await releases.ready('Applied');
    const { asked } = await silent('DELETE', 1);
    await releases.delete();
    await asked;
    const held = await releases.ready('Deleting');
    expect(readyMessage(held)).toContain(`ConfigMap web in ${releases.namespace}`);
    expect(readyMessage(held)).toContain('failed calling webhook');
    answer.resolve(undefined);
    await expectGone();
    expect(await releases.find('configmaps/web')).toBeUndefined();
  });
});

describe('A Release can be deleted', () => {
  /** Creates a Release with an instance of a type that another Release has created. */
  async function instance(metadata = 'titanic'): Promise<string> {
    const group = `${releases.namespace}.convoy.kumodo.io`;
    await releases.create({ source: { inline: boatCrdYaml(group) } }, { name: 'types' });
    await releases.ready('Applied', 'types');
    await releases.cluster.api.waitForNamed(CRDS, `boats.${group}`, isEstablished);
    await releases.create({ source: { inline: documents(boatYaml(group, metadata), configMapYaml('web')) } });
    await releases.ready('Applied');
    await releases.suspend('types');
    return group;
  }

  async function expectBothGone(): Promise<void> {
    await releases.cluster.api.waitForGone(releasesPath(releases.namespace), NAME);
    expect(await releases.find('configmaps/web')).toBeUndefined();
  }

  test('if the type of an object was deleted before', async () => {
    const group = await instance();
    await releases.cluster.kubectl('delete', 'crd', `boats.${group}`);
    await releases.delete();
    await expectBothGone();
  });

  test('if the type of an object is deleted at the same time', async () => {
    const group = await instance(`titanic, finalizers: [${HOLD}]`);
    await releases.delete();
    expect(readyMessage(await releases.ready('Deleting'))).toContain(`${group}/Boat titanic`);
    await releases.cluster.api.must('DELETE', `${CRDS}/boats.${group}`);
    const boats = `/apis/${group}/v1/namespaces/${releases.namespace}/boats`;
    await releases.cluster.api.must('PATCH', `${boats}/titanic`, { metadata: { finalizers: null } });
    await expectBothGone();
  });
});

describe('The deletion of a namespace', () => {
  async function applied(home: string): Promise<void> {
    const objects = documents(
      configMapYaml('near'),
      configMapYaml(`far, namespace: ${releases.namespace}`),
      configMapYaml(`held, namespace: ${releases.namespace}, finalizers: [${HOLD}]`),
      'apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: near}\n',
    );
    await releases.cluster.api.must('POST', `/api/v1/namespaces/${home}/configmaps`, {
      metadata: { name: 'source' },
      data: { 'objects.yaml': objects },
    });
    const spec = { source: { configMap: { name: 'source' } } };
    await createRelease(releases.cluster.api, { namespace: home, name: NAME, spec });
    await releases.cluster.api.waitForNamed(releasesPath(home), NAME, ({ status }) =>
      JSON.stringify(status ?? {}).includes('"lastSuccessful"'),
    );
  }

  async function endNamespace(home: string): Promise<void> {
    await releases.cluster.api.must('DELETE', `/api/v1/namespaces/${home}`);
    await releases.cluster.api.waitForNamed(releasesPath(home), NAME, ({ status }) =>
      JSON.stringify(status).includes(HOLD),
    );
    expect(await releases.find('configmaps/held')).toBeDefined();
    await releases.patchConfigMap('held', { metadata: { finalizers: null } });
    await releases.cluster.kubectl('wait', '--for=delete', `namespace/${home}`);
    expect(await releases.find('configmaps/far')).toBeUndefined();
    expect(await releases.find('configmaps/held')).toBeUndefined();
  }

  test('deletes the Release in it with its source, its inventory, and its objects there and elsewhere', async () => {
    const home = await createNamespace(releases.cluster.api);
    await applied(home);
    await endNamespace(home);
  });

  test('deletes the Release in it even if that is suspended', LONG_ONLY, async () => {
    const home = await createNamespace(releases.cluster.api);
    await applied(home);
    await releases.cluster.api.must('PATCH', `${releasesPath(home)}/${NAME}`, { spec: { suspend: true } });
    await endNamespace(home);
  });
});

test('A Release can be deleted while the namespace of its objects is being deleted', async () => {
  const own = await createNamespace(releases.cluster.api);
  const held = configMapYaml(`held, namespace: ${own}, finalizers: [${HOLD}]`);
  await releases.create({ source: { inline: held } });
  await releases.ready('Applied');
  await releases.cluster.api.must('DELETE', `/api/v1/namespaces/${own}`);
  await releases.delete();
  expect(readyMessage(await releases.ready('Deleting'))).toContain(HOLD);
  const path = `/api/v1/namespaces/${own}/configmaps/held`;
  await releases.cluster.api.must('PATCH', path, { metadata: { finalizers: null } });
  await expectGone();
});

describe('A deleted Release', () => {
  test('waits for an object that another user is deleting', async () => {
    await releases.create({ source: { inline: configMapYaml(`held, finalizers: [${HOLD}]`) } });
    await releases.ready('Applied');
    await releases.cluster.api.must('DELETE', `${configMaps()}/held`);
    await releases.delete();
    expect(readyMessage(await releases.ready('Deleting'))).toContain(HOLD);
    await releases.patchConfigMap('held', { metadata: { finalizers: null } });
    await expectGone();
  });

  test('ignores an object that is already deleted', async () => {
    await releases.create({ source: { inline: documents(configMapYaml('web'), configMapYaml('other')) } });
    await releases.ready('Applied');
    await releases.suspend();
    await releases.cluster.api.must('DELETE', `${configMaps()}/web`);
    await releases.delete();
    await expectGone();
    expect(await releases.find('configmaps/other')).toBeUndefined();
  });

  test('keeps an object that another user created again, and an event reports this', async () => {
    await releases.create({ source: { inline: configMapYaml('web') } });
    await releases.ready('Applied');
    await releases.suspend();
    await releases.cluster.api.must('DELETE', `${configMaps()}/web`);
    await releases.createConfigMap('web', { data: { by: 'hand' } });
    await releases.delete();
    await expectGone();
    expect(await releases.dataOf('web')).toEqual({ by: 'hand' });
    await releases.event('Warning', 'LeftBehind', 'created again by another client');
  });

  test('keeps an object that another user creates again at the moment of its deletion', async () => {
    await releases.create({ source: { inline: configMapYaml('web') } });
    await releases.ready('Applied');
    let isFirst = true;
    const createAgain = async (): Promise<undefined> => {
      if (!isFirst) return;
      isFirst = false;
      await releases.cluster.api.must('DELETE', `${configMaps()}/web`);
      await releases.createConfigMap('web', { data: { by: 'hand' } });
    };
    const webhook = await JudgingWebhook.start(
      releases.cluster.api,
      releases.namespace,
      { resource: 'configmaps', operation: 'DELETE' },
      ({ name, dryRun }) => (name !== 'web' || dryRun ? undefined : createAgain()),
    );
    await webhook.inUse(() => releases.cluster.api.request('DELETE', `${configMaps()}/web?dryRun=All`));
    await releases.delete();
    await expectGone();
    expect(await releases.dataOf('web')).toEqual({ by: 'hand' });
    await webhook.end();
  });
});

test(
  'An API group that failed once and was deleted since does not block the deletion of a Namespace',
  LONG_ONLY,
  async () => {
    const { api } = releases.cluster;
    const services = '/apis/apiregistration.k8s.io/v1/apiservices';
    const group = `${releases.namespace}.example.com`;
    const name = `v1.${group}`;
    await api.must('POST', services, {
      metadata: { name },
      spec: {
        group,
        version: 'v1',
        groupPriorityMinimum: 1_000,
        versionPriority: 10,
        insecureSkipTLSVerify: true,
        service: { namespace: releases.namespace, name: 'nobody' },
      },
    });
    const own = `${releases.namespace}-own`;
    try {
      await api.waitForNamed(services, name, ({ status }) => JSON.stringify(status).includes('"False"'));
      await releases.create({ source: { inline: documents(namespaceYaml(own), configMapYaml('web')) } });
      await releases.ready('Applied');
      // An unknown kind makes the controller read the served API groups.
      const unknown = `apiVersion: ${group}/v1\nkind: Thing\nmetadata: {name: one}\n`;
      await releases.create({ source: { inline: unknown } }, { name: 'other' });
      await releases.until(({ status }) => status?.conditions !== undefined, 'other');
    } finally {
      await api.must('DELETE', `${services}/${name}`);
    }
    await releases.deleteAndWait(NAME, 'other');
    expect(await releases.findAt(`/api/v1/namespaces/${own}`)).toBeUndefined();
  },
);
