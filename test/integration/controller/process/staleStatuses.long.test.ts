// A Release has failed, but its status does not say so yet. No gate may open on that status.
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { API_VERSION } from '../../../../api/group.ts';
import { valueAt } from '../../../../engine/objects/pointer.ts';
import { useCluster } from '../../../controlplane/fixture.ts';
import { readyMessage } from '../../../support/releases.ts';
import { StormyProxy } from '../../../support/stormyProxy.ts';
import { configMapIn, deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { condition, releasesOn } from '../fixture.ts';
import { Fleets, stateOf } from '../fleet/fixture.ts';

const cluster = useCluster();
let through: Awaited<ReturnType<typeof StormyProxy.start>>;
beforeAll(async () => (through = await StormyProxy.start(cluster.kubeconfigPath)));
const releases = releasesOn(cluster, ['--kubeconfig', () => through.kubeconfig]);
afterEach(() => {
  through.proxy.delayOf = () => 0;
  return releases.restartController();
});
afterAll(() => through.proxy.close());

async function install(name: string) {
  const text = sourceOf(deploymentIn({ wave: 0 }, name)).replace('main:1', 'main:${version}');
  await releases.createConfigMap(`of-${name}`, { data: { 'app.yaml': text } });
  const healthy = '!has(metadata.labels.broken)';
  const rules = [{ target: { group: 'apps', kind: 'Deployment' }, healthy, degraded: `!(${healthy})` }];
  const source = { configMap: { name: `of-${name}` } };
  await releases.create(
    { source, content: { variables: { version: '1.0.0' } }, healthAssessment: { rules } },
    { name },
  );
  await releases.ready('Applied', name);
}

const fail = (name: string) =>
  cluster.kubectl('label', '-n', releases.namespace, `deployment/${name}`, 'broken=yes');

/** Its next reconcile takes this long, as behind a long queue. */
function slowDown(name: string, ms: number) {
  through.proxy.delayOf = ({ url = '' }) => {
    if (!url.includes(`/configmaps/of-${name}`) && !url.includes(`/releases/${name}/status`)) return 0;
    through.proxy.delayOf = () => 0;
    return ms;
  };
}

const version = (name: string) => sourceOf(configMapIn({ wave: 0 }, name));
const NEEDS = [
  ['its dependency', { dependsOn: [{ name: 'base' }] }],
  ['a lower wave', { waveStrategy: { wave: 1, strategy: 'waitForHealthy' as const } }],
] satisfies [string, object][];

const decided = () =>
  releases.until(
    (release) =>
      release.status?.observedGeneration === release.metadata.generation &&
      (readyMessage(release).includes('Degraded') || condition(release, 'Ready')?.status === 'True'),
  );

test.each(NEEDS)(
  'A new version waits while %s has a failure that it has yet to report',
  async (_, syncPolicy) => {
    await install('base');
    await releases.create({ source: { inline: version('one') }, healthAssessment: {}, syncPolicy });
    await releases.ready('Applied');

    slowDown('base', 5_000);
    await fail('base');
    await releases.inline(version('two'));
    await decided();
    expect(await releases.find('configmaps/two')).toBeUndefined();

    await cluster.kubectl('label', '-n', releases.namespace, 'deployment/base', 'broken-');
    await releases.ready('Applied');
    expect(await releases.find('configmaps/two')).toBeDefined();
  },
);

describe.each(NEEDS)('After a restart, a new version that needs %s', (_, syncPolicy) => {
  beforeEach(async () => {
    await install('base');
    await releases.create({ source: { inline: version('one') }, healthAssessment: {}, syncPolicy });
    await releases.ready('Applied');
    await releases.controller.kill();
    await releases.inline(version('two'));
    slowDown('base', 3_000);
  });

  test('is not applied if that has failed meanwhile', async () => {
    await fail('base');
    await releases.startController();
    await decided();
    expect(await releases.find('configmaps/two')).toBeUndefined();
  });

  test('is applied if that is still healthy', async () => {
    await releases.startController();
    await releases.ready('Applied');
    expect(await releases.find('configmaps/two')).toBeDefined();
  });
});

describe('A Fleet of Releases', () => {
  const fleet = new Fleets(releases);
  const rollout = (isReached: (at: (path: string) => unknown) => boolean) =>
    cluster.api.waitForNamed(
      `/apis/${API_VERSION}/namespaces/${releases.namespace}/fleetrollouts`,
      'kura-2',
      (object) => isReached((path) => valueAt(object, `/status/${path}`)),
    );

  beforeEach(async () => {
    for (const name of ['own', 'a']) {
      await install(name);
      await fleet.patchMember(name, {
        metadata: { labels: { app: 'kura', 'convoy.kumodo.io/account': name } },
      });
    }
    await fleet.declare(
      { apiVersion: API_VERSION, kind: 'Release' },
      { canary: { soak: '8s' }, waves: [{ soak: '1s' }], pace: {} },
    );
    await fleet.edit({ version: '1.1.0' });
    await rollout((at) => at('waiting/for') === 'Soak');
  });
  afterEach(() => fleet.stop());

  test.each([
    [
      'while the controller was down',
      async () => {
        await releases.controller.kill();
        await fail('own');
        slowDown('own', 20_000);
        await releases.startController();
      },
    ],
    [
      'and waits for its reconcile',
      async () => {
        slowDown('own', 20_000);
        await fail('own');
      },
    ],
    [
      'behind a silent watch',
      async () => {
        await expect.poll(() => through.proxy.silence('deployments')).toBeGreaterThan(0);
        await fail('own');
      },
    ],
  ])('does not pass a canary that has failed %s', async (_, act) => {
    await act();
    const next = await rollout(
      (at) => at('wave') !== 0 || at('state') !== 'Running' || at('failing/0') !== undefined,
    );
    expect(next.status).toMatchObject({ wave: 0 });
  });

  test.each([
    ['does not promote a version that has failed', true, 'Requirement'],
    ['promotes a version that has stayed healthy', false, 'Soak'],
  ])('%s while the controller was down', async (_, fails, waitsFor) => {
    const path = `/apis/${API_VERSION}/namespaces/${releases.namespace}`;
    await install('prod');
    await fleet.patchMember('prod', { metadata: { labels: { app: 'prod' } } });
    const members = { apiVersion: API_VERSION, kind: 'Release', selector: { matchLabels: { app: 'prod' } } };
    await cluster.api.must('POST', `${path}/fleets`, {
      apiVersion: API_VERSION,
      kind: 'Fleet',
      metadata: { name: 'prod' },
      spec: { version: '1.0.0', members },
    });
    await cluster.api.waitForNamed(
      `${path}/fleetrollouts`,
      'prod-1',
      (one) => valueAt(one, '/status/state') === 'Completed',
    );
    await fleet.until((one) => stateOf(one) === 'Completed');

    await releases.controller.kill();
    await cluster.api.must('PATCH', `${path}/fleets/prod`, {
      spec: { version: '1.1.0', requires: [{ fleet: 'kura' }] },
    });
    if (fails) await fail('own');
    slowDown('own', 12_000);
    await releases.startController();

    const { status } = await cluster.api.waitForNamed(`${path}/fleetrollouts`, 'prod-2', (one) =>
      /"Soak"|must run 1.1.0/.test(JSON.stringify(valueAt(one, '/status/waiting') ?? '')),
    );
    expect(status).toMatchObject({ waiting: { for: waitsFor } });
  });

  test('completes after a restart if all are healthy', async () => {
    slowDown('own', 12_000);
    await releases.restartController();
    expect((await rollout((at) => at('state') !== 'Running')).status).toMatchObject({ state: 'Completed' });
  });
});
