import { describe, expect, it } from 'vitest';
import { describe as nameOf } from '../../../../api/object.ts';
import { plain } from '../../../../plugin/cli/paint.ts';
import { planInput } from '../../../../plugin/offline/input.ts';
import { planOffline, type PlanReport } from '../../../../plugin/offline/plan.ts';
import { textWidth } from '../../../../client/text/text.ts';
import { planPage } from '../../../../plugin/waves/plan.ts';

async function plan(text: string, namespace = 'default'): Promise<PlanReport> {
  return planOffline(await planInput([{ path: 'all.yaml', text }]), namespace);
}

/** An object with Convoy annotations, as YAML. */
function object(
  apiVersion: string,
  kind: string,
  name: string,
  annotations: Record<string, string> = {},
  namespace?: string,
) {
  const own = Object.entries(annotations).map(([key, value]) => [`convoy.kumodo.io/${key}`, value]);
  const metadata = { name, namespace, annotations: Object.fromEntries(own) as unknown };
  return JSON.stringify({ apiVersion, kind, metadata });
}

const together = (...objects: string[]): string => objects.join('\n---\n');

/** One line per stage: `wave/Stage: names`. */
function outline({ waves }: PlanReport): string[] {
  return waves.flatMap(({ number, stages }) =>
    stages.map(({ name, objects }) => `${number}/${name}: ${objects.map(nameOf).join(', ')}`),
  );
}

function deleteOutline({ deleteWaves }: PlanReport): string[] {
  return deleteWaves.flatMap(({ deleteOrder, stages }) =>
    stages.map(({ name, objects }) => `${deleteOrder}/${name}: ${objects.map(nameOf).join(', ')}`),
  );
}

const CRD = JSON.stringify({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'hulls.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Cluster',
    names: { kind: 'Hull', plural: 'hulls' },
    versions: [{ name: 'v1', served: true, storage: true }],
  },
});

