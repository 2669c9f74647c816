import { expect, test } from 'vitest';
import { parse } from 'yaml';
import type { KubeObject } from '../../../../api/object.ts';
import type { Release } from '../../../../api/release.ts';
import type { ReleasePolicy } from '../../../../api/releasePolicy.ts';
import type { ReleaseSet } from '../../../../api/set.ts';
import { reviewObject } from '../../../../engine/admission/reviewObject.ts';
import { withPolicies } from '../../../../engine/import/argoWindows.ts';
import { importAll } from '../../../../engine/import/importAll.ts';
import { closureOf } from '../../../../engine/policies/closure.ts';
import { selectsRelease } from '../../../../engine/policies/select.ts';

const argo = (kind: string, name: string, spec: string, marks = ''): KubeObject =>
  parse(
    `{apiVersion: argoproj.io/v1alpha1, kind: ${kind}, metadata: {name: ${name}, namespace: argocd, ${marks}}, spec: {${spec}}}`,
  ) as KubeObject;
const specOf = (destination: string, project = 'team') =>
  `project: "${project}", source: {repoURL: "https://git.example/a.git", path: a}, destination: {${destination}}`;
const HOME = 'name: in-cluster, namespace: prod';
const application = (name: string, destination = HOME) => argo('Application', name, specOf(destination));
const project = (...windows: string[]) =>
  argo(
    'AppProject',
    'team',
    `syncWindows: [${windows.map((one) => `{${one}}`).join()}]`,
    'labels: {tier: a}',
  );
const NIGHT = 'kind: deny, schedule: "0 22 * * *", duration: 8h';
const ALL = 'applications: ["*"]';

function imported(...objects: KubeObject[]) {
  const around = { all: objects.map((object) => ({ object, file: '' })), repository: undefined };
  const all = withPolicies(importAll({ ...around, typeAt: () => 'yaml' }));
  const policies = all.flatMap(({ made }) => (made?.kind === 'ReleasePolicy' ? (made as ReleasePolicy) : []));
  const findings = all.flatMap((one) => one.findings).filter(({ field }) => field.includes('syncWindows'));
  const edits = findings.flatMap(({ fate, field, why }) => (fate === 'edit' ? `${field}: ${why}` : []));
  const policiesOf = (release: Pick<Release, 'metadata'>) =>
    policies.filter((policy) => selectsRelease(policy, release, 'convoy-system'));
  const heldAt = (time: string): string[] =>
    all.flatMap(({ release }) =>
      release && closureOf(policiesOf(release), Date.parse(time)) ? release.metadata.name : [],
    );
  const verdict = edits.length > 0 ? 'Unknown' : policies.length > 0 ? 'Yes' : 'No';
  return { all, policies, findings, edits, policiesOf, heldAt, verdict };
}

const REMOTE = 'server: "https://eu.example", namespace: prod';

test.each([
  ['', HOME, 'No'],
  ['andOperator: true', HOME, 'No'],
  ['applications: [shop]', HOME, 'No'],
  ['applications: [cart, "sh?p-*"]', HOME, 'Yes'],
  ['applications: ["{shop,cart}-[a-f]u"]', HOME, 'Yes'],
  ['applications: ["shop-[!e]u"]', HOME, 'No'],
  ['applications: ["!cart"]', HOME, 'No'],
  ['applications: [cart], namespaces: ["pr*"]', HOME, 'Yes'],
  ['applications: [cart], namespaces: ["pr*"], andOperator: true', HOME, 'No'],
  ['applications: [shop-eu], namespaces: ["pr*"], andOperator: true', HOME, 'Yes'],
  ['applications: [shop-eu], clusters: [other], andOperator: true', HOME, 'No'],
  ['namespaces: [argocd]', 'name: in-cluster', 'No'],
  ['namespaces: ["*"]', 'name: in-cluster', 'Yes'],
  ['clusters: [in-cluster]', HOME, 'Yes'],
  ['clusters: ["https://eu.example"]', HOME, 'No'],
  ['clusters: ["https://kubernetes.default.svc"]', HOME, 'Unknown'],
  ['clusters: ["https://*"]', REMOTE, 'Yes'],
  ['clusters: ["https://us.example"]', REMOTE, 'No'],
  ['clusters: [europe]', REMOTE, 'Unknown'],
  ['clusters: [europe], applications: [shop-eu]', REMOTE, 'Yes'],
])('A window with "%s" applies to shop-eu with "%s": %s', (lists, destination, expected) => {
  const { verdict, heldAt } = imported(project(`${NIGHT}, ${lists}`), application('shop-eu', destination));
  expect([verdict, heldAt('2027-03-01T23:00Z').length > 0]).toEqual([expected, expected === 'Yes']);
});

test('Each Release is open in any of its Allow windows, and in none of the others', async () => {
  const { policies, heldAt, edits, all } = imported(
    project(
      `kind: allow, schedule: "0 9 * * *", duration: 3h, timeZone: Europe/Berlin, namespaces: [prod, test]`,
      'kind: allow, schedule: "0 18 * * *", duration: 1h30m, applications: [shop]',
      `kind: deny, schedule: "0 0 ? * FRI", duration: 24h, applications: [shop]`,
    ),
    ...['shop', 'cart', 'mail'].map((name) => application(name)),
    application('trial', 'name: in-cluster, namespace: test'),
    application('free', 'name: in-cluster, namespace: other'),
  );
  expect(edits).toEqual([]);
  expect(policies.map(({ metadata }) => metadata.namespace)).toEqual(['prod', 'prod', 'test']);
  expect(all[0]?.made).toBe(policies[0]);
  for (const policy of policies) expect((await reviewObject(policy, 'prod'))?.problems).toEqual([]);
  expect(heldAt('2027-03-01T07:59Z')).toEqual(['shop', 'cart', 'mail', 'trial']);
  expect(heldAt('2027-03-01T08:01Z')).toEqual([]);
  expect(heldAt('2027-03-01T19:29Z')).toEqual(['cart', 'mail', 'trial']);
  expect(heldAt('2027-03-05T08:01Z')).toEqual(['shop']);
});

