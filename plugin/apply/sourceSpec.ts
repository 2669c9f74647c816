// Sets the source of the wanted Release, with the type and the path of its content: uploaded files, or a remote address.
//
// Example: `shop` reads the folder `prod` of a Git repository. `apply shop --branch fix` keeps that folder and its type. `apply shop -f chart`
// replaces the source by uploads, and forgets both.
import type { KubeObject } from '../../api/object.ts';
import type { Content, Release, ReleaseSpec, Source } from '../../api/release.ts';
import { defined, omit } from '../../engine/objects/value.ts';
import { usageProblem } from '../../client/base/problem.ts';
import { readContent } from './content.ts';
import { missingIn, withRepositories } from './dependencies.ts';
import type { ApplyInput } from './input.ts';
import { remoteSource } from './remote.ts';
import { withRemoteLogin } from './settings.ts';
import { secretsOf, sourceOf, type Uploader } from './uploads.ts';

interface WithSource {
  spec: ReleaseSpec;
  uploads: KubeObject[];
}

export async function withSource(
  release: Release,
  input: ApplyInput,
  uploader: Uploader,
): Promise<WithSource> {
  const hasFiles = input.named.texts.length + input.named.folders.length > 0;
  return hasFiles
    ? await withFiles(release, input, uploader)
    : { spec: await withRemote(release, input), uploads: [] };
}

async function withFiles(
  release: Release,
  { named, written, flags }: ApplyInput,
  uploader: Uploader,
): Promise<WithSource> {
  const { files, type, path } = await readContent(named, release.spec, written !== undefined);
  const uploads = secretsOf(uploader, files);
  const settings = omit(release.spec.content ?? {}, 'type', 'path');
  // These patterns are relative to one folder. For several, they were used when each folder was read, and would not fit the upload.
  const isOneFolder = named.folders.length === 1 && named.texts.length === 0;
  const content = isOneFolder ? settings : omit(settings, 'include', 'exclude');
  const spec = {
    ...release.spec,
    source: sourceOf(uploads),
    content: { ...content, type, ...(path !== '.' && { path }) },
  };
  const missingDependencies = flags.dependencyUpdate && type === 'helm' ? await missingIn(files, path) : [];
  return { spec: withRepositories(withRemoteLogin(spec, flags), missingDependencies), uploads };
}

async function withRemote(release: Release, input: ApplyInput): Promise<ReleaseSpec> {
  const { flags } = input;
  const before = release.spec;
  const source = remoteSource(flags, before.source);
  if ((flags.path ?? flags.type) !== undefined && source.git === undefined)
    throw usageProblem('--path and --type need a Git repository', 'add --git');
  const path = flags.path ?? (isSameKind(source, before.source) ? before.content?.path : undefined);
  const untyped = { ...omit(before.content ?? {}, 'type', 'path'), ...defined({ path }) };
  const type = await typeFor({ ...release, spec: { ...before, source, content: untyped } }, before, input);
  const content = { ...untyped, ...defined({ type }) };
  const needsContent = before.content !== undefined || Object.keys(content).length > 0;
  return needsContent ? { ...before, source, content } : { ...before, source };
}

function isSameKind(one: Source, other: Source): boolean {
  return Object.keys(one).join() === Object.keys(other).join();
}

/** @param release with its new source and path */
async function typeFor(
  release: Release,
  before: ReleaseSpec,
  { flags, typeOf }: ApplyInput,
): Promise<Content['type']> {
  const { source, content } = release.spec;
  // A source `chart` needs no type, but an archive or a digest of `--chart` does.
  if (flags.chart !== undefined && source.chart === undefined) return 'helm';
  if (flags.type !== undefined) return flags.type;
  const isSameFolder =
    isSameKind(source, before.source) &&
    source.git?.url === before.source.git?.url &&
    content?.path === before.content?.path;
  if (isSameFolder) return before.content?.type;
  if (source.git === undefined) return undefined;
  const found = await typeOf(release);
  // Without a type, the controller notices a kustomization that lies deeper, or that a later commit adds.
  return found === 'yaml' ? undefined : found;
}
