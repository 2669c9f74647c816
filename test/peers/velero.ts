import { execFile } from 'node:child_process';
import { mkdir, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect } from 'vitest';
import type { Cluster } from '../controlplane/cluster.ts';
import { freePorts } from '../controlplane/ports.ts';
import { tied } from '../controlplane/processes.ts';
import { folderOf } from './folder.ts';
import type { Programs } from './programs.ts';

const BUCKET = 'velero';
const LOGIN = { AWS_ACCESS_KEY_ID: 'velero', AWS_SECRET_ACCESS_KEY: 'key-of-the-test' };

/** Runs SeaweedFS with an empty bucket. @returns the address of its S3 */
export async function startBucket(programs: Programs): Promise<string> {
  const names = ['master', 'volume', 'filer', 's3'].flatMap((name) => [`${name}.port`, `${name}.port.grpc`]);
  const ports = await freePorts(names.length);
  const urlOf = (name: string): string => `http://127.0.0.1:${ports[names.indexOf(`${name}.port`)]}`;
  await programs.start(
    [
      ...[join(folderOf('velero'), 'weed'), 'server', '-s3', `-dir=${programs.folder}`],
      ...['-ip=127.0.0.1', '-ip.bind=127.0.0.1', '-master.telemetry=false', '-s3.port.iceberg=0'],
      ...['-master.volumeSizeLimitMB=64', '-volume.max=32'],
      ...names.map((name, index) => `-${name}=${ports[index]}`),
    ],
    { ready: /Start Seaweed S3 API Server/, env: LOGIN },
  );
  const created = await fetch(`${urlOf('filer')}/buckets/${BUCKET}/`, { method: 'POST' });
  expect(created.ok, await created.text()).toBe(true);
  return urlOf('s3');
}

/** Runs the server of Velero, with its defaults, beside a control plane. @returns a function that runs a command `velero …` */
export async function startVelero(
  cluster: Cluster,
  programs: Programs,
  s3Url: string,
): Promise<(command: string) => Promise<string>> {
  const program = join(folderOf('velero'), 'velero');
  const velero = async (command: string): Promise<string> => {
    const env = { HOME: programs.folder, KUBECONFIG: cluster.kubeconfigPath, PATH: process.env['PATH'] };
    return (await promisify(execFile)(...tied(program, command.split(' ').slice(1)), { env })).stdout;
  };
  await velero('velero install --crds-only');
  await cluster.api.request('POST', '/api/v1/namespaces', { metadata: { name: 'velero' } });
  await cluster.api.must('POST', '/apis/velero.io/v1/namespaces/velero/backupstoragelocations', {
    ...{ apiVersion: 'velero.io/v1', kind: 'BackupStorageLocation', metadata: { name: 'default' } },
    spec: {
      ...{ provider: 'aws', default: true, backupSyncPeriod: '2s', objectStorage: { bucket: BUCKET } },
      config: { s3Url, region: 'local', s3ForcePathStyle: 'true', checksumAlgorithm: '' },
    },
    // Otherwise the server would look for backups only after a minute.
    status: { phase: 'Available' },
  });
  // A restore reads the image of the server from there.
  await cluster.kubectl(
    ...'-n velero create deployment velero --image=velero/velero:v1 --replicas=0'.split(' '),
  );
  await programs.logIn(cluster, 'velero');
  const plugins = join(programs.folder, 'plugins');
  await mkdir(plugins);
  await symlink(join(folderOf('velero'), 'velero-plugin-for-aws'), join(plugins, 'velero-plugin-for-aws'));
  await programs.start(
    [
      program,
      'server',
      `--plugin-dir=${plugins}`,
      '--metrics-address=127.0.0.1:0',
      '--profiler-address=127.0.0.1:0',
    ],
    { ready: /Starting workers/, env: { ...LOGIN, AWS_EC2_METADATA_DISABLED: 'true' } },
  );
  return velero;
}
