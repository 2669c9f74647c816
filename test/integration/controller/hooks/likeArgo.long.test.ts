import { beforeAll, expect, test } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import { isFailing } from '../../../../engine/hooks/sync.ts';
import { CASES, definition, type Manifest, settings } from '../../../argo/cases.ts';
import RECORDED from '../../../argo/recorded.json' with { type: 'json' };
import { play } from '../../../argo/world.ts';
import { useOwnCluster } from '../../../controlplane/fixture.ts';
import { sourceOf } from '../../../support/wavedObjects.ts';
import { condition, releasesOn } from '../fixture.ts';

const cluster = useOwnCluster();
const releases = releasesOn(cluster);

beforeAll(async () => {
  const definitions = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
  await cluster.api.must('POST', definitions, definition('argoproj.io', 'Workflow'));
  await cluster.kubectl('wait', '--for=condition=Established', 'crd/workflows.argoproj.io');
});

function resultOf(release: Release): string | undefined {
  const { observedGeneration, hookSync, hooks = [] } = release.status ?? {};
  if (observedGeneration !== release.metadata.generation || isFailing({ sync: hookSync, hooks }))
    return undefined;
  const { status, reason = '' } = condition(release, 'Ready') ?? {};
  if (status === 'True') return 'Succeeded';
  return /Failed|Degraded/.test(reason) ? 'Failed' : undefined;
}

const marked = (one: Manifest, annotations: object): Manifest => ({
  ...one,
  metadata: { ...one.metadata, annotations: { ...one.metadata.annotations, ...annotations } },
});

/** These differ from Argo CD. They have to cause a warning, and to agree after a change of their source. */
const WARNED: Record<string, { warning: string; change: (one: Manifest) => Manifest[] }> = {
  'a Job of the sync whose settings change': {
    warning: 'convoy.kumodo.io/purge-order: "1"',
    change: (one) => [one.kind === 'Job' ? marked(one, { 'convoy.kumodo.io/purge-order': '1' }) : one],
  },
  'a Job after success and failure': {
    warning: 'it does not run at SyncFail',
    change: (one) =>
      one.metadata.generateName === undefined
        ? [one]
        : ['PostSync', 'SyncFail'].map((hook) => marked(one, { 'argocd.argoproj.io/hook': hook })),
  },
};
/** No change gives exactly the same. */
const ONLY_WARNED = 'an alarm with settings of its own';

test.each([...Object.keys(WARNED), ONLY_WARNED])('Unlike Argo CD, with a warning: %s', async (name) => {
  const inline = sourceOf(settings('web'), ...(CASES[name]?.[0] ?? []));
  await releases.create({ source: { inline }, content: { compatibility: ['ArgoCD'] } });
  const events = `/apis/events.k8s.io/v1/namespaces/${releases.namespace}/events`;
  const event = await cluster.api.waitFor(events, ({ type }) => type === 'Warning');
  expect(event['note']).toContain(WARNED[name]?.warning ?? 'it does not run at SyncFail');
});

test.each(Object.entries(RECORDED).filter(([name]) => name !== ONLY_WARNED))(
  'As with Argo CD: %s',
  async (name, recorded) => {
    const syncs = (CASES[name] ?? []).map((objects) =>
      objects.flatMap((one) => WARNED[name]?.change(one) ?? one),
    );
    let exists = false;
    const lines = await play({ api: cluster.api, namespace: releases.namespace }, syncs, async (inline) => {
      const spec = { source: { inline }, healthAssessment: {}, syncPolicy: { prune: { orphaned: true } } };
      await (exists
        ? releases.inline(inline)
        : releases.create({ ...spec, content: { compatibility: ['ArgoCD'] } }));
      exists = true;
      return resultOf(await releases.until((release) => resultOf(release) !== undefined)) ?? '';
    });
    expect(lines).toEqual(recorded);
  },
);
