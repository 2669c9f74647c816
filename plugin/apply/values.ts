// Puts the values of a command into the Release (docs/guides/apply.md, "Values"). They replace those of an earlier command, unless
// `--reuse-values` is given, and they are added to those of a Release in a file.
//
// In a Release, a later one of these overrides an earlier one: `valuesFiles` (read from `valuesSource`), `valuesFrom`, `values`, and `set`.
//
// Example: `--values prod.yaml --set replicas=3 --set-file key=tls.key` gives an upload with `prod.yaml`, an entry of `helm.set`, and an entry of
// `helm.valuesFrom` whose upload has the key. Files never stand in the Release itself, since they often have passwords.
import { basename } from 'node:path';
import { ROLLBACK_PIN } from '../../api/annotations.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Release, ReleaseSpec } from '../../api/release.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { SET_FIELDS } from '../../engine/chart/assignments.ts';
import { textOf } from '../../engine/chart/chart.ts';
import { merge, merged } from '../../engine/chart/helmRecord.ts';
import { omit, sameJson } from '../../engine/objects/value.ts';
import { refuseEncryptedValues } from '../../engine/render/ciphertext.ts';
import { isEncrypted } from '../../engine/source/encrypted.ts';
import type { TextFile } from '../../engine/source/files.ts';
import type { KubeClient } from '../../kube/client.ts';
import { type Helm, namesValues, type ValuesInput } from './input.ts';
import { OF_HELM } from './reusedValues.ts';
import { mergingMaps, withLists, withoutReplaced, withSets } from './setFlags.ts';
import { fetchSecrets } from '../../source/read/secrets.ts';
import { filesOf } from '../../source/read/unpack.ts';
import type { Flags } from '../cli/flags.ts';
import { isPipe } from './pipes.ts';
import {
  isUploadedSource,
  isUploadedValue,
  secretOfValue,
  secretsOf,
  sourceOf,
  type Uploader,
} from './uploads.ts';
import { isRolledBack } from '../../engine/objects/verdicts.ts';

interface Valued {
  helm: Helm;
  uploads: KubeObject[];
}

export async function withValues(
  release: Release,
  given: ValuesInput,
  uploader: Uploader,
): Promise<{ spec: ReleaseSpec; uploads: KubeObject[]; notes: string[] }> {
  const input = mergingMaps(given);
  const { flags, named } = input;
  const isFromFile = input.written !== undefined;
  const { spec } = release;
  const before = spec.content?.helm ?? {};
  const bare = withoutValues(before);
  const hasValues = JSON.stringify(bare) !== JSON.stringify(before);
  const changesValues = namesValues(input) || (flags.resetValues && hasValues);
  if (!changesValues) {
    const isSurprising = hasValues && !isFromFile && !flags.reuseValues;
    return { spec, uploads: [], notes: isSurprising ? [keptValuesNote(release)] : [] };
  }
  // As in helm, --reset-values wins.
  const keeps = !flags.resetValues && (isFromFile || flags.reuseValues);
  const kept = keeps ? withoutReplaced(before, input) : bare;
  const withValuesFiles = await withFiles(uploader, kept, input);
  const { helm, uploads } = withLiterals(uploader, withSets(withValuesFiles.helm, input), input);
  const isOverridden = named.values.length > 0 && helm.valuesSource !== undefined && hasWholeFileEntry(helm);
  return {
    spec: { ...spec, content: { ...spec.content, helm } },
    uploads: [...withValuesFiles.uploads, ...uploads],
    notes: [
      ...(isOverridden ? ['its spec.content.helm.valuesFrom overrides --values'] : []),
      ...(named.values[0]?.path === OF_HELM
        ? ['it keeps the values of the Helm release; --reset-values removes them']
        : []),
    ],
  };
}

function keptValuesNote(release: Release): string {
  const hasRollbackPin =
    release.spec.pin !== undefined && release.metadata.annotations?.[ROLLBACK_PIN] !== undefined;
  const whose =
    hasRollbackPin || isRolledBack(release)
      ? 'the values of the version that was rolled back'
      : 'its earlier values';
  return `it keeps ${whose}; --reset-values removes them`;
}

/** With `-o yaml` or `-o json`, the Release is only printed. It can then name no upload, and has all values itself. */
function isPrinted(flags: Flags): boolean {
  return flags.output !== 'table';
}

