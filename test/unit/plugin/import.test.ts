import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { parseYaml } from '../../../engine/yaml/yaml.ts';
import { flux, REPO, ks, hr, git, map, app, pod, CHART, imported } from './importedCheckout.ts';

const WITH_HOST = { 'apps/web.yaml': hr('web', 'values: {host: "a${HOST}"}') };

test.for([
  ['its own', 'postBuild: {substitute: {HOST: -own}}', [], 'a-own', 0],
  ['those of --variables', '', ['--variables', 'ROOT/given.yaml'], 'a-given', 0],
  [
    'those of a ConfigMap that is found later',
    'postBuild: {substituteFrom: [{kind: ConfigMap, name: later}]}',
    [],
    'a-later',
    0,
  ],
  ['none of a Secret', 'postBuild: {substituteFrom: [{kind: Secret, name: a}]}', [], 'a${HOST}', 1],
  [
    'none that is encrypted',
    'postBuild: {substituteFrom: [{kind: ConfigMap, name: sealed}]}',
    [],
    'a${HOST}',
    1,
  ],
  ['none that is undefined', 'postBuild: {substitute: {OTHER: a}}', [], 'a${HOST}', 1],
] as const)(
  'A Kustomization is followed into its folder, with variables: %s',
  async ([, postBuild, flags, host, edits]) => {
    const maps = map('later', 'HOST: -later') + map('sealed', 'HOST: "ENC[AES256_GCM,data:a]"');
    const files = {
      'cluster/all.yaml': ks('apps', postBuild) + ks('maps'),
      'maps/all.yaml': maps,
      'given.yaml': map('a', 'HOST: -given'),
    };
    const { releases, stderr } = await imported({ ...files, ...WITH_HOST }, ...flags);
    expect(releases.get('web')?.spec.content?.helm?.values).toEqual({ host });
    expect(stderr.match(/HelmRelease web .*needs an edit/g) ?? []).toHaveLength(edits);
  },
);

test('A variable without a value fails the Release, unless no variable exists at all', async () => {
  const script = map('clean', 'run: "rm -rf /data/${OLD}"');
  const { render, stderr } = await imported({
    'cluster/all.yaml':
      ks('some', 'postBuild: {substitute: {A: a}}') +
      ks('none', 'postBuild: {substituteFrom: [{kind: ConfigMap, name: a, optional: true}]}'),
    ...{ 'some/a.yaml': script, 'none/a.yaml': script },
  });
  expect(stderr).toMatch(/Kustomization some .* needs an edit: .* no value: OLD/);
  expect((await render('some')).stderr).toContain('the variable OLD has no value');
  expect((await render('none')).stdout).toContain('/data/${OLD}');
});

test('Charts keep the order of their Kustomizations, as far as those wait for them', async () => {
  const checks = 'healthChecks: [{kind: HelmRelease, name: db}]';
  const { awaitedBy } = await imported({
    'cluster/all.yaml':
      ks('infra', 'wait: true') + ks('data', checks) + ks('apps', 'dependsOn: [{name: infra}, {name: data}]'),
    ...{ 'infra/all.yaml': hr('operator') + ks('nested', 'wait: true'), 'nested/all.yaml': hr('deep') },
    ...{ 'data/all.yaml': hr('db') + hr('backup', 'dependsOn: [{name: shop}]'), 'apps/all.yaml': hr('shop') },
  });
  expect(awaitedBy('shop')?.sort()).toEqual(['data', 'db', 'deep', 'infra', 'nested', 'operator']);
  expect([awaitedBy('backup'), awaitedBy('db')]).toEqual([['shop'], undefined]);
});

test('What is below a suspended Kustomization is suspended, and holds no other Release up', async () => {
  const { releases, awaitedBy } = await imported({
    'cluster/all.yaml': ks('idle', 'suspend: true') + hr('shop', 'dependsOn: [{name: driver}]'),
    ...{ 'idle/all.yaml': ks('gpu'), 'gpu/all.yaml': hr('driver') },
  });
  expect([...releases].flatMap(([name, { spec }]) => (spec.suspend === true ? name : []))).toEqual([
    'idle',
    'gpu',
    'driver',
  ]);
  expect(awaitedBy('shop')).toBeUndefined();
});

