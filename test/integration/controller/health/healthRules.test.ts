import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { API_VERSION } from '../../../../api/group.ts';
import type { GlobalHealthRuleSet, HealthRule } from '../../../../api/healthRules.ts';
import type { Release, ReleaseSpec } from '../../../../api/release.ts';
import { conditionOf } from '../../../../engine/status/conditions.ts';
import { isTrue } from '../../../controlplane/conditions.ts';
import { isByConvoy } from '../../../support/auditOrder.ts';
import { ANY_SCHEMA, crdOf } from '../../../support/crd.ts';
import { readyMessage } from '../../../support/releases.ts';
import { configMapIn, sourceOf } from '../../../support/wavedObjects.ts';
import { condition, useAuditedReleases } from '../fixture.ts';

const { releases, audit } = useAuditedReleases();

const GROUP = 'sea.example';
const SETS = `/apis/${API_VERSION}/globalhealthrulesets`;
const CRDS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
const TARGET = { group: GROUP, kind: 'Ship' };

/** A kind with an unusual status, and without a controller. */
const SHIP_CRD = crdOf({ group: GROUP, kind: 'Ship', schema: ANY_SCHEMA, hasStatus: true });

beforeAll(async () => {
  const { api } = releases.cluster;
  await api.must('POST', CRDS, SHIP_CRD);
  await api.waitForNamed(CRDS, SHIP_CRD.metadata.name, (crd) => isTrue(crd, 'Established'));
});

const ship = (name = 'ark') => ({
  apiVersion: `${GROUP}/v1`,
  kind: 'Ship',
  metadata: { name },
  spec: { masts: 2 },
});
const front = (name = 'front') => configMapIn({ wave: 1, strategy: 'waitForHealthy' }, name);

/** A Release with a ship, a wave that waits for it, and a selector for the GlobalHealthRuleSet of the test. */
const withShip = (rules: readonly HealthRule[] = [], name = 'ark'): ReleaseSpec => ({
  source: { inline: sourceOf(ship(name), front(`front-of-${name}`)) },
  healthAssessment: {
    globalRuleSetSelector: { matchLabels: { test: releases.namespace } },
    ...(rules.length === 0 ? {} : { rules: [...rules] }),
  },
});

const rule = (expressions: Partial<HealthRule>): HealthRule => ({ target: TARGET, ...expressions });
const AFLOAT = rule({
  degraded: "status.phase == 'Sunk'",
  progressing: "status.phase == 'Building'",
  healthy: "status.phase == 'Afloat'",
  message: "'it is ' + status.phase",
});

async function createSet(rules: readonly HealthRule[]): Promise<void> {
  const name = releases.namespace;
  const metadata = { name, labels: { test: name } };
  const set = { apiVersion: API_VERSION, kind: 'GlobalHealthRuleSet', metadata, spec: { rules } };
  await releases.cluster.api.must('POST', SETS, set);
  onTestFinished(async () => {
    await releases.cluster.api.must('DELETE', `${SETS}/${name}`);
  });
}

async function changeSet(rules: readonly HealthRule[]): Promise<void> {
  await releases.cluster.api.must('PATCH', `${SETS}/${releases.namespace}`, { spec: { rules } });
}

async function sails(phase: string, name = 'ark'): Promise<void> {
  const path = `/apis/${GROUP}/v1/namespaces/${releases.namespace}/ships/${name}/status`;
  await releases.cluster.api.must('PATCH', path, { status: { phase, observedGeneration: 1 } });
}

const healthy = (reason: string) => (release: Release) =>
  conditionOf(release.status?.conditions, 'Healthy')?.reason === reason;
const says = (message: string) => (release: Release) => readyMessage(release).includes(message);

/** The lists of ships that Convoy has requested so far. */
async function lists(): Promise<string[]> {
  const events = await audit.events();
  return events
    .filter((event) => isByConvoy(event) && event.stage === 'ResponseComplete' && event.verb === 'list')
    .filter(({ objectRef }) => objectRef?.resource === 'ships')
    .map(({ requestURI }) => requestURI);
}

