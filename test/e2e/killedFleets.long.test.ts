import { setTimeout as elapse } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { useCluster, useNamespace } from '../controlplane/fixture.ts';
import { WriteCutter } from '../faults/writeCutter.ts';
import { Fleets } from '../integration/controller/fleet/fixture.ts';
import { RUNS } from '../integration/controller/fleet/runs.ts';
import { Releases } from '../integration/controller/fixture.ts';
import { ControllerProcess } from '../support/controllerProcess.ts';
import { randomFrom } from '../support/random.ts';
import { SEED, someOf } from '../support/size.ts';

const CHOSEN = someOf(RUNS, { short: 1, long: 1 });
const FLAGS = ['--act-as-controller', '--allow-loopback-clusters'];
/** Kills at random moments, and the longest time between two. */
const KILLS = 5;
const APART_MS = 6_000;
/** A wave takes as long as all starts of the controller in it. Without this, it would be paused on a slow machine. */
const PACE = { waveDeadline: '60m' };
/** Writes of the Fleet itself. Those of Releases are the subject of everyWrite.test.ts. */
const OF_FLEET = /\/fleets|\/fleetrollouts|\/fleetwaves|\/fleetactions/;

const cluster = useCluster();
const fleet = new Fleets(new Releases(cluster, useNamespace(cluster)));
const random = randomFrom(SEED);
let cutter: WriteCutter;
let kubeconfig = '';
let controller: ControllerProcess;

beforeAll(async () => {
  cutter = await WriteCutter.start(cluster.kubeconfigPath);
  kubeconfig = await cutter.kubeconfig(cluster.kubeconfigPath);
});
afterAll(() => cutter.close());
beforeEach(async () => {
  cutter.join();
  controller = await ControllerProcess.start(kubeconfig, FLAGS);
  await fleet.start({ pace: PACE });
});
afterEach(async () => {
  await controller.kill();
  await fleet.stop();
});

/** Kills the controller again and again while something runs. @param next resolves when it is time */
async function killDuring(run: Promise<void>, next: () => Promise<unknown>): Promise<number> {
  const over = run.then(() => true);
  for (let kills = 0; ; kills += 1) {
    if (await Promise.race([over, next().then(() => false)])) return kills;
    await controller.kill();
    cutter.join();
    controller = await ControllerProcess.start(kubeconfig, FLAGS);
  }
}

test.for(CHOSEN)('killed at random moments, %s', async ([, run]) => {
  let kills = 0;
  await killDuring(run(fleet), async () => {
    kills += 1;
    await (kills > KILLS ? new Promise(() => undefined) : elapse(random() * APART_MS));
  });
});

test.for(CHOSEN)('killed after each single write, %s', async ([, run]) => {
  const kills = await killDuring(run(fleet), () => cutter.cutAfter(1, OF_FLEET));
  expect(kills).toBeGreaterThan(3);
});