test('Values of a generator are found after their next change, and Flux is not applied again', async () => {
  const { releases, put, render, awaitedBy } = await imported({
    'cluster/all.yaml': ks('apps'),
    'apps/web.yaml': hr('web', 'valuesFrom: [{kind: ConfigMap, name: values}]'),
    'apps/names.yaml':
      'nameReference: [{kind: ConfigMap, fieldSpecs: [{path: spec/valuesFrom/name, kind: HelmRelease}]}]',
    'apps/kustomization.yaml':
      '{namespace: flux-system, resources: [web.yaml], configurations: [names.yaml], configMapGenerator: [{name: values, files: [values.yaml]}]}',
    'apps/values.yaml': 'a: 1',
  });
  expect([releases.get('web')?.spec.content?.helm?.valuesFrom, awaitedBy('web')]).toEqual([
    [{ kind: 'ConfigMap', name: 'values' }],
    ['apps'],
  ]);
  await put({ 'apps/values.yaml': 'a: 2' });
  expect((await render('apps')).objects).toMatchObject([
    { metadata: { name: 'values' }, data: { 'values.yaml': 'a: 2' } },
  ]);
});

test.for([
  [
    'beside a remote base',
    { 'apps/kustomization.yaml': 'resources: [web.yaml, "https://git.example/a/b//c"]' },
    '2 Releases: 0 ready, 0 to edit, 2 not checked; 0 not imported',
  ],
  [
    'in a folder that cannot be built',
    { 'apps/kustomization.yaml': 'resources: [web.yaml, gone.yaml]' },
    '1 Release: 0 ready, 1 to edit; 1 not imported',
  ],
  [
    'of another repository',
    {
      'cluster/all.yaml':
        git('other', 'tenant/repo') +
        ks('self') +
        ks('apps').replace(REPO, REPO.replace('flux-system', 'other')),
      'self/a.yaml': map('a'),
    },
    '2 Releases: 1 ready, 0 to edit, 1 not checked; 0 not imported',
  ],
  [
    'in a template',
    { 'cluster/template.yaml': hr('{{ .name }}: {{') },
    '2 Releases: 1 ready, 0 to edit, 1 not checked; 1 not imported',
  ],
] as const)('A HelmRelease %s is imported or counted, and --strict fails', async ([, files, counts]) => {
  const { summary, code } = await imported(
    { 'cluster/all.yaml': ks('apps'), 'apps/web.yaml': hr('web'), ...files },
    '--strict',
  );
  expect([summary, code]).toEqual([counts, 1]);
});

test('An application that only the status of its parent names is counted', async () => {
  const status = 'status: {inventory: {entries: [{id: shop_web_helm.toolkit.fluxcd.io_HelmRelease}]}}\n';
  const { stdout } = await imported({ 'cluster/all.yaml': ks('apps') + status });
  expect(stdout).toContain('# Not imported: HelmRelease web in shop');
});

test('The files that Flux ignores are not rendered, and an image keeps what the kustomization has set', async () => {
  const { render } = await imported({
    'cluster/all.yaml':
      ks('apps') +
      ks(
        'web',
        'images: [{name: web, newName: mirror/web}], components: [gone], ignoreMissingComponents: true',
      ),
    ...{ '.sourceignore': 'old/', 'apps/live.yaml': map('live'), 'apps/old/a.yaml': map('old') },
    ...{
      'web/kustomization.yaml': '{resources: [pod.yaml], images: [{name: web, newTag: "2"}]}',
      'web/pod.yaml': pod('web'),
    },
  });
  expect((await render('apps')).objects.map(({ metadata }) => metadata.name)).toEqual(['live']);
  expect((await render('web')).stdout).toContain('image: mirror/web:2');
});

test('The values files of Flux replace the defaults, and kustomize runs its post-renderers', async () => {
  const merge =
    '{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, args: [fast]}]}}';
  const { valuesOf, render } = await imported({
    'cluster/all.yaml': hr(
      'web',
      `postRenderers: [{kustomize: {patches: [{patch: '${merge}'}]}}]`,
      'valuesFiles: [chart/prod.yaml]',
    ),
    ...{ ...CHART, 'chart/prod.yaml': 'a: prod', 'chart/templates/pod.yaml': pod('web') },
  });
  expect(await valuesOf('web')).toEqual({ a: 'prod' });
  expect((await render('web')).objects[1]?.['spec']).toEqual({
    containers: [
      { name: 'web', image: 'web', args: ['fast'] },
      { name: 'proxy', image: 'proxy' },
    ],
  });
});

const KUSTOMIZED = {
  'chart/kustomization.yaml': 'resources: [a.yaml]\nnamePrefix: built-',
  'chart/a.yaml': map('a'),
};

