// The edits and statuses are those of Argo Rollouts 1.10 and Flagger 1.36.
import { afterEach, expect, test } from 'vitest';
import { ANY_SCHEMA, crdOf } from '../../../support/crd.ts';
import { deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { condition, rolloutIs, useReleases } from '../fixture.ts';

const releases = useReleases();

afterEach(async () => {
  await releases.deleteAndWait();
});

const HASH = 'rollouts-pod-template-hash';
const custom = (group: string, kind: string, spec: object) => [
  crdOf({ group, kind, schema: ANY_SCHEMA }),
  { apiVersion: `${group}/v1`, kind, metadata: { name: 'web' }, spec },
];
const service = (selector: object) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'web' },
  spec: { selector, ports: [{ name: 'web', port: 80 }] },
});
const patch = (type: string, content: object) =>
  releases.cluster.kubectl(
    'patch',
    '-n',
    releases.namespace,
    type,
    'web',
    '--type=merge',
    '-p',
    JSON.stringify(content),
  );
const specOf = async (path: string, api?: string) => (await releases.find(path, api))?.['spec'];

test.each([
  ['a Rollout', custom('argoproj.io', 'Rollout', { strategy: { blueGreen: { activeService: 'web' } } }), {}],
  [
    'ignoreFields',
    [],
    { ignoreFields: [{ target: { kind: 'Service' }, paths: [`/spec/selector/${HASH}`] }] },
  ],
])(
  'With %s, a selector keeps the hash of others, and follows the source otherwise',
  async (_, more, syncPolicy) => {
    await releases.create({ source: { inline: sourceOf(service({ app: 'a' }), ...more) }, syncPolicy });
    await releases.ready('Applied');
    await patch('service', { spec: { selector: { [HASH]: 'blue', by: 'hand' } } });
    await releases.sync();
    expect(await specOf('services/web')).toHaveProperty('selector', { app: 'a', [HASH]: 'blue' });
    await releases.inline(sourceOf(service({ app: 'b' }), ...more));
    await releases.ready('Applied');
    await releases.restartController();
    await releases.sync('after-restart');
    expect(await specOf('services/web')).toHaveProperty('selector', { app: 'b', [HASH]: 'blue' });
  },
);

const withCanary = (interval: string, delay: string) =>
  sourceOf(
    deploymentIn({ wave: 0 }, 'web', { delay }, 0),
    service({ app: 'web' }),
    ...custom('flagger.app', 'Canary', {
      targetRef: { kind: 'Deployment', name: 'web' },
      analysis: { interval },
    }),
  );

test('The last result of Flagger says nothing about a new version, also after a restart', async () => {
  await releases.create({ source: { inline: withCanary('1h', '1s') }, healthAssessment: {} });
  await releases.ready('Applied');
  const ofFlagger = { selector: { app: 'web-primary' }, ports: [{ name: 'http', port: 9898 }] };
  await patch('service', { spec: ofFlagger });
  await patch('canarys.flagger.app', { status: { phase: 'Succeeded' } });
  await releases.inline(withCanary('1h', '2s'));
  const isAwaited = (generation: number) =>
    releases.until((release) => {
      const { message = '' } = condition(release, 'Healthy') ?? {};
      return release.status?.observedGeneration === generation && message.includes('may not have noticed');
    });
  await isAwaited(2);
  await releases.restartController();
  await releases.patch({ spec: { interval: '1h' } });
  await isAwaited(3);
  expect(await specOf('services/web')).toMatchObject(ofFlagger);
});

test('A Service follows the source before Flagger takes it, and once the Canary is removed', async () => {
  const canary = custom('flagger.app', 'Canary', { targetRef: { name: 'web' } });
  const syncPolicy = { prune: { orphaned: true } };
  await releases.create({ source: { inline: sourceOf(service({ app: 'typo' }), ...canary) }, syncPolicy });
  await releases.ready('Applied');
  await releases.inline(sourceOf(service({ app: 'web' }), ...canary));
  await releases.ready('Applied');
  expect(await specOf('services/web')).toHaveProperty('selector', { app: 'web' });
  await patch('service', { spec: { selector: { app: 'web-primary' } } });
  await releases.sync();
  await releases.inline(sourceOf(service({ app: 'web' })));
  await releases.ready('Applied');
  expect(await specOf('services/web')).toHaveProperty('selector', { app: 'web' });
});

test('A change that starts no analysis succeeds after an interval', async () => {
  const policy = { healthAssessment: { deadline: '1h' }, failurePolicy: { rollback: 'Never' as const } };
  await releases.create({ source: { inline: withCanary('10s', '1s') }, ...policy });
  await releases.ready('Applied');
  await releases.inline(withCanary('10s', '2s'));
  expect(await releases.ready('Applied')).toSatisfy(rolloutIs('Succeeded'));
});
