import { isDeepStrictEqual } from 'node:util';
import { ROLLBACK_PIN, SYNC } from '../../api/annotations.ts';
import { API_VERSION } from '../../api/group.ts';
import type { KubeObject, ObjectMeta } from '../../api/object.ts';
import type { Content, Release, ReleaseSpec } from '../../api/release.ts';
import { managedFieldsOf } from '../../engine/drift/mark.ts';
import { omit } from '../../engine/objects/value.ts';
import { contentTypeOf } from '../../engine/source/contentType.ts';
import { usageProblem } from '../../client/base/problem.ts';
import { readContent } from './files.ts';
import { remoteSource } from './remote.ts';
import { withAllowEmpty, withHookTime, withRemoteLogin, withSettings } from './settings.ts';
import { secretsOf, sourceOf, uploadNames } from './uploads.ts';
import { namesValues, valuesOfHelm, type ValuesWish, withValues } from './values.ts';
import { pinnedNumber } from '../../engine/rollout/renders.ts';

export const APPLY_MANAGER = 'kubectl-convoy';

/** A Release as the command line wants it. */
export interface Wanted {
  /** With the metadata and the status of the live one. */
  release: Release;
  live: Release | undefined;
  uploads: KubeObject[];
  notes: string[];
  /** The command makes it, so it gets what a careful user would set. */
  isNew: boolean;
  isFromFile: boolean;
  /** The same wish on top of another state of the Release. */
  again: (live: Release | undefined) => Promise<Wanted>;
}

export interface Wish extends ValuesWish {
  metadata: Pick<ObjectMeta, 'name' | 'namespace'>;
  live: Release | undefined;
  /** Finds out what a folder in Git is. */
  typeOf: (release: Release) => Promise<NonNullable<Content['type']>>;
}

/** @throws CliProblem, RenderError */
export async function wantedOf(wish: Wish): Promise<Wanted> {
  const { written, live, named, flags } = wish;
  const metadata = withAllowEmpty(metadataOf(wish), flags);
  const base: Release = { apiVersion: API_VERSION, kind: 'Release', ...live, metadata, spec: startOf(wish) };
  const isNew = (written ?? live) === undefined;
  const set = { ...base, spec: withSettings(base.spec, flags, isNew) };
  const { spec: valued, uploads: ofValues, notes } = await withValues(set, wish);
  const hasFiles = named.texts.length + named.folders.length > 0;
  const { spec, uploads } = await (hasFiles ? withFiles : withRemote)({ ...set, spec: valued }, wish);
  if (Object.keys(spec.source).length === 0)
    throw usageProblem(
      `Release ${metadata.name} does not exist, and has nothing to apply`,
      'add -f, --chart or --git',
    );
  if (namesValues(wish) && contentTypeOf(spec) !== 'helm')
    throw usageProblem(
      '--values, --set and the like need a chart',
      'remove them, or name a folder with a Chart.yaml',
    );
  const ofHelm = isNew && contentTypeOf(spec) === 'helm' ? await valuesOfHelm(metadata, wish) : undefined;
  if (ofHelm !== undefined)
    return await wantedOf({ ...wish, named: { ...named, values: [ofHelm, ...named.values] } });
  const again = (other: Release | undefined): Promise<Wanted> => wantedOf({ ...wish, live: other });
  const wanted = {
    release: { ...base, spec: withHookTime(spec, flags) },
    live,
    again,
    isNew,
    isFromFile: written !== undefined,
    uploads: [...uploads, ...ofValues],
    notes: contentTypeOf(spec) === 'helm' ? notes : [],
  };
  return endsPin(wanted) ? unpinned(wanted) : wanted;
}

/** A file replaces the labels and annotations of the file before. Those of others stay. */
function metadataOf({ metadata, written, live }: Wish): ObjectMeta {
  const own = written && live && managedFieldsOf(live).find(({ manager }) => manager === APPLY_MANAGER);
  const both = (field: 'labels' | 'annotations'): object => {
    const before = own?.fieldsV1?.['f:metadata']?.[`f:${field}`] ?? {};
    const kept = Object.entries(live?.metadata[field] ?? {}).filter(
      ([key]) => key === ROLLBACK_PIN || key === SYNC || before[`f:${key}`] === undefined,
    );
    const all = { ...Object.fromEntries(kept), ...written?.metadata[field] };
    return Object.keys({ ...live?.metadata[field], ...all }).length === 0 ? {} : { [field]: all };
  };
  return { ...live?.metadata, ...metadata, ...both('labels'), ...both('annotations') };
}

