import { onTestFinished } from 'vitest';
import { GROUP } from '../../../api/group.ts';
import { createNamespace } from '../../controlplane/fixture.ts';
import { testFolder } from '../../sources/standIn.ts';
import { CANARY } from '../../support/canary.ts';
import { releasesPath } from '../../support/releases.ts';
import { startDashboard } from '../../support/sharedDashboard.ts';
import { configMapIn, deploymentIn, sourceOf } from '../../support/wavedObjects.ts';
import { Releases } from '../controller/fixture.ts';

const RBAC = 'rbac.authorization.k8s.io';
/** Only those who may see the Release of the shop can know this. */
export const OF_SHOP = 'checkout';

/** The group shop may edit the namespace of the test, and bank another one. The group audit may view both. */
export async function startTeams(shop: Releases, issuer: string) {
  const { cluster } = shop;
  const other = await createNamespace(cluster.api, 'bank');
  const bank = new Releases(cluster, () => other);
  const grant = async ({ namespace }: Releases, name: string, rule: object) => {
    const at = `/apis/${RBAC}/v1/namespaces/${namespace}`;
    await cluster.api.must('POST', `${at}/roles`, {
      metadata: { name },
      rules: [{ resources: ['*'], ...rule }],
    });
    await cluster.api.must('POST', `${at}/rolebindings`, {
      metadata: { name },
      roleRef: { apiGroup: RBAC, kind: 'Role', name },
      subjects: [{ kind: 'Group', name }],
    });
  };
  for (const [name, releases] of Object.entries({ shop, bank })) {
    await grant(releases, name, { apiGroups: ['*'], verbs: ['*'] });
    await grant(releases, 'audit', { apiGroups: [GROUP], verbs: ['get', 'list', 'watch'] });
  }
  const secret = {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: 'db' },
    stringData: { password: '${PASSWORD}' },
  };
  await shop.createSecret('values', { PASSWORD: CANARY });
  const first = [deploymentIn({ wave: 0 }, OF_SHOP), secret];
  await shop.create({
    source: { inline: sourceOf(...first) },
    content: { variablesFrom: [{ kind: 'Secret', name: 'values' }] },
    healthAssessment: {},
  });
  await bank.create({ source: { inline: sourceOf(configMapIn({ wave: 0 }, 'ledger')) } });
  await shop.ready('Applied');
  await shop.inline(sourceOf(...first, configMapIn({ wave: 0 }, OF_SHOP)));
  await shop.ready('Applied');
  const dashboard = await startDashboard(
    cluster,
    { namespace: other, folder: await testFolder() },
    { issuer, groups: ['shop', 'bank', 'audit', 'new'] },
  );
  onTestFinished(async () => {
    await dashboard.stop();
    await cluster.api.must('DELETE', `${releasesPath(other)}/app`);
  });
  return { dashboard, bank };
}
