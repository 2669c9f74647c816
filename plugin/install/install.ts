import { setMaxListeners } from 'node:events';
import type { KubeObject } from '../../api/object.ts';
import {
  type Grant,
  grantObjects,
  grantText,
  memberGrants,
  replacedBindings,
} from '../../engine/installation/grants.ts';
import {
  ARCHITECTURES,
  containerOf,
  DEFAULT_INSTALL_NAMESPACE,
  type Installation,
  installation,
  type InstallSettings,
  objectsOf,
} from '../../engine/installation/installation.ts';
import { serverVersion, OLDEST, isTooOld } from '../../kube/serverVersion.ts';
import type { Command, Invocation } from '../cli/command.ts';
import { whileConnected } from '../cli/connected.ts';
import { dataText } from '../cli/printObjects.ts';
import { CliProblem, usageProblem } from '../../client/base/problem.ts';
import { isHigher } from '../../engine/source/semver.ts';
import { CLIENT_VERSION } from '../../client/base/version.ts';
import { namespaceOfContext, type Session } from '../../client/session/session.ts';
import { askGrant } from './askGrant.ts';
import { defaultImage, pullSecretsOf } from './image.ts';
import {
  applyObjects,
  deleteInstalled,
  isEstablished,
  untilObjects,
  applyThroughWebhook,
} from './objects.ts';
import { untilReady } from './programs.ts';
import { findRecords, type InstallRecord, writeRecord, chosenAmong, requireAlone } from './record.ts';
import { shippedManifests } from '../../client/base/shipped.ts';
import { Steps } from './steps.ts';
import { checkWebhook, isTrusted } from './webhookCheck.ts';
import { findPrograms, upgradePrograms, withOwnFlags } from './deployments.ts';
import { requireNamespaces } from './namespaces.ts';
import { refuseEndingTypes } from './endingTypes.ts';
import { requireNodes } from './nodes.ts';
import { ensurePushSecret } from './pushSecret.ts';
import { register } from './registration.ts';
import { textOf } from '../cli/io.ts';
import { unservedWarning } from './localReleases.ts';

const DEFAULT_TIMEOUT_MS = 300_000;

const ACTS_AS_CONTROLLER =
  'Warning: with --act-as-controller, everyone with the role edit in any namespace has the rights of the controller. To end that: kubectl convoy upgrade --controller-arg=--act-as-controller-\n';

/** The `install` command: applies Convoy, and waits until it works. */
export const install: Command = async (call) => {
  const { flags, io } = call;
  if (!flags.dryRun) {
    if (flags.output !== 'table')
      throw usageProblem('--output requires --dry-run', 'add --dry-run to print the manifests');
    return await run(call, 'install');
  }
  const namespace = flags.namespace ?? (await namespaceOfContext(flags, io.env));
  const settings = settingsOf(call, undefined, namespace ?? DEFAULT_INSTALL_NAMESPACE);
  const teams = teamsOf(call, namespace ?? 'default', settings);
  const grants = merged(
    grantObjects(flags.grant ?? 'none', teams, settings),
    memberGrants(flags.members, teams),
  );
  const parts = installation(shippedManifests(), settings);
  const objects = [
    ...objectsOf({ ...parts, programs: withOwnFlags(parts.programs, { given: flags.controllerArgs }) }),
    ...grants,
  ];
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
  const timeout = AbortSignal.timeout(flags.timeoutMs ?? DEFAULT_TIMEOUT_MS);
  return await whileConnected(call, async (session, interrupted) => {
    const signal = AbortSignal.any([interrupted, timeout]);
    // Each of the requests that run at the same time listens to it.
    setMaxListeners(0, signal);
    let isBegun = false;
    try {
      const records = await findRecords(session.client);
      const before = earlier(records, session, call, verb);
      const settings = settingsOf(call, before, session.namespace);
      if (before === undefined && !flags.force) requireAlone(settings, records);
      const grant = flags.grant ?? (before === undefined ? await askGrant(call, session.namespace) : 'none');
      await bring({ call, session, settings, before, grant, signal }, () => (isBegun = true));
      return 0;
    } catch (error) {
      if (isBegun as boolean) io.stderr.write(INCOMPLETE[verb]);
      if (error === timeout.reason) throw tooLate(call);
      throw error;
    }
  });
}

