import { posix } from 'node:path';
import { CHART_FILE, firstFolderIn } from '../../../engine/chart/templates.ts';
import type { SourceFile } from '../../../engine/source/files.ts';
import { relativePath } from '../../../engine/source/paths.ts';

/** Format 4 replaced `.Capabilities` by a map. Its inputs keep that, since an upgrade of Convoy must not change their objects. */
export function typeTemplatesOfFormat4(
  chart: readonly SourceFile[],
  folder: string,
  served: number,
): SourceFile[] {
  const own = `slice .APIVersions (sub (len .APIVersions) ${served} | int)`;
  const content = `{{- with .Capabilities }}{{ $_ := set $ "Capabilities" (dict "KubeVersion" .KubeVersion "HelmVersion" .HelmVersion "APIVersions" (${own})) }}{{ end -}}`;
  return chart
    .filter(({ path }) => CHART_FILE.test(relativePath(folder, path)))
    .map(({ path }) => ({
      path: posix.join(firstFolderIn(chart, posix.dirname(path)), 'convoy-types.yaml'),
      content,
    }));
}