/** A file replaces the spec, except for what people on call have set. */
function startOf({ written, live }: Wish): ReleaseSpec {
  if (written === undefined) return live?.spec ?? { source: {} };
  const { pin, suspend, suspendReason } = live?.spec ?? {};
  const suspension = written.spec.suspend === undefined &&
    suspend === true && { suspend, ...(suspendReason !== undefined && { suspendReason }) };
  return { ...(pin && { pin }), ...suspension, ...written.spec };
}

async function withFiles(
  release: Release,
  { named, written, flags }: Wish,
): Promise<{ spec: ReleaseSpec; uploads: KubeObject[] }> {
  const { files, type, path } = await readContent(named, release.spec, written !== undefined);
  const uploads = secretsOf(release, files);
  const { type: _, path: __, ...content } = release.spec.content ?? {};
  if (named.texts.length + named.folders.length > 1 || named.folders.length === 0) {
    // These patterns are relative to a folder, and were used when it was read.
    delete content.include;
    delete content.exclude;
  }
  const spec = {
    ...release.spec,
    source: sourceOf(uploads),
    content: { ...content, type, ...(path !== '.' && { path }) },
  };
  return { spec: withRemoteLogin(spec, flags), uploads };
}

async function withRemote(
  release: Release,
  { flags, typeOf }: Wish,
): Promise<{ spec: ReleaseSpec; uploads: KubeObject[] }> {
  const before = release.spec;
  const source = remoteSource(flags, before.source);
  if ((flags.path ?? flags.type) !== undefined && source.git === undefined)
    throw usageProblem('--path and --type need a Git repository', 'add --git');
  const isOtherKind = Object.keys(source).join() !== Object.keys(before.source).join();
  const { type: oldType, path: oldPath, ...content } = before.content ?? {};
  const path = flags.path ?? (isOtherKind ? undefined : oldPath);
  const isSameFolder = !isOtherKind && path === oldPath && source.git?.url === before.source.git?.url;
  const spec = { ...before, source, content: { ...content, ...(path !== undefined && { path }) } };
  const isChart = flags.chart !== undefined && source.chart === undefined;
  const type = isChart
    ? 'helm'
    : (flags.type ?? (isSameFolder ? oldType : source.git && (await typeOf({ ...release, spec }))));
  const { content: all, ...rest } = { ...spec, content: { ...spec.content, ...(type && { type }) } };
  return {
    spec: Object.keys(all).length === 0 && before.content === undefined ? rest : { ...rest, content: all },
    uploads: [],
  };
}

/** Whether `rollback` has set the pin of a Release. @param suffix what its mark has after the version */
export function isRollbackPin(release: Release, suffix = ''): boolean {
  const mark = release.metadata.annotations?.[ROLLBACK_PIN];
  return [pinnedNumber(release), release.spec.pin?.renderRef].some(
    (to) => to !== undefined && mark === `${to}${suffix}`,
  );
}

/** The user has gone back from one input, and now gives another. */
function endsPin({ release, live }: Wanted): boolean {
  const inputOf = ({ spec }: Release): unknown => [
    // Without the ends that depend on the compression.
    uploadNames({ spec }).map((name) => name.replace(/(-source-\w{16})-\w{8}$/, '$1')),
    spec.source.secret === undefined && spec.source,
    { ...spec.content, helm: { ...spec.content?.helm, valuesSource: undefined } },
  ];
  return live !== undefined && isRollbackPin(release) && !isDeepStrictEqual(inputOf(release), inputOf(live));
}

function unpinned(wanted: Wanted): Wanted {
  const { metadata, spec } = wanted.release;
  const annotations = omit(metadata.annotations ?? {}, ROLLBACK_PIN);
  const release = { ...wanted.release, metadata: { ...metadata, annotations }, spec: omit(spec, 'pin') };
  return {
    ...wanted,
    release,
    notes: [...wanted.notes, 'the new input ends the pin of `kubectl convoy rollback`'],
  };
}
