// The expected results agree with those of github.com/fluxcd/pkg/kustomize 1.41.
import { expect, test } from 'vitest';
import { built } from './support.ts';

const POD =
  '{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: main, image: nginx}]}}';
const filesWith = (fields: string) => ({
  'pod.yaml': `---\n${POD}`,
  'kustomization.yaml': `resources: [pod.yaml]\n${fields}`,
});
const FLUX = { compatibility: ['Flux' as const] };
const PATCH = `'[{"op": "add", "path": "/spec/hostname", "value": "patched"}]'`;

test.each([
  ['images: [{name: nginx, newTag: 20240101120000}]', 'nginx:20240101120000'],
  ['Images: [{Name: nginx, newtag: 1.25, tag: 3}]', 'nginx:1.25'],
  ['commonAnnotations: {scrape: yes}', 'scrape: "true"'],
  ['nameSuffix: -2', 'name: web-2'],
  ['name: shop\nspec: {interval: 5m}', 'name: web'],
  [`patches: [{patch: ${PATCH}, target: {apiVersion: v1, kind: Pod}}]`, 'hostname: patched'],
  ['configMapGenerator: [{name: c}]\ngeneratorOptions: {labels: {dashboard: 1}}', 'dashboard: "1"'],
])('%j is read as Flux does, and only for Flux', async (fields, result) => {
  expect(await built(filesWith(fields), FLUX)).toContain(result);
  await expect(built(filesWith(fields), {})).rejects.toThrow('invalid Kustomization');
});

test.each(['component: [more]', 'images: [{name: nginx, newTag: 2024.110155}]'])(
  '%j stays an error, since Flux would lose a part of it',
  async (fields) => {
    await expect(built(filesWith(fields), FLUX)).rejects.toThrow('invalid Kustomization');
  },
);
