import { limitText } from '../../api/duration.ts';
import type { Fleet } from '../../api/fleet/fleet.ts';
import type { FleetAction, FleetActionSpec } from '../../api/fleet/action.ts';
import { API_VERSION, RESOURCES } from '../../api/group.ts';
import { ownedBy } from '../../api/ownership.ts';
import { CliProblem } from '../base/problem.ts';
import { getNamed } from '../session/get.ts';
import type { Session } from '../session/session.ts';

const DEFAULT_TIMEOUT_MS = 60_000;

export type FleetRequest = Omit<FleetActionSpec, 'fleet' | 'actor'>;

export class ActionRefused extends CliProblem {
  /** The revision with which the controller would carry it out, as `why` says. */
  readonly offered: string | undefined;

  constructor({ spec, metadata: { namespace = '' }, status = {} }: FleetAction) {
    const [first = '', ...why] = (status.message ?? '').split('\n');
    super(`Fleet ${spec.fleet} in ${namespace} is unchanged: ${first}`, {
      why,
      hints: [`to see its state: kubectl convoy fleet status ${spec.fleet} -n ${namespace}`],
    });
    this.offered = status.offered;
  }
}

/**
 * Creates a FleetAction, and waits until the controller has carried it out.
 * @throws CliProblem if the controller refuses it or does not answer in time
 */
export async function actOnFleet(
  session: Session,
  name: string,
  request: FleetRequest,
  limitMs = DEFAULT_TIMEOUT_MS,
): Promise<FleetAction> {
  const fleet = await getNamed<Fleet>(session, RESOURCES.Fleet, name);
  const action = await resultOf(session, await create(session, fleet, request), limitMs);
  if (action.status?.result === 'Refused') throw new ActionRefused(action);
  return action;
}

async function create(
  { client }: Session,
  of: Fleet,
  asked: Omit<FleetActionSpec, 'fleet'>,
): Promise<FleetAction> {
  const { metadata, status } = of;
  const { namespace = '', name: fleet } = metadata;
  // A version can be set whatever the last rollout does; every other verb is about that rollout.
  const isAboutRollout = asked.verb !== 'SetVersion' && asked.verb !== 'ClearHold';
  const rollout = isAboutRollout && status?.rollout !== undefined ? { rollout: status.rollout } : {};
  return await client.create<FleetAction>(RESOURCES.FleetAction, {
    apiVersion: API_VERSION,
    kind: 'FleetAction',
    metadata: { name: '', generateName: `${fleet}-`, namespace, ownerReferences: [ownedBy(of)] },
    spec: { fleet, ...asked, ...rollout },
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
