import { randomBytes } from 'node:crypto';
import type { Cluster, Grant } from '../../../api/cluster.ts';
import { grantText } from '../../../engine/installation/grants.ts';
import { findLive } from '../../../kube/find.ts';
import { NAMESPACES } from '../../../kube/resource.ts';
import { KubeError } from '../../../kube/transport/errors.ts';
import type { Command, Invocation } from '../../cli/command.ts';
import { explain } from '../../../client/base/explain.ts';
import { interruptible } from '../../cli/live.ts';
import { CliProblem, usageProblem } from '../../../client/base/problem.ts';
import { askGrant } from '../../install/askGrant.ts';
import { Steps } from '../../install/steps.ts';
import {
  connectionOf,
  inContext,
  type Session,
  withConnection,
  withSession,
} from '../../../client/session/session.ts';
import { NEVER } from '../../../runtime/time/clock.ts';
import { span } from '../../../client/text/span.ts';
import { type Access, ACCESS_LABEL, ACCOUNT_NAMESPACE, accountName } from './access.ts';
import { grantsAfter, namespacesIn, readPresent } from './grants.ts';
import { count } from '../../../api/text.ts';
import {
  checkTeams,
  labelsOf,
  requireHomeRights,
  requireTargetRights,
  requireUsable,
  seesController,
} from './checks.ts';
import { ChangedMeanwhile, type Entry, Home, notesOf, type Registered } from './home.ts';
import { type Address, kubeconfigText, requireHttps } from './kubeconfig.ts';
import { loginOf, trustLines } from './identity.ts';
import { textOf } from '../../../client/lines/text.ts';
import { type Kept, Target } from './target.ts';
import { describe, keyOf } from '../../../api/object.ts';
import { INSTALLER } from '../../install/objects.ts';
import { GRANTS } from '../../../api/limits.ts';

const DEFAULT_TIMEOUT_MS = 120_000;

/** What was found out before anything is changed. */
interface Plan {
  home: Home;
  before: Registered;
  there: Session;
  access: Access;
  address: Address;
  /** Without the kubeconfig, which needs the token. */
  entry: Omit<Entry, 'text'>;
  /** What an identity needs. */
  trust: string[];
  earlierUser: string | undefined;
  /** The teams whose grant this run sets. */
  named: ReadonlySet<string>;
}

/**
 * `cluster add NAME`: gives the controller an account on another cluster, and creates the Cluster for it. Every run issues a
 * token, and revokes the earlier ones when the controller has connected with it. So the Cluster has a valid token wherever the
 * command is killed, and the next run removes what was left.
 */
export const clusterAdd: Command = async (call) => {
  const { flags, io } = call;
  const { targetContext: context } = flags;
  if (context === undefined || context === '')
    throw usageProblem(
      'cluster add requires --target-context',
      'name the context of the cluster to add. To list them: kubectl config get-contexts',
    );
  const [unclear] = Object.keys(flags.overrides);
  if (unclear !== undefined)
    throw usageProblem(
      `cluster add connects to two clusters, and --${unclear} could be for either`,
      'set it in the kubeconfig instead, and select the contexts with --context and --target-context',
    );
  const labels = labelsOf(flags.labels);
  checkTeams(flags.teams);
  if (flags.server !== undefined) requireHttps(flags.server, '--server');
  // These flags select the identity on the cluster of the controller.
  const theirs = { ...inContext(flags, context), as: undefined, asGroups: [] };
  return await withSession(flags, io.env, async (session) => {
    const config = await onTarget(call, () => connectionOf(theirs, io.env));
    return await withConnection(config, { options: theirs, env: io.env }, async (there) => {
      const plan = await planOf(call, { session, there }, labels);
      return await interruptible(io, (interrupted) => carryOut(call, plan, interrupted));
    });
  });
};

