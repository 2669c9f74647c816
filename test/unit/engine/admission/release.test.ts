import { describe, expect, it } from 'vitest';
import { API_VERSION } from '../../../../api/group.ts';
import { reviewObject } from '../../../../engine/admission/reviewObject.ts';
import { REFUSED } from '../../api/cases.ts';
import { document, documents, release, reviewOf } from './support.ts';

describe('A Release', () => {
  it('is accepted without warnings if it is correct', async () => {
    expect(await reviewOf({})).toEqual({ problems: [], warnings: [] });
  });

  it.each(REFUSED.filter(({ object }) => object.kind === 'Release'))(
    'is rejected with the path of the error if it violates the schema: $name',
    async ({ object, path, message }) => {
      const review = await reviewObject(object, 'apps');
      expect(review?.problems).toContainEqual(expect.stringContaining(`${path}: ${message}`));
    },
  );

  it('is validated without its status, which users do not write', async () => {
    const review = await reviewObject({ ...release({}), status: { waves: 'none' } }, 'apps');
    expect(review).toEqual({ problems: [], warnings: [] });
  });
});

describe('An inline source', () => {
  const refused: readonly [name: string, inline: string, message: string][] = [
    ['invalid YAML', 'a: [1\n', 'spec.source.inline:'],
    [
      'a document that is not an object',
      '- a\n',
      'spec.source.inline:1: this document is not a Kubernetes object',
    ],
    [
      'a duplicate object',
      documents(document('web'), document('web')),
      'spec.source.inline:6: ConfigMap web in apps is already defined at spec.source.inline:1',
    ],
    [
      'a duplicate object that sets its namespace explicitly',
      documents(document('web'), document('web').replace('{"name"', '{"namespace": "apps", "name"')),
      'is already defined at',
    ],
    [
      'an object before its Namespace',
      documents(
        'apiVersion: v1\nkind: Namespace\nmetadata: {name: apps, annotations: {convoy.kumodo.io/sync-wave: "1"}}\n',
        document('web'),
      ),
      'ConfigMap web in apps (wave 0) would be applied before its namespace Namespace apps (wave 1): give it sync-wave 1',
    ],
    [
      'a hook that is not a Job',
      document('web', { 'convoy.kumodo.io/hook': 'preSync' }),
      'ConfigMap web in apps: annotation convoy.kumodo.io/hook: preSync: only a Job (batch/v1) can be a hook',
    ],
    [
      'a ReleaseInventory',
      `apiVersion: ${API_VERSION}\nkind: ReleaseInventory\nmetadata: {name: a}\nspec: {entries: []}\n`,
      'ReleaseInventory a in apps: a ReleaseInventory is written only by Convoy: remove it from the source',
    ],
    ['no objects', '# nothing\n', 'it contains no objects'],
  ];
  it.each(refused)('is rejected if it contains %s', async (_, inline, message) => {
    const { problems } = await reviewOf({ source: { inline } });
    expect(problems).toHaveLength(1);
    expect(problems[0]).toContain(message);
  });

  it('may be empty if the Release allows it', async () => {
    const spec = { source: { inline: '# nothing\n' } };
    expect(await reviewOf(spec, { 'convoy.kumodo.io/allow-empty': 'true' })).toEqual({
      problems: [],
      warnings: [],
    });
  });

  it('is rejected if the content path is outside of the source', async () => {
    const { problems } = await reviewOf({ content: { path: '../other' } });
    expect(problems).toEqual([expect.stringContaining('content.path "../other": is outside of the source')]);
  });

  it('may contain kinds that only the cluster knows', async () => {
    const inline = documents(
      'apiVersion: v1\nkind: Namespace\nmetadata: {name: apps, annotations: {convoy.kumodo.io/sync-wave: "1"}}\n',
      'apiVersion: cert.example/v1\nkind: ClusterIssuer\nmetadata: {name: letters}\n',
    );
    expect(await reviewOf({ source: { inline } })).toEqual({ problems: [], warnings: [] });
  });

  it.each([
    ['sync-wave', 'one', 'is "one": the default 0 is used; allowed is an integer from -32768 to 32767'],
    [
      'sync-strategy',
      'healthy',
      'is "healthy": the default of the render is used; allowed is waitForApplied',
    ],
    ['sync-timeout', '-1s', 'is "-1s": the default 30s is used; allowed is a duration greater than 0'],
  ])(
    'causes a warning with the default that is used if the value of %s is invalid',
    async (name, value, words) => {
      const annotation = `convoy.kumodo.io/${name}`;
      const review = await reviewOf({ source: { inline: document('web', { [annotation]: value }) } });
      expect(review).toEqual({
        problems: [],
        warnings: [expect.stringContaining(`ConfigMap web in apps: ${annotation} ${words}`)],
      });
    },
  );

  it.each([
    ['convoy.kumodo.io/syncwave', 'the render is rejected; did you mean convoy.kumodo.io/sync-wave?'],
    ['convoy.kumodo.com/sync-wave', 'the render is rejected; did you mean convoy.kumodo.io/sync-wave?'],
    ['convoy.kumodo.io/colour', 'is not an annotation of Convoy: the render is rejected'],
    ['convoy.kumodo.io/update-policy', 'is "1": the render is rejected; allowed is '],
    ['convoy.kumodo.io/sync', 'has no effect here: it belongs on a Release'],
  ])('causes a warning if it contains the annotation %s', async (name, words) => {
    const review = await reviewOf({ source: { inline: document('web', { [name]: '1' }) } });
    expect(review.problems).toEqual([]);
    expect(review.warnings).toEqual([expect.stringMatching(`^ConfigMap web in apps: ${name} `)]);
    expect(review.warnings[0]).toContain(words);
  });

  it('causes a warning about a wave of Argo CD, unless it is followed', async () => {
    const source = { inline: document('web', { 'argocd.argoproj.io/sync-wave': '1' }) };
    expect((await reviewOf({ source })).warnings).toEqual([
      expect.stringContaining('compatibility: [ArgoCD]'),
    ]);
    expect((await reviewOf({ source, content: { compatibility: ['ArgoCD'] } })).warnings).toEqual([]);
  });

  it('causes no warning about annotations of other tools', async () => {
    const others = { 'example.com/sync-wave': '1', 'argocd.argoproj.io/tracking-id': 'a', description: 'x' };
    expect(await reviewOf({ source: { inline: document('web', others) } })).toEqual({
      problems: [],
      warnings: [],
    });
  });
});

