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

/** The source after `--chart`, `--git` and the flags that refine them. What they do not name stays, if the address does. A mirror keeps only the version. */
export function remoteSource(flags: Flags, before: Source): Source {
  const source = addressedSource(flags, before);
  // If the new source cannot have verify, refuseChange asks for --force.
  return withVerify(source, verifyIn(before)) ?? source;
}

function addressedSource(flags: Flags, before: Source): Source {
  const { git, branch, secretRef } = flags;
  const secret = secretRef === undefined ? {} : { secretRef: { name: secretRef } };
  if (flags.chart !== undefined && isArchiveUrl(flags.chart)) {
    if ((flags.version ?? branch) !== undefined)
      throw usageProblem('the address of an archive has no versions', 'remove --version and --branch');
    const isSameHost = URL.parse(flags.chart)?.origin === URL.parse(before.http?.url ?? '')?.origin;
    const known = isSameHost ? before.http?.secretRef : undefined;
    return { http: { url: flags.chart, ...(known && { secretRef: known }), ...secret } };
  }
  const { chart, version, manifest } = withVersionSplit(flags);
  const access = accessTo(chart, before);
  if (manifest !== undefined && branch === undefined) return { oci: { ...manifest, ...access, ...secret } };
  const isExact = version !== undefined && /^v?\d+\.\d+\.\d+(?:[-+][\w.+-]+)?$/.test(version);
  if (chart !== undefined || (git === undefined && before.chart !== undefined)) {
    if (branch !== undefined) throw usageProblem('a chart has no branch', 'use --version');
    const { version: exact, semver: range = '*', digest, ...kept } = chartAt(chart, before.chart);
    const old = exact === undefined ? { semver: range } : { version: exact };
    const wanted = version === undefined ? old : isExact ? { version } : { semver: version };
    const pinned = digest !== undefined && (version ?? exact) === exact && { digest };
    return {
      chart: {
        ...kept,
        ...wanted,
        ...pinned,
        ...(access.secretRef && { secretRef: access.secretRef }),
        ...(access.identity && { identity: access.identity }),
        ...secret,
      },
    };
  }
  const repository = git === undefined || git === before.git?.url ? before.git : gitAt(git, before.git);
  if (repository === undefined) {
    if ((version ?? branch ?? secretRef) !== undefined)
      throw usageProblem(
        '--version, --branch and --secret-ref need a chart or a Git repository',
        'add --chart or --git',
      );
    return before;
  }
  if (version !== undefined && branch !== undefined)
    throw usageProblem('--version and --branch cannot be used together', 'remove one of them');
  const ref = branch === undefined ? refOf(version) : { branch };
  const { url, secretRef: known } = repository;
  return {
    git: {
      ...(ref === undefined ? repository : { url, ...ref, ...(known && { secretRef: known }) }),
      ...secret,
    },
  };
}

/** How a chart was reached before, whether by a version or by a digest. */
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
  manifest?: { url: string; digest: string };
}

/** As in helm, an address in a registry can end with `:VERSION`, `@DIGEST` or both. */
function withVersionSplit({ chart, version }: Flags): ChartAddress {
  const [, url, tag, digest] =
    /^(oci:\/\/.+\/[^/:@]+)(?::([\w.+-]+))?(?:@(sha256:\w+))?$/.exec(chart ?? '') ?? [];
  if (url === undefined) return { chart, version };
  const own = tag?.replace('_', '+');
  if ((own ?? digest) !== undefined && (version ?? own) !== own)
    throw usageProblem('--chart and --version name different versions', 'remove one of them');
  return { chart: url, version: own ?? version, ...(digest !== undefined && { manifest: { url, digest } }) };
}

function refOf(
  version: string | undefined,
): { commit: string } | { branch: string } | { semver: string } | { tag: string } | undefined {
  if (version === undefined) return undefined;
  if (/^(?:[0-9a-f]{40}|[0-9a-f]{64})$/.test(version)) return { commit: version };
  // This field also finds a tag of that name.
  if (SHORT_COMMIT.test(version)) return { branch: version };
  return /[*<>=^~ |]|\.x\b/i.test(version) ? { semver: version } : { tag: version };
}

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
