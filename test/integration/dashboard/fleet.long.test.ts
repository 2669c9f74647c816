import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { FleetAction } from '../../../api/fleet/action.ts';
import type { FleetRollout } from '../../../api/fleet/rollout.ts';
import { API_VERSION } from '../../../api/group.ts';
import { generationOf } from '../../../client/dashboard/fleetView.ts';
import { patchRelease } from '../../support/releases.ts';
import { useFleet } from '../controller/fleet/fixture.ts';
import { expectRecorded } from '../docs/recorded.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { dialogOf, usePages } from './browser.ts';

const fleet = useFleet();
const { cluster } = fleet.releases;
const convoy = useConvoy(cluster);
const pages = usePages(convoy);

const at = (name: string) => ({ namespace: fleet.releases.namespace, name });

/** From version 1.1.0 on, the pod of our own account loses its peers. */
async function stoppedByGate(): Promise<void> {
  await patchRelease(cluster.api, at('own'), {
    metadata: { labels: { 'topology.kubernetes.io/region': 'eu-west' } },
  });
  let failures = 0;
  fleet.members.behaviour = (version, member) =>
    version === '1.1.0' && member === 'own' ? { peer_connection_failure_count: (failures += 1) } : {};
  await fleet.edit({ version: '1.1.0' });
  await fleet.rollout('1.1.0', 'Paused');
}

async function why(): Promise<string> {
  const { namespace } = fleet.releases;
  return (await convoy(['fleet', 'why', 'kura', '-n', namespace])).stdout.replaceAll(namespace, 'fleets');
}

async function open(): Promise<Page> {
  const dashboard = await pages.start(['fleet/kura', '-n', fleet.releases.namespace]);
  return await pages.open(dashboard.url);
}

/** Waits until a rollout is in this state and the page knows it: a dialog that opens earlier refuses to act. */
async function shown(page: Page, version: string, state: string): Promise<FleetRollout> {
  const rollout = await fleet.rollout(version, state);
  const current = await fleet.until(({ status }) => status?.rollout === rollout.metadata.name);
  const generation = JSON.stringify(generationOf({ fleet: current, rollout }));
  await expect.poll(() => page.evaluate(() => answers.join(''))).toContain(generation);
  return rollout;
}

/** Clicks an action, fills its dialog, and waits until it was carried out. */
async function act(page: Page, label: string, fields: Record<string, string>): Promise<void> {
  const offers = page.getByRole('group', { name: 'Actions' });
  const button = offers.getByRole('button', { name: `${label}…`, includeHidden: true });
  await button.waitFor({ state: 'attached' });
  if (!(await button.isVisible())) await page.getByText('More', { exact: true }).click();
  await button.click();
  const dialog = page.getByRole('dialog');
  for (const [name, value] of Object.entries(fields)) await dialog.getByLabel(name).fill(value);
  await dialog.getByRole('button', { name: label }).click();
  await dialog.waitFor({ state: 'detached' });
}

async function actions(): Promise<FleetAction['spec'][]> {
  const path = `/apis/${API_VERSION}/namespaces/${fleet.releases.namespace}/fleetactions`;
  const { items } = (await cluster.api.must('GET', path)) as unknown as { items: FleetAction[] };
  return items.map(({ spec }) => spec);
}

test('The page of a Fleet that its gate has stopped names wave, member, region and signal, and a resume updates the member again', async () => {
  await stoppedByGate();
  const page = await open();
  await page.getByRole('heading', { name: 'Wave 0 did not complete within 20s.' }).waitFor();
  await page.getByText(/\/own in eu-west: peerConnectionFailures \d+, was 0 before/).waitFor();
  await expectRecorded('fleet/Paused', why);
  fleet.members.behaviour = () => ({});
  await act(page, 'Resume wave 0', { Reason: 'the firewall is open again' });
  const { status } = await fleet.rollout('1.1.0', 'Completed');
  expect(status?.attempt).toBe(2);
  expect(await actions()).toContainEqual(
    expect.objectContaining({ verb: 'Resume', reason: 'the firewall is open again' }),
  );
  await page.getByRole('heading', { name: 'All members run 1.1.0.' }).waitFor();
  await page.getByText('the firewall is open again').waitFor();
});

