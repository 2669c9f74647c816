import { RESOURCES } from '../../../api/group.ts';
import { NAMESPACE_ENTRY } from '../../../api/namespaceList.ts';
import { keyProblem, labelValueProblem } from '../../../engine/admission/labels.ts';
import { NAMESPACES, SECRETS, SERVICE_ACCOUNTS } from '../../../kube/resource.ts';
import { CliProblem, usageProblem } from '../../../client/base/problem.ts';
import { presenceIn } from '../../local/presence.ts';
import { type Need, Rights } from '../../local/rights.ts';
import type { Session } from '../../../client/session/session.ts';
import { ACCOUNT_NAMESPACE } from './access.ts';
import { type Home, notesOf, type Registered } from './home.ts';

const WRITE = ['get', 'create', 'patch'];

/** Reads the values of `--label`. @throws CliProblem */
export function labelsOf(texts: readonly string[]): Record<string, string> {
  return Object.fromEntries(
    texts.map((text) => {
      const [key = '', ...rest] = text.split('=');
      const value = rest.join('=');
      const problem = rest.length === 0 ? 'write KEY=VALUE' : (keyProblem(key) ?? labelValueProblem(value));
      if (problem !== undefined)
        throw usageProblem(`invalid value ${JSON.stringify(text)} for --label`, problem);
      return [key, value];
    }),
  );
}

/** @throws CliProblem */
export function checkTeams(teams: readonly string[]): void {
  for (const team of teams) {
    const invalid = `invalid value ${JSON.stringify(team)} for --team`;
    if (team === ACCOUNT_NAMESPACE)
      throw usageProblem(invalid, 'name another namespace: this one has the token of the controller');
    if (team.length > 63 || team.endsWith('*') || !new RegExp(NAMESPACE_ENTRY).test(team))
      throw usageProblem(invalid, 'name one namespace, and repeat the flag for each other one');
  }
}

export async function requireHomeRights({ client, namespace }: Session): Promise<void> {
  const lacking = await new Rights(client).lacking([
    { type: RESOURCES.Cluster, namespace, verbs: WRITE },
    { type: SECRETS, namespace, verbs: WRITE },
    { type: RESOURCES.Release, namespace, verbs: ['list'] },
    { type: NAMESPACES, namespace, verbs: ['get'] },
  ]);
  if (lacking.length > 0)
    throw new CliProblem('you lack rights on the cluster of the controller', {
      why: lacking,
      hints: ['ask for these rights, or select another context with --context'],
    });
}

export async function requireTargetRights({ client }: Session, namespaces: readonly string[]): Promise<void> {
  const rbac = (plural: string, where: string, more: readonly string[]): Need => ({
    type: { group: 'rbac.authorization.k8s.io', plural },
    namespace: where,
    verbs: [...WRITE, ...more],
  });
  const lacking = await new Rights(client).lacking([
    { type: NAMESPACES, namespace: '', verbs: ['get'] },
    ...namespaces.map((namespace) => ({ type: SERVICE_ACCOUNTS, namespace, verbs: WRITE })),
    { type: SERVICE_ACCOUNTS, namespace: ACCOUNT_NAMESPACE, verbs: WRITE },
    { type: SECRETS, namespace: ACCOUNT_NAMESPACE, verbs: [...WRITE, 'list', 'watch', 'delete'] },
    {
      type: { group: 'authorization.k8s.io', plural: 'subjectaccessreviews' },
      namespace: '',
      verbs: ['create'],
    },
    rbac('clusterroles', '', ['bind', 'escalate']),
    rbac('clusterrolebindings', '', ['delete']),
    ...namespaces.flatMap((namespace) => [
      rbac('roles', namespace, ['bind', 'escalate']),
      rbac('rolebindings', namespace, ['delete']),
    ]),
  ]);
  if (lacking.length > 0)
    throw new CliProblem('you lack the rights to create accounts and roles', {
      why: lacking,
      hints: ['use the context of an administrator of that cluster, or ask one to run this command'],
    });
}

/** @returns false if no controller is seen, although there may be one @throws CliProblem if there cannot be one */
export async function seesController(session: Session): Promise<boolean> {
  const { is } = await presenceIn(session, session.namespace);
  if (is === 'impossible')
    throw new CliProblem(`Convoy is not installed in the cluster at ${new URL(session.server).host}`, {
      hints: [
        'to install it: kubectl convoy install',
        '--context selects the cluster of the controller, and --target-context the one to add',
      ],
    });
  return is !== 'unseen';
}

/** @throws CliProblem if the Cluster or the Secret cannot be used, or only with `--force` */
export function requireUsable(
  { at, secretAt, accountAt }: Pick<Home, 'at' | 'secretAt' | 'accountAt'>,
  before: Registered,
  {
    target,
    isManaged,
    unasked,
    force,
  }: { target: string; isManaged: boolean; unasked: readonly string[]; force: boolean },
): void {
  const { cluster, secret } = before;
  const noted = notesOf(before).target;
  const what = `Cluster ${at.name} cannot be added in ${at.namespace}`;
  const going = [cluster, secret].find((one) => one?.metadata.deletionTimestamp !== undefined);
  if (going !== undefined)
    throw new CliProblem(what, {
      why: [`${going.kind} ${going.metadata.name} is being deleted`],
      hints: [
        `to keep its Releases, let it go first: kubectl -n ${at.namespace} patch ${going === secret ? 'secret' : 'ccl'} ${going.metadata.name} --type merge -p '{"metadata":{"finalizers":null}}'`,
        'then repeat this command with --force',
        'if it is meant to go, wait until its Releases are deleted, or choose another NAME',
      ],
    });
  if (secret !== undefined && notesOf({ cluster: undefined, secret }).target === undefined)
    throw new CliProblem(what, {
      why: [`Secret ${secretAt.name} exists, and this command has not created it`],
      hints: ['rename or delete the Secret, or choose another NAME'],
    });
  const { secretRef, identity } = cluster?.spec?.kubeconfig ?? {};
  const isOurs =
    identity === undefined
      ? secretRef?.name === secretAt.name
      : identity.serviceAccountName === accountAt.name;
  const moves =
    noted === undefined
      ? `its ${identity === undefined ? 'Secret' : 'ServiceAccount'} is gone, so it may have led`
      : 'it exists and leads';
  const doubts = [
    !isManaged && `no controller was found for ${at.namespace}; to install one: kubectl convoy install`,
    cluster !== undefined && !isOurs && 'it exists, and this command has not created it',
    isOurs && noted !== target && `${moves} to another cluster; its Releases would move`,
    ...unasked,
  ].filter((doubt) => doubt !== false);
  if (doubts.length > 0 && !force)
    throw new CliProblem(what, {
      why: doubts,
      hints: [
        'check NAME, --context and --target-context',
        ...(unasked.length === 0 ? [] : ['to give a team another grant: add --team and --grant']),
        'to add it nevertheless: add --force',
      ],
    });
}
