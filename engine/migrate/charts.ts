// The input of a chart keeps the rules of the format that first rendered it, since an upgrade of Convoy must change no object.
import { posix } from 'node:path';
import { digestOf } from '../../api/digest.ts';
import type { ReleaseStatus } from '../../api/release.ts';
import { CHART_FILE, firstFolderIn } from '../chart/templates.ts';
import { isInCrds } from '../objects/helmAnnotations.ts';
import type { SourceObject } from '../objects/kubeObject.ts';
import type { SourceFile, TextFile } from '../source/files.ts';
import { relativePath } from '../source/paths.ts';
import { ANY_INPUT, asInFormat2 } from './format2.ts';

/** The last format that has changed these rules. */
export const CHART_FORMAT = 5;

export interface ChartRules {
  /** Hooks may be written in capitals, be a whole List, and run at a rollback. */
  hasAllHooks: boolean;
  /** `.Capabilities.APIVersions` has the kinds of subresources. */
  hasSubresources: boolean;
  /** Replaces the way in which templates learn the served types, whose number it gets. */
  withTypes?: (chart: readonly SourceFile[], folder: string, served: number) => readonly SourceFile[];
}

/** @param format absent in formats 2 and 3 */
export function chartRulesOf({ format }: { format?: number | undefined } = {}): ChartRules {
  if (format === undefined)
    return { hasAllHooks: false, hasSubresources: false, withTypes: (chart) => chart };
  return {
    hasAllHooks: true,
    hasSubresources: format > 4,
    ...(format === 4 && { withTypes: typesOfFormat4 }),
  };
}

/** Format 4 replaced `.Capabilities` by a map. */
function typesOfFormat4(chart: readonly SourceFile[], folder: string, served: number): SourceFile[] {
  const own = `slice .APIVersions (sub (len .APIVersions) ${served} | int)`;
  const content = `{{- with .Capabilities }}{{ $_ := set $ "Capabilities" (dict "KubeVersion" .KubeVersion "HelmVersion" .HelmVersion "APIVersions" (${own})) }}{{ end -}}`;
  const templates = chart
    .filter(({ path }) => CHART_FILE.test(relativePath(folder, path)))
    .map(({ path }) => ({
      path: posix.join(firstFolderIn(chart, posix.dirname(path)), 'convoy-types.yaml'),
      content,
    }));
  return [...chart, ...templates];
}

/** Translates the hooks of format 2 itself, and leaves the others to `adopt`. */
export function adoptedByTheirRules(
  sources: readonly SourceObject[],
  adopt: (others: SourceObject[]) => SourceObject[],
): SourceObject[] {
  const isOfFormat2 = ({ helmAction }: SourceObject): boolean => helmAction?.hooks === undefined;
  return [...asInFormat2(sources.filter(isOfFormat2)), ...adopt(sources.filter((one) => !isOfFormat2(one)))];
}

/** Before format 4, any `# Source:` comment named the template. The result marks the documents of one output, in their order. */
export function formerPaths(): (document: string, path: string) => Pick<TextFile, 'formerPath'> {
  let formerPath = 'helm template';
  return (document, path) => {
    formerPath = /^\s*# Source: (\S+)$/m.exec(document)?.[1] ?? formerPath;
    return isInCrds(formerPath) === isInCrds(path) ? {} : { formerPath };
  };
}

export function pathByItsRules({ path, formerPath = path, helmAction }: TextFile): string {
  return helmAction?.format === undefined ? formerPath : path;
}

interface Chart {
  files: readonly SourceFile[];
  withIgnored: readonly SourceFile[];
  folder: string;
  input: Record<'releaseName' | 'namespace' | 'includeCRDs' | 'values', unknown> & {
    assignments?: readonly unknown[] | undefined;
  };
}

/** The digests of format 4, which has the texts of the values, and of format 3, which also has the ignored files. */
export function formerDigests(
  { files, withIgnored, folder, input }: Chart,
  rerender: string | undefined,
): string[] {
  const { releaseName, namespace, includeCRDs, values, assignments = [] } = input;
  return (files.length === withIgnored.length ? [files] : [files, withIgnored]).map((all) => {
    const parts = all.map(({ path, content }) => `${digestOf(content)} ${relativePath(folder, path)}`).sort();
    return digestOf(
      JSON.stringify([parts, values, releaseName, namespace, includeCRDs, rerender ?? '', ...assignments]),
    );
  });
}

/** The digests under which a status may know an input from before format 5. */
export function formerInputsIn({ chart }: ReleaseStatus, digests: readonly string[]): readonly string[] {
  const { input, alias } = chart?.renders[0] ?? {};
  return input === ANY_INPUT && alias === undefined ? [...digests, ANY_INPUT] : digests;
}