describe('The annotations of a Release', () => {
  it.each([
    [
      'convoy.kumodo.io/synch',
      'convoy.kumodo.io/synch is not an annotation of Convoy and has no effect; did you mean convoy.kumodo.io/sync?',
    ],
    [
      'convoy.kumodo.io/sync-wave',
      'convoy.kumodo.io/sync-wave has no effect on a Release: it belongs on the objects of its source',
    ],
  ])('cause a warning if they include %s', async (name, words) => {
    const { warnings } = await reviewOf({}, { [name]: '1' });
    expect(warnings).toEqual([`metadata.annotations: ${words}`]);
  });

  it('may include those of rendered objects if another Release applies it', async () => {
    const child = release({}, { 'convoy.kumodo.io/sync-wave': '1' });
    const labelled = {
      ...child,
      metadata: { ...child.metadata, labels: { 'convoy.kumodo.io/release': 'all' } },
    };
    expect((await reviewObject(labelled, 'apps'))?.warnings).toEqual([]);
  });
});

it('Objects of other Convoy kinds are validated against their schema', async () => {
  const cluster = { apiVersion: API_VERSION, kind: 'Cluster', metadata: { name: 'prod' } };
  expect(await reviewObject({ ...cluster, spec: { paused: true } }, 'apps')).toEqual({
    problems: [],
    warnings: [],
  });
  expect((await reviewObject({ ...cluster, spec: { paused: 'yes' } }, 'apps'))?.problems).toEqual([
    'spec.paused: must be a boolean, is a string',
  ]);
  expect(
    await reviewObject({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } }, 'apps'),
  ).toBeUndefined();
});

describe('The mutations of an inline source', () => {
  const patch = (path: string) => ({ type: 'jsonPatch', jsonPatch: [{ op: 'remove', path }] });

  it('are applied before the objects are checked', async () => {
    const mutations = [{ type: 'mergePatch', mergePatch: { metadata: { name: 'one' } } }];
    const inline = documents(document('web'), document('api'));
    const { problems } = await reviewOf({ source: { inline }, mutations });
    expect(problems).toEqual([expect.stringContaining('ConfigMap one in apps is already defined at')]);
  });

  it('are rejected if one cannot be applied', async () => {
    const { problems } = await reviewOf({ mutations: [patch('/data/none')] });
    expect(problems).toEqual([
      expect.stringContaining('spec.mutations[0].jsonPatch[0]: ConfigMap web in apps: remove /data/none'),
    ]);
  });

  it('cause a warning if one matches no object', async () => {
    const { problems, warnings } = await reviewOf({
      mutations: [{ ...patch('/a'), target: { name: 'none' } }],
    });
    expect(problems).toEqual([]);
    expect(warnings).toEqual(['spec.mutations[0] matches no object']);
  });
});