async function planOf(
  call: Invocation,
  { session, there }: { session: Session; there: Session },
  labels: Record<string, string>,
): Promise<Plan> {
  const { flags, name = '' } = call;
  const { client, namespace } = session;
  await requireHomeRights(session);
  const isManaged = await seesController(session);
  const home = new Home(client, namespace, name);
  const before = await home.read();
  const noted = notesOf(before);
  const origin = noted.origin ?? (await uidOf(session, namespace));
  const account = accountName(namespace, origin, name);
  const namespaces = [...new Set([...(before.cluster?.spec?.namespaces ?? []), ...flags.teams])];
  const served = [...new Set([...namespacesIn(namespace, before.cluster), ...flags.teams])];
  const { target, present } = await onTarget(call, async () => {
    await requireTargetRights(there, served);
    return {
      target: await uidOf(there, ACCOUNT_NAMESPACE),
      present: await readPresent(there.client, { account, cluster: before.cluster }, served),
    };
  });
  const isKnown =
    present.grants.has(namespace) || Object.hasOwn(before.cluster?.spec?.grants ?? {}, namespace);
  const usable = { target, isManaged, force: flags.force };
  if (!isKnown) requireUsable(home, before, { ...usable, unasked: [] });
  const grant =
    flags.grant ??
    (isKnown ? undefined : await askedGrant(call, [...new Set([namespace, ...flags.teams])].join(', ')));
  const { grants, named, unasked } = grantsAfter(before.cluster, present, {
    namespace,
    teams: flags.teams,
    grant,
  });
  requireUsable(home, before, { ...usable, unasked });
  const kept = noted.target === target && flags.server === undefined ? noted : undefined;
  const address = {
    server: flags.server ?? kept?.server,
    tlsServerName: flags.tlsServerName ?? kept?.tlsServerName,
  };
  requireHttps(address.server ?? there.server, `the server of the context ${flags.targetContext ?? ''}`);
  const earlierUser = present.user ?? noted.user;
  const login = loginOf(flags, {
    account: home.accountAt.name,
    there,
    server: address.server,
    earlier: {
      kubeconfig: before.cluster?.spec?.kubeconfig,
      user: earlierUser,
      isSameTarget: noted.target === target,
    },
  });
  const trust = login === undefined ? [] : await trustLines({ session, there }, login, before.account);
  const key = `token-${randomBytes(4).toString('hex')}`;
  // The earlier user keeps its rights until the controller has connected in the new way.
  const users = [...new Set([present.user ?? [], login?.user ?? []].flat())];
  return {
    home,
    before,
    there,
    address,
    entry: { login, key, target, origin, labels, namespaces, grants },
    trust,
    earlierUser: present.user,
    named,
    access: { account, grants, users },
  };
}

async function carryOut(call: Invocation, plan: Plan, interrupted: AbortSignal): Promise<number> {
  const { home, before, there, access, address, entry } = plan;
  const timeoutMs = call.flags.timeoutMs ?? DEFAULT_TIMEOUT_MS;
  const timeout = AbortSignal.timeout(timeoutMs);
  const signal = AbortSignal.any([interrupted, timeout]);
  const target = new Target(there.client, access, signal);
  const token = `${access.account}-${entry.key}`;
  call.io.stdout.write(textOf(plan.trust));
  const steps = new Steps(call);
  const kept: Kept[] = [];
  try {
    await home.register(before, { ...entry, text: '' }, { dryRun: true });
    await onTarget(call, () => target.grant({ dryRun: true }));
    // Listed now, so that the token of a command that starts later is not among them.
    const earlier = await onTarget(call, () => target.tokens());
    await steps.run('Accounts', (note) =>
      onTarget(call, async () => {
        await target.grant({ dryRun: false });
        kept.push(...(await target.withdrawOtherGrants(plan.named)));
        await target.untilAllowed(note);
        return `for the Releases of ${count(access.grants.size, 'namespace')}`;
      }),
    );
    let text = '';
    if (entry.login === undefined)
      await steps.run('Token', async (note) => {
        note('waiting for Kubernetes to issue it');
        text = kubeconfigText(there.config, address, await onTarget(call, () => target.issue(token)));
        return `for ServiceAccount ${access.account} in ${ACCOUNT_NAMESPACE}`;
      });
    await steps.run('Cluster', async (note) => {
      const registered = await home.register(before, { ...entry, text }, { dryRun: false });
      const { status } = await home
        .untilConnected(registered, { note, signal, user: entry.login?.user })
        .catch(async (error: unknown) => {
          if (!(error instanceof ChangedMeanwhile)) await goBack(call, plan, { registered, target, token });
          throw error;
        });
      await onTarget(call, () => keepOnly(plan, entry.login?.user));
      await home.settle(before, { ...entry, text }, address);
      return `the controller is connected to ${entry.login?.kubeconfig.server ?? address.server ?? there.server} (${status?.serverVersion ?? ''})`;
    });
    if (earlier.length > 0)
      await steps.run('Old tokens', async () => {
        await onTarget(call, () => target.revoke(earlier));
        return `${earlier.length} revoked`;
      });
  } catch (error) {
    throw timeout.aborted && !(error instanceof CliProblem) ? tooLate(home, timeoutMs) : error;
  }
  // A further Cluster lowers nothing: it may be meant for other teams.
  if (before.cluster !== undefined && kept.some(({ team }) => plan.named.has(team)))
    throw notLowered(plan, kept);
  for (const one of kept) call.io.stderr.write(`Warning: ${keptText(one)}.\n`);
  call.io.stdout.write(closingText(plan, kept));
  return 0;
}

function keptText({ team, binding, holders }: Kept): string {
  const who = holders.map((one) => (one === INSTALLER ? 'the Convoy of that cluster' : `the account ${one}`));
  return `Releases in ${team} keep the rights of ${describe(keyOf(binding))}, which ${who.join(' and ') || 'another tool'} has granted`;
}

