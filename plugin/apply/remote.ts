// Makes `spec.source` from `--chart`, `--git` and the flags that refine them. What the flags do not name stays as it was.
//
// Example: a Release has the chart `shop` at 1.2.0, with a login. `--version 1.3.0` keeps the address and the login. `--chart` with the address
// of a mirror keeps only the version, since a login must not be sent to another server.
import { posix } from 'node:path';
import { SHORT_COMMIT } from '../../engine/source/gitUrl.ts';
import type { Content, Release, Source } from '../../api/release.ts';
import { defined } from '../../engine/objects/value.ts';
import { isKustomizationFile } from '../../engine/render/kustomization.ts';
import { NONE_IS_READ, treeOf } from '../../source/read/tree.ts';
import type { Flags } from '../cli/flags.ts';
import { usageProblem } from '../../client/base/problem.ts';
import { fetchContent } from '../../client/render/fetchContent.ts';
import type { Session } from '../../client/session/session.ts';
import { withVerify, verifyIn } from '../../engine/source/signed.ts';

export function remoteSource(flags: Flags, before: Source): Source {
  const source = addressedSource(flags, before);
  // The check of signatures stays. If the new kind of source cannot have one, manager.ts later refuses the change without --force.
  return withVerify(source, verifyIn(before)) ?? source;
}

function addressedSource(flags: Flags, before: Source): Source {
  if (flags.chart !== undefined && isArchiveUrl(flags.chart))
    return archiveSource(flags.chart, flags, before);
  const address = withVersionSplit(flags);
  const isChart = address.chart !== undefined || (flags.git === undefined && before.chart !== undefined);
  if (!isChart) return gitSource(address.version, flags, before);
  if (flags.branch !== undefined) throw usageProblem('a chart has no branch', 'use --version');
  if (address.byDigest === undefined) return chartSource(address, flags, before);
  return { oci: { ...address.byDigest, ...accessTo(address.chart, before), ...loginOf(flags) } };
}

function loginOf({ secretRef }: Flags): { secretRef?: { name: string } } {
  return secretRef === undefined ? {} : { secretRef: { name: secretRef } };
}

function archiveSource(url: string, flags: Flags, { http: before }: Source): Source {
  if (flags.version !== undefined || flags.branch !== undefined)
    throw usageProblem('the address of an archive has no versions', 'remove --version and --branch');
  const isSameHost = URL.parse(url)?.origin === URL.parse(before?.url ?? '')?.origin;
  const secretRef = isSameHost ? before?.secretRef : undefined;
  return { http: { url, ...defined({ secretRef }), ...loginOf(flags) } };
}

function chartSource({ chart, version }: ChartAddress, flags: Flags, before: Source): Source {
  const { version: oldVersion, semver: oldRange = '*', digest, ...place } = chartAt(chart, before.chart);
  const oldChoice = oldVersion === undefined ? { semver: oldRange } : { version: oldVersion };
  // A digest belongs to one version.
  const keepsDigest = version === undefined || version === oldVersion;
  // `place` has the login of an earlier source `chart`. This adds that of an earlier source `oci`, which has named the chart by a digest.
  const { secretRef, identity } = accessTo(chart, before);
  return {
    chart: {
      ...place,
      ...(version === undefined ? oldChoice : chartVersionOf(version)),
      ...defined({ digest: keepsDigest ? digest : undefined, secretRef, identity }),
      ...loginOf(flags),
    },
  };
}

function chartVersionOf(version: string): { version: string } | { semver: string } {
  const isExact = /^v?\d+\.\d+\.\d+(?:[-+][\w.+-]+)?$/.test(version);
  return isExact ? { version } : { semver: version };
}

function gitSource(version: string | undefined, flags: Flags, before: Source): Source {
  const { git, branch, secretRef } = flags;
  const repository = git === undefined || git === before.git?.url ? before.git : gitAt(git, before.git);
  if (repository === undefined) {
    if ((version ?? branch ?? secretRef) === undefined) return before;
    throw usageProblem(
      '--version, --branch and --secret-ref need a chart or a Git repository',
      'add --chart or --git',
    );
  }
  if (version !== undefined && branch !== undefined)
    throw usageProblem('--version and --branch cannot be used together', 'remove one of them');
  const ref = branch === undefined ? refOf(version) : { branch };
  if (ref === undefined) return { git: { ...repository, ...loginOf(flags) } };
  return {
    git: { url: repository.url, ...ref, ...defined({ secretRef: repository.secretRef }), ...loginOf(flags) },
  };
}

/** The settings with which the chart at this address was reached before. They are none if the address is new. */
function accessTo(
  address: string | undefined,
  { chart, oci }: Source,
): Pick<NonNullable<Source['oci']>, 'secretRef' | 'identity' | 'insecure'> {
  const before =
    chart === undefined ? oci : { ...chart, url: `${chart.url}/${chart.name}`, insecure: undefined };
  if (before === undefined || before.url !== address) return {};
  return defined({ secretRef: before.secretRef, identity: before.identity, insecure: before.insecure });
}

