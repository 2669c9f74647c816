import { basename } from 'node:path';
import { ROLLBACK_PIN } from '../../api/annotations.ts';
import type { KubeObject, ObjectMeta } from '../../api/object.ts';
import type { Content, Release, ReleaseSpec } from '../../api/release.ts';
import { CliProblem } from '../../client/base/problem.ts';
import {
  assignmentsOf,
  fieldByField,
  flagsOf,
  SET_FIELDS,
  SET_FLAGS,
  stepsOf,
} from '../../engine/chart/assignments.ts';
import { textOf } from '../../engine/chart/chart.ts';
import { merge, merged, readRecord } from '../../engine/chart/helmRecord.ts';
import { jsonAsYaml } from '../../engine/objects/canonical.ts';
import { isMap, omit, sameJson } from '../../engine/objects/value.ts';
import { isReplaced } from '../../engine/render/chartValues.ts';
import { refuseEncryptedValues } from '../../engine/render/ciphertext.ts';
import { isEncrypted } from '../../engine/source/encrypted.ts';
import type { TextFile } from '../../engine/source/files.ts';
import type { KubeClient } from '../../kube/client.ts';
import { helmRecordOf } from '../../source/chart/helmRecords.ts';
import { fetchSecrets } from '../../source/read/secrets.ts';
import { filesOf } from '../../source/read/unpack.ts';
import type { Flags } from '../cli/flags.ts';
import type { Named } from './files.ts';
import { isPipe } from './pipes.ts';
import {
  isUploadedSource,
  isUploadedValue,
  secretOfValue,
  secretsOf,
  sourceOf,
  type Uploader,
} from './uploads.ts';
import { BEFORE_TAKEOVER } from '../../engine/rollout/renders.ts';
import { contentTypeOf } from '../../engine/source/contentType.ts';
import { VALUE_FIELDS, valuesOfVersion, versionBehindSpec } from '../../engine/status/versionValues.ts';
import { isRolledBack } from '../../engine/objects/verdicts.ts';

export type Helm = NonNullable<Content['helm']>;
type SetField = (typeof SET_FIELDS)[number];

export interface ValuesInput {
  /** The Release in the files. */
  written: Release | undefined;
  named: Named;
  flags: Flags;
  /** Reads earlier values. Absent if the Release is only printed. */
  client?: KubeClient;
}

interface Valued {
  helm: Helm;
  uploads: KubeObject[];
}

export function namesValues({ flags, named }: ValuesInput): boolean {
  return [named.values, named.literals, flagsOf(flags)].flat().length > 0;
}

const OF_HELM = 'values-of-helm.json';