function notLowered({ home: { at } }: Plan, kept: readonly Kept[]): CliProblem {
  const accounts = new Set(kept.flatMap(({ holders }) => holders).filter((one) => one !== INSTALLER));
  const kinds = 'serviceaccounts,secrets,roles,rolebindings,clusterroles,clusterrolebindings';
  return new CliProblem(`Cluster ${at.name} is connected, but a team may do more than its grant says`, {
    why: kept.map(keptText),
    hints: [
      'a team has one ServiceAccount there, so give it the same grant in the other Cluster or installation',
      ...[...accounts].map(
        (one) =>
          `if no Cluster uses ${one} any more, as after a restore, revoke it on the target and repeat this command: kubectl delete ${kinds} -A -l ${ACCESS_LABEL}=${one}`,
      ),
    ],
  });
}

/** A Cluster that existed gets its kubeconfig back. A new one stays, because its status shows when the target answers. */
async function goBack(
  { io }: Invocation,
  plan: Plan,
  { registered, target, token }: { registered: Cluster; target: Target; token: string },
): Promise<void> {
  const { home, before, entry, earlierUser } = plan;
  if (before.cluster === undefined) {
    io.stderr.write(`Cluster ${home.at.name} was created. To finish, repeat the command.\n`);
    return;
  }
  await home.restore(registered, before.cluster, entry);
  await target.revoke([token]);
  await keepOnly(plan, earlierUser);
  io.stderr.write(`Cluster ${home.at.name} uses its earlier kubeconfig again.\n`);
}

/** Takes the rights from the other users of this run. It also cleans up after an interrupt. */
async function keepOnly({ there, access }: Plan, user: string | undefined): Promise<void> {
  if (access.users.every((one) => one === user)) return;
  await new Target(there.client, { ...access, users: [user ?? []].flat() }, NEVER).grant({ dryRun: false });
}

/** Two clusters are involved, so an error has to say which one it is about. */
async function onTarget<T>({ flags }: Invocation, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof KubeError || error instanceof CliProblem)) throw error;
    const { message, why, hints, exitCode } = explain(error);
    throw new CliProblem(`--target-context ${flags.targetContext ?? ''}: ${message}`, {
      why,
      hints: hints.map((hint) => hint.replace(' --context', ' --target-context')),
      exitCode,
      cause: error,
    });
  }
}

async function uidOf({ client }: Session, namespace: string): Promise<string> {
  const live = await findLive(client, NAMESPACES, { name: namespace });
  if (live?.metadata.uid !== undefined) return live.metadata.uid;
  throw new CliProblem(`the namespace ${namespace} does not exist`, {
    hints: [`select that of the Releases with -n, or create it: kubectl create namespace ${namespace}`],
  });
}

async function askedGrant(call: Invocation, namespace: string): Promise<Grant> {
  if (call.io.stdout.isTTY) return await askGrant(call, namespace);
  throw usageProblem(
    'cluster add requires --grant for a new Cluster',
    `say what Releases may write there, with one of: ${GRANTS.join(', ')}`,
  );
}

function tooLate({ at }: Home, timeoutMs: number): CliProblem {
  return new CliProblem(`Cluster ${at.name} in ${at.namespace} was not added within ${span(timeoutMs)}`, {
    why: ['the last step above did not end'],
    hints: ['to check the controller: kubectl convoy doctor', 'to continue: repeat the command'],
    exitCode: 124,
  });
}

function closingText({ home: { at }, before, access: { grants } }: Plan, kept: readonly Kept[]): string {
  const rightsOf = (one: string, grant: Grant): string =>
    kept.some(({ team }) => team === one)
      ? 'may do more, as the warning says'
      : `may ${grantText(grant, one)}`;
  const teams = [...grants.keys()].filter((one) => one !== at.namespace);
  const lacking = [...grants].flatMap(([one, grant]) => (grant === 'none' ? one : []));
  const byHand = namespacesIn(at.namespace, before.cluster).filter((one) => !grants.has(one));
  const width = Math.max(...[...grants.keys(), ...byHand].map(({ length }) => length)) + 3;
  const lines = [
    ...[...grants].map(([one, grant]) => `${one.padEnd(width)}${grant.padEnd(16)}${rightsOf(one, grant)}`),
    ...byHand.map((one) => `${one.padEnd(width)}${'-'.padEnd(16)}keeps the rights that it was given by hand`),
    '',
    `Cluster ${at.name} is ready. To apply a Release in ${at.namespace} there, give it spec.clusterRef: {name: ${at.name}}`,
    teams.length > 0 &&
      `For a Release in ${teams.join(', ')}: spec.clusterRef: {name: ${at.name}, namespace: ${at.namespace}}`,
    before.cluster?.spec?.paused === true && 'It is paused: nothing is applied until you remove spec.paused.',
    lacking.length > 0 && `First grant rights to the ServiceAccount deployer in ${lacking.join(', ')} there.`,
  ];
  return `\n${lines.filter((line) => line !== false).join('\n')}\n`;
}
