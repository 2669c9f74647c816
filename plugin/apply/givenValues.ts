// Collects the values of `--values` and `--set`, which no crash log may show (docs/guides/apply.md, "If it fails").
//
// Example: a container prints the connection string that `prod.yaml` has given it, and crashes. The report shows its log without that string.
import type { Release } from '../../api/release.ts';
import { flagsOf, withAssignments } from '../../engine/chart/assignments.ts';
import { leavesBelow } from '../../engine/chart/secretAssignments.ts';
import { unlessInvalid } from '../../engine/objects/errors.ts';
import { textOf } from '../../engine/chart/chart.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { FRAGMENT } from '../../engine/source/secretForms.ts';
import { valuesOfVersion } from '../../engine/status/versionValues.ts';
import { parseValues } from '../../engine/yaml/yaml.ts';
import type { KubeClient } from '../../kube/client.ts';
import type { Helm } from './input.ts';
import { fetchSecrets } from '../../source/read/secrets.ts';
import { filesOf } from '../../source/read/unpack.ts';

/** Values up to this length are words such as `true` or `info`, and are not hidden. */
const MAX_HARMLESS_LENGTH = FRAGMENT;

/**
 * Returns the values of the Release, and those of the version that it is pinned to.
 * @returns undefined if a file of values cannot be read
 */
export async function givenTexts(
  client: KubeClient,
  { metadata, spec, status }: Release,
): Promise<string[] | undefined> {
  const pinned = spec.pin && status?.history?.find(({ renderRef }) => renderRef === spec.pin?.renderRef);
  const inputs: Helm[] = [spec.content?.helm ?? {}, valuesOfVersion(pinned) ?? {}];
  const documents: unknown[] = inputs.flatMap((helm) =>
    flagsOf(helm).map((flag) => withAssignments({}, [flag])),
  );
  try {
    for (const { valuesSource } of inputs) {
      const uploads = valuesSource?.secret?.names;
      if (uploads === undefined) continue;
      const files = await filesOf(
        await fetchSecrets(uploads, { client, namespace: metadata.namespace ?? '' }),
      );
      documents.push(files.map((file) => unlessInvalid(() => parseValues(textOf(file)))));
    }
  } catch (error) {
    if (error instanceof SourceError) return undefined;
    throw error;
  }
  return leavesBelow(documents)
    .map(([, value]) => String(value))
    .filter((text) => text.length > MAX_HARMLESS_LENGTH);
}
