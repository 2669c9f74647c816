import { areReleases } from '../../api/fleet/memberKind.ts';
import { groupOf } from '../../api/object.ts';
import { podGroupText } from '../../engine/pods/podGroups.ts';
import type { Advice } from '../../engine/summary/advice.ts';
import { KubeError } from '../../kube/transport/errors.ts';
import { CliProblem } from '../base/problem.ts';
import { readPods } from '../pods/readPods.ts';
import { readWhy, type WhyRequest } from '../why/readWhy.ts';
import { failing, nextStep, type WhyObject } from '../why/whyReport.ts';
import type { Session } from '../session/session.ts';
import { type FleetState, type Causes, MAX_NAMED } from './read.ts';

/** Why the pods of the members fail that `fleet why` names. */
export async function readCauses(session: Session, state: FleetState, request: WhyRequest): Promise<Causes> {
  const { failing: failed = [], late = [] } = state.rollout?.status ?? {};
  const keys = new Set([...failed.slice(0, MAX_NAMED), ...late].map(({ member }) => member));
  return await causesIn(session, { keys, members: state.fleet.spec.members }, request);
}

type Kind = Pick<FleetState['fleet']['spec']['members'], 'apiVersion' | 'kind'>;

/** @param keys `namespace/name` of objects of the kind `members` */
export async function causesIn(
  session: Session,
  { keys, members }: { keys: Iterable<string>; members: Kind },
  request: WhyRequest,
): Promise<Causes> {
  const read = async (key: string): Promise<[string, Advice]> => {
    try {
      return [key, (await objectsOf(session, members, key, request)).flatMap(linesOf).slice(0, 2)];
    } catch (error) {
      if (!(error instanceof CliProblem || error instanceof KubeError)) throw error;
      return [key, [`its pods cannot be read: ${error.message}`]];
    }
  };
  return new Map(await Promise.all([...keys].map(read)));
}

async function objectsOf(
  session: Session,
  members: Kind,
  member: string,
  request: WhyRequest,
): Promise<readonly Pick<WhyObject, 'key' | 'pods'>[]> {
  const [namespace = '', name = ''] = member.split('/');
  if (areReleases(members)) return (await readWhy({ ...session, namespace }, name, request)).objects;
  const key = { group: groupOf(members.apiVersion), kind: members.kind, namespace, name };
  const pods = await readPods(session, key);
  return pods === undefined ? [] : [{ key, pods }];
}

function linesOf(object: Pick<WhyObject, 'key' | 'pods'>): Advice {
  const { pods = [] } = object;
  if ('unreadable' in pods) return [`its pods cannot be read: ${pods.unreadable}`];
  const worst = failing(pods);
  if (worst === undefined) return [];
  return [
    [podGroupText(worst), worst.message].filter((part) => part !== '').join(': '),
    { command: nextStep(object) },
  ];
}
