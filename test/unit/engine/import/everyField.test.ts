import { readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import type { KubeObject } from '../../../../api/object.ts';
import { importAll } from '../../../../engine/import/importAll.ts';
import { isMap } from '../../../../engine/objects/value.ts';

const FIELDS = readFileSync(new URL('../../../fixtures/import/fields.txt', import.meta.url), 'utf8')
  .split('\n= ')
  .slice(1)
  .flatMap((section) => {
    const [head = '', ...lines] = section.trim().split('\n');
    const all = lines.flatMap((line) =>
      line.startsWith('source.') ? [line, line.replace('source', 'sources[]')] : line,
    );
    return all.map((line) => ({
      kind: head.split(' ')[1] ?? '',
      field: line.split(':')[0] ?? '',
      type: line.split(':')[1],
    }));
  });

const object = (group: string, kind: string, spec: object, name = 'a'): KubeObject => ({
  ...{ apiVersion: `${group}/v1`, kind, metadata: { name, namespace: 'a' } },
  spec,
});
const source = (kind: string, spec: object = {}) =>
  object('source.toolkit.fluxcd.io', kind, { url: 'oci://a.example/a', ...spec });
const ref = (kind: string) => ({ kind, name: 'a' });
const kustomization = (spec: object) =>
  object('kustomize.toolkit.fluxcd.io', 'Kustomization', {
    path: 'a',
    sourceRef: ref('GitRepository'),
    ...spec,
  });
const helmRelease = (spec: object) => object('helm.toolkit.fluxcd.io', 'HelmRelease', spec);
const application = (spec: object) => [object('argoproj.io', 'Application', spec)];

const GIT = { repoURL: 'https://a.example/a', path: 'a' };
const CHART = { chart: { spec: { chart: 'a', valuesFiles: ['a'], sourceRef: ref('HelmRepository') } } };
const IGNORED = [{ paths: ['/a'] }];
const ARGO_SOURCES = [
  { ...GIT, directory: { include: 'a' } },
  { ...GIT, helm: { valueFiles: ['a'], parameters: [{ name: 'a', value: 'a' }] } },
  {
    ...GIT,
    kustomize: { commonLabels: { a: 'a' }, commonAnnotations: { a: '$$' }, labelWithoutSelector: true },
  },
  { ...GIT, kustomize: { commonLabels: { a: 'a' } } },
];

/** Applications in which the fields of a kind can matter. Some fields matter only together with others. */
const BASES: Record<string, KubeObject[][]> = {
  Application: [
    ...ARGO_SOURCES.flatMap((one) => [application({ source: one }), application({ sources: [one] })]),
    application({
      source: GIT,
      syncPolicy: { automated: {}, syncOptions: ['CreateNamespace=true'] },
      ignoreDifferences: [{ jsonPointers: ['/a'] }],
    }),
  ],
  Kustomization: [
    [
      kustomization({ prune: true, ignore: IGNORED, kubeConfig: { secretRef: { name: 'a' } } }),
      source('GitRepository'),
    ],
  ],
  HelmRelease: [
    [
      helmRelease({
        ...CHART,
        driftDetection: { ignore: IGNORED },
        kubeConfig: { secretRef: { name: 'a' } },
      }),
      source('HelmRepository'),
    ],
    [helmRelease({ ...CHART, install: { disableWait: true } }), source('HelmRepository')],
    [helmRelease({ ...CHART, upgrade: { disableWait: true } }), source('HelmRepository')],
    [helmRelease({ chartRef: ref('OCIRepository') }), source('OCIRepository')],
  ],
  GitRepository: [[source('GitRepository'), kustomization({})]],
  OCIRepository: [[source('OCIRepository'), kustomization({ sourceRef: ref('OCIRepository') })]],
  HelmRepository: [[source('HelmRepository'), helmRelease(CHART)]],
};

const SAMPLES: Record<string, unknown[]> = {
  boolean: [true, false],
  integer: [7],
  map: [{ b: 'b' }],
  object: [{ b: 'b' }],
  string: ['7m', 'b: b'],
};

function withField(before: unknown, [step, ...rest]: string[], value: unknown): unknown {
  if (step === undefined) return value;
  if (step === '[]') return [withField(Array.isArray(before) ? before[0] : undefined, rest, value)];
  const map = isMap(before) ? before : {};
  return { ...map, [step]: withField(map[step], rest, value) };
}

function imported(objects: readonly KubeObject[]) {
  const [one] = importAll({
    all: objects.map((its) => ({ object: its, file: '' })),
    repository: undefined,
    typeAt: () => 'yaml',
  });
  return { release: [one?.release, one?.steps], findings: one?.findings ?? [] };
}

/** Whether a value of the field changes the Release, or gets a reason. `Convoy has no such setting` is none. */
function isAccountedFor(kind: string, field: string, type = 'string'): boolean {
  const steps = `spec.${field}`.split(/\.|(?=\[\])/);
  return (BASES[kind] ?? []).some(([first, ...others]) =>
    (SAMPLES[type] ?? type.split('|')).some((value) => {
      const before = imported([first as KubeObject, ...others]);
      const after = imported([withField(first, steps, value) as KubeObject, ...others]);
      const fresh = after.findings.filter(
        (one) => !before.findings.some((known) => isDeepStrictEqual(known, one)),
      );
      if (fresh.some(({ why }) => why.startsWith('Convoy has no such setting'))) return false;
      const isAbout = (path: string) =>
        `spec.${field}`.startsWith(path.replace(/^.*: /, '').replaceAll('[0]', '[]'));
      return (
        !isDeepStrictEqual(before.release, after.release) ||
        fresh.some(({ why }) => why !== '') ||
        after.findings.some((one) => isAbout(one.field))
      );
    }),
  );
}

test.each(Object.keys(BASES))(
  'Each field of %s is translated, harmless for a reason, or reported',
  (kind) => {
    const fields = FIELDS.filter((one) => one.kind === kind);
    expect(fields.length).toBeGreaterThan(10);
    expect(
      fields.filter(({ field, type }) => !isAccountedFor(kind, field, type)).map(({ field }) => field),
    ).toEqual([]);
  },
);

test('A field that nobody has decided about is noticed', () => {
  expect(Object.keys(BASES).filter((kind) => isAccountedFor(kind, 'future'))).toEqual([]);
});

test.each([...new Set(FIELDS.map(({ kind }) => kind))].filter((kind) => !(kind in BASES)))(
  'The fields of %s stay with Flux, which is reported',
  (kind) => {
    const { findings } = imported([helmRelease({ chartRef: ref(kind) }), source(kind)]);
    expect(findings).toContainEqual(
      expect.objectContaining({ why: expect.stringMatching(/through Flux|name the source/) as string }),
    );
  },
);

/** What is reported as unknown in a field with this value. */
function unknownWith(kind: string, field: string, value: unknown): string[] {
  const unknownIn = (objects: unknown[]) =>
    imported(objects as KubeObject[]).findings.flatMap((one) =>
      one.why.includes('no such setting') ? one.field : [],
    );
  return (BASES[kind] ?? []).flatMap(([first, ...others]) =>
    unknownIn([withField(first, `spec.${field}`.split(/\.|(?=\[\])/), value), ...others]).filter((path) =>
      path.replaceAll('[0]', '[]').includes(`spec.${field}`),
    ),
  );
}

test.each([[{}], [[]], [{ a: [{}] }]])('An unknown field with the value %j is named', (value) => {
  expect(Object.keys(BASES).filter((kind) => unknownWith(kind, 'future', value).length === 0)).toEqual([]);
});

test('A known map or list may be empty', () => {
  const reported = FIELDS.flatMap(({ kind, field, type }) =>
    [...(type === 'map' || type === 'object' ? `${field}.` : field).matchAll(/[.[]/g)].flatMap(
      ({ 0: next, index }) => unknownWith(kind, field.slice(0, index), next === '.' ? {} : []),
    ),
  );
  expect([...new Set(reported)]).toEqual([]);
});
