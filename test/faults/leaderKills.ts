import * as fc from 'fast-check';
import type { Cluster } from '../controlplane/cluster.ts';
import { createNamespace } from '../controlplane/fixture.ts';
import { isByConvoy } from '../support/auditOrder.ts';
import { ControllerProcess } from '../support/controllerProcess.ts';
import { configMapYaml, createRelease, waitForReady } from '../support/releases.ts';
import { type Resumption, type Terms, termsOf } from './terms.ts';

/** `freeze`: stop the process with SIGSTOP, and resume it when another controller leads. */
export type LeaderFault = 'kill' | 'freeze';

/** Number of objects in the Release that is being applied when the leader fails. */
const OBJECTS = 60;
const APPLIED_WITHIN_MS = 60_000;

/** The fault of one leader. */
interface Plan {
  fault: LeaderFault;
  /** Number of requests for objects of the Release, including dry runs, before the fault. */
  after: number;
  /**
   * Whether a frozen leader resumes as soon as another controller leads. Otherwise it resumes after the
   * Release was applied.
   */
  isLetGoEarly: boolean;
}

interface Candidate {
  name: string;
  process: ControllerProcess;
  /** How many times it has become the leader, and how many times it has lost leadership. */
  led: number;
  ceased: number;
}

export interface LeaderKills extends Terms {
  /** Seconds from each fault to the first write of the next leader. */
  takeovers: number[];
}

/** @param seed determines the faults and their times */
export async function drawFaults(count: number, seed: number): Promise<Plan[]> {
  const plan: fc.Arbitrary<Plan> = fc.record({
    fault: fc.constantFrom<LeaderFault>('kill', 'freeze'),
    after: fc.integer({ min: 1, max: 2 * OBJECTS }),
    isLetGoEarly: fc.boolean(),
  });
  return await fc.sample(plan, { numRuns: count, seed });
}

/**
 * Runs two controllers and repeatedly kills or freezes the leader while it applies a Release. The other one
 * has to finish that Release. The result comes from the audit log.
 */
export async function leaderKills(
  cluster: Cluster,
  plans: readonly Plan[],
  say: (line: string) => void,
): Promise<LeaderKills> {
  const candidates: Candidate[] = [];
  try {
    const namespace = await createNamespace(cluster.api);
    let leader = await candidate(cluster, candidates);
    await leads(leader);
    let other = await candidate(cluster, candidates);
    const faults: number[] = [];
    const resumptions: Resumption[] = [];
    for (const [index, plan] of plans.entries()) {
      const name = `release-${index}`;
      await applyUntil(cluster, { namespace, name }, plan.after);
      faults.push(Date.now() / 1000);
      await injectFault(leader, plan.fault);
      await leads(other);
      if (plan.fault === 'freeze' && plan.isLetGoEarly) resumptions.push(await resume(leader));
      await waitForReady(cluster.api, { namespace, name }, 'Applied', APPLIED_WITHIN_MS);
      if (plan.fault === 'freeze' && !plan.isLetGoEarly) resumptions.push(await resume(leader));
      const next = plan.fault === 'kill' ? await candidate(cluster, candidates) : leader;
      [leader, other] = [other, next];
      say(`${index + 1} of ${plans.length}: ${plan.fault}, ${leader.name} leads`);
    }
    await other.process.stop();
    await leader.process.stop();
    const found = termsOf(await cluster.audit.events(), resumptions);
    return { ...found, takeovers: faults.map((at) => takeover(found.terms, at)) };
  } finally {
    for (const { process } of candidates) await process.kill();
  }
}

/** Starts another controller with its own user name in the audit log, and waits until it knows the leader. */
async function candidate(cluster: Cluster, candidates: Candidate[]): Promise<Candidate> {
  const name = `candidate-${candidates.length}`;
  const kubeconfig = await cluster.kubeconfigFor(name, ['system:masters']);
  const process = await ControllerProcess.start(kubeconfig, ['--leader-elect', '--act-as-controller']);
  const started = { name, process, led: 0, ceased: 0 };
  candidates.push(started);
  await process.logged('leader changed');
  return started;
}

async function leads(candidate: Candidate): Promise<void> {
  candidate.led += 1;
  await candidate.process.logged('this process leads', candidate.led + candidate.ceased);
}

/** Creates a Release and waits until the given number of requests for its objects were sent. */
async function applyUntil(
  cluster: Cluster,
  { namespace, name }: { namespace: string; name: string },
  requests: number,
): Promise<void> {
  const tail = await cluster.audit.tail();
  const objects = Array.from({ length: OBJECTS }, (_, index) => `${name}-${index}`);
  const source = { inline: objects.map((object) => configMapYaml(object)).join('---\n') };
  await createRelease(cluster.api, { namespace, name, spec: { source } });
  await tail.waitFor(
    requests,
    (event) =>
      isByConvoy(event) &&
      event.stage === 'RequestReceived' &&
      event.objectRef?.resource === 'configmaps' &&
      event.verb === 'patch',
    AbortSignal.timeout(APPLIED_WITHIN_MS),
  );
}

async function injectFault({ process: controller }: Candidate, fault: LeaderFault): Promise<void> {
  if (fault === 'kill') await controller.kill();
  else process.kill(controller.pid, 'SIGSTOP');
}

async function resume(candidate: Candidate): Promise<Resumption> {
  const at = Date.now() / 1000;
  process.kill(candidate.process.pid, 'SIGCONT');
  candidate.ceased += 1;
  await candidate.process.logged('this process leads no longer', candidate.ceased);
  return { by: candidate.name, at };
}

function takeover(terms: Terms['terms'], at: number): number {
  const next = terms.find(({ from }) => from > at);
  return (next?.wrote?.first ?? Infinity) - at;
}