test('A version is set, paused, replaced by a hotfix, sent to all and stopped from the page', async () => {
  await fleet.edit({ canary: { soak: '10m' } });
  const page = await open();
  await shown(page, '1.0.0', 'Completed');
  await act(page, 'Set version', { Version: '1.1.0', Reason: 'CHG-1' });
  await shown(page, '1.1.0', 'Running');
  await act(page, 'Pause', { Reason: 'CHG-2' });
  await shown(page, '1.1.0', 'Paused');
  await act(page, 'Set version', { Version: '1.1.1', Reason: 'CHG-3' });
  await fleet.rollout('1.1.0', 'Superseded');
  await shown(page, '1.1.1', 'Running');
  await act(page, 'Update all now', { Reason: 'CHG-4' });
  // This Fleet has never completed 1.1.1, so wave 0 comes first.
  expect((await shown(page, '1.1.1', 'Running')).status?.mode).toBe('CanaryFirst');
  await expect.poll(() => fleet.having('1.1.1')).toEqual(['own']);
  await act(page, 'Stop', { Reason: 'CHG-5' });
  await shown(page, '1.1.1', 'Aborted');
  await act(page, 'Go back to 1.0.0', { Reason: 'CHG-6' });
  await expect.poll(() => fleet.having('1.0.0')).toHaveLength(5);
});

test('"Update all now" skips wave 0 only if the version is typed', async () => {
  await fleet.edit({ canary: { soak: '10m' }, version: '1.1.0' });
  const page = await open();
  await shown(page, '1.1.0', 'Running');
  await act(page, 'Update all now', { 'To skip the canary': '1.1.0', Reason: 'an outage' });
  expect((await fleet.rollout('1.1.0', 'Completed')).status?.mode).toBe('Expedited');
});

test('A wave that waits for an approval gets it from the page', async () => {
  await fleet.edit({ canary: { approval: 'Required' }, version: '1.1.0' });
  await act(await open(), 'Approve', { Reason: 'CHG-7' });
  await fleet.rollout('1.1.0', 'Completed');
  expect(await actions()).toContainEqual(expect.objectContaining({ verb: 'Approve', version: '1.1.0' }));
});

test('Behind an approval, "Update all now" and Approve each say what the audit log then shows', async () => {
  const waves = [{ percent: 25, soak: '1s', approval: 'Required' as const }, { soak: '10m' }];
  await fleet.edit({ waves, version: '1.1.0' });
  const page = await open();
  await page.getByRole('button', { name: /^Approve/ }).waitFor();
  const known = new Set((await cluster.audit.events()).map(({ auditID }) => auditID));
  const written = async () => {
    const names = (await cluster.audit.events()).flatMap(({ auditID, verb, objectRef }) =>
      !known.has(auditID) && verb === 'patch' && objectRef?.resource === 'releases' && !objectRef.subresource
        ? (objectRef.name ?? [])
        : [],
    );
    return [...new Set(names)].filter((name) => name !== 'own').sort();
  };
  const says = async (label: RegExp, text: string) => {
    await (await dialogOf(page, label)).getByText(text).waitFor();
    await page.keyboard.press('Escape');
  };
  await says(/^Update all now/, 'Nothing is updated until the wave that waits is approved.');
  await act(page, 'Update all now', { Reason: 'CHG-1' });
  await expect.poll(async () => (await shown(page, '1.1.0', 'Running')).status?.mode).not.toBe('Progressive');
  await says(/^Approve/, 'all members up to the next approval are updated to 1.1.0 at once');
  expect(await written()).toEqual([]);
  await act(page, 'Approve', { Reason: 'CHG-2' });
  await expect.poll(written, { timeout: 30_000 }).toEqual(['a', 'b', 'c', 'd']);
});
