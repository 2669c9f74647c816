// The texts of `--values` and `--set`, which no crash log may show (docs/guides/apply.md, "If it fails").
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
import { fetchSecrets } from '../../source/read/secrets.ts';
import { filesOf } from '../../source/read/unpack.ts';
import type { Helm } from './values.ts';

/**
 * Those of more than eight characters, of the input and of the version that a pin names. Shorter ones are words such as `true` or `info`.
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
    for (const names of inputs.flatMap(({ valuesSource }) =>
      valuesSource?.secret?.names ? [valuesSource.secret.names] : [],
    )) {
      const files = await filesOf(await fetchSecrets(names, { client, namespace: metadata.namespace ?? '' }));
      documents.push(files.map((file) => unlessInvalid(() => parseValues(textOf(file)))));
    }
  } catch (error) {
    if (error instanceof SourceError) return undefined;
    throw error;
  }
  return leavesBelow(documents)
    .map(([, value]) => String(value))
    .filter((text) => text.length > FRAGMENT);
}
