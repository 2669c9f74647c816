import { once } from 'node:events';
import { mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import colors from 'picocolors';
import { Observer } from './observer.ts';
import { prepareCluster } from './prepare.ts';
import { servePipeline, showPromotion } from './promotion.ts';
import { showRollback } from './rollback.ts';
import { Rollout } from './rollout.ts';
import { ROOT, runDemo, showCommand, type Stage } from './run.ts';
import { readShop, SHOP_FOLDER, type ShopObject } from './shop.ts';

// `make demo`: deploys the example shop as a Release to a real Kubernetes control plane, in gated waves. Then
// a version with a broken service is rolled back, and a good commit is promoted while a bad one stays in staging.
// Exits with 0 if all three have happened.

/** Maximum time until the Release is ready; it usually takes about 20 s on two cores. */
const ROLLOUT_LIMIT_MS = 180_000;

const INSTALL = [
  'convoy',
  'install',
  '--grant',
  'cluster-admin',
  '--controller-arg=--allow-loopback-sources',
];
const APPLY = ['convoy', 'apply', 'shop', '-f', SHOP_FOLDER];

const objects = await readShop(ROOT);

async function show(stage: Stage): Promise<void> {
  const { screen, kubectl, info } = stage;
  await screen.step('a disk, and delays for pods', () => prepareCluster(kubectl));
  await showCommand(stage, ...INSTALL);
  // The folder of the cluster is removed with it, however the demo ends.
  const folder = join(dirname(info.kubeconfig), 'demo');
  await mkdir(folder);
  const pipeline = await servePipeline(folder);
  try {
    // The stages get their first commit while the shop arrives.
    await kubectl.output('apply', '-f', pipeline.manifest);
    await bringUp(stage, objects);
    await showRollback(stage, folder);
    await showPromotion(stage, pipeline);
  } finally {
    await pipeline.server.stop();
  }
  screen.line(`\n${colors.green('✔')} ${colors.bold('the demo has succeeded')} after ${screen.elapsed}`);
}

async function bringUp(
  { screen, kubectl, info, signal }: Stage,
  objects: readonly ShopObject[],
): Promise<void> {
  const rollout = new Rollout(screen, objects);
  const watched = objects.map(({ object }) => object);
  const observer = await Observer.start(info.kubeconfig, watched, {
    object: (object, isNew) => rollout.seeObject(object, isNew),
    release: (release) => {
      if (release.metadata.name === 'shop') rollout.seeRelease(release);
    },
    fault: (error) => screen.line(colors.yellow(`  a watch failed and is retried: ${String(error)}`)),
  });
  screen.line(colors.bold(`\n$ kubectl ${APPLY.join(' ')}\n`));
  screen.line(colors.dim('  While the command runs, the shop arrives on the cluster in waves:'));
  try {
    const [printed] = await Promise.all([kubectl.output(...APPLY), inTime(rollout, signal)]);
    screen.live([]);
    screen.line(`\n  ${rollout.summary}`);
    // The lines before the last one report the same waves again.
    screen.entry('  the command ends with:', printed.slice(printed.lastIndexOf('\n') + 1), 4);
  } finally {
    screen.live([]);
    await observer.stop();
  }
}

async function inTime(rollout: Rollout, signal: AbortSignal): Promise<void> {
  const ended = AbortSignal.any([signal, AbortSignal.timeout(ROLLOUT_LIMIT_MS)]);
  const aborted = once(ended, 'abort').then(() => {
    signal.throwIfAborted();
    throw new Error(`not ready after ${ROLLOUT_LIMIT_MS / 1000} s:\n  ${rollout.missing().join('\n  ')}`);
  });
  await Promise.race([rollout.done, aborted]);
}

process.exit(
  await runDemo({
    title: `Convoy: a shop of ${objects.length} objects on a real Kubernetes`,
    show,
    commands: ['kubectl get releases', 'kubectl get pods -n shop -w'],
  }),
);