describe('an offline plan', () => {
  it('sorts objects into waves and stages, and reads scopes from the CRDs in the files', async () => {
    const report = await plan(
      together(
        object('example.com/v1', 'Hull', 'first'),
        CRD,
        object('apps/v1', 'Deployment', 'web', { 'sync-wave': '3' }),
        object('v1', 'Namespace', 'shop'),
      ),
    );
    expect(outline(report)).toEqual([
      '0/Namespaces: Namespace shop',
      '0/Types: apiextensions.k8s.io/CustomResourceDefinition hulls.example.com',
      '0/Instances: example.com/Hull first',
      '3/Regular: apps/Deployment web in default',
    ]);
    expect(deleteOutline(report)).toEqual([
      '0/Instances: example.com/Hull first',
      '0/Regular: apps/Deployment web in default',
      '0/Types: apiextensions.k8s.io/CustomResourceDefinition hulls.example.com',
      '0/Namespaces: Namespace shop',
    ]);
    expect(report).toMatchObject({ objects: 4, warnings: [], problems: [] });
  });

  it('mentions the default namespace only if an object uses it', async () => {
    const given = await plan('apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: shop}\n');
    expect(given.notes).toEqual([]);
  });

  it('assumes that unknown kinds are namespaced, and adds a note', async () => {
    const report = await plan(
      together(object('acme.io/v1', 'Gadget', 'g'), object('acme.io/v1', 'Gizmo', 'z')),
      'apps',
    );
    expect(outline(report)).toEqual(['0/Regular: acme.io/Gadget g in apps, acme.io/Gizmo z in apps']);
    expect(report.notes).toEqual([
      'objects without a namespace are planned in "apps"',
      'the scope of acme.io/Gadget, acme.io/Gizmo is unknown offline: assumed to be namespaced',
    ]);
  });

  it.each([
    ['apps/v1', 'Deploymnet'],
    ['v1', 'Deployment'],
    ['v1', 'configmap'],
    ['policy/v1beta1', 'PodSecurityPolicy'],
    ['core.convoy.kumodo.io/v1alpha1', 'Fleets'],
  ])('warns that %s has no kind %s', async (apiVersion, kind) => {
    expect((await plan(object(apiVersion, kind, 'a'))).warnings).toEqual([
      expect.stringContaining(`the kind ${kind} is not known in ${apiVersion}`),
    ]);
  });

  it('contains the gate of each wave', async () => {
    const report = await plan(
      together(
        object('v1', 'ConfigMap', 'a', { 'sync-strategy': 'waitForHealthy' }),
        object('v1', 'ConfigMap', 'b', { 'sync-wave': '2', 'sync-strategy': 'waitForHealthyWithTimeout' }),
        object('v1', 'ConfigMap', 'c', {
          'sync-wave': '2',
          'sync-strategy': 'waitForHealthyWithTimeout',
          'sync-timeout': '2m',
        }),
        object('v1', 'ConfigMap', 'd', {
          'sync-wave': '5',
          'sync-strategy': 'waitForHealthy',
          'sync-timeout': '9m',
        }),
        object('v1', 'ConfigMap', 'e', { 'sync-wave': '6' }),
      ),
    );
    expect(report.waves.map(({ gate }) => gate)).toEqual([
      undefined,
      { after: 0, limitMs: 120_000 },
      { after: 2, limitMs: undefined },
      undefined,
    ]);
  });

  it('warns about invalid annotations', async () => {
    const report = await plan(object('v1', 'ConfigMap', 'a', { 'sync-wave': 'high' }));
    expect(report.warnings).toEqual([
      'ConfigMap a in default: convoy.kumodo.io/sync-wave is "high": the default 0 is used; allowed is an integer from -32768 to 32767',
    ]);
  });

  it('omits objects that are never deleted, and their Namespace, from the delete waves', async () => {
    const report = await plan(
      together(
        object('v1', 'Namespace', 'shop'),
        object('v1', 'ConfigMap', 'kept', { prune: 'disabled' }, 'shop'),
        object('v1', 'ConfigMap', 'last', { 'delete-order': '2' }, 'other'),
      ),
    );
    expect(deleteOutline(report)).toEqual(['2/Regular: ConfigMap last in other']);
    expect(report.kept.map(nameOf)).toEqual(['ConfigMap kept in shop']);
  });

  it('names both objects of an impossible order', async () => {
    const report = await plan(
      together(
        object('v1', 'Namespace', 'shop', { 'sync-wave': '2' }),
        object('v1', 'ConfigMap', 'early', { 'sync-wave': '1' }, 'shop'),
      ),
    );
    expect(report.problems).toEqual([
      expect.stringMatching(/ConfigMap early in shop \(wave 1\).*Namespace shop \(wave 2\)/),
    ]);
  });

  it('rejects what the controller would reject', async () => {
    await expect(plan('kind: x')).rejects.toThrow(/all\.yaml:1: apiVersion is missing/);
    await expect(plan('')).rejects.toThrow(/it contains no objects/);
    const twice = object('v1', 'ConfigMap', 'a');
    await expect(plan(together(twice, twice))).rejects.toThrow(/already defined/);
  });
});