test('A wave waits until a custom resource is healthy according to a GlobalHealthRuleSet', async () => {
  await createSet([AFLOAT]);
  await ruleSetReady('RulesValid');
  await releases.create(withShip());
  const waiting = await releases.ready('WaitingForWaveHealth');
  expect(readyMessage(waiting)).toContain('Ship ark');
  expect(readyMessage(waiting)).toContain('no status yet');
  expect(await releases.find('configmaps/front-of-ark')).toBeUndefined();

  await sails('Building');
  await releases.until(says('it is Building'));
  await sails('Afloat');
  const done = await releases.ready('Applied');
  expect(done.status?.health).toEqual({ healthy: 2, progressing: 0, degraded: 0, unknown: 0 });
});

test('A change of a GlobalHealthRuleSet takes effect at once, with a single list of the type', async () => {
  await createSet([AFLOAT]);
  for (const name of ['app', 'other']) await releases.create(withShip([], `${name}-ark`), { name });
  for (const name of ['app', 'other']) {
    await releases.ready('WaitingForWaveHealth', name);
    await sails('Afloat', `${name}-ark`);
    await releases.ready('Applied', name);
  }
  const before = await lists();

  await changeSet([rule({ degraded: "status.phase == 'Afloat'", message: "'it should fly'" })]);
  for (const name of ['app', 'other']) {
    const sunk = await releases.until(healthy('Degraded'), name);
    expect(condition(sunk, 'Healthy')?.message).toContain('it should fly');
  }
  expect((await lists()).length - before.length).toBe(1);

  await changeSet([AFLOAT]);
  for (const name of ['app', 'other']) await releases.until(healthy('AllHealthy'), name);
});

test('A GlobalHealthRuleSet that is no longer selected has no effect', async () => {
  await createSet([rule({ healthy: 'false', message: "'never'" })]);
  await releases.create(withShip());
  await sailsWhenThere('Running');
  await releases.until(says('never'));
  await releases.cluster.api.must('PATCH', `${SETS}/${releases.namespace}`, {
    metadata: { labels: { test: 'another' } },
  });
  await releases.ready('Applied');
});

test('A rule of the Release overrides the GlobalHealthRuleSets, and a change of it takes effect at once', async () => {
  await createSet([AFLOAT]);
  const own = rule({ healthy: "has(self.status) && status.phase == 'Sunk'", message: "'as it should be'" });
  await releases.create(withShip([own]));
  await releases.until(says('as it should be'));
  await sails('Sunk');
  await releases.ready('Applied');

  await releases.patch({ spec: { healthAssessment: { rules: null } } });
  const sunk = await releases.until(healthy('Degraded'));
  expect(condition(sunk, 'Healthy')?.message).toContain('it is Sunk');
});

test('A rule that is too expensive makes its objects Unknown, and does not delay other Releases', async () => {
  const costly = rule({ healthy: 'spec.holds.all(a, spec.holds.all(b, spec.holds.all(c, a + b + c >= 0)))' });
  const holds = Array.from({ length: 500 }, (_, index) => index);
  const hostile = sourceOf(
    ...Array.from({ length: 20 }, (_, index) => ({ ...ship(`hulk-${index}`), spec: { holds } })),
    front(),
  );
  await createSet([AFLOAT]);
  await releases.create(
    { source: { inline: hostile }, healthAssessment: { rules: [costly] } },
    { name: 'hostile' },
  );
  const unknown = await releases.until(says('costs too much'), 'hostile');
  expect(condition(unknown, 'Healthy')?.reason).toBe('AssessmentUnknown');
  expect(unknown.status?.health?.unknown).toBe(20);

  await releases.create({ ...withShip(), source: { inline: sourceOf(ship()) } });
  await sailsWhenThere('Afloat');
  await releases.ready('Applied');
  await releases.until(healthy('AllHealthy'));
});

