import { expect, test } from 'vitest';
import { useOwnCluster } from '../../../controlplane/fixture.ts';
import { configMapYaml } from '../../../support/releases.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { releasesOn } from '../fixture.ts';

const cluster = useOwnCluster();
const releases = releasesOn(cluster);
const convoy = useConvoy(cluster);
const CRD = 'crd/releases.core.convoy.kumodo.io';

test('A Release that goes with its CRD keeps its objects, and install and doctor say why it goes', async () => {
  await releases.create({ source: { inline: configMapYaml('web') } });
  await releases.ready('Applied');
  await releases.controller.stop();
  await cluster.kubectl('delete', CRD, '--wait=false');
  await releases.until(({ metadata }) => metadata.deletionTimestamp !== undefined);
  for (const command of [['install', '--grant', 'none'], ['doctor']]) {
    const { stdout, stderr } = await convoy(command);
    expect(stdout + stderr).toContain('releases.core.convoy.kumodo.io is being deleted');
  }

  await releases.startController();
  await releases.event('Normal', 'LeftBehind', 'CustomResourceDefinition of Releases');
  expect(await releases.find('configmaps/web')).toBeDefined();
});
