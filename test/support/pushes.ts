import { afterAll, beforeAll } from 'vitest';
import type { Cluster } from '../controlplane/cluster.ts';
import type { ControllerProcess } from './controllerProcess.ts';

export const PUSH_SECRET = 'only-the-git-host-knows-this';
const SECRETS = '/api/v1/namespaces/default/secrets';

/** For controllers with `--leader-elect-namespace=default`. */
export function usePushSecret(cluster: Cluster): void {
  beforeAll(async () => {
    await cluster.api.must('POST', SECRETS, {
      metadata: { name: 'convoy-push' },
      stringData: { secret: PUSH_SECRET },
    });
  });
  afterAll(async () => {
    await cluster.api.must('DELETE', `${SECRETS}/convoy-push`);
    await cluster.api.request(
      'DELETE',
      '/apis/coordination.k8s.io/v1/namespaces/default/leases/convoy-pushes',
    );
  });
}

export function pushUrlOf({ log }: ControllerProcess): string {
  return String(log.find(({ msg }) => msg === 'receiving pushes')?.['url']);
}