/** Finds the installation to change. @throws CliProblem if it is not possible to tell which, or if it is newer */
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
  if (before !== undefined && isHigher(before.version, CLIENT_VERSION) && !flags.force)
    throw new CliProblem(
      `Convoy ${before.version} is installed, and this plugin is older (${CLIENT_VERSION})`,
      {
        hints: ['use the plugin of that version or a later one', 'to go back nevertheless: add --force'],
      },
    );
  return before;
}

/** The settings from the flags, else those of the installation, else the defaults. */
function settingsOf(
  { flags }: Invocation,
  before: InstallRecord | undefined,
  contextNamespace: string,
): InstallSettings {
  const isNamespaced = flags.namespaced || (before?.settings.isNamespaced ?? false);
  const own = isNamespaced ? contextNamespace : DEFAULT_INSTALL_NAMESPACE;
  return {
    isNamespaced,
    namespace: flags.namespace ?? before?.settings.namespace ?? own,
    image: flags.image ?? (before === undefined ? defaultImage() : nextImage(before)),
    imagePullSecrets: pullSecretsOf(flags.imagePullSecrets) ?? before?.settings.imagePullSecrets,
    architectures: flags.architectures.length > 0 ? flags.architectures : before?.settings.architectures,
    webhookPort: flags.webhookPort ?? before?.settings.webhookPort,
    receivesPushes: flags.receivePushes ?? before?.settings.receivesPushes,
  };
}

/** The same repository with the tag of this version. */
function nextImage({ version, settings: { image } }: InstallRecord): string {
  if (version === CLIENT_VERSION) return image;
  return image.replace(/(:[^:/@]+)?(@.*)?$/, `:${CLIENT_VERSION}`);
}

/** Namespaces whose Releases get rights. */
function teamsOf(
  { flags }: Invocation,
  contextNamespace: string,
  { isNamespaced, namespace }: InstallSettings,
): string[] {
  if (flags.teams.length > 0) return flags.teams;
  return [isNamespaced ? namespace : contextNamespace];
}

interface Change {
  call: Invocation;
  session: Session;
  settings: InstallSettings;
  before: InstallRecord | undefined;
  grant: Grant;
  signal: AbortSignal;
}