function isArchiveUrl(address: string): boolean {
  return /^https?:\/\/[^?]+\.(?:tgz|tar\.gz)(?:\?|$)/.test(address);
}

interface ChartAddress extends Pick<Flags, 'chart' | 'version'> {
  /** Given if the address ends with a digest. */
  byDigest?: { url: string; digest: string };
}

/** As in helm, an address in a registry can end with `:VERSION`, `@DIGEST` or both. */
function withVersionSplit({ chart, version }: Flags): ChartAddress {
  const [, url, tag, digest] =
    /^(oci:\/\/.+\/[^/:@]+)(?::([\w.+-]+))?(?:@(sha256:\w+))?$/.exec(chart ?? '') ?? [];
  if (url === undefined) return { chart, version };
  // A tag cannot have a plus sign, so helm pushes it as an underscore.
  const own = tag?.replace('_', '+');
  const namesVersion = own !== undefined || digest !== undefined;
  if (namesVersion && version !== undefined && version !== own)
    throw usageProblem('--chart and --version name different versions', 'remove one of them');
  return { chart: url, version: own ?? version, ...(digest !== undefined && { byDigest: { url, digest } }) };
}

/** Which field of a Git source `--version` means. */
function refOf(
  version: string | undefined,
): { commit: string } | { branch: string } | { semver: string } | { tag: string } | undefined {
  if (version === undefined) return undefined;
  if (/^(?:[0-9a-f]{40}|[0-9a-f]{64})$/.test(version)) return { commit: version };
  // A short commit may also be the name of a tag. The field `branch` finds both.
  if (SHORT_COMMIT.test(version)) return { branch: version };
  return /[*<>=^~ |]|\.x\b/i.test(version) ? { semver: version } : { tag: version };
}

/** The chart at an address. It keeps all settings if the address is the same, and only the version if a chart of that name has moved. */
function chartAt(address: string | undefined, before: Source['chart']): NonNullable<Source['chart']> {
  if (address === undefined && before !== undefined) return before;
  const [, url, name] = /^((?:https?|oci):\/\/.+)\/([^/:]+)\/?$/.exec(address ?? '') ?? [];
  if (url === undefined || name === undefined)
    throw usageProblem(
      'invalid value for --chart',
      'use the address of the repository and the name of the chart, as in https://charts.example/stable/shop, and --version. For local files, use -f',
    );
  if (name !== before?.name) return { url, name };
  return url === before.url ? before : { url, name, ...versionIn(before) };
}

/** The repository at a new address. One with the same name counts as a mirror, and keeps the version. */
function gitAt(url: string, before: Source['git']): NonNullable<Source['git']> {
  const nameIn = (address: string): string => posix.basename(address.replace(':', '/'), '.git');
  return before !== undefined && nameIn(url) === nameIn(before.url) ? { url, ...versionIn(before) } : { url };
}

const VERSION_FIELDS: ReadonlySet<string> = new Set([
  'version',
  'semver',
  'branch',
  'tag',
  'commit',
  'digest',
]);

function versionIn(source: object): object {
  return Object.fromEntries(Object.entries(source).filter(([field]) => VERSION_FIELDS.has(field)));
}

/** What the folder of a Release in Git contains. @throws SourceError */
export async function typeInGit(
  session: Pick<Session, 'client' | 'kubectlFlags'>,
  release: Release,
): Promise<NonNullable<Content['type']>> {
  const { source, content: { path = '.', remotes } = {} } = release.spec;
  const { files, archives = [] } = await fetchContent(session, {
    ...release,
    spec: { source, content: { ...(remotes && { remotes }) } },
  });
  const folder = posix.normalize(path).replace(/(.)\/$/, '$1');
  const own = (await treeOf({ files, archives }))
    .below(folder, NONE_IS_READ)
    .filter((one) => posix.dirname(one) === folder);
  if (own.some((one) => posix.basename(one) === 'Chart.yaml')) return 'helm';
  return own.some(isKustomizationFile) ? 'kustomize' : 'yaml';
}

/** A note if the version of an earlier command decides. helm would take the latest chart. */
export function versionNotes(flags: Flags, { chart, git }: Source): string[] {
  const version = chart?.version ?? chart?.semver ?? git?.tag ?? git?.semver ?? git?.commit ?? '*';
  if (version === '*' || withVersionSplit(flags).version !== undefined) return [];
  const other =
    chart === undefined ? 'to follow a branch, add --branch' : "for the latest, add --version '*'";
  return [`it keeps --version ${version} of an earlier command; ${other}`];
}