test.for([
  ['a kustomization beside a chart', 'path: chart', { ...CHART, ...KUSTOMIZED }, 'built-a'],
  ['a kustomization and an empty chart field', 'path: chart, chart: ""', KUSTOMIZED, 'built-a'],
  ['a chart and an empty chart field', 'path: chart, chart: ""', CHART, 'web'],
] as const)('An Application with %s is rendered as by Argo CD', async ([, source, files, name]) => {
  const { render } = await imported({ 'cluster/app.yaml': app(source), ...files });
  expect((await render('web')).objects.map(({ metadata }) => metadata.name)).toEqual([name]);
});

test.for([
  ['path: ""', true],
  ['targetRevision: HEAD', true],
  ['targetRevision: other', false],
] as const)(
  'Values files of the chart and of its repository with %s need no edit: %s',
  async ([more, isReady]) => {
    const main = 'path: chart, helm: {valueFiles: [own.yaml, $v/shared.yaml]}';
    const both = app(`${main}}, {repoURL: "https://git.example/team/repo", ref: v, ${more}`);
    const { summary, valuesOf } = await imported({
      'cluster/app.yaml': both.replace(/source: (.*)\}$/, 'sources: [$1]}'),
      ...{ ...CHART, 'chart/own.yaml': 'a: own', 'shared.yaml': 'b: shared' },
    });
    expect(summary).toContain(`${Number(isReady)} ready`);
    expect(await valuesOf('web')).toEqual({ a: 'own', b: 'shared' });
  },
);

test.for([
  ['1.x-maintenance', 'branch', false],
  ['2.x', 'semver', true],
  ['2.x.x-0', 'semver', true],
  ['1.2.x-rc.0', 'semver', true],
  ['2.*', 'semver', false],
] as const)('The revision %s becomes a %s', async ([revision, field, isAmbiguous]) => {
  const { releases, stdout } = await imported({
    'cluster/app.yaml': app(`path: chart, targetRevision: "${revision}"`),
    ...CHART,
  });
  expect(releases.get('web')?.spec.source.git).toMatchObject({ [field]: revision });
  expect(stdout.includes('source.git.branch')).toBe(isAmbiguous);
});

test.for([
  ['a kustomization', ks('web'), { 'web/kustomization.yaml': 'kind: Kustomization\nresources:\n# - a.yaml' }],
  [
    'a bare kustomization',
    ks('web'),
    { 'web/kustomization.yaml': 'kind: Kustomization\n# resources: [a.yaml]' },
  ],
  ['a folder', ks('web'), { 'web/.gitkeep': '', 'web/README.md': 'none' }],
  ['a chart', hr('web'), { ...CHART, 'chart/templates/all.yaml': '{{ if false }}a{{ end }}' }],
] as const)(
  'If %s has no objects left, only a Release that is not imported needs allow-empty',
  async ([, object, files]) => {
    const { render, releases } = await imported({ 'cluster/all.yaml': object, ...files });
    expect((await render('web')).code).toBe(0);
    delete releases.get('web')?.spec.content?.leaveOut;
    expect((await render('web')).stderr).toContain('allow-empty');
    Object.assign(releases.get('web')?.metadata ?? {}, {
      annotations: { 'convoy.kumodo.io/allow-empty': 'true' },
    });
    expect(await render('web')).toMatchObject({ code: 0, objects: [] });
  },
);

test('An Application has its variables, patterns and parameters, and follows .argocd-source.yaml', async () => {
  const helm =
    'valueFiles: ["env/**/*.yaml", "$ARGOCD_APP_NAME.yaml"], parameters: [{name: c, value: "x,y"}]';
  const { valuesOf, put, render } = await imported({
    ...{ 'cluster/app.yaml': app(`path: chart, helm: {${helm}}`), ...CHART },
    ...{ 'chart/env/z.yaml': 'a: first', 'chart/env/a/a.yaml': 'a: last', 'chart/web.yaml': 'b: named' },
  });
  expect(await valuesOf('web')).toEqual({ a: 'last', b: 'named', c: 'x,y' });
  await put({
    'chart/.argocd-source-web.yaml': 'helm: {parameters: [{name: tag, value: "2", forcestring: true}]}',
  });
  expect(await valuesOf('web')).toEqual({ a: 'last', b: 'named', tag: '2' });
  await put({ 'chart/.argocd-source.yaml': 'helm: {releaseName: other}' });
  expect((await render('web')).stderr).toContain('Convoy does not read helm.releaseName from this file');
});

