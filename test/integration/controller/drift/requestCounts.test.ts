import { expect, test } from 'vitest';
import type { AuditEvent } from '../../../controlplane/audit.ts';
import { until } from '../../../bench/manyReleases.ts';
import { configMapYaml } from '../../../support/releases.ts';
import { isByConvoy } from '../../../support/auditOrder.ts';
import { documents, useAuditedReleases } from '../fixture.ts';
import { askedSince, touch } from './reconcileRequests.ts';

const { releases, audit } = useAuditedReleases();

/** Completed requests of Convoy in the test's namespace. */
async function requests(): Promise<AuditEvent[]> {
  const events = await audit.events();
  return events.filter(
    (event) =>
      isByConvoy(event) &&
      event.stage === 'ResponseComplete' &&
      event.objectRef?.namespace === releases.namespace,
  );
}

test('A reconcile without changes sends no requests', async () => {
  await releases.create({ source: { inline: configMapYaml('web') } });
  await releases.ready('Applied');
  const object = await releases.find('configmaps/web');
  const inventory = await releases.inventory();

  // When the second reconcile runs, the first one has finished all of its work.
  await touch(releases, audit, 'once');
  const last = await touch(releases, audit, 'twice');

  expect(await askedSince(audit, last)).toEqual([]);
  expect(await releases.find('configmaps/web')).toEqual(object);
  expect(await releases.inventory()).toEqual(inventory);
  const dryRuns = (await requests()).filter(({ requestURI }) => requestURI.includes('dryRun'));
  expect(dryRuns).toHaveLength(1);
});

test('An install writes the inventory once before its objects, and once with their UIDs', async () => {
  await releases.create({ source: { inline: configMapYaml('web') } });
  await releases.ready('Applied');
  const writes = (await requests()).filter(
    ({ verb, objectRef }) => objectRef?.resource === 'releaseinventories' && verb !== 'get',
  );
  expect(writes.map(({ verb }) => verb)).toEqual(['create', 'patch']);
  const { metadata } = (await releases.find('configmaps/web')) ?? {};
  expect(JSON.stringify(await releases.inventory())).toContain(`"uid":"${metadata?.uid}"`);
});

test('A new render sends only the objects that it changes', async () => {
  await releases.create({ source: { inline: documents(configMapYaml('same'), configMapYaml('other')) } });
  await releases.ready('Applied');
  await releases.inline(documents(configMapYaml('same'), configMapYaml('other', { key: 'new' })));
  await releases.ready('Applied');
  const sent = (await requests())
    .filter(({ requestURI, verb }) => verb === 'patch' && !requestURI.includes('dryRun'))
    .flatMap(({ objectRef }) => (objectRef?.resource === 'configmaps' ? [objectRef.name] : []));
  expect(sent.sort()).toEqual(['other', 'other', 'same']);
});

test('A new render does not read the inventory', async () => {
  await releases.create({ source: { inline: configMapYaml('web') } });
  await releases.ready('Applied');
  const since = await touch(releases, audit, 'before');
  await releases.inline(configMapYaml('web', { key: 'new' }));
  await releases.ready('Applied');
  await touch(releases, audit, 'after');
  const asked = (await askedSince(audit, since)).filter((request) => request.includes('releaseinventories'));
  expect(new Set(asked)).toEqual(new Set(['patch releaseinventories']));
});

test('The health of an object that changes all the time is written to the inventory at most once a second', async () => {
  const rules = [
    { target: { group: '', kind: 'ConfigMap' }, healthy: "data.up == 'yes'", degraded: "data.up == 'no'" },
  ];
  const wanted = configMapYaml('web', { mine: 'yes' });
  await releases.create({ source: { inline: wanted }, healthAssessment: { rules } });
  await releases.until(({ status }) => status?.health?.unknown === 1);
  const begin = performance.now();
  const since = await touch(releases, audit, 'begin');
  let flaps = 0;
  while (performance.now() - begin < 4_000) {
    flaps += 1;
    await releases.patchConfigMap('web', { data: { up: flaps % 2 === 0 ? 'yes' : 'no' } });
    await releases.until(
      ({ status }) =>
        (status?.health?.degraded ?? 0) === flaps % 2 && (status?.health?.healthy ?? 0) !== flaps % 2,
    );
  }
  const seconds = (performance.now() - begin) / 1_000;
  const state = flaps % 2 === 0 ? 'Healthy' : 'Degraded';
  // The last change is written when its second is over.
  await until(async () => JSON.stringify(await releases.inventory()).includes(`"state":"${state}"`));
  const writes = (await askedSince(audit, since)).filter((request) => request === 'patch releaseinventories');
  expect(flaps).toBeGreaterThan(6);
  expect(writes.length).toBeGreaterThan(2);
  expect(writes.length).toBeLessThanOrEqual(Math.ceil(seconds) + 2);
});

test('The inventory lists every object before the first one is applied', async () => {
  await releases.create({ source: { inline: documents(configMapYaml('a'), configMapYaml('b')) } });
  await releases.ready('Applied');
  const done = await requests();
  const listed = done.find(
    ({ verb, objectRef }) => verb === 'create' && objectRef?.resource === 'releaseinventories',
  );
  const applied = done.filter(
    ({ requestURI, objectRef }) => objectRef?.resource === 'configmaps' && !requestURI.includes('dryRun'),
  );
  expect(applied).toHaveLength(2);
  for (const { requestReceivedTimestamp } of applied)
    expect(requestReceivedTimestamp > (listed?.stageTimestamp ?? '9999')).toBe(true);
});

test('A new Release does not look for an inventory or for renders', async () => {
  await releases.create({ source: { inline: configMapYaml('web') } });
  await releases.ready('Applied');
  const reads = (await requests()).filter(({ verb }) => verb === 'get' || verb === 'list');
  expect(reads.map(({ requestURI }) => requestURI)).toEqual([]);
});
