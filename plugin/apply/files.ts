// Reads the files that the command line names, and sorts them into Releases, manifests, folders and values.
//
// Example: in `apply shop -f release.yaml -f chart --values prod.yaml`, the first file has the Release `shop`, the folder is its content, and
// `prod.yaml` has its values. In `apply -f releases/`, which has no name, each file of the folder must have Releases.
import type { Release } from '../../api/release.ts';
import { isArchive, type TextFile } from '../../engine/source/files.ts';
import type { Invocation } from '../cli/command.ts';
import { CliProblem, usageProblem } from '../../client/base/problem.ts';
import { filesOfFlag, type Literal, literalOf, readLiterals } from './literals.ts';
import { isA } from '../offline/diskTree.ts';
import { readFiles } from '../offline/readFiles.ts';
import { refuseEmptyPipe } from './pipes.ts';
import { checkRelease, releasesAndPoliciesIn, releasesIn } from '../offline/input.ts';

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
  const ofSetFile = flags.setFile.flatMap(filesOfFlag);
  const namesByFlag = [filenames, valuesFiles, ...ofSetFile.map(({ text }) => [text])];
  if (namesByFlag.filter((names) => names.includes('-')).length > 1)
    throw usageProblem('stdin can be read only once', 'put the values into a file');
  for (const one of valuesFiles)
    if (isA('folder', one)) throw usageProblem(`--values ${one} is a folder`, 'name a file in it');

  const folders = filenames.filter((one) => isArchive(one) || isA('folder', one));
  const values = await readFiles(valuesFiles, io.stdin);
  const literals = [...(await readLiterals(ofSetFile, io.stdin)), ...flags.setLiteral.map(literalOf)];
  const texts = await readFiles(
    filenames.filter((one) => !folders.includes(one)),
    io.stdin,
  );
  [...values, ...texts].forEach(refuseEmptyPipe);
  values.forEach(refuseGarbled);

  const areFoldersOfReleases = name === undefined && texts.length === 0;
  if (areFoldersOfReleases) {
    const inFolders = await readFiles(
      folders.filter((one) => !isArchive(one)),
      io.stdin,
    );
    const { releases, others } = await separateReleases(inFolders, name);
    if (releases.length === 0 || others.length > 0) throw needsName();
    return { releases, texts: [], folders: [], values, literals };
  }
  const { releases, others } = await separateReleases(texts, name);
  if (name === undefined && releases.length === 0) throw needsName();
  return { releases, texts: others, folders, values, literals };
}

/** kubectl replaces bytes that are not UTF-8 in manifests. helm rejects them in values, since they may be part of a password. */
function refuseGarbled({ path, text }: TextFile): void {
  if (text.includes('\uFFFD'))
    throw new CliProblem(`${path} is not a text in UTF-8, so nothing was changed`, {
      hints: ['convert it, for example with iconv -f latin1 -t utf-8'],
    });
}

/**
 * @param name if it is given, a Release with another name counts as a manifest
 * @returns the Releases that the command is about, and the files that have none of them
 */
async function separateReleases(
  files: readonly TextFile[],
  name: string | undefined,
): Promise<{ releases: Release[]; others: TextFile[] }> {
  for (const file of files) refusePolicy(file, name);
  const byFile = files.map((file) => ({
    file,
    releases: releasesIn(file).filter(({ metadata }) => name === undefined || metadata.name === name),
  }));
  const releases = byFile.flatMap((one) => one.releases);
  for (const release of releases) await checkRelease(release);
  return { releases, others: byFile.filter((one) => one.releases.length === 0).map(({ file }) => file) };
}

/** With a NAME, a policy is a manifest of that Release, unless the Release itself is in the same file. */
function refusePolicy(file: TextFile, name: string | undefined): void {
  const { releases, policies } = releasesAndPoliciesIn(file);
  const [policy] = policies;
  const isManifest = name !== undefined && releases.every(({ metadata }) => metadata.name !== name);
  if (policy === undefined || isManifest) return;
  throw usageProblem(
    `${file.path} has the ReleasePolicy ${policy.metadata.name}, but this command writes only Releases`,
    'put the policy into a file of its own, and create it with kubectl apply -f',
  );
}

function needsName(): CliProblem {
  return usageProblem(
    'apply needs a NAME, unless -f names files with only Releases',
    'kubectl convoy apply NAME -f FOLDER',
  );
}
