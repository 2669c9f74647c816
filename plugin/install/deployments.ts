import type { KubeObject } from '../../api/object.ts';
import type { V1DeploymentSpec, Wire } from '../../api/wire.ts';
import { containerOf, installation, withContainer } from '../../engine/installation/installation.ts';
import { mergedFlags, OF_CONTROLLER } from '../../engine/installation/ownFlags.ts';
import { type Program, programState } from '../../engine/installation/programState.ts';
import type { KubeClient } from '../../kube/client.ts';
import { findLive } from '../../kube/find.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { DEPLOYMENTS } from '../../kube/resource.ts';
import { type ApplyOptions, applyObjects, conflictsOf } from './objects.ts';
import type { InstallRecord } from './record.ts';
import { shippedManifests } from '../../client/base/shipped.ts';

/** The Deployments as they are, in the same order. */
type LivePrograms = readonly (Program | undefined)[];

/** @throws CliProblem if one is switched off: only its user knows whether it may run again */
export async function findPrograms(
  client: KubeClient,
  settings: InstallRecord['settings'],
  { force }: ApplyOptions,
): Promise<LivePrograms> {
  const { programs } = installation(shippedManifests(), settings);
  const found = await Promise.all(
    programs.map(({ metadata }) => findLive<Program>(client, DEPLOYMENTS, metadata)),
  );
  const off = found.find((program) => program?.spec.replicas === 0);
  if (off === undefined || force) return found;
  const { text, start = '' } = programState(off, []);
  throw new CliProblem(`${off.metadata.name} in ${off.metadata.namespace ?? ''} is switched off`, {
    why: [`${text}, so the cluster was not changed`],
    hints: [
      'to start it with this version: repeat the command with --force',
      `to start it as it is: ${start}`,
    ],
  });
}

/**
 * The Deployments with the flags of their users.
 * @param before absent for a new installation
 * @param given flags for the controller from the command line
 */
export function withOwnFlags(
  programs: readonly KubeObject[],
  { before, found = [], given }: { before?: InstallRecord; found?: LivePrograms; given: readonly string[] },
): KubeObject[] {
  const earlier = before === undefined ? [] : installation(shippedManifests(), before.settings).programs;
  return withFlagsOfController(
    programs.map((program, index) => {
      const { name, args: shipped } = containerOf(program);
      const base = containerOf(earlier[index] ?? program).args;
      const now = found[index];
      const live = now === undefined ? (before?.flags?.[name] ?? base) : containerOf(now, name).args;
      const args = mergedFlags({ before: base, live, shipped, given: name === 'controller' ? given : [] });
      return withContainer(program, { args });
    }),
  );
}

function withFlagsOfController(programs: readonly KubeObject[]): KubeObject[] {
  const ofController =
    programs.map((program) => containerOf(program)).find(({ name }) => name === 'controller')?.args ?? [];
  return programs.map((program) => {
    const { name, args } = containerOf(program);
    const isCopied = (arg: string): boolean => OF_CONTROLLER[name]?.test(arg) === true;
    return withContainer(program, {
      args: [...args.filter((arg) => !isCopied(arg)), ...ofController.filter(isCopied)],
    });
  });
}

/** Applies the Deployments of an installation that exists. Replicas and resources that users have set stay, but not 0 replicas. */
export async function upgradePrograms(
  client: KubeClient,
  programs: readonly KubeObject[],
  options: ApplyOptions,
): Promise<void> {
  const sized = await Promise.all(programs.map((program) => withOwnSize(client, program, options.signal)));
  // The flags already include those of others.
  await applyObjects(client, sized, { ...options, mayTake: /\.args$/ });
}

/** The Deployment with the replicas and resources that users have set. */
export async function withOwnSize(
  client: KubeClient,
  program: KubeObject,
  signal: AbortSignal,
): Promise<KubeObject> {
  const [changed, live] = await Promise.all([
    conflictsOf(client, program, signal),
    findLive(client, DEPLOYMENTS, program.metadata),
  ]);
  if (live === undefined) return program;
  const { resources } = containerOf(live, containerOf(program).name);
  const resized = changed.some((field) => field.includes('.resources.'))
    ? withContainer(program, { resources })
    : program;
  const { replicas } = live['spec'] as Wire<V1DeploymentSpec>;
  // A conflict would not show it: after it has been 0, the number has no field manager.
  if (replicas === 0) return resized;
  return { ...resized, spec: { ...(resized['spec'] as object), replicas } };
}
