// What `install` and `upgrade` are going to apply, from the flags and the installation that exists.
import type { Grant } from '../../api/cluster.ts';
import type { KubeObject } from '../../api/object.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { shippedManifests } from '../../client/base/shipped.ts';
import { CLIENT_VERSION } from '../../client/base/version.ts';
import { grantObjects, memberGrants, promotionGrants } from '../../engine/installation/grants.ts';
import {
  containerOf,
  DEFAULT_INSTALL_NAMESPACE,
  type Installation,
  installation,
  type InstallSettings,
  objectsOf,
} from '../../engine/installation/installation.ts';
import { isHigher } from '../../engine/source/semver.ts';
import type { Invocation } from '../cli/command.ts';
import { withOwnFlags } from './deployments.ts';
import { defaultImage, pullSecretsOf } from './image.ts';
import type { InstallRecord } from './record.ts';
import { Steps } from './steps.ts';
import { readDashboardFlags } from './dashboard.ts';

export interface Plan {
  parts: Installation;
  /** The rights of Releases. */
  grants: KubeObject[];
  record: InstallRecord;
}

export function planOf(
  settings: InstallSettings,
  grants: KubeObject[],
  own: Parameters<typeof withOwnFlags>[1],
): Plan {
  const shipped = installation(shippedManifests(), settings);
  const parts = { ...shipped, programs: withOwnFlags(shipped.programs, own) };
  const record = {
    version: CLIENT_VERSION,
    settings,
    flags: Object.fromEntries(
      parts.programs.map((program) => [containerOf(program).name, containerOf(program).args]),
    ),
    objects: merged(own.before?.objects ?? [], objectsOf(parts)),
    grants: merged(own.before?.grants ?? [], grants),
  };
  return { parts, grants, record };
}

/** @throws CliProblem if the installation is newer than this plugin */
export function refuseDowngrade(before: InstallRecord | undefined, { flags }: Invocation): void {
  if (before !== undefined && isHigher(before.version, CLIENT_VERSION) && !flags.force)
    throw new CliProblem(
      `Convoy ${before.version} is installed, and this plugin is older (${CLIENT_VERSION})`,
      {
        hints: ['use the plugin of that version or a later one', 'to go back nevertheless: add --force'],
      },
    );
}

/** With `--push`, uploads the image. @returns the settings that use it */
export async function withPushedImage(
  call: Invocation,
  settings: InstallSettings,
  signal: AbortSignal,
): Promise<InstallSettings> {
  const {
    flags: { push: to, filenames },
    io,
  } = call;
  let pushed = settings;
  if (to !== undefined)
    await new Steps(call).run('image', async (note) => {
      const { pushImage } = await import('./pushImage.ts');
      pushed = { ...settings, ...(await pushImage({ to, file: filenames[0], env: io.env, note, signal })) };
      return pushed.image;
    });
  return pushed;
}

/** The settings from the flags, else those of the installation, else the defaults. */
export function settingsOf(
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
    dashboard: readDashboardFlags(flags, before?.settings.dashboard),
  };
}

/** The same repository with the tag of this version. */
function nextImage({ version, settings: { image } }: InstallRecord): string {
  if (version === CLIENT_VERSION) return image;
  return image.replace(/(:[^:/@]+)?(@.*)?$/, `:${CLIENT_VERSION}`);
}

/** Namespaces whose Releases get rights. */
export function teamsOf(
  { flags }: Invocation,
  contextNamespace: string,
  { isNamespaced, namespace }: InstallSettings,
): string[] {
  if (flags.teams.length > 0) return flags.teams;
  return [isNamespaced ? namespace : contextNamespace];
}

/** The rights that the flags give to the Releases of these teams. */
export function grantsOf(
  { flags }: Invocation,
  { grant, teams, settings }: { grant: Grant; teams: string[]; settings: InstallSettings },
): KubeObject[] {
  return merged(grantObjects(grant, teams, settings), [
    ...memberGrants(flags.members, teams),
    ...promotionGrants(flags.promoteFrom, teams),
  ]);
}

function nameOf({ apiVersion, kind, metadata }: KubeObject): string {
  return [apiVersion, kind, metadata.namespace, metadata.name].join(' ');
}

/** All objects of both lists, each once. */
export function merged(before: readonly KubeObject[], now: readonly KubeObject[]): KubeObject[] {
  return [...new Map([...before, ...now].map((object) => [nameOf(object), object])).values()];
}

export function without(all: readonly KubeObject[], others: readonly KubeObject[]): KubeObject[] {
  const names = new Set(others.map(nameOf));
  return all.filter((object) => !names.has(nameOf(object)));
}