test.each([
  ['0 0 2 * 1', [1, 2, 8]],
  ['0 0 */1 * 1', [1, 8]],
  ['0 0 ? * mon', [1, 8]],
  ['0 0 */4 * 1', [1, 5, 8]],
  ['0 0 3/2 MAR *', [3, 5, 7]],
])('The schedule "%s" has the same days as in Argo CD', (schedule, days) => {
  const { heldAt } = imported(
    project(`kind: deny, schedule: "${schedule}", duration: 1h, ${ALL}`),
    application('shop'),
  );
  expect([1, 2, 3, 4, 5, 6, 7, 8].filter((day) => heldAt(`2027-03-0${day}T00:30Z`).length > 0)).toEqual(days);
});

test.each([
  ['kind: Deny, schedule: "0 0 * * *", duration: 1h', 'kind is invalid'],
  ['kind: deny, schedule: "@daily", duration: 1h', 'schedule is invalid'],
  ['kind: deny, schedule: "0 0 * * 7", duration: 1h', 'schedule is invalid'],
  ['kind: deny, schedule: "0 25 * * *", duration: 1h', 'schedule is invalid'],
  ['kind: deny, schedule: "0 0 * * *", duration: 1d', 'duration is invalid'],
  [`${NIGHT}, timeZone: Berlin`, 'timeZone is invalid'],
  [`${NIGHT}, future: true`, 'syncWindows[0].future'],
  [`${NIGHT}, andOperator: "true"`, 'syncWindows[0].andOperator'],
])('A window with %s needs an edit, but only if it applies', (window, expected) => {
  const editsWith = (lists: string) => imported(project(`${window}, ${lists}`), application('shop')).edits;
  expect(editsWith(ALL)).toEqual([expect.stringContaining(expected)]);
  expect(editsWith('applications: [cart]')).toEqual([]);
});

test('More windows than a policy can have need an edit', () => {
  const windows = Array.from({ length: 21 }, () => `${NIGHT}, ${ALL}`);
  expect(imported(project(...windows), application('shop')).edits.join()).toContain('at most 20');
});

test('manualSync is named with what takes its place', () => {
  const window = `${NIGHT}, ${ALL}, manualSync: true, description: a, syncOverrun: true`;
  const { findings, edits } = imported(project(window), application('shop'));
  expect(edits).toEqual([]);
  expect(findings.find(({ fate }) => fate === 'differs')?.why).toContain('--bypass');
});

test.each([
  ['{}', 'Yes'],
  ['{matchLabels: {tier: a}}', 'Yes'],
  ['{matchExpressions: [{key: tier, operator: In, values: [b]}]}', 'No'],
  ['{matchExpressions: [{key: tier, operator: Future}]}', 'Unknown'],
  ['{', 'Unknown'],
])('The windows of a global project with the selector %s apply: %s', (selector, expected) => {
  const globalProjects = `- projectName: base\n  labelSelector: ${selector}`;
  const settings = {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'cm' },
    data: { globalProjects },
  };
  const base = argo('AppProject', 'base', `syncWindows: [{${NIGHT}, ${ALL}}]`);
  expect(imported(settings, base, project(), application('shop')).verdict).toBe(expected);
});

const setOf = (projectName = 'team') =>
  argo(
    'ApplicationSet',
    'shops',
    `generators: [{clusters: {}}], template: {metadata: {name: "shop-{{name}}", labels: {own: a}}, spec: {${specOf('server: "{{server}}", namespace: prod', projectName)}}}`,
  );

test.each([
  [ALL, 'Yes'],
  ['applications: ["shop-*"]', 'Yes'],
  ['namespaces: [prod]', 'Yes'],
  ['clusters: ["*"]', 'Yes'],
  ['applications: ["cart-*"]', 'No'],
  ['applications: [shop-eu]', 'Unknown'],
  ['applications: ["shop-?"]', 'Unknown'],
  ['applications: ["*z*"]', 'Unknown'],
  ['clusters: [europe]', 'Unknown'],
  ['clusters: [europe], namespaces: [test], andOperator: true', 'No'],
])('A window with %s applies to all Releases of a set: %s', (lists, expected) => {
  const { all, verdict, policiesOf } = imported(project(`${NIGHT}, ${lists}`), setOf());
  const { metadata, spec } = all.at(-1)?.made as ReleaseSet;
  const { labels } = spec.template.metadata as { labels: Record<string, string> };
  expect(labels['own']).toBe('a');
  const isSelected = policiesOf({ metadata: { ...metadata, labels } }).length > 0;
  expect([verdict, isSelected]).toEqual([expected, expected === 'Yes']);
});

test('A set that computes its project needs an edit', () => {
  expect(imported(project(`${NIGHT}, ${ALL}`), setOf('{{name}}')).verdict).toBe('Unknown');
});
