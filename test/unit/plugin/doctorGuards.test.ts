import { expect, test } from 'vitest';
import { parse } from 'yaml';
import type { Facts, Found } from '../../../plugin/doctor/facts.ts';
import { POLICY_CHECKS } from '../../../plugin/doctor/policyChecks.ts';
import { askAboutServers } from '../../../plugin/doctor/askAboutServers.ts';
import { PROMETHEUS_CHECKS } from '../../../plugin/doctor/prometheusChecks.ts';

const object = (kind: string, namespace: string, spec: string): unknown =>
  parse(
    `{kind: ${kind}, metadata: {name: shop, namespace: ${namespace}, labels: {tier: web}}, spec: {${spec}}}`,
  );
const controller = (...args: string[]) => ({ namespace: 'convoy-system', args });

function said(facts: object): string[] {
  const all = {
    now: new Date('2027-03-06T12:00Z'),
    controllers: [controller()],
    releases: [object('Release', 'apps', '')],
    ...Object.fromEntries(
      ['leases', 'fleets', 'policies', 'unusableSecrets', 'unread'].map((key) => [key, []]),
    ),
    ...facts,
  } as unknown as Facts;
  return Object.values({ ...POLICY_CHECKS, ...PROMETHEUS_CHECKS })
    .flatMap((check) => check(all))
    .map(({ severity, what, why = '', fix }) => `${severity}: ${what} | ${why} | ${fix.join(' ')}`);
}

const matching = (pattern: RegExp | undefined): unknown[] =>
  pattern ? [expect.stringMatching(pattern)] : [];

test.each([
  ['apps', 'windows: [{kind: Allow, schedule: "0 9 * * 1-4", duration: 7h}]', undefined],
  ['apps', 'namespaces: [apps], selector: {matchLabels: {tier: web}}', undefined],
  ['convoy-system', 'namespaces: ["ap*"]', undefined],
  [
    'apps',
    'windows: [{kind: Deny, schedule: "0 25 * * *", duration: 1h}]',
    /^error: ReleasePolicy shop in apps is invalid.*spec.windows\[0\].schedule.*kubectl -n apps edit releasepolicy shop/,
  ],
  [
    'apps',
    'windows: [{kind: Allow, name: launch, from: "2026-01-01T00:00:00Z", to: "2026-01-02T00:00:00Z"}]',
    /^warning: .* no opening is in sight \| the window launch is not open/,
  ],
  [
    'apps',
    'namespaces: [apps, "prod-*"]',
    /^warning: .* does not apply to prod-\* .*create it in convoy-system/,
  ],
  ['apps', 'selector: {matchLabels: {tier: db}}', /selects no Release .* the labels of 1 Release in apps/],
  ['convoy-system', '', /selects no Release \| there is no Release in convoy-system/],
  ['convoy-system', 'namespaces: ["prod-*"]', /there is no Release in prod-\*/],
])('A policy in %s with {%s}', (namespace, spec, expected) => {
  expect(said({ policies: [object('ReleasePolicy', namespace, spec)] })).toEqual(matching(expected));
});

test('What the user may not read is not reported as missing', () => {
  const policies = [object('ReleasePolicy', 'convoy-system', 'namespaces: [apps]')];
  expect(said({ policies, releases: [], unread: ['Releases'] })).toEqual([]);
  expect(said({ policies, controllers: [], unread: ['Deployments'] })).toEqual([]);
});

test.each([
  ['Secret', /the Secret hook in apps does not exist \| kubectl -n apps create secret generic hook/],
  ['Url', /the Secret hook in apps has no key url/],
])('A receiver that lacks its %s', (lacks, expected) => {
  const unusableSecrets = [{ policy: 'apps/shop', name: 'hook', lacks }];
  expect(said({ policies: [object('ReleasePolicy', 'apps', '')], unusableSecrets })).toEqual(
    matching(expected),
  );
});

const SIGNALS = 'signals: [{name: errors, prometheus: {server: main, query: up}}]';
const MAIN = '--prometheus=main=http://user:hunter2@prometheus.example';

test.each([
  [[MAIN], undefined],
  [['--prometheus', 'main=$(URL)', '--prometheus-namespaces=main=$(TEAMS)'], undefined],
  [[MAIN, '--prometheus-namespaces=main=apps', '--prometheus-namespaces=main=team-*'], undefined],
  [['--namespace=other'], undefined],
  [
    [MAIN.replace('main', 'mainly')],
    /^error: .* does not know the Prometheus server main .*Release shop in apps, Fleet shop in team-a .*--prometheus=mainly=URL.*--prometheus=main=URL/,
  ],
  [
    [MAIN, '--prometheus-namespaces=other=a', '--prometheus-namespaces=main=team-*'],
    /^error: .* does not let apps query .* in Release shop in apps \|.*other=a.*main=team-\*.*main=apps/,
  ],
])('Signals with a controller that has %j', (args, expected) => {
  const found = said({
    controllers: [controller(...args), controller(...args)],
    releases: [object('Release', 'apps', `healthAssessment: {${SIGNALS}}`)],
    fleets: [object('Fleet', 'team-a', `gate: {${SIGNALS}}`)],
  });
  expect(found).toEqual(matching(expected));
  expect(found.join()).not.toContain('hunter2');
});

const pod = (name: string, phase: string, day: number) => ({
  metadata: { name, creationTimestamp: `2027-03-0${day}T00:00:00Z` },
  status: { phase },
});
const pods = [pod('new', 'Running', 2), pod('old', 'Running', 1), pod('next', 'Pending', 3)];

test.each([
  [{ servers: [{ name: 'main', state: 'Answers' }] }, undefined],
  [
    { servers: [{ name: 'main', state: 'LoginRejected' }] },
    /^error: the Prometheus server main does not answer .* rejects the login.*--prometheus-token-file/,
  ],
  [{ servers: [{ name: 'main', state: 'Future' }] }, /^error: the Prometheus server main/],
  [null, /^warning: .* are not checked/],
  [new Error('no route'), /^warning: .* are not checked .*no route/],
])('The newest running pod is asked, and answers %j', async (answer, expected) => {
  const asked: unknown[] = [];
  const askPod = (at: unknown): Promise<unknown> => {
    asked.push(at);
    return answer instanceof Error ? Promise.reject(answer) : Promise.resolve(answer);
  };
  const found = { ...controller(MAIN, '--listen=:9000'), pods } as unknown as Found;
  const servers = await askAboutServers({ askPod }, found);
  expect(await askAboutServers({ askPod }, { ...found, args: [] })).toBeUndefined();
  expect(asked).toEqual([{ name: 'new', namespace: 'convoy-system', port: 9000, path: '/prometheus' }]);
  expect(said({ controllers: [{ ...found, servers }] })).toEqual(matching(expected));
});
