import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { processesNaming, tied } from '../controlplane/processes.ts';
import { deploymentHistory, expectFrontendHeld } from '../support/shopHistory.ts';
import { LONG_ONLY } from '../support/size.ts';

const DEMO = join(import.meta.dirname, '../demo/demo.ts');
const LIMIT_MS = 240_000;

interface Demo {
  process: ChildProcess;
  /** Folder of all files of the demo and its processes. */
  folder: string;
  output: () => string;
  code: Promise<unknown>;
}

async function startDemo(): Promise<Demo> {
  const folder = await mkdtemp(join(tmpdir(), 'convoy-demo-test-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const child = spawn(...tied(process.execPath, [DEMO]), {
    env: { ...process.env, TMPDIR: folder, NO_COLOR: '1', KEEP: '' },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => (output += text));
  return {
    process: child,
    folder,
    output: () => output,
    code: once(child, 'close').then(([code]) => code as unknown),
  };
}

/** Resolves when the output contains this text. */
function whenItSays(demo: Demo, text: string): Promise<undefined> {
  const said = Promise.withResolvers<undefined>();
  demo.process.stdout?.on('data', () => {
    if (demo.output().includes(text)) said.resolve(undefined);
  });
  return said.promise;
}

/** Sends a single signal when the first object exists: a second one would stop the demo before its last output. */
function killWhenApplying(demo: Demo, signal: NodeJS.Signals): void {
  const listen = () => {
    if (!demo.output().includes('Namespace ')) return;
    demo.process.stdout?.off('data', listen);
    demo.process.kill(signal);
  };
  demo.process.stdout?.on('data', listen);
}

/** The order in which objects appear and become ready, according to the gates of the Release. */
const WAVES = [
  '+ StatefulSet               shop/database',
  '✔ StatefulSet               shop/database',
  '+ Job                       shop/migrate-schema-v14',
  '✔ Job                       shop/migrate-schema-v14',
  '+ Deployment                shop/payment',
  '✔ Deployment                shop/payment',
  '+ Deployment                shop/frontend',
  '✔ Deployment                shop/frontend',
];

/** The parts, ordered by their first occurrence. */
function inOrder(output: string, parts: readonly string[]): string[] {
  return [...parts].sort((a, b) => output.indexOf(a) - output.indexOf(b));
}

/** Waits until no file and no process is left: the process of the cluster may end shortly after the demo. */
async function expectNothingLeft(demo: Demo): Promise<void> {
  await expect.poll(() => readdir(demo.folder)).toEqual([]);
  await expect.poll(() => processesNaming(demo.folder)).toEqual([]);
}

it(
  'The demo brings up the shop in waves, rolls a version back, promotes a commit, and leaves nothing behind',
  async () => {
    const demo = await startDemo();
    const history = whenItSays(demo, '$ kubectl convoy install').then(() =>
      deploymentHistory(demo.folder, whenItSays(demo, 'has succeeded after')),
    );
    expect(await demo.code, demo.output()).toBe(0);
    expectFrontendHeld(await history);
    const output = demo.output();
    expect(output).toMatch(/\$ kubectl convoy install --grant cluster-admin .*\n[^]*\nConvoy works\.\n/);
    expect(output).toContain('$ kubectl convoy apply shop -f manifests/examples/shop\n');
    expect(output).toContain('Release shop in default is ready: 35 objects in 5 waves');
    expect(output).toContain('35 of 35 objects, 9 of 9 workloads ready');
    expect(output).toMatch(/\+ ProductCatalog +shop\/winter/);
    expect(output).toMatch(/✔ StatefulSet +shop\/database {2}1\/1 ready/);
    expect(inOrder(output, WAVES)).toEqual(WAVES);
    expect(output).toMatch(/error: .* of shop in default has failed\n[^]*now: it was rolled back/);
    expect(output).toMatch(/wave never began .*frontend:7\.3\.0\n/);
    expect(output).toContain('so production runs 3.2.0');
    expect(output).toMatch(/\$ kubectl convoy release stages production\n[^]*Update the payment library/);
    expect(output.trimEnd()).toMatch(/✔ the demo has succeeded after .*s$/);
    await expectNothingLeft(demo);
  },
  LIMIT_MS,
);

it(
  'The demo stops everything that it started when it is interrupted',
  { ...LONG_ONLY, timeout: LIMIT_MS },
  async () => {
    const demo = await startDemo();
    killWhenApplying(demo, 'SIGINT');
    expect(await demo.code, demo.output()).toBe(130);
    expect(demo.output()).toContain('interrupted, everything stopped after');
    await expectNothingLeft(demo);
  },
);

it(
  'Everything that the demo started stops when the demo is killed',
  { ...LONG_ONLY, timeout: LIMIT_MS },
  async () => {
    const demo = await startDemo();
    killWhenApplying(demo, 'SIGKILL');
    await demo.code;
    await expectNothingLeft(demo);
  },
);