test('.argocd-source.yaml keeps the other settings of an Application', async () => {
  const chart = await imported({
    'cluster/app.yaml': app('path: chart, helm: {valueFiles: [a.yaml], ignoreMissingValueFiles: true}'),
    'chart/.argocd-source.yaml': 'helm: {valueFiles: [missing.yaml], parameters: [{name: a, value: x$$y}]}',
    ...CHART,
  });
  expect(await chart.valuesOf('web')).toEqual({ a: 'x$y', b: 'default' });
  const { render } = await imported({
    'cluster/app.yaml': app('path: web, kustomize: {labelWithoutSelector: true, commonLabels: {env: prod}}'),
    'web/kustomization.yaml': 'resources: [a.yaml]',
    'web/a.yaml': '{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {a: b}}}',
    'web/.argocd-source.yaml': 'kustomize: {commonLabels: {team: shop}}',
  });
  const [service] = (await render('web')).objects;
  expect(service?.metadata.labels).toEqual({ env: 'prod', team: 'shop' });
  expect(service?.['spec']).toEqual({ selector: { a: 'b' } });
});

test.each([
  ['exclude: "test[0-9].yaml"', 'a,dev,testx'],
  ['exclude: "test[!0-9].yaml"', 'a,dev,test1'],
  ['exclude: "{dev,stage}/*.{yaml,yml}"', 'a,test1,testx'],
  ['include: "{a,test{1,2}}.yaml"', 'a,test1'],
])('A directory with %s has the files %s, and never a marked one', async (patterns, names) => {
  const { render } = await imported({
    'cluster/app.yaml': app(`path: web, directory: {recurse: true, ${patterns}}`),
    ...{ 'web/a.yaml': map('a'), 'web/test1.yaml': map('test1'), 'web/testx.yaml': map('testx') },
    'web/dev/a.yml': map('dev'),
    'web/test2.yaml': `# +argocd:skip-file-rendering\n${map('{{ name }}')}`,
  });
  expect(
    (await render('web')).objects
      .map(({ metadata }) => metadata.name)
      .sort()
      .join(),
  ).toBe(names);
});

// The expected objects are those of Argo CD 3.4.
test.each([
  ['images: [{name: web, newName: m/web, newTag: own}]', '"m/web:7"', 'm/web:own'],
  ['images: [{name: web, newName: z/web, newTag: own}]', '"z/web:7"', 'z/web:7'],
  ['', '"web=a/web:1", "a/web:8"', 'a/web:1'],
  ['images: [{name: web, newName: a/web}, {name: a/web, newTag: "3"}]', '', 'a/web:3'],
])('Images are replaced in the order of their names: %s and [%s] give %s', async (own, images, expected) => {
  const { render } = await imported({
    'cluster/app.yaml': app(`path: web, kustomize: {images: [${images}]}`),
    'web/kustomization.yaml': `resources: [pod.yaml]\n${own}`,
    'web/pod.yaml': pod('web:0'),
  });
  expect((await render('web')).stdout).toContain(`image: ${expected}\n`);
});

test.each(['web', 'other/../web'])(
  'Of an object that is repeated in %s, the last one counts',
  async (path) => {
    const role = (namespace: string, verb: string) =>
      `---\n{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: r, namespace: ${namespace}}, rules: [{verbs: [${verb}]}]}\n`;
    const { render } = await imported({
      'cluster/app.yaml': app(`path: ${path}`),
      'web/a.yaml': map('a', 'from: first') + role('one', 'get'),
      'web/b.yaml': map('a', 'from: last') + role('two', 'list'),
    });
    const { objects, stderr } = await render('web');
    expect(objects.map((one) => one['data'] ?? one['rules'])).toEqual(
      expect.arrayContaining([{ from: 'last' }, [{ verbs: ['list'] }]]),
    );
    expect(objects).toHaveLength(2);
    expect(stderr).toMatch(
      /web\/a\.yaml:\d+: ConfigMap a in flux-system is defined again at \S*web\/b\.yaml/,
    );
  },
);

test('An override file may name a values file outside of the chart', async () => {
  const { valuesOf } = await imported({
    ...CHART,
    'cluster/app.yaml': app('path: chart'),
    'chart/.argocd-source.yaml': 'helm: {valueFiles: [../stages/prod.yaml]}',
    'stages/prod.yaml': 'a: prod',
  });
  expect(await valuesOf('web')).toEqual({ a: 'prod', b: 'default' });
});

