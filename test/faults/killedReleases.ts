import type { Cluster } from '../controlplane/cluster.ts';
import { allObjects } from '../support/liveObjects.ts';
import { differences } from './endState.ts';
import { killedRelease, type Life } from './killedRelease.ts';
import { drawPlans, type KillPlan, killsOf, PHASES, UNDISTURBED } from './killPlan.ts';
import { MortalController } from './mortalController.ts';

export interface Outcome {
  kills: number;
  /** Number of Releases that existed while the controller was killed. */
  releases: number;
  /** Result without any kill. */
  undisturbed: Life;
  /** Differences to the undisturbed result, violations of the order, and leftover objects. */
  problems: string[];
}

const NO_LENGTH = { ms: 0, requests: 0 };
const NO_LENGTHS = { apply: NO_LENGTH, change: NO_LENGTH, delete: NO_LENGTH };

/**
 * Applies, changes and deletes a Release without disturbance, then repeats this while killing the controller
 * in each phase, and compares the results.
 * @param seed determines when the controller is killed
 */
export async function killedReleases(
  cluster: Cluster,
  { kills, seed }: { kills: number; seed: number },
  say: (line: string) => void,
): Promise<Outcome> {
  const controller = await MortalController.start(cluster);
  try {
    const before = await allObjects(cluster.api);
    const undisturbed = await killedRelease(cluster, controller, UNDISTURBED, NO_LENGTHS);
    say(
      `undisturbed: ${PHASES.map((phase) => `${phase} ${undisturbed[phase].ms.toFixed(0)} ms`).join(', ')}`,
    );
    const problems = problemsOf('undisturbed', undisturbed, undisturbed);
    const plans = await drawPlans(kills, seed);
    let killed = 0;
    for (const [index, plan] of plans.entries()) {
      const life = await killedRelease(cluster, controller, plan, undisturbed);
      killed += killsOf(plan);
      const found = problemsOf(`Release ${index} (${describe(plan)})`, life, undisturbed);
      say(`${killed} of ${kills} kills: ${found.length === 0 ? 'same result' : found.join('\n  ')}`);
      problems.push(...found);
    }
    const left = [...(await allObjects(cluster.api)).keys()].filter((key) => !before.has(key));
    problems.push(...left.map((key) => `${key} was not deleted`), ...controller.errors);
    return { kills: killed, releases: plans.length, undisturbed, problems };
  } finally {
    await controller.stop();
  }
}

function problemsOf(what: string, life: Life, undisturbed: Life): string[] {
  return PHASES.flatMap((phase) =>
    [...life[phase].problems, ...differences(life[phase].state, undisturbed[phase].state)].map(
      (problem) => `${what}, ${phase}: ${problem}`,
    ),
  );
}

function describe(plan: KillPlan): string {
  return PHASES.map(
    (phase) => `${phase} ${plan[phase].map(({ by, part }) => `${by} ${part}`).join(' and ')}`,
  ).join(', ');
}
