// The commands `install` and `upgrade`. For an installation that follows Git, they continue in fromGit.ts.
import { setMaxListeners } from 'node:events';
import { storeKey } from '../../api/object.ts';
import { CliProblem, usageProblem } from '../../client/base/problem.ts';
import { CLIENT_VERSION } from '../../client/base/version.ts';
import { namespaceOfContext, type Session } from '../../client/session/session.ts';
import type { Grant } from '../../api/cluster.ts';
import { grantText, replacedBindings } from '../../engine/installation/grants.ts';
import {
  DEFAULT_INSTALL_NAMESPACE,
  type InstallSettings,
  objectsOf,
} from '../../engine/installation/installation.ts';
import { serverVersion } from '../../kube/serverVersion.ts';
import type { Command, Invocation } from '../cli/command.ts';
import { whileConnected } from '../cli/connected.ts';
import { textOf } from '../../client/lines/text.ts';
import { dataText } from '../../client/lines/data.ts';
import { askGrant } from './askGrant.ts';
import { bring, type Change, requireVersion } from './bring.ts';
import { findPrograms } from './deployments.ts';
import { requireNamespaces } from './namespaces.ts';
import { deleteInstalled } from './objects.ts';
import { grantsOf, planOf, refuseDowngrade, settingsOf, teamsOf, without, withPushedImage } from './plan.ts';
import { chosenAmong, findRecords, type InstallRecord, requireAlone } from './record.ts';
import { RESOURCES } from '../../api/group.ts';
import type { Release } from '../../api/release.ts';
import { isNotFound, unless } from '../../kube/transport/errors.ts';
import { confirmNewDefaults } from './newDefaults.ts';
import { refuseRemovedFields } from './removedFields.ts';

const DEFAULT_TIMEOUT_MS = 300_000;

const ACTS_AS_CONTROLLER =
  'Warning: with --act-as-controller, everyone with the role edit in any namespace has the rights of the controller. To end that: kubectl convoy upgrade --controller-arg=--act-as-controller-\n';

const TWO_STEPS = `# Apply this in two steps, since its health rules need the CRDs and a webhook that runs:
# 1. Apply what this command prints with --no-shipped-rules, by kubectl apply --server-side.
# 2. After kubectl rollout status of deployment/convoy-webhook, apply all of it.
`;

/** The `install` command: applies Convoy, and waits until it works. */
export const install: Command = async (call) => {
  const { flags, io } = call;
  refuseStrayFlags(call);
  if (!flags.dryRun) {
    if (flags.output !== 'table')
      throw usageProblem('--output requires --dry-run', 'add --dry-run to print the manifests');
    return await run(call, 'install');
  }
  const namespace = flags.namespace ?? (await namespaceOfContext(flags, io.env));
  const settings = settingsOf(call, undefined, namespace ?? DEFAULT_INSTALL_NAMESPACE);
  const teams = teamsOf(call, namespace ?? 'default', settings);
  const grants = grantsOf(call, { grant: flags.grant ?? 'none', teams, settings });
  const { parts } = planOf(settings, grants, { given: flags.controllerArgs });
  const objects = [...objectsOf(flags.shippedRules ? parts : { ...parts, healthRules: [] }), ...grants];
  // JSON has no comments.
  if (flags.shippedRules) (flags.output === 'json' ? io.stderr : io.stdout).write(TWO_STEPS);
  const texts = await Promise.all(
    objects.map((object) => dataText(object, flags.output === 'json' ? 'json' : 'yaml')),
  );
  io.stdout.write(texts.join(flags.output === 'json' ? '' : '---\n'));
  return 0;
};

/** The `upgrade` command: the same with the settings of the installation, which has to exist. */
export const upgrade: Command = (call) => run(call, 'upgrade');

async function run(call: Invocation, verb: 'install' | 'upgrade'): Promise<number> {
  const { flags, io } = call;
  if (flags.controllerArgs.includes('--act-as-controller')) io.stderr.write(ACTS_AS_CONTROLLER);
  return await whileConnected(call, async (session, interrupted) => {
    const records = await findRecords(session.client);
    const before = earlier(records, session, call, verb);
    if (before !== undefined) await checkReleases(call, session, before);
    else if (!flags.force) requireAlone(settingsOf(call, before, session.namespace), records);
    // The time of a question does not count.
    const timeout = AbortSignal.timeout(flags.timeoutMs ?? DEFAULT_TIMEOUT_MS);
    const signal = AbortSignal.any([interrupted, timeout]);
    // Each of the requests that run at the same time listens to it.
    setMaxListeners(0, signal);
    let isBegun = false;
    try {
      const change = {
        call,
        session,
        before,
        options: { force: flags.force, signal },
        onFirstWrite: () => (isBegun = true),
      };
      if ((flags.fromGit ?? before?.git) === undefined) await installDirectly(change);
      else await (await import('./fromGit.ts')).throughGit(change);
      return 0;
    } catch (error) {
      if (isBegun as boolean) io.stderr.write(INCOMPLETE[verb]);
      if (error === timeout.reason) throw tooLate(call);
      throw error;
    }
  });
}