test.each([
  ['helm: {values: "a: 1"}', 'helm: {values: "b: 2"}', true],
  ['helm: {releaseName: web}', 'helm: {values: "b: 2", valuesObject: {a: 1}}', true],
  ['helm: {releaseName: web}', 'helm: {values: "b: 2"}', false],
])('An Application with %s and an override file with %s needs an edit: %s', async (own, file, needsEdit) => {
  const { stdout } = await imported({
    ...CHART,
    'cluster/app.yaml': app(`path: chart, ${own}`),
    'chart/.argocd-source.yaml': file,
  });
  expect(/needs an edit: .*values/.test(stdout)).toBe(needsEdit);
});

test('All Applications are stopped before any loses its finalizers, which a parent would put back', async () => {
  const { stdout } = await imported({
    'cluster/a.yaml': app('path: a'),
    'cluster/b.yaml': app('path: b').replace('web', 'root'),
  });
  const steps = [...stdout.matchAll(/kubectl -n argocd (\w+) \S+ (\w+)/g)].map(
    ([, verb, name]) => `${verb} ${name}`,
  );
  expect(steps).toEqual([
    'annotate web',
    'annotate root',
    'patch web',
    'delete web',
    'patch root',
    'delete root',
  ]);
});

test('A default of Flux may have spaces where kustomize breaks the line, and a value loses its line breaks', async () => {
  const start = `${'long '.repeat(13)}text`;
  const { render } = await imported({
    'cluster/web.yaml': ks('web', 'postBuild: {substitute: {B: "set\\n"}}'),
    'web/a.yaml': map('a', `a: "${start} \${A:=one two three}", b: "${start} \${B:=one two three}"`),
  });
  expect((await render('web')).objects[0]?.['data']).toEqual({
    a: `${start} one two three`,
    b: `${start} set`,
  });
});

test('An Application of Applications leaves them out, and those that are not in the input are imported', async () => {
  const { render, summary } = await imported({
    'cluster/app.yaml': app('path: apps, directory: {recurse: false}'),
    ...{ 'apps/kustomization.yaml': 'resources: [child.yaml, a.yaml]', 'apps/a.yaml': map('a') },
    'apps/child.yaml': app('path: child').replace('name: web', 'name: child'),
  });
  expect((await render('web')).objects.map(({ kind }) => kind)).toEqual(['ConfigMap']);
  expect(summary).toBe('2 Releases: 1 ready, 0 to edit, 1 not checked; 0 not imported');
});

test('A secret variable is also hidden where a HelmRelease uses it', async () => {
  const patch = `postRenderers: [{kustomize: {patches: [{target: {kind: A}, patch: '[{op: add, path: /a, value: "-p\${DB_PASSWORD}"}]'}]}}]`;
  const { stdout, releases } = await imported({
    'cluster/all.yaml': ks('apps', 'postBuild: {substitute: {DB_PASSWORD: hunter2}}'),
    'apps/web.yaml': hr('web', `values: {a: 1, args: ["-p\${DB_PASSWORD}"]}, ${patch}`),
  });
  expect(stdout).not.toContain('hunter2');
  expect(releases.get('web')?.spec.content?.helm).toMatchObject({
    values: { a: 1 },
    valuesFrom: [{ name: 'web-secret-values' }],
  });
});

test.for([
  ['a.example\\n', '2 Releases: 1 ready, 0 to edit, 1 not checked; 0 not imported'],
  ['a: b: c', '1 Release: 1 ready, 0 to edit; 1 not imported'],
])('A HelmRelease with the variable "%s" of a ConfigMap is imported or counted', async ([host, counts]) => {
  const { summary } = await imported({
    'cluster/all.yaml':
      ks('apps', 'postBuild: {substituteFrom: [{kind: ConfigMap, name: a}]}') + map('a', `HOST: "${host}"`),
    'apps/web.yaml': hr('web', 'values: {host: "https://${HOST}/a"}'),
  });
  expect(summary).toBe(counts);
});

test.for(['${A:0:2}', '${#A}', '${A/./-}', '${A:=b}'])(
  'The expression %s stays as it is if a Secret may have its variable',
  async (host) => {
    const { releases, summary } = await imported({
      'cluster/all.yaml': ks('apps', 'postBuild: {substituteFrom: [{kind: Secret, name: a}]}'),
      'apps/web.yaml': hr('web', `values: {host: "${host}"}`),
    });
    expect(releases.get('web')?.spec.content?.helm?.values).toEqual({ host });
    expect(summary).toContain('1 to edit');
  },
);

