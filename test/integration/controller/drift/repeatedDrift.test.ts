import { expect, test } from 'vitest';
import { configMapYaml, readyMessage } from '../../../support/releases.ts';
import { useReleases } from '../fixture.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const releases = useReleases();

/** @returns how often `act` was completed before `end` was */
async function repeatUntil(end: Promise<unknown>, act: (time: number) => Promise<void>): Promise<number> {
  const ended = end.then(() => true);
  let times = 0;
  while (!(await Promise.race([ended, act(times).then(() => false)]))) times++;
  return times;
}

test(
  'Repeated edits by another client are corrected at once a hundred times, then more slowly, and an event names the client',
  LONG_ONLY,
  async () => {
    await releases.create({ source: { inline: configMapYaml('web', { color: 'green' }) } });
    await releases.ready('Applied');
    const collection = `/api/v1/namespaces/${releases.namespace}/configmaps`;
    const isGreen = (object: { [field: string]: unknown }): boolean =>
      (object['data'] as { color: string }).color === 'green';
    const warned = releases.event('Warning', 'Contested', 'the field manager rival');
    const editAndAwaitCorrection = async (edit: number) => {
      await releases.cluster.api.must('PATCH', `${collection}/web?fieldManager=rival`, {
        data: { color: `red-${edit}` },
      });
      await releases.cluster.api.waitForNamed(collection, 'web', isGreen);
    };
    const began = performance.now();
    const edits = await repeatUntil(warned, editAndAwaitCorrection);
    expect(edits).toBeGreaterThan(100);
    const further = 10;
    for (let edit = 1; edit <= further; edit++) await editAndAwaitCorrection(edits + edit);
    // After the first hundred, each second has one correction at once, and one that has waited. A slow machine only takes longer.
    expect((performance.now() - began) / 1000).toBeGreaterThan((edits + further - 103) / 2);
    const event = await warned;
    expect(event['note']).toContain('ConfigMap web in');
  },
);

test('An event tells a user who edits an object that the edit was reverted, and how to keep it', async () => {
  await releases.create({ source: { inline: configMapYaml('web', { color: 'green' }) } });
  await releases.ready('Applied');
  const path = `/api/v1/namespaces/${releases.namespace}/configmaps/web`;
  await releases.cluster.api.must('PATCH', `${path}?fieldManager=kubectl-edit`, { data: { color: 'red' } });
  const event = await releases.event('Normal', 'DriftCorrected', 'kubectl-edit has changed data.color');
  expect(event['note']).toContain(
    `kubectl convoy release allow-drift app configmap/web -n ${releases.namespace}`,
  );
  await releases.cluster.api.must('DELETE', path);
  await releases.event('Normal', 'DriftCorrected', `ConfigMap web in ${releases.namespace}: it was deleted`);
});

test('An object that is deleted again and again is not applied again for a while, and the status reports this', async () => {
  await releases.create({ source: { inline: configMapYaml('web') } });
  await releases.ready('Applied');
  const collection = `/api/v1/namespaces/${releases.namespace}/configmaps`;
  for (let time = 0; time <= 10; time++) {
    await releases.cluster.api.waitForNamed(collection, 'web', () => true);
    await releases.cluster.api.must('DELETE', `${collection}/web`);
  }
  const resting = await releases.ready('Retrying');
  expect(readyMessage(resting)).toContain(
    `ConfigMap web in ${releases.namespace}: it is deleted again and again after it was applied`,
  );
  await releases.ready('Applied');
  expect(await releases.find('configmaps/web')).toBeDefined();
});
