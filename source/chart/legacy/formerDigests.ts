import { digestOf } from '../../../api/digest.ts';
import { relativePath } from '../../../engine/source/paths.ts';
import type { Chart } from '../files.ts';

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
