import { execFile, spawn } from 'node:child_process';
import { mkdir, writeFile } from 'node:fs/promises';
import { delimiter, dirname, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { API_VERSION } from '../../api/group.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import { type ControlPlane, startControlPlane } from '../controlplane/controlPlane.ts';
import { tied } from '../controlplane/processes.ts';
import { Releases } from '../integration/controller/fixture.ts';
import { ensurePrograms } from '../../tools/programs/go.ts';
import { crdFields } from './crdFields.ts';
import { type Format, namespaceOf, recordingPath } from './formats.ts';
import { interfaceOf, jsonFields } from './interface.ts';
import {
  COMMANDS,
  createFleet,
  playChart,
  playChartStates,
  playDroppedKey,
  playGrace,
  playReleases,
  playRemoved,
  playRunningHook,
  playSet,
  playSetWithFleet,
  playUndecided,
  playWaiting,
} from './scenario.ts';
import { readStored } from './stored.ts';

// node test/compatibility/record.ts FORMAT CHECKOUT
// Runs the controller and the plugin of a release on a new cluster, and records what they store and print. The checkout needs
// `make build` (docs/operation/compatibility.md, "Recording a release").

const run = promisify(execFile);
const format = Number(process.argv[2]) as Format;
const root = resolve(process.argv[3] ?? '');
const namespace = namespaceOf(format);
const records = `/apis/${API_VERSION}/namespaces/${namespace}`;
/** Format 1 had neither charts nor Fleets, and made no promise about its commands. */
const isFirst = format === 1;

const programs = await ensurePrograms('render', (line) => console.log(line));
const plane = await startControlPlane();
const env = {
  ...process.env,
  KUBECONFIG: plane.kubeconfigPath,
  PATH: `${programs}${delimiter}${process.env['PATH'] ?? ''}`,
};
try {
  await plane.kubectl('apply', '--server-side', '-f', join(root, 'manifests', 'crds'));
  await plane.kubectl('get', '--raw', '/apis');
  await plane.kubectl('wait', '--for=condition=Established', 'crd', '--all');
  await plane.kubectl('create', 'namespace', namespace);
  const flags = ['--kubeconfig', plane.kubeconfigPath, '--listen', '127.0.0.1:0', '--leader-elect=false'];
  const args = [join(root, 'controller', 'main.ts'), ...flags, ...(isFirst ? [] : ['--act-as-controller'])];
  const controller = spawn(...tied(process.execPath, args), { env, stdio: 'inherit' });
  await play(plane);
  if (!isFirst) await save('answers.jsonl', await answers());
  controller.kill();
  await save(
    'objects.jsonl',
    (await readStored(plane.api, namespace)).map((stored) => JSON.stringify(stored)),
  );
  await save('crds.txt', crdFields(root));
  if (!isFirst) await save('interface.txt', await interfaceOf(root));
} finally {
  await plane.stop();
}

async function play(cluster: ControlPlane): Promise<void> {
  const { api } = cluster;
  const releases = new Releases(cluster, () => namespace);
  await api.must('POST', `${records}/clusters`, {
    apiVersion: API_VERSION,
    kind: 'Cluster',
    metadata: { name: 'local' },
  });
  await playReleases(releases);
  if (isFirst) return;
  await playChart(releases);
  await releases.untilGone('jobs', 'seed');
  if (format >= 4) await Promise.all([playChartStates(releases), playSet(api, releases)]);
  if (format >= 5) await Promise.all([playWaiting(releases), playSetWithFleet(api, releases)]);
  if (format >= 6) await Promise.all([playGrace(releases), playRunningHook(releases)]);
  if (format === 6 || format === 7) await playRemoved(api, releases, format);
  if (format >= 8) await Promise.all([playDroppedKey(releases), playUndecided(api, releases)]);
  await createFleet(api, releases);
  const rollout = (
    version: string,
    is: (status: NonNullable<FleetRollout['status']>) => boolean,
  ): Promise<unknown> =>
    api.waitFor(`${records}/fleetrollouts`, (object) => {
      const { spec, status = {} } = object as unknown as FleetRollout;
      return spec.version === version && is(status);
    });
  await rollout('1.0.0', ({ state }) => state === 'Completed');
  await convoy('fleet set-version kura 1.1.0 --reason new');
  await rollout('1.1.0', ({ waves = [] }) => waves[0]?.converged === 1);
  await convoy('fleet pause kura --reason INC-1');
  await api.waitFor(`${records}/fleets`, (fleet) =>
    JSON.stringify(fleet['status']).includes('"reason":"Paused"'),
  );
}

async function answers(): Promise<string[]> {
  const lines: string[] = [];
  for (const command of COMMANDS) {
    const {
      code = 0,
      stdout,
      stderr,
    } = await convoy(`${command} -o json`).catch((error: unknown) => error as Answer);
    if (stdout === '') throw new Error(`${command} has printed nothing: ${stderr}`);
    lines.push(JSON.stringify({ command, code, fields: jsonFields(JSON.parse(stdout)) }));
  }
  return lines;
}

interface Answer {
  code?: number;
  stdout: string;
  stderr: string;
}

async function convoy(command: string): Promise<Answer> {
  const isLocal = /^(?:version|health) /.test(command);
  const args = [
    join(root, 'dist', 'kubectl-convoy'),
    ...command.split(' '),
    ...(isLocal ? [] : ['-n', namespace]),
  ];
  return await run(process.execPath, args, { env, cwd: root });
}

async function save(name: Parameters<typeof recordingPath>[1], lines: readonly string[]): Promise<void> {
  const path = recordingPath(format, name);
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, `${lines.join('\n')}\n`);
}