/** Whether an entry of `valuesFrom` has a whole file of values. Such an entry overrides the values files. */
function hasWholeFileEntry({ valuesFrom = [] }: Helm): boolean {
  return valuesFrom.some(({ targetPath }) => targetPath === undefined);
}

function withoutValues(helm: Helm): Helm {
  const others = omit(helm, 'values', 'valuesFiles', 'valuesSource', ...SET_FIELDS);
  return withLists(others, { valuesFrom: helm.valuesFrom?.filter((one) => !isUploadedValue(one)) });
}

/** Adds the files of `--values`, each with a number before its name, since two files can have the same name. */
async function withFiles(
  uploader: Uploader,
  helm: Helm,
  { flags, named, client }: ValuesInput,
): Promise<Valued> {
  if (named.values.length === 0) return { helm, uploads: [] };
  if (isPrinted(flags)) {
    for (const { path, text } of named.values) refuseEncryptedValues(path, text);
    const values = merge(helm.values ?? {}, merged(named.values.map(({ text }) => text)));
    return { helm: { ...helm, values }, uploads: [] };
  }
  // `import` puts values into `valuesFrom`, which a values file could not override. So the new files become later entries of that list.
  // That does not work beside `values`, which would override them, nor for an encrypted file, since only values files are decrypted.
  if (
    hasWholeFileEntry(helm) &&
    helm.values === undefined &&
    !named.values.some(({ text }) => isEncrypted(text))
  )
    return withValuesFrom(uploader, helm, named.values);
  const earlier = await uploadedFiles(
    helm,
    client && { client, namespace: uploader.metadata.namespace ?? '' },
  );
  const files = [
    ...earlier.filter((one) => !named.values.some(({ text }) => text === one.text)),
    ...named.values,
  ].map(({ path, text }, index) => ({
    path: `${index + 1}-${isPipe(path) ? 'pipe' : basename(path)}`,
    content: text,
  }));
  const uploads = secretsOf(uploader, files);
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
  const areAllUploaded = values === undefined && names.every(isUploadedSource);
  const stored = place !== undefined && areAllUploaded ? await filesOf(await fetchSecrets(names, place)) : [];
  const files = (valuesFiles ?? []).flatMap(({ path }) => stored.filter((file) => file.path === path));
  if (files.length === 0 || files.length !== valuesFiles?.length)
    throw new CliProblem('--values cannot be added to a Release whose file has values', {
      hints: ['put them into that file, use --set, or add --reset-values'],
    });
  return files.map((file) => ({ path: file.path.replace(/^\d+-/, ''), text: textOf(file) }));
}

/** Adds the texts of `--set-file` and `--set-literal`. */
function withLiterals(uploader: Uploader, helm: Helm, { flags, named: { literals } }: ValuesInput): Valued {
  if (isPrinted(flags)) {
    const texts = literals.map(({ path, text }) => `${path}=${escapedForSet(text)}`);
    return { helm: withLists(helm, { setString: [...(helm.setString ?? []), ...texts] }), uploads: [] };
  }
  return withValuesFrom(
    uploader,
    helm,
    literals.map(({ path, text }) => ({ targetPath: path, text })),
  );
}

function escapedForSet(text: string): string {
  return text.replaceAll(/[,{\\]/g, '\\$&');
}

/** Uploads each text as a Secret, and adds an entry of `valuesFrom` for it. Without `targetPath`, the text is a whole file of values. */
export function withValuesFrom(
  uploader: Uploader,
  helm: Helm,
  texts: readonly { text: string; targetPath?: string; literal?: boolean }[],
): Valued {
  const added = texts.map(({ text, targetPath, literal = true }) => {
    const secret = secretOfValue(uploader, text);
    const place = targetPath !== undefined && { targetPath, literal };
    return { secret, entry: { kind: 'Secret', name: secret.metadata.name, key: 'value', ...place } };
  });
  const earlier = helm.valuesFrom?.filter((one) => !added.some(({ entry }) => sameJson(entry, one))) ?? [];
  return {
    helm: withLists(helm, { valuesFrom: [...earlier, ...added.map(({ entry }) => entry)] }),
    uploads: added.map(({ secret }) => secret),
  };
}
