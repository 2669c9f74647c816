// Finds the earlier values that a command starts from: those of a Helm release that it takes over, or those of the version that runs.
//
// Example: version 4 with `replicas=9` was rolled back to version 3. The spec still has `replicas=9`, but `apply --reuse-values` starts from
// the values of version 3, as helm does after a rollback.
import type { ObjectMeta } from '../../api/object.ts';
import type { Release, ReleaseSpec } from '../../api/release.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { readRecord } from '../../engine/chart/helmRecord.ts';
import { jsonAsYaml } from '../../engine/objects/canonical.ts';
import { isMap, omit } from '../../engine/objects/value.ts';
import type { TextFile } from '../../engine/source/files.ts';
import { namesValues, type ValuesInput } from './input.ts';
import { helmRecordOf } from '../../source/chart/helmRecords.ts';
import { BEFORE_TAKEOVER } from '../../engine/rollout/renders.ts';
import { contentTypeOf } from '../../engine/source/contentType.ts';
import { VALUE_FIELDS, valuesOfVersion, versionBehindSpec } from '../../engine/status/versionValues.ts';

/** The name under which the values of a Helm release are added, as the first values file. */
export const OF_HELM = 'values-of-helm.json';

/** The values of the Helm release that a new Release takes over, if `helm upgrade` with these flags would keep them. @throws SourceError */
export async function valuesOfHelm(
  { name, namespace = '' }: ObjectMeta,
  input: ValuesInput,
): Promise<TextFile | undefined> {
  const { flags, named, client } = input;
  const keeps = !flags.resetValues && (flags.reuseValues || !namesValues(input));
  const hasThemAlready = named.values[0]?.path === OF_HELM;
  if (client === undefined || !keeps || hasThemAlready) return undefined;
  const record = await helmRecordOf({ client }, { releaseName: name, namespace });
  const { config } = (record && readRecord(record.data)) ?? {};
  return isMap(config) && Object.keys(config).length > 0
    ? { path: OF_HELM, text: jsonAsYaml(config) }
    : undefined;
}

/** With `--reuse-values`, a command starts from the values of the version that runs. @throws CliProblem if they are not recorded */
export function withRunningValues(live: Release, { flags }: ValuesInput): ReleaseSpec {
  const { metadata, spec, status } = live;
  const version =
    flags.reuseValues && !flags.resetValues && contentTypeOf(spec) === 'helm'
      ? versionBehindSpec(live)
      : undefined;
  if (version === undefined) return spec;
  // Version 0 is the Helm release that was taken over. Its values are added by valuesOfHelm.
  const values = version.revision === BEFORE_TAKEOVER ? {} : valuesOfVersion(version);
  if (values !== undefined)
    return {
      ...spec,
      content: { ...spec.content, helm: { ...omit(spec.content?.helm ?? {}, ...VALUE_FIELDS), ...values } },
    };
  const hasGoneBack = spec.pin !== undefined || status?.rollout?.state === 'RolledBack';
  if (!hasGoneBack) return spec;
  throw new CliProblem(
    `--reuse-values would undo the rollback of Release ${metadata.name}, so nothing was changed`,
    {
      why: [
        'the values of the version that runs are not recorded, and the Release has those of the version that was taken back',
      ],
      hints: ['give all values once, without --reuse-values'],
    },
  );
}
