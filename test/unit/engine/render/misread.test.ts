import { expect, test } from 'vitest';
import type { Release, ReleaseStatus } from '../../../../api/release.ts';
import { appliedRaw, misreadLines } from '../../../../engine/render/misread.ts';
import { type RenderOptions, renderTexts } from '../../../../engine/render/render.ts';
import { messageOf, OPTIONS } from './support.ts';

const SETTINGS = { path: 'settings.yaml', text: '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}' };
const render = (path: string, text: string, options: Partial<RenderOptions> = {}) =>
  renderTexts([SETTINGS, { path, text }], { ...OPTIONS, ...options });
const account = (annotation: string) =>
  `{apiVersion: v1, kind: ServiceAccount, metadata: {name: clean, annotations: {${annotation}}}}`;

test.each([
  'helm.sh/hook: pre-delete',
  'helm.sh/hook: Post-Delete',
  'helm.sh/hook: "pre-rollback, post-rollback"',
  'argocd.argoproj.io/hook: PostDelete',
  'argocd.argoproj.io/hook: SyncFail',
])('Among plain manifests, %s is refused with the line to add', (annotation) => {
  expect(misreadLines(messageOf(() => render('clean.yaml', account(annotation))))).toEqual([
    expect.stringMatching(/ServiceAccount clean.* is a hook for .*compatibility: \[ArgoCD\]/),
  ]);
});

test.each(['helm.sh/hook: "pre-install,pre-delete"', 'argocd.argoproj.io/hook: PreSync'])(
  'An object with %s is still applied',
  (annotation) => {
    expect(render('clean.yaml', account(annotation)).objects).toHaveLength(2);
  },
);

test('A kustomization among plain files is refused, unless the type says that they are plain', () => {
  const nested = (type: RenderOptions['type']) =>
    render('base/kustomization.yaml', 'resources: []', { type });
  for (const type of [undefined, 'auto'] as const)
    expect(misreadLines(messageOf(() => nested(type)))).toEqual([
      expect.stringContaining('base/kustomization.yaml'),
    ]);
  expect(nested('yaml').objects).toHaveLength(1);
});

const RAN = { lastSuccessful: { renderRef: '', revision: '', at: '' } };

test.each<[string, Release['spec']['content'], ReleaseStatus, boolean]>([
  ['has applied the raw files', {}, RAN, true],
  ['is new', {}, {}, false],
  ['has been plain since the upgrade', {}, { ...RAN, contentType: 'yaml' }, false],
  ['has asked for auto', { type: 'auto' }, RAN, false],
])('Whether a Release that %s refuses its kustomization', (_, content, status, isRefused) => {
  const release = { spec: { source: { configMap: { name: 'a' } }, content }, status } as Release;
  expect(misreadLines(appliedRaw(release, 'kustomize') ?? '')).toHaveLength(Number(isRefused));
});