test.for([
  ['', 0],
  ['postBuild: {substituteFrom: [{kind: ConfigMap, name: a}]}', 1],
] as const)('Without postBuild, only the variables of others need an edit: %s', async ([other, edits]) => {
  const files = { 'cluster/all.yaml': ks('apps') + ks('other', other) + map('a', 'HOST: a') };
  const { summary } = await imported({ ...files, ...WITH_HOST, 'other/a.yaml': map('b') });
  expect(summary).toContain(`${edits} to edit`);
});

test('A variable that others have is not advised away as empty', async () => {
  const { stderr } = await imported({
    'cluster/all.yaml':
      ks('other', 'postBuild: {substituteFrom: [{kind: ConfigMap, name: a}]}') +
      ks('apps', 'postBuild: {substitute: {OWN: a}}') +
      map('a', 'HOST: a'),
    'apps/web.yaml': map('web', 'host: "${HOST}"'),
    'other/a.yaml': map('b'),
  });
  expect(stderr).toContain('HOST. If a webhook adds them');
  expect(stderr).not.toContain('undefinedVariables');
});

const PATCHES = [hr('web', 'values: {a: patched}'), map('a', 'b: patched')];

test.for([
  `patches: [{patch: ${JSON.stringify(PATCHES.join(''))}}]`,
  `validation: client, patchesStrategicMerge: ${JSON.stringify(parseAllDocuments(PATCHES.join('')))}`,
])('Patches for a HelmRelease and for another object both take effect: %#', async (patches) => {
  const { releases, render, summary } = await imported({
    'cluster/all.yaml': ks('apps', patches),
    'apps/all.yaml': hr('web') + map('a', 'b: c'),
  });
  expect(summary).toContain('0 to edit');
  expect(releases.get('web')?.spec.content?.helm?.values).toEqual({ a: 'patched' });
  expect((await render('apps')).objects).toMatchObject([{ data: { b: 'patched' } }]);
});

const WHOLE = {
  'cluster/a/all.yaml': ks('apps').replace('./apps', './cluster/overlay'),
  'cluster/overlay/kustomization.yaml': `resources: [../base]
namespace: production
patches: [{target: {kind: HelmRelease}, patch: "- {op: add, path: /spec/values, value: {a: 1}}"}]`,
  'cluster/base/kustomization.yaml': 'resources: [web.yaml]',
  'cluster/base/web.yaml': hr('web').replace(REPO, REPO.replace('}', ', namespace: flux-system}')),
};

test('In a whole repository, a HelmRelease is as its overlay makes it, and one that nothing applies is as written', async () => {
  const { summary, releases } = await imported({ ...WHOLE, 'cluster/unused/a.yaml': hr('unused') });
  expect(summary).toBe('3 Releases: 1 ready, 0 to edit, 2 not checked; 0 not imported');
  expect(releases.get('web')).toMatchObject({
    metadata: { namespace: 'production' },
    spec: { content: { helm: { values: { a: 1 } } } },
  });
});

test('In a whole repository, applications that only share their names with built ones are imported, too', async () => {
  const ofTeam = (text: string) =>
    text
      .replace('namespace: flux-system', 'namespace: team')
      .replace(REPO, REPO.replace('}', ', namespace: flux-system}'));
  const { objects } = await imported({
    ...WHOLE,
    'cluster/base/kustomization.yaml': 'resources: [web.yaml, jobs.yaml]',
    'cluster/base/jobs.yaml': ks('jobs').replace(REPO, REPO.replace('}', ', namespace: flux-system}')),
    'cluster/team/all.yaml': ofTeam(hr('web')) + ofTeam(ks('jobs').replace('./jobs', './cluster/jobs')),
    'cluster/jobs/kustomization.yaml': 'resources: [cron.yaml]\nnamePrefix: built-',
    'cluster/jobs/cron.yaml': ofTeam(hr('cron')),
    'cluster/unused/patch.yaml': flux('helm', 'HelmRelease', 'web', 'values: {a: 2}'),
  });
  const releases = objects.filter(({ kind }) => kind === 'Release');
  expect(releases.map(({ metadata }) => `${metadata.namespace ?? ''}/${metadata.name}`).sort()).toEqual([
    'flux-system/apps',
    'production/jobs',
    'production/web',
    'team/built-cron',
    'team/jobs',
    'team/web',
  ]);
});