describe('the offline plan of a Release', () => {
  const release = (spec: object, annotations = {}) =>
    JSON.stringify({
      apiVersion: 'core.convoy.kumodo.io/v1alpha1',
      kind: 'Release',
      metadata: { name: 'web', namespace: 'apps', annotations },
      spec,
    });
  const inline = together(
    object('v1', 'ConfigMap', 'a'),
    object('v1', 'ConfigMap', 'b', { 'sync-wave': '1' }),
  );

  it('uses its inline manifests, namespace and sync policy', async () => {
    const report = await plan(
      release({
        source: { inline },
        targetNamespace: 'shop',
        syncPolicy: { defaultStrategy: 'waitForHealthy' },
      }),
    );
    expect(outline(report)).toEqual(['0/Regular: ConfigMap a in shop', '1/Regular: ConfigMap b in shop']);
    expect(report.waves[1]?.gate).toEqual({ after: 0, limitMs: undefined });
  });

  it('applies its mutations', async () => {
    const mutations = [
      {
        type: 'syncWave',
        target: { kind: 'ConfigMap', name: '?', namespace: 'apps' },
        waveStrategy: { wave: 4, strategy: 'waitForApplied' },
      },
      { type: 'mergePatch', target: { name: 'a' }, mergePatch: { metadata: { name: 'c' } } },
      { type: 'labels', target: { name: 'none' }, labels: { a: 'b' } },
    ];
    const report = await plan(release({ source: { inline }, mutations }));
    expect(outline(report)).toEqual(['4/Regular: ConfigMap b in apps, ConfigMap c in apps']);
    expect(report.warnings).toEqual(['spec.mutations[2] matches no object']);
    const patch = { type: 'jsonPatch', jsonPatch: [{ op: 'remove', path: '/data' }] };
    await expect(plan(release({ source: { inline }, mutations: [patch] }))).rejects.toThrow(
      'spec.mutations[0].jsonPatch[0]: ConfigMap a in apps: remove /data: /data does not exist',
    );
  });

  it('uses the namespace of the Release by default', async () => {
    expect(outline(await plan(release({ source: { inline } }), 'other'))[0]).toBe(
      '0/Regular: ConfigMap a in apps',
    );
  });

  it('can be empty only if an annotation allows it', async () => {
    await expect(plan(release({ source: { inline: '' } }))).rejects.toThrow(/no object/);
    const meant = { 'convoy.kumodo.io/allow-empty': 'true' };
    expect((await plan(release({ source: { inline: '' } }, meant))).objects).toBe(0);
  });

  it('treats a Release next to other objects as a manifest', async () => {
    const report = await plan(together(release({ source: { inline } }), object('v1', 'ConfigMap', 'c')));
    expect(outline(report)).toEqual([
      '0/Regular: ConfigMap c in default, core.convoy.kumodo.io/Release web in apps',
    ]);
    expect(report.notes).toHaveLength(1);
  });

  it('fails for an invalid Release and names the fields', async () => {
    await expect(plan(release({ sorce: {}, source: { inline } }))).rejects.toMatchObject({
      message: 'core.convoy.kumodo.io/Release web in apps is invalid',
      why: ['spec.sorce: unknown field; did you mean source?'],
    });
  });

  it('fails if the source is not in the file', async () => {
    await expect(plan(release({ source: { configMap: { name: 'x' } } }))).rejects.toMatchObject({
      why: ['the content of its source (configMap) is not in this file'],
    });
  });
});

describe('waves plan', () => {
  it('shows waves, gates, delete waves, warnings and notes', async () => {
    const report = await plan(
      together(
        object('v1', 'Namespace', 'shop'),
        object(
          'apps/v1',
          'Deployment',
          'web',
          { 'sync-wave': '1', 'sync-strategy': 'waitForHealthyWithTimeout', 'sync-timeout': '90s' },
          'shop',
        ),
        object('v1', 'ConfigMap', 'kept', { prune: 'disabled', health: 'maybe' }),
      ),
    );
    expect(planPage(report, { now: new Date(0), width: 80, paint: plain })).toEqual([
      '3 objects in 2 waves',
      '',
      'Wave 0: 2 objects',
      '  Namespaces',
      '    Namespace shop',
      '  Regular',
      '    ConfigMap kept in default',
      '',
      'Wave 1: 1 object, waits until wave 0 is healthy, at most 1m30s',
      '  Regular',
      '    apps/Deployment web in shop',
      '',
      'Delete wave 0: 2 objects',
      '  Regular',
      '    apps/Deployment web in shop',
      '  Namespaces',
      '    Namespace shop',
      '',
      'Never deleted',
      '  - ConfigMap kept in default',
      '',
      'Warnings',
      '  - ConfigMap kept in default: convoy.kumodo.io/health is "maybe": the render is',
      '    rejected; allowed is ignore',
      '',
      'Notes',
      '  - objects without a namespace are planned in "default"',
    ]);
  });

  it.each([50, 80])('fits %i columns', async (width) => {
    const report = await plan(object('v1', 'ConfigMap', 'n'.repeat(250), { 'sync-wave': 'x'.repeat(300) }));
    const lines = planPage(report, { now: new Date(0), width, paint: plain });
    expect(Math.max(...lines.map(textWidth))).toBeLessThanOrEqual(width);
  });
});
