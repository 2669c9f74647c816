import { basename, dirname, relative, resolve, sep } from 'node:path';
import type { Content, Release } from '../../api/release.ts';
import { chartFolder } from '../../engine/chart/chart.ts';
import {
  asManifest,
  isArchive,
  safePath,
  type SourceFile,
  type TextFile,
} from '../../engine/source/files.ts';
import { withoutStrays } from '../../source/chart/whole.ts';
import type { Invocation } from '../cli/command.ts';
import { CliProblem, usageProblem } from '../../client/base/problem.ts';
import { filesOfFlag, type Literal, literalOf, readLiterals } from './literals.ts';
import { isA } from '../offline/diskTree.ts';
import { chartAt, kustomizationAt, type PathOnDisk, placeOf, plainFilesAt } from '../offline/manifests.ts';
import { readFiles } from '../offline/readFiles.ts';
import { isPipe, refuseEmptyPipe } from './pipes.ts';
import { checkRelease, releasesIn } from '../offline/input.ts';
import { kustomizationsAmong } from '../../engine/render/misread.ts';

/** What `-f` and `--values` name. Folders are read later, since the Release can say which of their files count. */
export interface Named {
  /** Those that the command is about, from files that contain nothing else. */
  releases: Release[];
  texts: TextFile[];
  /** Also archives. */
  folders: string[];
  values: TextFile[];
  /** Of `--set-file` and `--set-literal`. */
  literals: Literal[];
}

/** @throws CliProblem, RenderError */
export async function readNamed({ flags, io, name }: Invocation): Promise<Named> {
  const { filenames, valuesFiles } = flags;
  const ofFiles = flags.setFile.flatMap(filesOfFlag);
  const fromStdin = [filenames, valuesFiles, ...ofFiles.map(({ text }) => [text])];
  if (fromStdin.filter((names) => names.includes('-')).length > 1)
    throw usageProblem('stdin can be read only once', 'put the values into a file');
  const folders: string[] = [];
  for (const one of filenames) if (isArchive(one) || isA('folder', one)) folders.push(one);
  for (const one of valuesFiles)
    if (isA('folder', one)) throw usageProblem(`--values ${one} is a folder`, 'name a file in it');
  const values = await readFiles(valuesFiles, io.stdin);
  const literals = [...(await readLiterals(ofFiles, io.stdin)), ...flags.setLiteral.map(literalOf)];
  const texts = await readFiles(
    filenames.filter((one) => !folders.includes(one)),
    io.stdin,
  );
  [...values, ...texts].forEach(refuseEmptyPipe);
  // kubectl replaces such bytes in manifests, but helm rejects them: they may be part of a password.
  const garbled = values.find(({ text }) => text.includes('\uFFFD'));
  if (garbled !== undefined)
    throw new CliProblem(`${garbled.path} is not a text in UTF-8, so nothing was changed`, {
      hints: ['convert it, for example with iconv -f latin1 -t utf-8'],
    });
  const isOfReleases = name === undefined && texts.length === 0;
  const all = isOfReleases
    ? await readFiles(
        folders.filter((one) => !isArchive(one)),
        io.stdin,
      )
    : texts;
  const found = new Map(
    all.map((text) => [
      text,
      releasesIn(text).filter(({ metadata }) => (name ?? metadata.name) === metadata.name),
    ]),
  );
  const releases = [...found.values()].flat();
  for (const release of releases) await checkRelease(release);
  const others = all.filter((text) => found.get(text)?.length === 0);
  const isMixed = isOfReleases && others.length > 0;
  if (name === undefined && (releases.length === 0 || isMixed))
    throw usageProblem(
      'apply needs a NAME, unless -f names files with only Releases',
      'kubectl convoy apply NAME -f FOLDER',
    );
  return { releases, texts: others, folders: isOfReleases ? [] : folders, values, literals };
}

/** Files to upload, and what they are. */
export interface LocalContent {
  files: SourceFile[];
  type: NonNullable<Content['type']>;
  path: string;
}

/**
 * Reads the files that a render reads.
 * @param spec that of the Release
 * @param isWritten the user has written that spec for these files, so its path and type count
 * @throws CliProblem, RenderError
 */
export async function readContent(
  { texts, folders }: Named,
  spec: Partial<Release['spec']>,
  isWritten: boolean,
): Promise<LocalContent> {
  const { content = {} } = spec;
  const ofKustomize = content.kustomize && { source: {}, content: { type: 'kustomize' as const } };
  const places = await Promise.all(
    folders.map((one) => placeOf(one, isWritten ? { source: {}, ...spec } : ofKustomize)),
  );
  const built = places.find(({ type }) => type !== 'yaml');
  if (built === undefined) {
    const plain = await plainContent(places, texts, content);
    if (!isWritten || content.type !== 'yaml') refuseKustomizations(plain.files);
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
  const own = content.helm?.valuesSource === undefined ? (content.helm?.valuesFiles ?? []) : [];
  const { files, path } = await chartAt(built, { helm: { valuesFiles: own } });
  const folder = chartFolder(
    files.map((file) => file.path),
    path,
  );
  return {
    files: withoutStrays(
      files,
      folder,
      own.flatMap((file) => safePath(file.path) ?? []),
    ),
    type: 'helm',
    path,
  };
}

/** The Release gets `type: yaml`, so the controller would apply the files beside them as they are. */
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
  // A pipe has another number each time.
  const named = texts.map(({ path, text }, index) => ({
    path: resolve(asManifest(isPipe(path) ? `pipe-${index}` : path)),
    content: text,
  }));
  const all = new Map([...inFolders.flat(), ...named].map((file) => [file.path, file.content]));
  const paths = [...all.keys()];
  let root = dirname(paths[0] ?? sep);
  while (basename(root) !== '' && !paths.every((path) => path.startsWith(root + sep))) root = dirname(root);
  return {
    files: Array.from(all, ([path, bytes]) => ({ path: relative(root, path), content: bytes })),
    type: 'yaml',
    path: '.',
  };
}