test('With several clusters, a HelmRelease that an overlay changes needs an edit', async () => {
  const { stderr } = await imported({ ...WHOLE, 'cluster/b/all.yaml': WHOLE['cluster/a/all.yaml'] });
  expect(stderr).toMatch(
    /HelmRelease web .*needs an edit: .*the Kustomization of cluster\/overlay changes it/,
  );
});

test('A Release that the webhook would reject needs an edit', async () => {
  const rule = 'healthCheckExprs: [{apiVersion: a.example/v1, kind: A, current: "status.a =="}]';
  const { stderr } = await imported({ 'cluster/all.yaml': ks('apps', rule), 'apps/a.yaml': map('a') });
  expect(stderr).toMatch(/needs an edit: .*rules\[0\].*syntax error/);
});

test('A source is not taken from another namespace without a word', async () => {
  const { summary } = await imported({
    'cluster/all.yaml': ks('apps').replace(REPO, REPO.replace('}', ', namespace: other}')),
    'apps/a.yaml': map('a'),
  });
  expect(summary).toContain('1 to edit');
});

test('Keys such as y are imported from a file as kustomize builds them', async () => {
  const files = { ...CHART, 'cluster/web.yaml': hr('web', 'values: {y: 1, on: 2, N: 3}') };
  const built = { ...files, 'cluster/kustomization.yaml': 'resources: [source.yaml, web.yaml]' };
  for (const one of [built, files]) {
    const { summary, stdout } = await imported(one);
    expect(summary).toContain('0 not imported');
    expect(parseYaml(stdout, 'output')[0]?.value).toHaveProperty('spec.content.helm.values', {
      y: 1,
      on: 2,
      N: 3,
    });
  }
});

test('A password in a patch with the key y is hidden', async () => {
  const patch = JSON.stringify('{kind: Secret, metadata: {name: a}, stringData: {y: hunter2-hunter2}}');
  const { stdout } = await imported({ 'cluster/apps.yaml': ks('apps', `patches: [{patch: ${patch}}]`) });
  expect(stdout).toContain('stringData');
  expect(stdout).not.toContain('hunter2');
});

test.each([
  'kind: Secret\nmetadata: {name: a}\nstringData: {a: hunter2, a: hunter2}',
  'kind: Deployment\nenv: [{name: DB_PASSWORD, value: hunter2}',
  '[{op: add, path: /stringData/login, value: hunter2}]',
  '[{op: add, path: /stringData, value: {login: hunter2}}]',
  '[{op: add, path: /data/login, value: hunter2}]',
  'kind: any\nmetadata: {name: any}\ndata: {login: hunter2}',
])('The secret value of the patch %j is hidden', async (patch) => {
  const patches = JSON.stringify([
    { patch, target: { kind: patch.includes('env') ? 'Deployment' : 'Secret' } },
  ]);
  const result = await imported({ 'cluster/apps.yaml': ks('apps', `patches: ${patches}`) });
  expect(JSON.stringify(result)).not.toContain('hunter2');
  expect(result.stdout).toContain('HIDDEN');
});

test.for([
  ['ConfigMap', 'Secret', 'data: {HOST: LWI=}', 'a${HOST}', 1],
  ['ConfigMap', 'Secret', 'stringData: {HOST: "ENC[AES256_GCM,data:a]"}', 'a${HOST}', 1],
  ['ConfigMap', 'Secret', 'stringData: {OTHER: b}', 'a-map', 0],
  ['Secret', 'ConfigMap', 'stringData: {HOST: b}', 'a-map', 0],
] as const)(
  'Of a %s and a %s, the later has the variable: %s',
  async ([first, second, data, host, edits]) => {
    const postBuild = `postBuild: {substituteFrom: [{kind: ${first}, name: a}, {kind: ${second}, name: a}]}`;
    const { releases, stderr } = await imported({
      'cluster/all.yaml': ks('apps', postBuild) + ks('secrets') + map('a', 'HOST: -map'),
      'secrets/a.yaml': map('a').replace('ConfigMap', 'Secret').replace('data: {}', data),
      ...WITH_HOST,
    });
    expect(releases.get('web')?.spec.content?.helm?.values).toEqual({ host });
    expect(stderr.match(/HelmRelease web .*needs an edit/g) ?? []).toHaveLength(edits);
  },
);

const NO_DRIFT = 'annotations: {helm.toolkit.fluxcd.io/driftDetection: disabled}';

