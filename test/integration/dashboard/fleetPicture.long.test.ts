import { expect, test } from 'vitest';
import { useFleet } from '../controller/fleet/fixture.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { barriersOf, usePages } from './browser.ts';

const fleet = useFleet();
const convoy = useConvoy(fleet.releases.cluster);
const pages = usePages(convoy);

test('The page of a Fleet draws its members, links the culprit, and does not offer a version that was abandoned', async () => {
  const { namespace } = fleet.releases;
  const act = (...words: string[]) => convoy(['fleet', ...words, '-n', namespace, '--reason', 'INC-7']);
  await act('set-version', 'kura', '1.0.1', '--expedite', '--skip-canary');
  await fleet.rollout('1.0.1', 'Completed');
  await act('set-version', 'kura', '1.0.0', '--expedite');
  await fleet.until(({ status }) => status?.currentVersion === '1.0.0');
  await act('expedite', 'kura');
  const page = await pages.open((await pages.start(['fleet/kura', '-n', namespace])).url);
  await page.getByRole('listitem').filter({ hasText: 'Expedite' }).getByText('Refused').waitFor();
  const offers = (await page.locator('#actions button').allTextContents()).join();
  expect(offers).toMatch(/^Set version/);
  expect(offers).not.toContain('1.0.1');

  let failures = 0;
  fleet.members.behaviour = (version, member) =>
    version === '1.1.0' && member === 'own' ? { peer_connection_failure_count: (failures += 1) } : {};
  await fleet.edit({ canary: { soak: '10m' }, pace: { waveDeadline: '1h' }, version: '1.1.0' });
  const waves = page.getByRole('region', { name: 'Waves' });
  await waves.getByRole('img', { name: 'Members of wave 0: 1, failing: 1' }).waitFor();
  await waves.getByText('1 run 1.1.0 (20 %)').waitFor();
  expect(await waves.getByRole('heading', { name: 'Wave 0' }).textContent()).toContain('✕');
  await expect
    .poll(() => page.getByRole('region', { name: 'Members' }).getByRole('listitem').first().textContent())
    .toMatch(/^Fails the gate.*own.*account .*1\.1\.0/);
  expect(await barriersOf(page)).toEqual([]);

  await page
    .getByRole('region', { name: 'State' })
    .getByRole('link', { name: `${namespace}/own` })
    .click();
  const member = page.getByRole('region', { name: 'Fleet' });
  await member.getByText('It runs 1.1.0').waitFor();
  await member.getByText(/Signals: .*peerConnectionFailures \d/).waitFor();
  await page.getByRole('region', { name: 'History' }).getByText('1.0.0 → 1.1.0').waitFor();
  expect((await page.locator('#actions button').allTextContents()).join()).not.toContain('Go back');
  expect(await barriersOf(page)).toEqual([]);
});
