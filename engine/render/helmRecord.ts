import { gunzipSync } from 'node:zlib';
import { RenderError } from '../objects/errors.ts';
import { isMap, sameJson } from '../objects/value.ts';
import type { SourceFile, TextFile } from '../source/files.ts';
import { splitByTemplate, textOf } from './chart.ts';
import { parseYaml } from './yaml.ts';
import { relativePath } from '../source/paths.ts';

/** The deployed revision of a Helm release. */
export interface HelmRecord {
  revision: number;
  /** `data.release` of its Secret. */
  data: string;
}

interface StoredFile {
  name: string;
  data: string | null;
}

export interface Recorded {
  chart: {
    metadata: { name: string; version: string; appVersion?: string };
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

/**
 * What Helm has rendered, without the CRDs of `crds/`.
 * @returns undefined if that was another chart or other values, or if the record cannot be read: then the chart is an upgrade of it
 */
export function recordedOutput(
  { data }: HelmRecord,
  files: readonly SourceFile[],
  { folder, values }: { folder: string; values: readonly string[] },
): TextFile[] | undefined {
  const recorded = readRecord(data);
  if (recorded === undefined) return undefined;
  try {
    const { chart, config, manifest = '', hooks = [] } = recorded;
    const own = new Map(files.map((file) => [relativePath(folder, file.path), file]));
    if (!isSameChart(chart, own) || !sameJson(merged(values), config ?? {})) return undefined;
    const ofHooks = hooks.map((hook) => `\n---\n# Source: ${hook.path}\n${hook.manifest}\n`);
    return splitByTemplate([manifest, ...ofHooks].join(''));
  } catch (error) {
    const isUnreadable = [RenderError, SyntaxError, TypeError, RangeError].some(
      (type) => error instanceof type,
    );
    if (isUnreadable) return undefined;
    throw error;
  }
}

/** The record lacks the charts that this one depends on, but has their defaults among its values. */
function isSameChart(chart: Recorded['chart'], own: ReadonlyMap<string, SourceFile>): boolean {
  const { name, version, appVersion } = merged([textOf(own.get('Chart.yaml'))]);
  const templates = chart.templates ?? [];
  const isSame = ({ name: path, data }: StoredFile): boolean =>
    own.has(path) && Buffer.from(own.get(path)?.content ?? '').equals(Buffer.from(data ?? '', 'base64'));
  const recorded = new Set(templates.map((file) => file.name));
  const isNew = (path: string): boolean => /^templates\/[^.]/.test(path) && !recorded.has(path);
  return (
    isWithin({ name, version, appVersion }, chart.metadata) &&
    [...templates, ...(chart.files ?? [])].every(isSame) &&
    ![...own.keys()].some(isNew) &&
    isWithin(merged([textOf(own.get('values.yaml'))]), chart.values ?? {})
  );
}

function isWithin(part: unknown, whole: unknown): boolean {
  if (!isMap(part) || !isMap(whole)) return sameJson(part ?? null, whole ?? null);
  return Object.entries(part).every(([key, value]) => isWithin(value, whole[key]));
}

/** Merges values files as helm does: maps field by field, and everything else is replaced. */
export function merged(texts: readonly string[]): Record<string, unknown> {
  const documents = texts.flatMap((text) => parseYaml(text, 'values').map(({ value }) => value));
  return documents.filter(isMap).reduce(merge, {});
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