/** Applies everything in an order in which nothing is blocked if a step fails. */
async function bring(change: Change, onFirstWrite: () => void): Promise<void> {
  const { call, session, settings, before, grant, signal } = change;
  const { client, server, transport } = session;
  const { flags, io } = call;
  const steps = new Steps(call);
  const options = { force: flags.force, signal };
  io.stdout.write(`Convoy ${CLIENT_VERSION} on ${server}, in namespace ${settings.namespace}\n`);
  requireVersion(await serverVersion(transport));
  const teams = teamsOf(call, session.namespace, settings);
  const grants = merged(grantObjects(grant, teams, settings), memberGrants(flags.members, teams));
  await requireNamespaces(client, grants, settings.namespace);

  if (flags.push !== undefined) {
    const { push } = flags;
    await steps.run('image', async (note) => {
      const { pushImage } = await import('./pushImage.ts');
      Object.assign(
        settings,
        await pushImage({ to: push, file: flags.filenames[0], env: io.env, note, signal }),
      );
      return settings.image;
    });
  }
  await requireNodes(client, settings.architectures ?? ARCHITECTURES);
  const shipped = installation(shippedManifests(), settings);
  await refuseEndingTypes(client, shipped.crds);
  const given = flags.controllerArgs;
  const running = before && { before, found: await findPrograms(client, shipped.programs, options) };
  const programs = withOwnFlags(shipped.programs, { ...running, given });
  const parts = { ...shipped, programs };
  await applyObjects(client, parts.namespace, options);
  onFirstWrite();
  const objects = objectsOf(parts);
  await writeRecord(client, {
    version: CLIENT_VERSION,
    settings,
    flags: Object.fromEntries(
      parts.programs.map((program) => [containerOf(program).name, containerOf(program).args]),
    ),
    objects: merged(before?.objects ?? [], objects),
    grants: merged(before?.grants ?? [], grants),
  });
  await steps.run('API', async () => {
    await applyObjects(client, parts.crds, options);
    await untilObjects(client, parts.crds, isEstablished, signal);
    return `${parts.crds.length} kinds of objects`;
  });
  await steps.run('rights', async () => {
    await applyObjects(client, [...parts.access, ...grants], options);
    // If you ask for fewer rights than before, you want the others to end.
    const replaced = flags.grant === undefined ? [] : replacedBindings(grant, teams, settings);
    const removed: string[] = [];
    for (const object of replaced)
      if (await deleteInstalled(client, object)) removed.push(`${object.kind} ${object.metadata.name}`);
    const where = teams.join(', ');
    const own =
      grant === 'none' ? 'those of Convoy itself' : `Releases in ${where} may ${grantText(grant, where)}`;
    const rights =
      flags.members.length === 0 ? own : `${own}. Fleets in ${where} may update ${flags.members.join(', ')}`;
    return removed.length === 0 ? rights : `${rights}. The earlier grant is removed: ${removed.join(', ')}`;
  });
  // Once the controller runs, nothing shows which Releases were local.
  const unserved = given.includes('--act-as-controller') ? [] : await unservedWarning(session, settings);
  if (settings.receivesPushes === true)
    await steps.run('pushes', () => ensurePushSecret(client, settings.namespace));
  await (before === undefined ? applyObjects : upgradePrograms)(client, parts.programs, options);
  const leftOut = await untilWorking(steps, parts, change);
  await steps.run('health rules', async () => {
    // The webhook compiles one set at a time. On a slow node, the last of many would miss its timeout.
    for (const set of parts.healthRules) await applyThroughWebhook(client, set, options);
    return `for ${parts.healthRules.length} operators`;
  });
  await removeOld(session, before, objects);
  io.stdout.write(`\nConvoy works.\n${leftOut}${before === undefined && grant === 'none' ? NO_RIGHTS : ''}`);
  io.stderr.write(textOf(unserved));
}

function requireVersion(version: string | undefined): void {
  if (isTooOld(version ?? ''))
    throw new CliProblem(`Convoy needs Kubernetes 1.${OLDEST} or later`, {
      why: [`this cluster has ${version ?? ''}`],
      hints: ['upgrade the cluster, or use another one: --context NAME'],
    });
}

/** @returns what was left out */
async function untilWorking(
  steps: Steps,
  parts: Installation,
  { session, settings, signal, call }: Change,
): Promise<string> {
  const options = { force: call.flags.force, signal };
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

function nameOf({ apiVersion, kind, metadata }: KubeObject): string {
  return [apiVersion, kind, metadata.namespace, metadata.name].join(' ');
}

/** All objects of both lists, each once. */
function merged(before: readonly KubeObject[], now: readonly KubeObject[]): KubeObject[] {
  return [...new Map([...before, ...now].map((object) => [nameOf(object), object])).values()];
}

/** Deletes what an earlier version had and this one does not. */
async function removeOld(
  { client }: Session,
  before: InstallRecord | undefined,
  objects: readonly KubeObject[],
): Promise<void> {
  const now = new Set(objects.map(nameOf));
  for (const object of before?.objects ?? [])
    if (!now.has(nameOf(object))) await deleteInstalled(client, object);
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
