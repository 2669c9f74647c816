import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { PLUGIN_FILE } from '../../tools/plugin/build.ts';
import type { Cluster } from '../controlplane/cluster.ts';
import { onCluster } from '../controlplane/onCluster.ts';
import { createNamespace } from '../controlplane/fixture.ts';
import { ControllerProcess } from '../support/controllerProcess.ts';
import { createRelease, waitForReady } from '../support/releases.ts';
import { configMapIn, sourceOf } from '../support/wavedObjects.ts';
import { bench, median, report, rounded, untilSteady } from './measure.ts';

const WAVES = 5;
const PER_WAVE = 8;
/** BENCH_ROUNDS sets a fixed number of rounds; its test uses it to keep the benchmark short. */
const FIXED_ROUNDS = process.env['BENCH_ROUNDS'];
const ROUNDS = { min: Number(FIXED_ROUNDS ?? 15), max: Number(FIXED_ROUNDS ?? 40), steady: 0.01 };
const RATIO_BAR = 1.9;

/** Milliseconds of each command. */
interface Round {
  status: number;
  get: number;
  kubectl: number;
}

/**
 * Compares `waves status` of a Release with 5 waves, and `release get`, to `kubectl get configmaps` of its 40
 * objects. Measures the whole process, in an order that changes in each round.
 */
await bench(async () => {
  await onCluster({ kwok: false, say }, async (cluster) => {
    const namespace = await applyRelease(cluster);
    const commands: Commands = {
      status: [process.execPath, [PLUGIN_FILE, 'waves', 'status', '-n', namespace]],
      get: [process.execPath, [PLUGIN_FILE, 'release', 'get', '-n', namespace]],
      kubectl: [join(cluster.binDir, 'kubectl'), ['get', 'configmaps', '-n', namespace]],
    };
    await oneRound(cluster, commands, -1);
    const rounds = await untilSteady(
      ROUNDS,
      (round) => oneRound(cluster, commands, round),
      ({ status, kubectl }) => status / kubectl,
    );
    summarise(rounds);
  });
});

function summarise(rounds: Round[]): void {
  // Compute the ratio per round, because other load on the machine slows down all commands.
  const ratioOf = (name: 'status' | 'get'): number =>
    median(rounds.map((round) => round[name] / round.kubectl));
  const worst = Math.max(ratioOf('status'), ratioOf('get'));
  const ms = (name: keyof Round): number => rounded(median(rounds.map((round) => round[name])), 0);
  report({
    name: 'cli',
    value: rounded(worst),
    unit: 'x kubectl',
    bar: RATIO_BAR,
    ok: worst <= RATIO_BAR,
    details: {
      waves: WAVES,
      objects: WAVES * PER_WAVE,
      rounds: rounds.length,
      statusRatio: rounded(ratioOf('status')),
      getRatio: rounded(ratioOf('get')),
      statusMs: ms('status'),
      getMs: ms('get'),
      kubectlMs: ms('kubectl'),
    },
  });
}

/** Applies the Release, and stops the controller before the measurement. */
async function applyRelease(cluster: Cluster): Promise<string> {
  const namespace = await createNamespace(cluster.api, 'bench');
  const controller = await ControllerProcess.start(cluster.kubeconfigPath, ['--act-as-controller']);
  try {
    await createRelease(cluster.api, {
      ...{ namespace, name: 'bench' },
      spec: { source: { inline: manifests() }, healthAssessment: {} },
    });
    await waitForReady(cluster.api, { namespace, name: 'bench' }, 'Applied');
  } finally {
    await controller.stop();
  }
  return namespace;
}

function manifests(): string {
  const objects = Array.from({ length: WAVES * PER_WAVE }, (_, index) =>
    configMapIn({ wave: index % WAVES, strategy: 'waitForHealthy' }, `object-${index}`),
  );
  return sourceOf(...objects);
}

type Commands = Readonly<Record<keyof Round, readonly [program: string, args: readonly string[]]>>;

async function oneRound(cluster: Cluster, commands: Commands, round: number): Promise<Round> {
  const result: Round = { status: 0, get: 0, kubectl: 0 };
  const names = ['status', 'get', 'kubectl'] as const;
  for (const name of round % 2 === 0 ? names : names.toReversed()) {
    result[name] = await wholeProcess(cluster, ...commands[name]);
  }
  say(
    `${round < 0 ? 'warm-up' : `round ${round + 1}`}: ${names.map((name) => `${name} ${rounded(result[name], 0)} ms`).join(', ')}`,
  );
  return result;
}

/** Returns the run time of a process in milliseconds. */
async function wholeProcess(cluster: Cluster, program: string, args: readonly string[]): Promise<number> {
  const env = { ...process.env, KUBECONFIG: cluster.kubeconfigPath };
  const started = performance.now();
  const child = spawn(program, args, { env, stdio: ['ignore', 'pipe', 'inherit'] });
  let lines = 0;
  child.stdout.on('data', (text: Buffer) => (lines += text.toString().split('\n').length - 1));
  const [code] = (await once(child, 'close')) as [number | null];
  const took = performance.now() - started;
  if (code !== 0 || lines < 2)
    throw new Error(`${program} ended with ${code ?? 'a signal'} after ${lines} lines`);
  return took;
}

function say(line: string): void {
  process.stderr.write(`${line}\n`);
}
