// Each operator is installed, upgraded while its own webhook is down, and deleted while it is down again.
import { afterEach, expect, test } from 'vitest';
import type { Mutation } from '../../../../api/release.ts';
import { NEEDS_DATA, manifestsFolder, createArchive } from '../../../support/manifests.ts';
import { allObjects } from '../../../support/liveObjects.ts';
import { readyMessage } from '../../../support/releases.ts';
import { ServiceWebhook } from '../../../support/serviceWebhook.ts';
import { NAME, useAuditedReleases } from '../fixture.ts';
import { type Operator, operatorSource, SHAPES } from './operatorSource.ts';

const { releases, audit } = useAuditedReleases();

let webhook: ServiceWebhook | undefined;
afterEach(() => {
  webhook?.stop();
  webhook = undefined;
});

/** Names of the Jobs that were created by server-side apply, with duplicates. */
async function jobsMade(home: string): Promise<string[]> {
  const made = (await audit.events()).filter(
    ({ stage, verb, objectRef, responseStatus, requestURI }) =>
      stage === 'ResponseComplete' &&
      verb === 'patch' &&
      objectRef?.resource === 'jobs' &&
      objectRef.namespace === home &&
      responseStatus?.code === 201 &&
      !requestURI.includes('dryRun='),
  );
  return made.map(({ objectRef }) => objectRef?.name ?? '');
}

async function expectGone(before: ReadonlySet<string>): Promise<void> {
  await releases.cluster.api.must(
    'DELETE',
    `/apis/core.convoy.kumodo.io/v1alpha1/namespaces/${releases.namespace}/releases/${NAME}`,
  );
  await releases.untilGone('releases.core.convoy.kumodo.io', NAME);
  const after = [...(await allObjects(releases.cluster.api)).keys()];
  expect(after.filter((key) => !before.has(key))).toEqual([]);
}

test.each(Object.entries(SHAPES))(
  '%s can be installed, upgraded and deleted, even while its own webhook is down',
  async (_, shape) => {
    const home = `${releases.namespace}-operator`;
    webhook = await ServiceWebhook.start(`webhook.${home}.svc`);
    const first: Operator = {
      home,
      group: `${releases.namespace}.example.com`,
      version: '1',
      size: 1,
      webhook,
    };
    const before = new Set((await allObjects(releases.cluster.api)).keys());
    await releases.create({
      source: { inline: operatorSource(shape, first) },
      healthAssessment: {},
      syncPolicy: { prune: { orphaned: true } },
    });
    await releases.ready('Applied');

    await webhook.silence();
    await releases.inline(operatorSource(shape, { ...first, version: '2', size: 2 }));
    if (shape.operations.length > 0) {
      const held = await releases.ready('Retrying');
      expect(readyMessage(held)).toContain(`failed calling webhook "types.${first.group}"`);
    }
    await releases.cluster.api.waitForNamed(
      `/apis/apps/v1/namespaces/${home}/deployments`,
      'webhook',
      (deployment) => JSON.stringify(deployment).includes('registry.example/operator:2'),
    );
    // The webhook of the new version is up.
    await webhook.answer();
    await releases.ready('Applied');
    expect(await jobsMade(home)).toEqual('job' in shape ? [shape.job] : []);

    await webhook.silence();
    await expectGone(before);
  },
);

test('The Jobs of ingress-nginx, which are deleted after they finished, run once', NEEDS_DATA, async () => {
  const { api } = releases.cluster;
  const { namespace } = releases;
  await createArchive(api, { namespace, name: 'source', folder: manifestsFolder('ingress-nginx') });
  const before = new Set((await allObjects(api)).keys());
  // There is no load balancer that assigns an address to the Service.
  const address: Mutation = {
    type: 'annotations',
    target: { kind: 'Service', name: 'ingress-nginx-controller' },
    annotations: { 'convoy.kumodo.io/health': 'ignore' },
  };
  await releases.create({
    source: { configMap: { name: 'source' } },
    healthAssessment: {},
    mutations: [address],
  });
  await releases.ready('Applied');
  const images = [{ name: 'registry.k8s.io/ingress-nginx/controller', newTag: 'v9.9.9' }];
  await releases.patch({
    spec: { mutations: [address, { type: 'images', target: { kind: 'Deployment' }, images }] },
  });
  await releases.ready('Applied');
  const names = await jobsMade('ingress-nginx');
  expect(new Set(names).size).toBe(2);
  expect(names).toHaveLength(2);
  await expectGone(before);
});
