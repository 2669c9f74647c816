// Applies the plan of an installation, in an order in which nothing is blocked if a step fails.
import { CliProblem } from '../../client/base/problem.ts';
import type { Session } from '../../client/session/session.ts';
import { ARCHITECTURES } from '../../engine/installation/installation.ts';
import { isTooOld, OLDEST } from '../../kube/serverVersion.ts';
import type { Invocation } from '../cli/command.ts';
import { upgradePrograms } from './deployments.ts';
import { refuseEndingTypes } from './endingTypes.ts';
import { unservedWarning } from './localReleases.ts';
import { requireNodes } from './nodes.ts';
import {
  applyObjects,
  type ApplyOptions,
  applyThroughWebhook,
  isEstablished,
  untilObjects,
} from './objects.ts';
import type { Plan } from './plan.ts';
import { untilReady } from './programs.ts';
import { ensurePushSecret } from './pushSecret.ts';
import { type InstallRecord, writeRecord } from './record.ts';
import { register } from './registration.ts';
import { Steps } from './steps.ts';
import { checkWebhook, isTrusted } from './webhookCheck.ts';
import { loginSteps } from './dashboard.ts';

export interface Change {
  call: Invocation;
  session: Session;
  before: InstallRecord | undefined;
  options: ApplyOptions;
  onFirstWrite: () => void;
}

/**
 * @param afterRights ends that step, and says what it has granted
 * @returns why a webhook is left out, and the warning about Releases of `--local`
 */
export async function bring(
  change: Change,
  plan: Plan,
  afterRights: () => Promise<string>,
): Promise<{ leftOut: string; unserved: string[] }> {
  const { call, session, before, options } = change;
  const { client } = session;
  const { parts, grants, record } = plan;
  const { settings } = record;
  const steps = new Steps(call);
  await requireNodes(client, settings.architectures ?? ARCHITECTURES);
  await refuseEndingTypes(client, parts.crds);
  await applyObjects(client, parts.namespace, options);
  change.onFirstWrite();
  await writeRecord(client, record);
  await steps.run('API', async () => {
    await applyObjects(client, parts.crds, options);
    await untilObjects(client, parts.crds, isEstablished, options.signal);
    return `${parts.crds.length} kinds of objects`;
  });
  await steps.run('rights', async () => {
    await applyObjects(client, [...parts.access, ...grants], options);
    return await afterRights();
  });
  // Once the controller runs, nothing shows which Releases were local.
  const unserved =
    record.flags?.['controller']?.includes('--act-as-controller') === true
      ? []
      : await unservedWarning(session, settings);
  if (settings.receivesPushes === true)
    await steps.run('pushes', () => ensurePushSecret(client, settings.namespace));
  await (before === undefined ? applyObjects : upgradePrograms)(client, parts.programs, options);
  const leftOut = await untilWorking(steps, plan, change);
  await steps.run('health rules', async () => {
    // The webhook compiles one set at a time. On a slow node, the last of many would miss its timeout.
    for (const set of parts.healthRules) await applyThroughWebhook(client, set, options);
    return `for ${parts.healthRules.length} operators`;
  });
  const { dashboard } = settings;
  if (dashboard !== undefined)
    await steps.run('login', () => loginSteps(client, settings.namespace, dashboard));
  return { leftOut, unserved };
}

export function requireVersion(version: string | undefined): void {
  if (isTooOld(version ?? ''))
    throw new CliProblem(`Convoy needs Kubernetes 1.${OLDEST} or later`, {
      why: [`this cluster has ${version ?? ''}`],
      hints: ['upgrade the cluster, or use another one: --context NAME'],
    });
}

/** @returns what was left out */
async function untilWorking(
  steps: Steps,
  { parts, record: { settings } }: Plan,
  { session, options }: Change,
): Promise<string> {
  const { signal } = options;
  const { client } = session;
  let leftOut = '';
  for (const program of parts.programs) {
    const name = program.metadata.name.replace('convoy-', '');
    await steps.run(name, async (note) => {
      const text = await untilReady(session, program, { note, signal });
      if (name !== 'webhook') return text;
      // Only now: without an answer, these configurations would block all changes of Releases.
      leftOut = await register(client, parts.webhooks, options);
      // The webhook writes its certificate authority into its configurations.
      await untilObjects(client, parts.webhooks, isTrusted, signal);
      await checkWebhook(client, settings);
      return `${text}, and it checks Releases`;
    });
  }
  return leftOut;
}
