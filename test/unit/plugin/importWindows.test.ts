import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { releaseIn } from '../../../plugin/offline/input.ts';
import { app, convoy, imported, map } from './importedCheckout.ts';

const project = (duration: string) => ({
  'cluster/project.yaml': `{apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: default, namespace: argocd},
    spec: {syncWindows: [{kind: deny, schedule: "0 22 * * *", duration: ${duration}, applications: ["*"]}]}}`,
});
const FILES = { 'cluster/web.yaml': app('path: web'), 'web/all.yaml': map('web'), ...project('8h') };

test('The policy is printed before its Release, passes lint, and the handover asks for an open window', async () => {
  const { objects, stdout, summary, root, put } = await imported(FILES);
  expect(objects.map(({ kind }) => kind)).toEqual(['ReleasePolicy', 'Release']);
  expect(summary).toBe('1 Release: 1 ready, 0 to edit; 1 ReleasePolicy; 0 not imported');
  expect(stdout).toMatch(/# From AppProject default.*while the sync windows are open.*Stop the other tool/s);
  await put({ 'releases.yaml': stdout });
  expect((await convoy('lint', '-f', join(root, 'releases.yaml'))).code).toBe(0);
});

async function written() {
  const { root, put } = await imported(FILES, '--write', 'ROOT/convoy');
  const at = (name: string) => join(root, 'convoy/argocd', name);
  const again = (...flags: string[]) =>
    convoy('import', '-f', join(root, 'cluster'), '--write', join(root, 'convoy'), ...flags);
  const policies = () => readdirSync(at('')).filter((name) => name.endsWith('_policy.yaml'));
  return { put, at, again, policies };
}

test('A folder has a file for the policy, which a changed window replaces', async () => {
  const { put, at, again, policies } = await written();
  const [first = ''] = policies();
  expect(readFileSync(at('web.yaml'), 'utf8')).toContain(`sync-windows: ${first.split('_')[0] ?? ''}`);
  expect((await again('--check')).code).toBe(0);
  await put(project('9h'));
  expect((await again('--check')).code).toBe(1);
  await again('--prune');
  expect([policies().length, existsSync(at(first))]).toEqual([1, false]);
});

test('A policy is not pruned while the file of an edited Release needs it', async () => {
  const { put, at, again, policies } = await written();
  const [first = ''] = policies();
  writeFileSync(at('web.yaml'), `${readFileSync(at('web.yaml'), 'utf8')}# mine\n`);
  await put(project('9h'));
  await again('--prune');
  expect(policies()).toContain(first);
});

test('The diff of the handover finds its Release beside the policy', async () => {
  const texts = [{ path: 'releases.yaml', text: (await imported(FILES)).stdout }];
  expect((await releaseIn(texts, { name: 'web', namespace: 'argocd' }))?.kind).toBe('Release');
  expect(await releaseIn(texts, { name: 'parent', namespace: 'argocd' })).toBeUndefined();
});
