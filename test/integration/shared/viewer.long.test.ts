// What a person with the role `view` sees of a failing Release and of its set.
import { expect, onTestFinished, test } from 'vitest';
import { API_VERSION } from '../../../api/group.ts';
import { NEEDS_SECRETS } from '../../../client/dashboard/protocol.ts';
import { Repository } from '../../sources/repository.ts';
import { serveRepository } from '../../sources/servedRepository.ts';
import { testFolder } from '../../sources/standIn.ts';
import { startDashboard } from '../../support/sharedDashboard.ts';
import { useReleases } from '../controller/fixture.ts';
import { barriersOf, usePages } from '../dashboard/browser.ts';
import { useConvoy } from '../plugin/plugin.ts';

const releases = useReleases(['--allow-loopback-sources']);
const pages = usePages(useConvoy(releases.cluster));

function filesOf(version: string): Record<string, string> {
  const annotations = version === 'bad' ? { 'convoy.kumodo.io/test-fail': 'crash' } : {};
  const labels = { site: '${site}' };
  const template = {
    metadata: { labels, annotations },
    spec: { containers: [{ name: 'a', image: `web:${version}` }] },
  };
  const metadata = { name: 'web-${site}' };
  const objects = [
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata,
      spec: { selector: { matchLabels: labels }, template },
    },
    { apiVersion: 'v1', kind: 'Secret', metadata },
    { apiVersion: 'v1', kind: 'ConfigMap', metadata },
  ];
  return Object.fromEntries(objects.map((one) => [`${one.kind}.json`, JSON.stringify(one)]));
}

test('A viewer gets the commits, the live objects and the grid, and no advice to ask for Secrets', async () => {
  const { cluster, namespace } = releases;
  const repository = await Repository.create();
  const first = await repository.commit(filesOf('1'));
  const { git } = await serveRepository(releases, repository);
  const template = {
    metadata: { name: 'web-<< site.name >>', labels: { 'convoy.kumodo.io/account': '<< site.name >>' } },
    spec: {
      source: { git },
      content: { variables: { site: '<< site.name >>' } },
      healthAssessment: { deadline: '5s' },
    },
  };
  const generators = [{ as: 'site', list: [{ name: 'staging' }, { name: 'prod' }] }];
  const fleet = { ownAccounts: ['staging'], canary: { soak: '1s' }, pace: { waveDeadline: '10s' } };
  await cluster.api.must('POST', `/apis/${API_VERSION}/namespaces/${namespace}/releasesets`, {
    ...{ apiVersion: API_VERSION, kind: 'ReleaseSet', metadata: { name: 'sites' } },
    spec: { generators, template, fleet, application: "'web'", interval: '5s' },
  });
  const kubectl = (line: string) => cluster.kubectl('-n', namespace, ...line.split(' '));
  await kubectl('wait --for=condition=Ready releaseset/sites --timeout=2m');
  await repository.commit(filesOf('bad'));
  await kubectl(
    'create role viewer --verb=get,list,watch --resource=*.core.convoy.kumodo.io,deployments,replicasets,pods,pods/log',
  );
  await kubectl('create rolebinding viewer --role=viewer --group=audit');

  const settings = { issuer: 'https://127.0.0.1:1', groups: ['audit'] };
  const dashboard = await startDashboard(cluster, { namespace, folder: await testFolder() }, settings);
  onTestFinished(dashboard.stop);
  const { cookie } = await dashboard.headersOf({ name: 'audit@example.com', groups: ['audit'] });
  const page = await pages.open(`${dashboard.url}/sets/${namespace}/sites`, { extraHTTPHeaders: { cookie } });
  await page.getByRole('button', { name: /^Resume.*Needs: create fleetactions/ }).waitFor();
  expect(await barriersOf(page)).toEqual([]);

  await page
    .getByRole('row', { name: /^staging/ })
    .getByRole('link')
    .click();
  await page.getByText('Your view does not include these kinds: ConfigMap.').waitFor();
  await page.getByRole('region', { name: 'Live objects' }).getByText('Deployment web-staging').waitFor();
  expect(await page.getByText(NEEDS_SECRETS).count()).toBe(1);
  expect(await page.locator(`#history a[href$="/commit/${first}"]`).count()).toBe(1);
  expect(await page.locator('main').innerText()).not.toMatch(/forbidden|permission|What changed/);
  expect(await barriersOf(page)).toEqual([]);
});
