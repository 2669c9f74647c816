import { expect, test } from 'vitest';
import { GROUP } from '../../../../api/group.ts';
import { useControlPlane } from '../../../controlplane/fixture.ts';
import { ControllerProcess } from '../../../support/controllerProcess.ts';
import { ROOT } from '../../../support/pages.ts';
import { configMapYaml, createRelease } from '../../../support/releases.ts';

const plane = useControlPlane();

test('A Release names a CRD that a restore has not brought back, and goes on when it exists', async () => {
  const { api, kubeconfigPath } = plane();
  const install = () => plane().kubectl('apply', '--server-side', '-f', `${ROOT}/manifests/crds`);
  await install();
  await plane().kubectl('delete', 'crd', `releaseinventories.${GROUP}`);
  const controller = await ControllerProcess.start(kubeconfigPath, ['--act-as-controller']);
  await createRelease(api, {
    namespace: 'default',
    name: 'app',
    spec: { source: { inline: configMapYaml('a') } },
  });
  const ready = () =>
    plane().kubectl('get', 'release', 'app', '-o', 'jsonpath={.status.conditions[?(@.type=="Ready")]}');
  await expect.poll(ready).toMatch(/lacks the CRD releaseinventories.*kubectl convoy upgrade/);
  await install();
  await expect.poll(ready).toContain('"Applied"');
  await controller.stop();
});
