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
  const { namespace, cluster } = releases;
  const good = sourceOf(settings('1'), ...(how === 'adds' ? [] : make(namespace, false)));
  await install(good);
  await releases.inline(sourceOf(...failing(), ...make(namespace, true)));
  const path = `/api/v1/namespaces/${namespace}/configmaps/settings?dryRun=All`;
  await expect
    .poll(async () => (await cluster.api.request('PATCH', path, settings('1'))).status)
    .not.toBe(200);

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
