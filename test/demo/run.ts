import { once } from 'node:events';
import { join } from 'node:path';
import colors from 'picocolors';
import { DemoCluster } from './cluster.ts';
import type { ClusterInfo } from './messages.ts';
import { Kubectl } from './programs.ts';
import { Screen } from './screen.ts';

export const ROOT = join(import.meta.dirname, '../..');

class Interrupted extends Error {
  override name = 'Interrupted';
}

/** What a demo has at hand when Kubernetes is running. */
export interface Stage {
  screen: Screen;
  info: ClusterInfo;
  kubectl: Kubectl;
  signal: AbortSignal;
}

interface Demo {
  screen: Screen;
  cluster: DemoCluster;
  signal: AbortSignal;
}

interface Play {
  title: string;
  show: (stage: Stage) => Promise<void>;
  /** Commands to try if the cluster keeps running. */
  commands: readonly string[];
}

/**
 * Starts a cluster, runs a demo on it, and stops everything, unless KEEP=1 is set.
 * @returns the exit code: 0 if the demo has succeeded
 */
export async function runDemo(play: Play): Promise<number> {
  const screen = new Screen(process.stdout, () => performance.now());
  const cluster = await DemoCluster.open(process.argv.slice(2));
  const stop = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.once(signal, () => stop.abort(new Interrupted(signal)));
  }
  const interrupted = once(stop.signal, 'abort').then(() => stop.signal.throwIfAborted());
  const playing = perform(play, { screen, cluster, signal: stop.signal });
  try {
    await Promise.race([playing, interrupted, cluster.failure]);
    return 0;
  } catch (error) {
    return await giveUp(error, playing, { screen, cluster });
  } finally {
    await end(screen, cluster);
    screen.close();
  }
}

async function perform({ title, show, commands }: Play, { screen, cluster, signal }: Demo): Promise<void> {
  screen.line(colors.bold(`\n${title}\n`));
  const info = await startCluster(screen, cluster);
  const kubectl = new Kubectl(info, ROOT, signal);
  await show({ screen, info, kubectl, signal });
  if (process.env['KEEP'] === '1') await leaveRunning(screen, cluster, { info, commands });
}

async function startCluster(screen: Screen, cluster: DemoCluster): Promise<ClusterInfo> {
  let info: ClusterInfo | undefined;
  await screen.step('Kubernetes', async (note) => {
    info = await cluster.startKubernetes(note, (line) => screen.line(colors.dim(`  · ${line}`)));
    return `a control plane of its own and a simulated node, ${info.url}`;
  });
  if (info === undefined) throw new Error('the address of the cluster is unknown');
  return info;
}

/** Shows a command line of kubectl, and then its output. */
export async function showCommand({ screen, kubectl }: Stage, ...args: string[]): Promise<void> {
  const shown = args.map((word) => (word.includes(' ') ? `"${word}"` : word)).join(' ');
  screen.line(colors.bold(`\n$ kubectl ${shown}\n`));
  await kubectl.show(args);
}

async function leaveRunning(
  screen: Screen,
  cluster: DemoCluster,
  { info, commands }: { info: ClusterInfo; commands: readonly string[] },
): Promise<void> {
  await cluster.keep();
  screen.line(`
The cluster keeps running. To use it:

  export KUBECONFIG=${info.kubeconfig}
  export PATH=${join(ROOT, 'dist')}:${info.binDir}:${join(ROOT, 'node_modules/.bin')}:$PATH
${[...commands, 'kubectl get pods -n convoy-system'].map((command) => `  ${command}`).join('\n')}

To stop it:

  kill ${cluster.pid}`);
}

async function end(screen: Screen, cluster: DemoCluster): Promise<void> {
  if (cluster.isKept) return;
  screen.live([colors.dim('  stopping the cluster …')]);
  await cluster.stop();
}

async function giveUp(
  error: unknown,
  playing: Promise<void>,
  { screen, cluster }: Omit<Demo, 'signal'>,
): Promise<number> {
  await end(screen, cluster);
  await Promise.allSettled([playing]);
  screen.live([]);
  if (error instanceof Interrupted) {
    screen.line(`\n${colors.yellow('interrupted')}, everything stopped after ${screen.elapsed}`);
    return 130;
  }
  const message = error instanceof Error ? error.message : String(error);
  screen.line(`\n${colors.red('✖')} ${colors.bold('the demo failed')} after ${screen.elapsed}: ${message}`);
  return 1;
}
