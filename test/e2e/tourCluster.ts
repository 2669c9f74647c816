// Where the tour runs. The cluster of CONVOY_TEST_KUBECONFIG has Convoy installed. On any other, the test starts the programs itself.
import { afterEach, beforeAll, beforeEach } from 'vitest';
import { CONTROLLER_USER } from '../../engine/admission/registration.ts';
import type { Cluster } from '../controlplane/cluster.ts';
import { useCluster, useNamespace } from '../controlplane/fixture.ts';
import { workersCluster } from '../controlplane/workersCluster.ts';
import { Admission, useAdmission, VALIDATING } from '../integration/webhook/fixture.ts';
import { ControllerProcess } from '../support/controllerProcess.ts';
import { UsedController } from '../support/useController.ts';

/** Gives each test a namespace in which Releases may write. Call it at the top of the file. */
export function useTourCluster(): Admission {
  const cluster = useCluster();
  const admission = workersCluster().dir === undefined ? useInstalled(cluster) : useStarted(cluster);
  beforeEach(async () => {
    const { namespace } = admission;
    const binding = ['deployer', '--clusterrole=cluster-admin', `--serviceaccount=${namespace}:deployer`];
    await cluster.kubectl('create', 'serviceaccount', 'deployer', '-n', namespace);
    await cluster.kubectl('create', 'rolebinding', ...binding, '-n', namespace);
  });
  return admission;
}

function useStarted(cluster: Cluster): Admission {
  const admission = useAdmission({ cluster });
  // The webhooks know the controller by its user name.
  const controller = new UsedController(async () =>
    ControllerProcess.start(await cluster.kubeconfigFor(CONTROLLER_USER, ['system:masters'])),
  );
  beforeAll(() => controller.start());
  return admission;
}

function useInstalled(cluster: Cluster): Admission {
  const admission = new Admission(cluster, useNamespace(cluster));
  beforeAll(async () => {
    if ((await cluster.api.request('GET', VALIDATING)).status === 404)
      throw new Error(
        'the tour needs Convoy on the cluster of CONVOY_TEST_KUBECONFIG: run `kubectl convoy install`, or use `make test-kind`',
      );
  });
  afterEach(() => cluster.api.must('DELETE', `/api/v1/namespaces/${admission.namespace}`));
  return admission;
}
