// A bad version brings a webhook or a policy that rejects the way back.
import { afterEach, expect, test } from 'vitest';
import { deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases();
afterEach(() => releases.deleteAndWait());

const apiVersion = 'admissionregistration.k8s.io/v1';
const RULES = [{ apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'], operations: ['UPDATE'] }];
const settings = (version: string) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'settings', labels: { guarded: releases.namespace } },
  data: { version },
});

const GUARDS = {
  webhook: (name: string, isStrict: boolean, more = {}) => [
    {
      ...{ apiVersion, kind: 'MutatingWebhookConfiguration', metadata: { name } },
      webhooks: [
        {
          name: 'guard.example.com',
          sideEffects: 'None',
          admissionReviewVersions: ['v1'],
          failurePolicy: isStrict ? 'Fail' : 'Ignore',
          clientConfig: { service: { name: 'missing', namespace: name } },
          objectSelector: { matchLabels: { guarded: name } },
          rules: RULES,
          ...more,
        },
      ],
    },
  ],
  policy: (name: string, isStrict: boolean) => [
    {
      ...{ apiVersion, kind: 'ValidatingAdmissionPolicy', metadata: { name } },
      spec: {
        matchConstraints: { resourceRules: RULES, objectSelector: { matchLabels: { guarded: name } } },
        validations: [{ expression: isStrict ? "object.data.version == '2'" : 'true' }],
      },
    },
    {
      ...{ apiVersion, kind: 'ValidatingAdmissionPolicyBinding', metadata: { name } },
      spec: { policyName: name, validationActions: ['Deny'] },
    },
  ],
};

const failing = () => [settings('2'), deploymentIn({ wave: 0 }, 'web', { fail: 'unready' })];
const install = async (inline: string, deadline = '10m') => {
  await releases.create({
    source: { inline },
    healthAssessment: { deadline },
    failurePolicy: { rollback: 'OnReleaseFailure' },
    syncPolicy: { prune: { orphaned: true, after: 'Healthy' } },
  });
  await releases.ready('Applied');
};

async function untilGuarded() {
  const { namespace, cluster } = releases;
  const path = `/api/v1/namespaces/${namespace}/configmaps/settings?dryRun=All`;
  await expect
    .poll(async () => (await cluster.api.request('PATCH', path, settings('1'))).status)
    .not.toBe(200);
}

const WAYS_BACK = {
  RolledBack: () => ({ healthAssessment: { deadline: '1ms' } }),
  Pinned: () => ({ pin: { history: 1 } }),
  Applied: (inline: string) => ({ source: { inline } }),
};

test.each(
  Object.entries(GUARDS).flatMap(([guard, make]) =>
    ['adds', 'tightens'].flatMap((how) =>
      Object.entries(WAYS_BACK).map(([reason, back]) => ({ guard, make, how, reason, back })),
    ),
  ),
)('After a version that $how a $guard, the one before is $reason', async ({ make, how, reason, back }) => {
  const { namespace } = releases;
  const good = sourceOf(settings('1'), ...(how === 'adds' ? [] : make(namespace, false)));
  await install(good);
  await releases.inline(sourceOf(...failing(), ...make(namespace, true)));
  await untilGuarded();

  await releases.patch({ spec: back(good) });

  await releases.ready(reason);
  expect(await releases.dataOf('settings')).toEqual({ version: '1' });
});

test.each(['adds', 'tightens'])(
  'A version that %s a webhook for the records of Convoy is rolled back',
  async (how) => {
    const { namespace } = releases;
    const guard = (isStrict: boolean) =>
      GUARDS.webhook(namespace, isStrict, {
        objectSelector: {},
        namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespace } },
        rules: [{ apiGroups: ['*'], apiVersions: ['*'], resources: ['*'], operations: ['CREATE', 'UPDATE'] }],
      });
    await install(sourceOf(settings('1'), ...(how === 'adds' ? [] : guard(false))), '3s');

    await releases.inline(sourceOf(...failing(), ...guard(true)));

    await releases.ready('RolledBack');
    expect(await releases.dataOf('settings')).toEqual({ version: '1' });
  },
);

test('A policy that is only renamed goes on rejecting, and one that is removed does not', async () => {
  const { namespace } = releases;
  await install(sourceOf(settings('2'), ...GUARDS.policy(namespace, true)));
  await untilGuarded();

  await releases.inline(sourceOf(settings('3'), ...GUARDS.policy(`${namespace}-new`, true)));
  await releases.ready('DryRunFailed');
  await releases.inline(sourceOf(settings('3')));

  await releases.ready('Applied');
  expect(await releases.dataOf('settings')).toEqual({ version: '3' });
});

test('A fix of a webhook waits for its Service no longer than it would in its turn', async () => {
  const service = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'missing' },
    spec: { selector: { app: 'none' }, ports: [{ port: 443 }] },
  };
  const metadata = { name: releases.namespace, annotations: { 'convoy.kumodo.io/sync-timeout': '3s' } };
  const guard = (isStrict: boolean) => ({
    ...GUARDS.webhook(releases.namespace, isStrict, { timeoutSeconds: 1 })[0],
    metadata,
  });
  await install(sourceOf(settings('2'), service, guard(true)));
  await untilGuarded();

  await releases.inline(sourceOf(settings('3'), service, guard(false)));

  await releases.ready('Applied');
  expect(await releases.dataOf('settings')).toEqual({ version: '3' });
});