/** @throws CliProblem if a Release has a field that is gone, or if the user declines its new defaults */
async function checkReleases(call: Invocation, session: Session, { settings }: InstallRecord): Promise<void> {
  const scope = settings.isNamespaced ? { namespace: settings.namespace } : {};
  await refuseRemovedFields(session.client, scope);
  const all = await session.client.listAll<Release>(RESOURCES.Release, scope).catch(unless(isNotFound));
  await confirmNewDefaults(call, all?.items ?? []);
}

/** Finds the installation to change. @throws CliProblem if it is not possible to tell which */
function earlier(
  records: readonly InstallRecord[],
  { namespace }: Session,
  { flags }: Invocation,
  verb: 'install' | 'upgrade',
): InstallRecord | undefined {
  const wanted = flags.namespace ?? (flags.namespaced ? namespace : undefined);
  const before = chosenAmong(records, wanted);
  if (before === undefined && verb === 'upgrade')
    throw new CliProblem('no installation of Convoy was found', {
      why: ['only an installation by this command can be upgraded'],
      hints: ['to install Convoy: kubectl convoy install', 'to see what is there: kubectl convoy doctor'],
    });
  return before;
}

function refuseStrayFlags({ flags }: Invocation): void {
  if (!flags.shippedRules && !flags.dryRun)
    throw usageProblem('--no-shipped-rules requires --dry-run', 'remove it');
  if (flags.fromGit === undefined && (flags.path ?? flags.branch ?? flags.gitLogin[0]) !== undefined)
    throw usageProblem('--path, --branch and --git-login require --from-git', 'add --from-git URL');
  if (flags.fromGit !== undefined && (flags.dryRun || flags.namespaced))
    throw usageProblem('--from-git cannot be used with --dry-run or --namespaced', 'remove that flag');
}

async function installDirectly(change: Change): Promise<void> {
  const { call, session, before, options } = change;
  const { flags, io } = call;
  const { client } = session;
  refuseDowngrade(before, call);
  const given = settingsOf(call, before, session.namespace);
  const grant = flags.grant ?? (before === undefined ? await askGrant(call, session.namespace) : 'none');
  io.stdout.write(`Convoy ${CLIENT_VERSION} on ${session.server}, in namespace ${given.namespace}\n`);
  requireVersion(await serverVersion(session.transport));
  const teams = teamsOf(call, session.namespace, given);
  const grants = grantsOf(call, { grant, teams, settings: given });
  await requireNamespaces(client, grants, given.namespace);
  const settings = await withPushedImage(call, given, options.signal);
  const running = before && { before, found: await findPrograms(client, settings, options) };
  const plan = planOf(settings, grants, { ...running, given: flags.controllerArgs });
  const { leftOut, unserved } = await bring(change, plan, () =>
    endEarlierGrant(change, { grant, teams, settings }),
  );
  for (const object of without(before?.objects ?? [], objectsOf(plan.parts)))
    await deleteInstalled(client, object);
  io.stdout.write(`\nConvoy works.\n${leftOut}${before === undefined && grant === 'none' ? NO_RIGHTS : ''}`);
  io.stderr.write(textOf(unserved));
}

/** If you ask for fewer rights than before, you want the others to end. @returns what is granted now */
async function endEarlierGrant(
  { call: { flags }, session: { client } }: Change,
  { grant, teams, settings }: { grant: Grant; teams: string[]; settings: InstallSettings },
): Promise<string> {
  const replaced = flags.grant === undefined ? [] : replacedBindings(grant, teams, settings);
  const removed: string[] = [];
  for (const object of replaced)
    if (await deleteInstalled(client, object)) removed.push(`${object.kind} ${object.metadata.name}`);
  const where = teams.join(', ');
  const own =
    grant === 'none' ? 'those of Convoy itself' : `Releases in ${where} may ${grantText(grant, where)}`;
  const rights = [
    own,
    ...(flags.members.length === 0 ? [] : [`Fleets in ${where} may update ${flags.members.join(', ')}`]),
    ...flags.promoteFrom.map((stage) => `Releases in ${where} may promote from ${storeKey(stage)}`),
  ].join('. ');
  return removed.length === 0 ? rights : `${rights}. The earlier grant is removed: ${removed.join(', ')}`;
}

const INCOMPLETE = {
  install:
    'The installation is not complete. Repeat the command to continue, or remove what is there: kubectl convoy uninstall\n',
  upgrade:
    'The upgrade is not complete: some parts have the earlier version. Repeat the command to continue.\n',
};

const NO_RIGHTS = `Releases cannot write anything yet. To change that for a namespace:
  kubectl convoy install --grant edit --team NAMESPACE
`;

function tooLate({ flags }: Invocation): CliProblem {
  const seconds = Math.round((flags.timeoutMs ?? DEFAULT_TIMEOUT_MS) / 1000);
  return new CliProblem(`Convoy does not work after ${seconds}s`, {
    hints: ['to find out why: kubectl convoy doctor', 'to continue: repeat the command'],
    exitCode: 124,
  });
}
