import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import type { ApiObject } from '../../controlplane/apiAccess.ts';
import type { Cluster } from '../../controlplane/cluster.ts';
import { configMapIn, deploymentIn, type Fate, sourceOf } from '../../support/wavedObjects.ts';
import type { Answer } from '../plugin/plugin.ts';

/** A folder with these files, for the rest of the test. */
export async function folderWith(files: Readonly<Record<string, string | Uint8Array>>): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'convoy-apply-'));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  for (const [path, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), content);
  }
  return folder;
}

/** Two gated waves, and an object that only this version has. */
export function version(number: number, fate: Fate = {}): Promise<string> {
  const front = configMapIn({ wave: 1, strategy: 'waitForHealthy' }, `only-${number}`);
  return folderWith({
    'app.yaml': sourceOf(deploymentIn({ wave: 0 }, 'store', { hasProbe: true, ...fate }), front),
  });
}

export function chartWith(template: string, others: Record<string, string> = {}): Promise<string> {
  const chart = 'apiVersion: v2\nname: shop\nversion: 1.0.0\n';
  return folderWith({ 'Chart.yaml': chart, 'templates/all.yaml': template, ...others });
}

/** Fails with the whole output if the exit code is another one. @returns that output */
export async function ends(code: number, running: Promise<Answer>): Promise<string> {
  const { stdout, stderr, code: found } = await running;
  expect(found, stdout + stderr).toBe(code);
  return stdout + stderr;
}

const KINDS = 'configmaps,secrets,deployments,jobs,leases,releases,releaseinventories';

/** What a command could have left in a namespace, by `Kind/name`. */
export async function objectsIn(
  cluster: Pick<Cluster, 'kubectl'>,
  namespace: string,
): Promise<Record<string, ApiObject>> {
  const { items } = JSON.parse(await cluster.kubectl('get', KINDS, '-n', namespace, '-o', 'json')) as {
    items: ApiObject[];
  };
  const own = items.filter(({ metadata }) => metadata.name !== 'kube-root-ca.crt');
  return Object.fromEntries(
    own.map((object) => [`${String(object['kind'])}/${object.metadata.name}`, object]),
  );
}

/** Everything but the Release and its inventory, whose statuses each command writes. */
export function versionsOf(objects: Record<string, ApiObject>): Record<string, unknown> {
  const applied = Object.entries(objects).filter(([name]) => !name.startsWith('Release'));
  return Object.fromEntries(
    applied.map(([name, { metadata }]) => [
      name,
      [metadata['uid'], metadata['generation'] ?? metadata['resourceVersion']],
    ]),
  );
}