test.for([
  ['values', `values: {${NO_DRIFT}}`, '', true],
  [
    'a post-renderer',
    `postRenderers: [{kustomize: {patches: [{target: {kind: A}, patch: "- op: add\\n  path: /metadata/labels/helm.toolkit.fluxcd.io~1driftDetection\\n  value: disabled"}]}}]`,
    '',
    true,
  ],
  ['a template', '', NO_DRIFT, true],
  ['nothing', `values: {${NO_DRIFT.replace('disabled', 'enabled')}, a: disabled}`, '', false],
] as const)('An exemption from drift detection is reported for %s', async ([, spec, marks, differs]) => {
  const { stderr } = await imported({
    ...CHART,
    'cluster/all.yaml': hr('web', `driftDetection: {mode: enabled}, ${spec}`),
    'chart/templates/a.yaml': map('a').replace('namespace: flux-system', marks),
  });
  expect(/differs: .*driftDetection: disabled.*ignoreFields/.test(stderr)).toBe(differs);
});

const PRIVATE_KEY =
  '"-----BEGIN PRIVATE KEY-----\nhunter2a\nhunter2+/b\nhunter2c==\n-----END PRIVATE KEY-----"\n';

async function renderedEnv(text: string, more = '') {
  const { render } = await imported({
    'cluster/all.yaml': ks('apps', more),
    'apps/kustomization.yaml': 'secretGenerator: [{name: a, envs: [a.env]}]',
    'apps/a.env': text,
  });
  return await render('apps');
}

test.for([
  ['a private key', `A=${PRIVATE_KEY}`, ''],
  ['one in a Secret that is mutated', `A=${PRIVATE_KEY}`, 'commonMetadata: {labels: {a: b}}'],
  ['two with an equal line', `A=${PRIVATE_KEY}B=${PRIVATE_KEY}`, ''],
  ['JSON', 'A={\n  "password": "hunter2"\n}\n', ''],
] as const)('The lines of a value in an env file are not shown as keys: %s', async ([, text, more]) => {
  const { stdout, stderr } = await renderedEnv(text, more);
  expect(stdout + stderr).not.toContain('hunter2');
  expect(stderr).toContain('several lines');
});

test('A key in an env file may have a variable, or no value', async () => {
  const { objects } = await renderedEnv('EMPTY\n${A}.b=c\n', 'postBuild: {substitute: {A: a}}');
  expect(Object.keys(objects[0]?.['data'] ?? {})).toEqual(['a.b', 'EMPTY']);
});

test.for([1, 300, 2000])('A Secret with a number as a key is not quoted in the error: %i', async (times) => {
  const { stderr } = await renderedEnv(`A=${'secret'.repeat(times)}\n1.5=a\n`);
  expect(stderr).not.toContain(btoa('secret'));
  expect(stderr).toMatch(times === 1 ? /Secret a-\w+ is not valid as JSON/ : /kustomize failed/);
});

test('A Secret that is not in the checkout does not keep the root from patching its children first', async () => {
  const patch = JSON.stringify([
    { op: 'add', path: '/spec/postBuild', value: { substitute: { HOST: '-root' } } },
  ]);
  const root = `postBuild: {substituteFrom: [{kind: Secret, name: a}]}, patches: [{target: {name: apps}, patch: '${patch}'}]`;
  const { releases } = await imported({ 'cluster/all.yaml': ks('cluster', root) + ks('apps'), ...WITH_HOST });
  expect(releases.get('web')?.spec.content?.helm?.values).toEqual({ host: 'a-root' });
});

test.for(['helm.sh/resource-policy: keep', 'kustomize.toolkit.fluxcd.io/ssa: IfNotPresent'])(
  'An object with %s is reported if Flux would delete it',
  async (mark) => {
    const annotations = `annotations: {${mark}}`;
    const marked = map('a').replace('name: a', `name: a, ${annotations}`);
    const isReported = async (spec: string, text: string) => {
      const { stderr } = await imported({
        ...CHART,
        'cluster/all.yaml': ks('apps', spec),
        'apps/a.yaml': text,
      });
      return new RegExp(`differs: .*${mark}`).test(stderr);
    };
    expect(await isReported('prune: true', marked)).toBe(true);
    expect(await isReported('deletionPolicy: Delete', marked)).toBe(true);
    expect(await isReported(`prune: true, commonMetadata: {${annotations}}`, map('a'))).toBe(true);
    expect(await isReported('prune: false', marked)).toBe(false);
    expect(await isReported('prune: true', map('a') + hr('web', `values: {${annotations}}`))).toBe(false);
  },
);