test('A GlobalHealthRuleSet reports whether its expressions can be evaluated', async () => {
  await createSet([AFLOAT]);
  const valid = await ruleSetReady('RulesValid');
  expect(valid).toMatchObject({ status: 'True', message: '1 rule can be evaluated' });

  await changeSet([AFLOAT, rule({ healthy: 'stats.phase' })]);
  const invalid = await ruleSetReady('RulesInvalid');
  expect(invalid).toMatchObject({
    status: 'False',
    message:
      'spec.rules[1] (Ship of sea.example): healthy: column 1: unknown variable stats; did you mean status?',
    observedGeneration: 2,
  });

  await releases.create(withShip([rule({ healthy: 'stats.phase' })]));
  const waiting = await releases.until(says('unknown variable stats'));
  expect(waiting.status?.health?.unknown).toBe(1);
});

test('A rule that fails on an object is skipped, and reported once', async () => {
  const careless = rule({ degraded: "status.hull == 'leaking'", healthy: "status.phase == 'Afloat'" });
  await createSet([careless]);
  await releases.create({ ...withShip(), source: { inline: sourceOf(ship(), ship('hulk')) } });
  for (const name of ['ark', 'hulk']) {
    await releases.cluster.api.waitForNamed(
      `/apis/${GROUP}/v1/namespaces/${releases.namespace}/ships`,
      name,
      () => true,
    );
    await sails('Failed', name);
  }
  const failed = await releases.until((release) => release.status?.health?.degraded === 2);
  expect(condition(failed, 'Healthy')?.message).toContain('phase is Failed');
  const reported = await ruleSetReady('RuleFailed');
  expect(reported?.message).toMatch(
    /^rules\[0\] of .*: degraded: field not found: hull .*, on sea\.example\/Ship/,
  );
  expect(reported?.status).toBe('False');

  await releases.patch({ spec: { healthAssessment: { rules: [careless] } } });
  await releases.event('Warning', 'HealthRuleFailed', 'field not found: hull');
});

test('An object without a status is in progress while its controller may still write one', async () => {
  await releases.create(withShip());
  const waiting = await releases.ready('WaitingForWaveHealth');
  expect(readyMessage(waiting)).toContain('its controller has not written its status yet');
  await sails('Running');
  await releases.ready('Applied');
});

async function sailsWhenThere(phase: string): Promise<void> {
  const path = `/apis/${GROUP}/v1/namespaces/${releases.namespace}/ships`;
  await releases.cluster.api.waitForNamed(path, 'ark', () => true);
  await sails(phase);
}

async function ruleSetReady(reason: string) {
  const ready = (set: unknown) => conditionOf((set as GlobalHealthRuleSet).status?.conditions, 'Ready');
  const found = await releases.cluster.api.waitForNamed(
    SETS,
    releases.namespace,
    (set) => ready(set)?.reason === reason,
  );
  return ready(found);
}

test('A rollout that has succeeded is not rolled back when a rule that comes with Convoy starts to count', async () => {
  const { api } = releases.cluster;
  const hasSucceeded = (generation: number) => (release: Release) => {
    const { observedGeneration, rollout, lastHealthy } = release.status ?? {};
    const isHealthy = rollout?.state === 'Succeeded' && lastHealthy?.renderRef === rollout.renderRef;
    return observedGeneration === generation && isHealthy;
  };
  await releases.create({
    source: { inline: sourceOf(front('first')) },
    healthAssessment: { deadline: '10m' },
    failurePolicy: { rollback: 'OnWaveFailure' },
  });
  await releases.until(hasSucceeded(1));
  await releases.patch({ spec: { source: { inline: sourceOf(front('second')) } } });
  const { status } = await releases.until(hasSucceeded(2));

  const metadata = { name: 'velero', labels: { 'convoy.kumodo.io/rules': 'default' } };
  const rules = [{ target: { group: '', kind: 'ConfigMap', name: 'second' }, degraded: 'true' }];
  await api.must('POST', SETS, {
    apiVersion: API_VERSION,
    kind: 'GlobalHealthRuleSet',
    metadata,
    spec: { rules },
  });
  onTestFinished(async () => {
    await api.must('DELETE', `${SETS}/${metadata.name}`);
  });
  const after = await releases.until((release) => release.status?.health?.degraded === 1);
  expect(after.status?.rollout).toEqual(status?.rollout);
});
