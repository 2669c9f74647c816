import { gunzipSync } from 'node:zlib';
import { RenderError } from '../objects/errors.ts';
import { isMap, sameJson } from '../objects/value.ts';
import type { SourceFile } from '../source/files.ts';
import { withAssignments } from './assignments.ts';
import { textOf } from './chart.ts';
import { parseValues } from '../yaml/yaml.ts';
import { relativePath } from '../source/paths.ts';

/** The latest revision of a Helm release. */
export interface HelmRecord {
  revision: number;
  /** Such as `deployed`, `failed` or `pending-upgrade`. */
  status: string;
  /** It is not stored in the namespace of the objects, as Flux does it. */
  isElsewhere: boolean;
  /** `data.release` of its Secret. */
  data: string;
}

interface StoredFile {
  name: string;
  data: string | null;
}

interface Named {
  name: string;
  version?: string;
}

export interface Recorded {
  namespace?: string;
  info?: { description?: string } | null;
  chart: {
    metadata: { name: string; version: string; appVersion?: string; dependencies?: Named[] | null };
    lock?: { dependencies?: Named[] | null } | null;
    templates: StoredFile[] | null;
    files: StoredFile[] | null;
    values: unknown;
  };
  config?: unknown;
  manifest?: string;
  hooks?: { path: string; manifest: string }[];
}

const MAX_BYTES = 32 * 1024 * 1024;

/** @param data see HelmRecord @returns undefined if it cannot be read */
export function readRecord(data: string): Recorded | undefined {
  try {
    const packed = Buffer.from(Buffer.from(data, 'base64').toString(), 'base64');
    return (
      (JSON.parse(gunzipSync(packed, { maxOutputLength: MAX_BYTES }).toString()) as Recorded | null) ??
      undefined
    );
  } catch (error) {
    if (
      error instanceof SyntaxError ||
      error instanceof RangeError ||
      (error instanceof Error && 'errno' in error)
    )
      return undefined;
    throw error;
  }
}

/** The `.Release.Revision` of the recorded objects. `helm rollback` copies those of an earlier record. */
export function renderedRevision({ revision }: HelmRecord, recorded: Recorded | undefined): number {
  return Number(/^Rollback to ([1-9]\d{0,8})$/.exec(recorded?.info?.description ?? '')?.[1] ?? revision);
}

/** Whether Helm has rendered the same chart and values. If the record is malformed, it has not. */
export function isRecorded(
  { chart, config }: Recorded,
  files: readonly SourceFile[],
  {
    folder,
    values,
    assignments = [],
  }: { folder: string; values: readonly string[]; assignments?: readonly string[] },
): boolean {
  try {
    const own = new Map(files.map((file) => [relativePath(folder, file.path), file]));
    return isSameChart(chart, own) && sameJson(withAssignments(merged(values), assignments), config ?? {});
  } catch (error) {
    if ([RenderError, SyntaxError, TypeError, RangeError].some((type) => error instanceof type)) return false;
    throw error;
  }
}

/** The record lacks the charts that this one depends on, but has their defaults among its values. */
function isSameChart(chart: Recorded['chart'], own: ReadonlyMap<string, SourceFile>): boolean {
  const { name, version, appVersion, dependencies } = merged(
    ['Chart.yaml', 'requirements.yaml'].map((path) => textOf(own.get(path))),
  );
  // Flux adds the digest of the source.
  const bare = (text: unknown): string => String(text).replaceAll(/^v|\+.*/g, '');
  const locked = merged([textOf(own.get('Chart.lock') ?? own.get('requirements.lock'))])['dependencies'];
  const templates = chart.templates ?? [];
  const isSame = ({ name: path, data }: StoredFile): boolean =>
    own.has(path) && Buffer.from(own.get(path)?.content ?? '').equals(Buffer.from(data ?? '', 'base64'));
  const recorded = new Set(templates.map((file) => file.name));
  const isNew = (path: string): boolean => /^templates\/[^.]/.test(path) && !recorded.has(path);
  return (
    isWithin({ name, appVersion }, chart.metadata) &&
    bare(version) === bare(chart.metadata.version) &&
    hasVersions(dependencies, chart.metadata.dependencies) &&
    hasVersions(locked, chart.lock?.dependencies) &&
    [...templates, ...(chart.files ?? []).filter((file) => file.name !== '.helmignore')].every(isSame) &&
    ![...own.keys()].some(isNew) &&
    isWithin(merged([textOf(own.get('values.yaml'))]), chart.values ?? {})
  );
}

/** Helm records only the dependencies that are enabled, under their aliases. */
function hasVersions(own: unknown, recorded: readonly Named[] | null = []): boolean {
  const all = Array.isArray(own) ? own.filter(isMap) : [];
  return (recorded ?? []).every(({ name, version = '' }) =>
    all.some((one) => [one['name'], one['alias']].includes(name) && sameJson(one['version'] ?? '', version)),
  );
}

function isWithin(part: unknown, whole: unknown): boolean {
  if (!isMap(part) || !isMap(whole)) return sameJson(part ?? null, whole ?? null);
  return Object.entries(part).every(([key, value]) => isWithin(value, whole[key]));
}

/** Merges values files as helm does: maps field by field, and everything else is replaced. */
export function merged(texts: readonly string[]): Record<string, unknown> {
  return texts.flatMap(parseValues).filter(isMap).reduce(merge, {});
}

export function merge(
  weak: Record<string, unknown>,
  strong: Record<string, unknown>,
): Record<string, unknown> {
  const fields = Object.entries(strong).map(([key, value]): [string, unknown] => {
    const before = weak[key];
    return [key, isMap(before) && isMap(value) ? merge(before, value) : value];
  });
  return { ...weak, ...Object.fromEntries(fields) };
}
