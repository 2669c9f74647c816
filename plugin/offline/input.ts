import { API_VERSION } from '../../api/group.ts';
import { describe, keyOf, type KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { FieldError } from '../../api/validation/problem.ts';
import { objectsOfFile } from '../../engine/render/toObjects.ts';
import type { TextFile } from '../../engine/source/files.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { mayBeEmpty } from '../../engine/render/empty.ts';

/** The manifests to plan, and the Release that they belong to, if any. */
export interface PlanInput {
  texts: readonly TextFile[];
  /** Undefined for plain manifests. */
  release: Release | undefined;
  allowEmpty: boolean;
}

/** A quick check for the API group, so that large manifests are not parsed twice. */
const MAY_BE_RELEASE = /core\.convoy\.kumodo\.io/;

/**
 * Decides what to plan. If a file contains only a Release, the plan is for that Release: with its inline source, or with the
 * other files in place of its remote source. In all other cases, every object is a manifest to plan, including Releases.
 * @throws CliProblem if the Release is invalid or its source is not available offline; RenderError if a file is invalid
 */
export async function planInput(texts: readonly TextFile[]): Promise<PlanInput> {
  const found = releaseAmong(texts);
  if (found === undefined) return { texts, release: undefined, allowEmpty: false };
  const { release, others } = found;
  await checkRelease(release);
  const { inline } = release.spec.source;
  if (inline === undefined && others.length === 0) throw sourceElsewhere(release);
  return {
    texts: inline === undefined ? others : [{ path: 'spec.source.inline', text: inline }],
    release,
    allowEmpty: mayBeEmpty(release),
  };
}

export interface FoundFile {
  release: Release;
  /** The manifests in the other files. */
  others: readonly TextFile[];
}

/** Finds the Release that the other files belong to. */
export function releaseAmong(texts: readonly TextFile[]): FoundFile | undefined {
  const found = texts.flatMap((text): FoundFile[] => {
    const [release, ...more] = releasesIn(text);
    if (release === undefined || more.length > 0) return [];
    return [{ release, others: texts.filter((other) => other !== text) }];
  });
  const [only] = found;
  if (only === undefined || found.length > 1) return undefined;
  // It is not validated yet.
  const { spec } = only.release as { spec?: Partial<Release['spec']> };
  return only.others.length === 0 || spec?.source?.inline === undefined ? only : undefined;
}

/** The Release of a file, for those who use its spec. Encrypted values are validated after their decryption. @throws CliProblem */
export async function validRelease(found: FoundFile | undefined): Promise<Release | undefined> {
  if (found === undefined) return undefined;
  await checkRelease(found.release, 'sops' in found.release ? isOfShape : undefined);
  return found.release;
}

/** SOPS turns any scalar into a string, but keeps the maps and lists with their keys. */
function isOfShape({ message }: FieldError): boolean {
  return /^must be (?:set$|(?:a string|an array|an object), is )/.test(message);
}

/**
 * Reads a Release from a file that contains nothing else, or the wanted one from a file that contains only Releases and their policies.
 * @returns undefined if there are other objects or files
 * @throws CliProblem if the Release is invalid; RenderError if the file is invalid
 */
export async function releaseIn(
  texts: readonly TextFile[],
  { name, namespace }: { name: string; namespace: string },
): Promise<Release | undefined> {
  const [only] = texts;
  if (only === undefined || texts.length > 1) return undefined;
  const { releases, policies } = releasesAndPoliciesIn(only);
  const release =
    releases.length === 1 && policies.length === 0
      ? releases[0]
      : releases.find(({ metadata }) => metadata.name === name && metadata.namespace === namespace);
  if (release !== undefined) await checkRelease(release);
  return release;
}

/** Empty if the file has other objects. */
export function releasesIn(file: TextFile): Release[] {
  const { releases, policies } = releasesAndPoliciesIn(file);
  return policies.length === 0 ? releases : [];
}

/** `import` prints both kinds together. Both lists are empty if the file has other objects. */
export function releasesAndPoliciesIn(file: TextFile): { releases: Release[]; policies: KubeObject[] } {
  const objects = MAY_BE_RELEASE.test(file.text) ? objectsOfFile(file).map(({ object }) => object) : [];
  const ofKind = (wanted: string): KubeObject[] =>
    objects.filter(({ apiVersion, kind }) => apiVersion === API_VERSION && kind === wanted);
  const [releases, policies] = [ofKind('Release') as Release[], ofKind('ReleasePolicy')];
  return releases.length + policies.length === objects.length
    ? { releases, policies }
    : { releases: [], policies: [] };
}

export async function checkRelease(
  release: Release,
  counts: (problem: FieldError) => boolean = () => true,
): Promise<void> {
  const { validate } = await import('../../api/validation/validate.ts');
  const problems = (await validate(release)).filter(counts);
  const why = problems.map(({ path, message }) => (path === '' ? message : `${path}: ${message}`));
  if (why.length === 0) return;
  throw new CliProblem(`${describe(keyOf(release))} is invalid`, {
    why,
    hints: ['fix these fields; see docs/reference/api.md for a description of each field'],
  });
}

function sourceElsewhere(release: Release): CliProblem {
  const source = Object.keys(release.spec.source)[0] ?? '';
  return new CliProblem(`${describe(keyOf(release))} cannot be planned offline`, {
    why: [`the content of its source (${source}) is not in this file`],
    hints: [
      'pass the manifests of the source too: kubectl convoy waves plan -f RELEASE -f FILES',
      `or plan the Release from the cluster: kubectl convoy waves plan ${release.metadata.name} -n ${release.metadata.namespace ?? 'default'}`,
    ],
  });
}
