import { limitText } from '../../api/duration.ts';
import type { Fleet } from '../../api/fleet/fleet.ts';
import type { FleetAction, FleetActionSpec } from '../../api/fleet/action.ts';
import { API_VERSION, RESOURCES } from '../../api/group.ts';
import { ownedBy } from '../../api/ownership.ts';
import type { Command, Invocation } from '../cli/command.ts';
import { dataText } from '../cli/printObjects.ts';
import { CliProblem, usageProblem } from '../cli/problem.ts';
import { getNamed } from '../session/get.ts';
import { type Session, withSession } from '../session/session.ts';

const DEFAULT_TIMEOUT_MS = 60_000;

type Verb = FleetActionSpec['verb'];
type Wish = Omit<FleetActionSpec, 'fleet' | 'verb' | 'reason' | 'actor'>;

export const fleetPause = command('Pause');
export const fleetResume = command('Resume', ({ flags }) =>
  flags.acceptLevels ? { acceptLevels: true } : {},
);
export const fleetExpedite = command('Expedite', ({ flags }) =>
  flags.skipCanary ? { skipCanary: true } : {},
);
export const fleetApprove = command('Approve', ({ flags: { wave, version } }) => ({
  ...(wave !== undefined && { wave }),
  ...(version !== undefined && { version }),
}));
export const fleetAbort = command('Abort');
export const fleetClearHold = command('ClearHold');
export const fleetSetVersion = command('SetVersion', ({ flags, words: [version, ...more] }) => {
  if (version === undefined || more.length > 0)
    throw usageProblem(
      'set-version needs one version',
      'for example: kubectl convoy fleet set-version kura 1.43.0 --reason "…"',
    );
  if (flags.skipCanary && !flags.expedite)
    throw usageProblem('--skip-canary requires --expedite', 'add --expedite');
  return {
    version,
    ...(flags.expedite && { expedite: true }),
    ...(flags.skipCanary && { skipCanary: true }),
  };
});

/** Creates the command for a verb: it creates a FleetAction and waits until the controller has carried it out. */
function command(verb: Verb, wishOf: (invocation: Invocation) => Wish = () => ({})): Command {
  return async (invocation) => {
    const { flags, name = '', io } = invocation;
    const { reason, output } = flags;
    if (output === 'name' || output === 'wide')
      throw usageProblem(`invalid value "${output}" for --output`, 'use one of: table, json, yaml');
    if (reason === undefined || reason === '')
      throw usageProblem('--reason is required: it is recorded with your name', 'add --reason "…"');
    const wish = wishOf(invocation);
    const action = await withSession(flags, io.env, async (session) => {
      const fleet = await getNamed<Fleet>(session, RESOURCES.Fleet, name);
      const asked = await create(session, fleet, { ...wish, verb, reason });
      return await resultOf(session, asked, flags.timeoutMs ?? DEFAULT_TIMEOUT_MS);
    });
    const { result, message = '' } = action.status ?? {};
    if (result === 'Refused') throw refused(action, message);
    io.stdout.write(output === 'table' ? doneText(action) : await dataText(action, output));
    return 0;
  };
}

async function create(
  { client }: Session,
  of: Fleet,
  wish: Omit<FleetActionSpec, 'fleet'>,
): Promise<FleetAction> {
  const { metadata, status } = of;
  const { namespace = '', name: fleet } = metadata;
  // A version can be set whatever the last rollout does; every other verb is about that rollout.
  const isAboutRollout = wish.verb !== 'SetVersion' && wish.verb !== 'ClearHold';
  const rollout = isAboutRollout && status?.rollout !== undefined ? { rollout: status.rollout } : {};
  return await client.create<FleetAction>(RESOURCES.FleetAction, {
    apiVersion: API_VERSION,
    kind: 'FleetAction',
    metadata: { name: '', generateName: `${fleet}-`, namespace, ownerReferences: [ownedBy(of)] },
    spec: { fleet, ...wish, ...rollout },
  });
}

/** @throws CliProblem with exit code 124 if the controller does not answer in time */
async function resultOf({ client }: Session, asked: FleetAction, limitMs: number): Promise<FleetAction> {
  const { name, namespace = '', resourceVersion = '' } = asked.metadata;
  const signal = AbortSignal.timeout(limitMs);
  try {
    const scope = { namespace, fieldSelector: `metadata.name=${name}`, resourceVersion };
    for await (const { object } of client.watch<FleetAction>(RESOURCES.FleetAction, { ...scope, signal }))
      if (object.status?.result !== undefined) return object;
    return await resultOf({ client } as Session, asked, limitMs);
  } catch (error) {
    if (!signal.aborted) throw error;
    throw new CliProblem(
      `the controller has not carried out FleetAction ${name} within ${limitText(limitMs)}`,
      {
        hints: [
          'it stays recorded, and is carried out when the controller is back; resume, expedite and approve expire after 10 minutes',
          'check that the controller is running: kubectl -n convoy-system get pods',
        ],
        exitCode: 124,
        cause: error,
      },
    );
  }
}

function refused({ spec, metadata }: FleetAction, message: string): CliProblem {
  const { namespace = '' } = metadata;
  return new CliProblem(`Fleet ${spec.fleet} in ${namespace} is unchanged: ${message}`, {
    hints: [`to see its state: kubectl convoy fleet status ${spec.fleet} -n ${namespace}`],
  });
}

function doneText({ spec, metadata, status }: FleetAction): string {
  const { namespace = '' } = metadata;
  return [
    `Fleet ${spec.fleet} in ${namespace}: ${status?.message ?? 'done'}.`,
    `Follow it with: kubectl convoy fleet status ${spec.fleet} -n ${namespace} --watch`,
    '',
  ].join('\n');
}
