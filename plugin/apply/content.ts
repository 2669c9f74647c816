// Reads the files that `apply` uploads, and finds out what they are: plain manifests, a kustomization or a chart.
//
// Example: `-f base -f extra.yaml` are plain manifests. But if `base` has a kustomization, the command fails, since a Release has one type.
import { basename, dirname, relative, resolve, sep } from 'node:path';
import type { Content, Release } from '../../api/release.ts';
import { chartFolder } from '../../engine/chart/chart.ts';
import { asManifest, safePath, type SourceFile, type TextFile } from '../../engine/source/files.ts';
import type { Named } from './files.ts';
import { withoutStrays } from '../../source/chart/whole.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { chartAt, kustomizationAt, type PathOnDisk, placeOf, plainFilesAt } from '../offline/manifests.ts';
import { isPipe } from './pipes.ts';
import { kustomizationsAmong } from '../../engine/render/misread.ts';

/** Files to upload, and what they are. */
export interface LocalContent {
  files: SourceFile[];
  type: NonNullable<Content['type']>;
  path: string;
}

/**
 * Reads the files that a render reads.
 * @param spec that of the Release
 * @param isFromFile the user has written that spec for these files, so its path and type count
 * @throws CliProblem, RenderError
 */
export async function readContent(
  { texts, folders }: Named,
  spec: Partial<Release['spec']>,
  isFromFile: boolean,
): Promise<LocalContent> {
  const { content = {} } = spec;
  // Of a spec that an earlier command has made, only the settings for kustomize say what the new files are.
  const ofKustomize = content.kustomize && { source: {}, content: { type: 'kustomize' as const } };
  const places = await Promise.all(
    folders.map((one) => placeOf(one, isFromFile ? { source: {}, ...spec } : ofKustomize)),
  );
  const built = places.find(({ type }) => type !== 'yaml');
  if (built === undefined) {
    const plain = await plainContent(places, texts, content);
    if (!isFromFile || content.type !== 'yaml') refuseKustomizations(plain.files);
    return plain;
  }
  if (places.length + texts.length > 1)
    throw new CliProblem(
      `${built.root} is ${built.type === 'helm' ? 'a chart' : 'a kustomization'}, which cannot share a Release with other files`,
      {
        hints: [
          ...(built.type === 'helm' ? ['for a file with values, use --values instead of -f'] : []),
          'apply the other files under another NAME, or add them to it',
        ],
      },
    );
  if (built.type === 'kustomize') return { ...(await kustomizationAt(built, content)), type: 'kustomize' };
  return await chartContent(built, content);
}

async function chartContent(place: PathOnDisk, { helm }: Content): Promise<LocalContent> {
  // Without a source of their own, the values files lie beside the chart, and are uploaded with it.
  const valuesFiles = helm?.valuesSource === undefined ? (helm?.valuesFiles ?? []) : [];
  const { files, path } = await chartAt(place, { helm: { valuesFiles } });
  const folder = chartFolder(
    files.map((file) => file.path),
    path,
  );
  const valuesPaths = valuesFiles.flatMap((file) => safePath(file.path) ?? []);
  return { files: withoutStrays(files, folder, valuesPaths), type: 'helm', path };
}

/** Plain files get `type: yaml`, so the controller would ignore a kustomization among them, and apply the other files unpatched. */
function refuseKustomizations(files: readonly SourceFile[]): void {
  const why = kustomizationsAmong(files).map((path) => `${path} is a kustomization`);
  if (why.length > 0)
    throw new CliProblem('the files would be applied without their kustomization, so nothing was changed', {
      why,
      hints: [
        'to build it, name its folder: -k FOLDER',
        'to apply files as they are, name them one by one, or add a Release with spec.content.type: yaml',
      ],
    });
}

async function plainContent(
  places: readonly PathOnDisk[],
  texts: readonly TextFile[],
  content: Content,
): Promise<LocalContent> {
  const [only] = places;
  if (only !== undefined && places.length + texts.length === 1)
    return { files: await plainFilesAt(only, content), type: 'yaml', path: only.path };
  const inFolders = await Promise.all(
    places.map(async (place) =>
      (await plainFilesAt(place, content)).map((file) => ({ ...file, path: resolve(place.root, file.path) })),
    ),
  );
  // The name of a pipe, such as /dev/fd/63, changes with each command, which would make each upload a new one.
  const named = texts.map(({ path, text }, index) => ({
    path: resolve(asManifest(isPipe(path) ? `pipe-${index}` : path)),
    content: text,
  }));
  const all = new Map([...inFolders.flat(), ...named].map((file) => [file.path, file.content]));
  const root = commonFolder([...all.keys()]);
  return {
    files: Array.from(all, ([path, bytes]) => ({ path: relative(root, path), content: bytes })),
    type: 'yaml',
    path: '.',
  };
}

/** The deepest folder that has all of these absolute paths. */
function commonFolder(paths: readonly string[]): string {
  let folder = dirname(paths[0] ?? sep);
  while (basename(folder) !== '' && !paths.every((path) => path.startsWith(folder + sep)))
    folder = dirname(folder);
  return folder;
}
