// The shared dashboard as a process, with the rights and flags that `install` gives it.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { DASHBOARD_NAME, type DashboardSettings } from '../../api/dashboard.ts';
import { Cookies } from '../../dashboard/login/cookies.ts';
import type { Person } from '../../dashboard/login/provider.ts';
import { containerOf, installation } from '../../engine/installation/installation.ts';
import { readManifests } from '../../tools/generate/readManifests.ts';
import type { Cluster } from '../controlplane/cluster.ts';
import { readCredentials, writeKubeconfig } from '../controlplane/kubeconfig.ts';
import { freePorts } from '../controlplane/ports.ts';
import { tied } from '../controlplane/processes.ts';
import { ProgramProcess } from './programProcess.ts';

class DashboardProcess extends ProgramProcess {
  static async start(args: string[], caFile: string): Promise<DashboardProcess> {
    const trusting = (file: string, all: readonly string[]) =>
      tied('env', [`NODE_EXTRA_CA_CERTS=${caFile}`, file, ...all]);
    return await new DashboardProcess('dashboard', args, trusting).listening();
  }
}

/** It trusts the authority of the cluster. @param namespace for its own objects */
export async function startDashboard(
  cluster: Cluster,
  { namespace, folder }: { namespace: string; folder: string },
  given: Omit<DashboardSettings, 'url' | 'secret'>,
) {
  const port = (await freePorts(1)).join();
  const url = `http://localhost:${port}`;
  const dashboard = { ...given, url, secret: 'client' };
  const { access, programs } = installation(await readManifests(), {
    namespace,
    isNamespaced: false,
    image: 'a',
    dashboard,
  });
  const [file, kubeconfig, caFile] = [
    join(folder, 'access.json'),
    join(folder, 'kubeconfig'),
    join(folder, 'ca.crt'),
  ];
  await writeFile(
    file,
    JSON.stringify({
      apiVersion: 'v1',
      kind: 'List',
      items: access.filter(({ metadata }) => metadata.name === DASHBOARD_NAME),
    }),
  );
  await cluster.kubectl('apply', '--server-side', '-f', file);
  const token = (await cluster.kubectl('create', 'token', DASHBOARD_NAME, '-n', namespace)).trim();
  const caPem = (await cluster.authority()).pem;
  await writeFile(caFile, caPem);
  await writeKubeconfig(
    kubeconfig,
    { url: (await readCredentials(cluster.kubeconfigPath)).url, caPem },
    { token },
  );
  const args = [
    ...programs.slice(-1).flatMap((program) => containerOf(program).args),
    `--kubeconfig=${kubeconfig}`,
  ];
  const startReplica = (at = '0') => DashboardProcess.start([...args, `--listen=127.0.0.1:${at}`], caFile);
  const process = await startReplica(port);
  const secrets = `/api/v1/namespaces/${namespace}/secrets`;
  const data = (await cluster.api.must('GET', `${secrets}/${DASHBOARD_NAME}`))['data'] as Record<
    string,
    string
  >;
  const cookies = new Cookies(Buffer.from(data['cookie-key'] ?? '', 'base64'), given);
  return {
    ...{ url, process, kubeconfig, startReplica },
    setClient: (id: string, secret: string) =>
      cluster.api.must('POST', secrets, {
        metadata: { name: 'client' },
        stringData: { 'client-id': id, 'client-secret': secret },
      }),
    /** What the page of a person sends after a login. */
    headersOf: async (person: Person, seconds?: number) => {
      const headers = { cookie: '', origin: url, 'x-convoy-token': 'none' };
      const appendHeader = (_: string, value: string) => (headers.cookie = value.split(';')[0] ?? '');
      await cookies.writeLogin({ appendHeader } as never, person, seconds);
      return headers;
    },
    stop: async () => {
      await process.stop();
      await cluster.kubectl('delete', '-f', file);
    },
  };
}