/** The values of the Helm release that a new Release takes over, if `helm upgrade` with these flags would keep them. @throws SourceError */
export async function valuesOfHelm(
  { name, namespace = '' }: ObjectMeta,
  input: ValuesInput,
): Promise<TextFile | undefined> {
  const { flags, named, client } = input;
  const keeps = !flags.resetValues && (flags.reuseValues || !namesValues(input));
  if (client === undefined || !keeps || named.values[0]?.path === OF_HELM) return undefined;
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
  // Those of version 0 are in the record of Helm.
  const values = version.revision === BEFORE_TAKEOVER ? {} : valuesOfVersion(version);
  if (values !== undefined)
    return {
      ...spec,
      content: { ...spec.content, helm: { ...omit(spec.content?.helm ?? {}, ...VALUE_FIELDS), ...values } },
    };
  if (spec.pin === undefined && status?.rollout?.state !== 'RolledBack') return spec;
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

/** Values replace those of an earlier command, and are added to those of a Release in the files (docs/guides/apply.md, "Values"). */
export async function withValues(
  release: Release,
  given: ValuesInput,
  uploader: Uploader,
): Promise<{ spec: ReleaseSpec; uploads: KubeObject[]; notes: string[] }> {
  const input = mergingMaps(given);
  const { flags, named, written } = input;
  const { spec } = release;
  const before = spec.content?.helm ?? {};
  const bare = withoutValues(before);
  const hasValues = JSON.stringify(bare) !== JSON.stringify(before);
  if (!namesValues(input) && !(flags.resetValues && hasValues)) {
    const whose =
      (spec.pin && release.metadata.annotations?.[ROLLBACK_PIN]) !== undefined || isRolledBack(release)
        ? 'the values of the version that was rolled back'
        : 'its earlier values';
    const isSurprising = hasValues && written === undefined && !flags.reuseValues;
    return {
      spec,
      uploads: [],
      notes: isSurprising ? [`it keeps ${whose}; --reset-values removes them`] : [],
    };
  }
  // As in helm, --reset-values wins.
  const keeps = !flags.resetValues && (written !== undefined || flags.reuseValues);
  const filed = await withFiles(uploader, keeps ? withoutReplaced(before, input) : bare, input);
  const { helm, uploads } = withLiterals(uploader, withSets(filed.helm, input), input);
  const isOverridden = named.values.length > 0 && helm.valuesSource !== undefined && hasValuesFrom(helm);
  return {
    spec: { ...spec, content: { ...spec.content, helm } },
    uploads: [...filed.uploads, ...uploads],
    notes: [
      ...(isOverridden ? ['its spec.content.helm.valuesFrom overrides --values'] : []),
      ...(named.values[0]?.path === OF_HELM
        ? ['it keeps the values of the Helm release; --reset-values removes them']
        : []),
    ],
  };
}

/** helm merges the maps of a command with the values that it reuses. */
function mergingMaps(input: ValuesInput): ValuesInput {
  const { flags } = input;
  if (!flags.reuseValues || flags.resetValues) return input;
  return {
    ...input,
    flags: { ...flags, setJson: flags.setJson.flatMap(fieldByField).map(({ text }) => text) },
  };
}

function hasValuesFrom({ valuesFrom = [] }: Helm): boolean {
  return valuesFrom.some(({ targetPath }) => targetPath === undefined);
}

function withoutValues(helm: Helm): Helm {
  const others = omit(helm, 'values', 'valuesFiles', 'valuesSource', ...SET_FIELDS);
  return withLists(others, { valuesFrom: helm.valuesFrom?.filter((one) => !isUploadedValue(one)) });
}

/** helm reads its flags kind by kind, and all of them after the files. So an earlier one would win over the new value. */
function withoutReplaced(helm: Helm, { flags, named }: ValuesInput): Helm {
  const assigned = flagsOf(flags).flatMap((flag) => assignmentsOf(flag) ?? []);
  const texts = named.values.map(({ text }) => text);
  const stays = (path: string, value?: unknown): boolean =>
    !isReplaced(`--set=${path}=`, texts) &&
    !isWithin(path, [...assigned, ...named.literals]) &&
    (isMap(value) || !assigned.some((one) => one.path.startsWith(`${path}.`)));
  // A new file replaces only its own fields of a map. A field whose value is in a Secret is empty here.
  const inSecrets = new Set(helm.valuesFrom?.filter(isUploadedValue).map(({ targetPath }) => targetPath));
  const setJson = (helm.setJson ?? []).flatMap((argument) =>
    assignmentsOf(SET_FLAGS.setJson + argument)?.some(({ path }) => isReplaced(`--set=${path}=`, texts)) ===
    true
      ? fieldByField(argument).flatMap(({ path, text }) => (inSecrets.has(path) ? [] : text))
      : argument,
  );
  const valuesFrom = helm.valuesFrom?.filter(
    (one) => !isUploadedValue(one) || one.targetPath === undefined || stays(one.targetPath),
  );
  return withLists(helm, { ...setsThatStay({ ...helm, setJson }, stays), valuesFrom });
}

function isWithin(path: string, others: readonly { path: string }[]): boolean {
  const steps = stepsOf(path);
  return others.some((other) => stepsOf(other.path).every((step, at) => step === steps[at]));
}

function setsThatStay(
  helm: Partial<Record<SetField, readonly string[]>>,
  stays: (path: string, value: unknown) => boolean,
): Helm {
  const sets = SET_FIELDS.map((field) => [
    field,
    helm[field]?.flatMap((text) => {
      const all = assignmentsOf(SET_FLAGS[field] + text) ?? [];
      const left = all.filter(({ path, value }) => stays(path, value));
      return left.length === all.length ? text : left.map((one) => one.text);
    }),
  ]);
  return Object.fromEntries(sets) as Helm;
}

/** Replaces lists, and leaves out empty ones. */
export function withLists(helm: Helm, lists: Partial<Record<keyof Helm, unknown>>): Helm {
  const fields = Object.entries({ ...helm, ...lists });
  return Object.fromEntries(
    fields.filter(([, value]) => value !== undefined && !(Array.isArray(value) && value.length === 0)),
  );
}

/** In helm, `--set-file` and `--set-literal` win, whereas `valuesFrom`, where they go, is weaker than `set`. */
function withSets(helm: Helm, { flags, named }: ValuesInput): Helm {
  const added = setsThatStay(flags, (path) => !isWithin(path, named.literals));
  return withLists(
    helm,
    Object.fromEntries(SET_FIELDS.map((field) => [field, [...(helm[field] ?? []), ...(added[field] ?? [])]])),
  );
}

async function withFiles(
  release: Uploader,
  helm: Helm,
  { flags, named, client }: ValuesInput,
): Promise<Valued> {
  if (named.values.length === 0) return { helm, uploads: [] };
  if (flags.output !== 'table') {
    for (const { path, text } of named.values) refuseEncryptedValues(path, text);
    const values = merge(helm.values ?? {}, merged(named.values.map(({ text }) => text)));
    return { helm: { ...helm, values }, uploads: [] };
  }
  // Values files are the weakest, so they could not change what `import` has put into a Secret.
  if (hasValuesFrom(helm) && helm.values === undefined && !named.values.some(({ text }) => isEncrypted(text)))
    return withValuesFrom(release, helm, named.values);
  const earlier = await uploadedFiles(
    helm,
    client && { client, namespace: release.metadata.namespace ?? '' },
  );
  const files = [
    ...earlier.filter((one) => !named.values.some(({ text }) => text === one.text)),
    ...named.values,
  ].map(({ path, text }, index) => ({
    path: `${index + 1}-${isPipe(path) ? 'pipe' : basename(path)}`,
    content: text,
  }));
  const uploads = secretsOf(release, files);
  const valuesFiles = files.map(({ path }) => ({ path }));
  return { helm: { ...helm, valuesSource: sourceOf(uploads), valuesFiles }, uploads };
}

/** The values files of earlier commands. @throws CliProblem if the Release has others, which new ones could not override; SourceError */
async function uploadedFiles(
  { values, valuesFiles, valuesSource }: Helm,
  place: { client: KubeClient; namespace: string } | undefined,
): Promise<TextFile[]> {
  if ((values ?? valuesFiles ?? valuesSource) === undefined) return [];
  const names = valuesSource?.secret?.names ?? [];
  const stored =
    place && values === undefined && names.every(isUploadedSource)
      ? await filesOf(await fetchSecrets(names, place))
      : [];
  const files = (valuesFiles ?? []).flatMap(({ path }) => stored.filter((file) => file.path === path));
  if (files.length === 0 || files.length !== valuesFiles?.length)
    throw new CliProblem('--values cannot be added to a Release whose file has values', {
      hints: ['put them into that file, use --set, or add --reset-values'],
    });
  return files.map((file) => ({ path: file.path.replace(/^\d+-/, ''), text: textOf(file) }));
}

/** A printed Release can name no upload, so it has the texts themselves. */
function withLiterals(release: Uploader, helm: Helm, { flags, named: { literals } }: ValuesInput): Valued {
  if (flags.output !== 'table') {
    const texts = literals.map(({ path, text }) => `${path}=${text.replaceAll(/[,{\\]/g, '\\$&')}`);
    return { helm: withLists(helm, { setString: [...(helm.setString ?? []), ...texts] }), uploads: [] };
  }
  return withValuesFrom(
    release,
    helm,
    literals.map(({ path, text }) => ({ targetPath: path, text })),
  );
}

export function withValuesFrom(
  release: Uploader,
  helm: Helm,
  texts: readonly { text: string; targetPath?: string; literal?: boolean }[],
): Valued {
  const added = texts.map(({ text, targetPath, literal = true }) => {
    const secret = secretOfValue(release, text);
    const place = targetPath !== undefined && { targetPath, literal };
    return { secret, entry: { kind: 'Secret', name: secret.metadata.name, key: 'value', ...place } };
  });
  const earlier = helm.valuesFrom?.filter((one) => !added.some(({ entry }) => sameJson(entry, one))) ?? [];
  return {
    helm: withLists(helm, { valuesFrom: [...earlier, ...added.map(({ entry }) => entry)] }),
    uploads: added.map(({ secret }) => secret),
  };
}
