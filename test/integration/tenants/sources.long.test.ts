import { mkdtemp, readdir, rm } from 'node:fs/promises';
import type { RequestListener } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { Header } from 'tar';
import { expect, onTestFinished, test } from 'vitest';
import type { Content } from '../../../api/release.ts';
import { tied } from '../../controlplane/processes.ts';
import { CHART } from '../../sources/chart.ts';
import { FileServer } from '../../sources/fileServer.ts';
import { tarGzOf } from '../../support/archive.ts';
import { OwnMemory } from '../../support/ownMemory.ts';
import { ControllerProcess } from '../../support/controllerProcess.ts';
import { configMapYaml, readyMessage } from '../../support/releases.ts';
import { useCluster, useNamespace } from '../../controlplane/fixture.ts';
import { Releases } from '../controller/fixture.ts';
import { ARE_TIMES_CHECKED } from '../../support/timeLimits.ts';
import { DEFAULT_BUDGET } from '../../../source/programs/budget.ts';

const MIB = 1024 * 1024;
const LIMITS = { seconds: 2, extraMiB: 100 };

const cluster = useCluster();
const releases = new Releases(cluster, useNamespace(cluster));

const files = (content: Readonly<Record<string, string>>): Buffer =>
  tarGzOf(Object.entries(content).map(([path, text]) => ({ path, content: text })));
const chart = (template: string): Buffer => files({ ...CHART, 'shop/templates/config.yaml': template });
const bomb = Array.from({ length: 12 }, (_, index) =>
  index === 0 ? 'a0: &a0 [x,x,x,x,x,x,x,x,x,x]' : `a${index}: &a${index} [${`*a${index - 1},`.repeat(10)}]`,
).join('\n');

const GOOD = {
  yaml: { 'a.yaml': configMapYaml('large'), 'b.yaml': '# comment\n'.repeat(100_000) },
  kustomize: { 'kustomization.yaml': 'resources: [a.yaml]\n', 'a.yaml': configMapYaml('good') },
  helm: CHART,
};

const ZEROS = gzipSync(Buffer.alloc(1024 * MIB), { level: 1 });
const HEAD_OF_ZEROS = Buffer.alloc(512);
new Header({ path: 'a.yaml', type: 'File', size: 1024 * MIB }).encode(HEAD_OF_ZEROS, 0);

const endless: RequestListener = (_, response) => {
  const part = Buffer.alloc(MIB);
  const send = (): void => {
    while (!response.destroyed && response.write(part));
  };
  response.writeHead(200).on('drain', send);
  send();
};

interface Case {
  name: string;
  file: Buffer | RequestListener;
  type?: NonNullable<Content['type']>;
  says: RegExp;
  /** Only helm's own limits can tell this chart from a large one (docs/operation/performance.md, "Bad sources"). */
  inHelm?: { seconds: number };
}

const CASES: readonly Case[] = [
  { name: 'a file without an end', file: endless, says: /is larger than 64 MiB/ },
  {
    name: 'an archive that unpacks to 1 GiB',
    file: Buffer.concat([gzipSync(HEAD_OF_ZEROS), ZEROS]),
    says: /unpacks to more than 64 MiB/,
  },
  { name: '1 GiB of zeros that are no archive', file: ZEROS, says: /is not a readable tar\.gz archive/ },
  {
    name: 'an archive with 20,000 files',
    file: tarGzOf(Array.from({ length: 20_000 }, (_, index) => ({ path: `${index}.yaml` }))),
    says: /more than 10000 files/,
  },
  {
    name: 'a path that leaves the archive',
    file: tarGzOf([{ path: '../a.yaml', content: '' }]),
    says: /is outside of the archive/,
  },
  {
    name: 'a link to a file of the machine',
    file: tarGzOf([{ path: 'a.yaml', type: 'SymbolicLink', linkpath: '/etc/passwd' }]),
    says: /leads out of the archive/,
  },
  {
    name: 'aliases that expand without an end',
    file: files({ 'a.yaml': bomb }),
    says: /a\.yaml:\d+: .*alias/,
  },
  { name: 'duplicate keys', file: files({ 'a.yaml': 'kind: A\nkind: B\n' }), says: /a\.yaml:2: .*kind/ },
  {
    name: 'a kustomization that reads a file of the machine',
    type: 'kustomize',
    file: files({ 'kustomization.yaml': 'configMapGenerator: [{name: a, files: [/etc/passwd]}]\n' }),
    says: /"\/etc\/passwd" is not in the source, but outside of it/,
  },
  {
    name: 'a kustomization with a remote base',
    type: 'kustomize',
    file: files({ 'kustomization.yaml': 'resources: ["github.com/a/b?ref=main"]\n' }),
    says: /is not in the source/,
  },
  {
    name: 'a chart that computes without an end',
    type: 'helm',
    file: chart('{{ range until 100000 }}{{ range until 100000 }}{{ end }}{{ end }}'),
    says: /helm (took longer than|needs more memory than)/,
    // helm-loop and a small run of helm have two seconds each, before the run with the whole budget.
    inHelm: { seconds: 2 * 2 + DEFAULT_BUDGET.cpuMs / 1000 + LIMITS.seconds },
  },
  {
    name: 'a chart that takes all memory',
    type: 'helm',
    file: chart('{{ range until 2000000000 }}{{ end }}'),
    says: /helm needs more memory than/,
    inHelm: { seconds: LIMITS.seconds },
  },
  {
    name: 'a chart with too much output',
    type: 'helm',
    file: chart('{{ repeat 100000000 "a" }}'),
    says: /helm (needs more memory than|wrote more than|failed)/,
    inHelm: { seconds: 10 },
  },
  {
    name: 'a chart that includes itself',
    type: 'helm',
    file: chart('{{ define "a" }}{{ include "a" . }}{{ end }}{{ include "a" . }}'),
    says: /helm (failed|needs more memory)/,
  },
];

test('Hostile sources are rejected by name, quickly, and without much memory', async () => {
  const flags = ['--act-as-controller', '--allow-loopback-sources'];
  const folder = await mkdtemp(join(tmpdir(), 'convoy-hostile-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const controller = await ControllerProcess.start(cluster.kubeconfigPath, flags, (program, args) =>
    tied('env', [`TMPDIR=${folder}`, program, ...args]),
  );
  const memory = new OwnMemory(controller.pid);
  const server = await FileServer.start();
  // The extra memory is what a source needs more than a good one of its type.
  const needs: Record<string, number> = {};
  for (const [type, content] of Object.entries(GOOD)) {
    server.files.set(`/${type}.tgz`, files(content));
    const source = { http: { url: `${server.url}/${type}.tgz` } };
    needs[type] = await memory.during(async () => {
      await releases.create({ source, content: { type } as Content }, { name: type });
      await releases.ready('Applied', type);
    });
  }
  const tooMuch: string[] = [];
  for (const [index, { name, file, type = 'yaml', says, inHelm }] of CASES.entries()) {
    const path = `/${index}.tgz`;
    if (typeof file === 'function') server.others.set(path, file);
    else server.files.set(path, file);
    const started = performance.now();
    const release = `case-${index}`;
    const needed = await memory.during(async () => {
      const http = { url: `${server.url}${path}` };
      await releases.create({ source: { http }, content: { type } }, { name: release });
      await releases.until(({ status }) => status?.lastAttempted?.failure !== undefined, release);
    });
    const seconds = (performance.now() - started) / 1000;
    const extraMiB = needed - (needs[type] ?? 0);
    const use = `${name}: ${seconds.toFixed(1)} s, ${Math.round(extraMiB)} MiB`;
    console.log(use);
    // The process that starts helm comes on top of its budget.
    const mostMiB = LIMITS.extraMiB + (inHelm ? DEFAULT_BUDGET.memoryMiB : 0);
    const mostSeconds = (inHelm ?? LIMITS).seconds;
    expect(readyMessage(await releases.get(release)), name).toMatch(says);
    if ((ARE_TIMES_CHECKED && seconds > mostSeconds) || extraMiB > mostMiB) tooMuch.push(use);
  }
  memory.stop();
  await controller.stop();
  expect(tooMuch).toEqual([]);
  expect(await readdir(folder)).toEqual([]);
});
