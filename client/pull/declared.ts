import type { Cluster } from '../../api/cluster.ts';
import { API_VERSION } from '../../api/group.ts';
import { type KubeObject, storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { RenderError } from '../../engine/objects/errors.ts';
import { objectsOfFile } from '../../engine/render/toObjects.ts';
import { ExpansionError } from '../../engine/sets/template.ts';
import { manifestText } from '../../engine/source/encoding.ts';
import type { Fetched } from '../../engine/source/fetched.ts';
import type { SourceFile } from '../../engine/source/files.ts';
import type { SourceTree } from '../../source/read/tree.ts';
import { withDownloads } from '../render/fetchContent.ts';
import type { Checkout, Side } from './checkout.ts';
import type { Logins } from './logins.ts';

export interface Declared {
  release: Release;
  set?: ReleaseSet;
}

export interface Declarations {
  /** By `namespace/name`, with the file if several have that name. */
  releases: Map<string, Declared>;
  /** Why a file or a set gives no Releases, by its path or `namespace/name`. */
  problems: Map<string, string>;
}

export interface Surroundings {
  checkout: Checkout;
  logins: Logins;
  /** For objects without one. */
  namespace: string;
  /** Releases, sets and Clusters that are not in the repository. */
  given: readonly KubeObject[];
  /** Only called for a set without Clusters in the files. */
  clustersIn: (namespace: string) => Promise<readonly Cluster[]>;
}

interface Found {
  object: KubeObject;
  file: string;
}

/** The Releases in the files of a commit, and those of its sets. */
export async function declaredIn(side: Side, around: Surroundings): Promise<Declarations> {
  const { checkout, namespace, given } = around;
  const { tree } = checkout[side];
  const paths = checkout.declaring.filter((path) => checkout[side].has(path));
  const problems = new Map<string, string>();
  const found = (await tree.readWithPointers(paths))
    .flatMap((file) => objectsIn(file, problems))
    .concat(given.map((object) => ({ object, file: '-f' })))
    .filter(({ object }) => object.apiVersion === API_VERSION)
    .map(({ object, file }) => ({
      file,
      object: { ...object, metadata: { namespace, ...object.metadata } },
    }));
  const ofKind = (kind: string): Found[] => found.filter(({ object }) => object.kind === kind);
  const clusters = ofKind('Cluster').map(({ object }) => object as Cluster);
  // One without a source is a patch.
  const all: (Declared & { file: string })[] = ofKind('Release')
    .map(({ object, file }) => ({ release: object as Release, file }))
    .filter(({ release }) => (release.spec as Partial<Release['spec']> | undefined)?.source !== undefined);
  for (const { object, file } of ofKind('ReleaseSet')) {
    const set = object as ReleaseSet;
    try {
      for (const release of await releasesOf(set, { side, clusters }, around))
        all.push({ release, set, file });
    } catch (error) {
      if (!(error instanceof ExpansionError)) throw error;
      problems.set(storeKey(set), error.message);
    }
  }
  const releases = Map.groupBy(all, ({ release }) => storeKey(release))
    .entries()
    .flatMap(([key, alike]) =>
      alike.map((one) => [alike.length === 1 ? key : `${key} of ${one.file}`, one] as const),
    );
  return { releases: new Map(releases), problems };
}

function objectsIn({ path, content }: SourceFile, problems: Map<string, string>): Found[] {
  const text = manifestText(content);
  // The templates of a chart are no YAML.
  if (!text.includes(API_VERSION) || (/(?:^|\/)templates\//.test(path) && text.includes('{{'))) return [];
  try {
    return objectsOfFile({ path, text }).map(({ object }) => ({ object, file: path }));
  } catch (error) {
    if (!(error instanceof RenderError)) throw error;
    problems.set(path, error.message);
    return [];
  }
}

/** @throws ExpansionError */
async function releasesOf(
  set: ReleaseSet,
  { side, clusters }: { side: Side; clusters: readonly Cluster[] },
  { checkout, logins, clustersIn }: Surroundings,
): Promise<Release[]> {
  const [{ generate, fetcherOf }, { answerTo, survey }, { reviewSchema }] = await Promise.all([
    import('../../source/sets/expandSet.ts'),
    import('../../source/survey/survey.ts'),
    import('../../engine/admission/review.ts'),
  ]);
  const [problem] = (await reviewSchema(set)).problems;
  if (problem !== undefined) throw new ExpansionError(problem);
  const { namespace = '' } = set.metadata;
  const own = clusters.filter(({ metadata }) => metadata.namespace === namespace);
  const trees = new Map<Fetched, SourceTree>();
  const withLogins = { ...set, spec: { ...set.spec, generators: await logins.in(set.spec.generators) } };
  const generated = await withDownloads({ client: logins.client, kubectlFlags: [] }, (downloads) => {
    const reader: Parameters<typeof generate>[1] = {
      ...downloads,
      clusters: () => (own.length > 0 ? Promise.resolve(own) : clustersIn(namespace)),
      survey: (source, question) => {
        const tree = trees.get(source);
        return tree === undefined ? survey(source, question) : answerTo(tree, question);
      },
    };
    const download = fetcherOf(withLogins, reader);
    return generate(withLogins, reader, async (source) => {
      const commit = await checkout.commitFor(source, side);
      if (commit === undefined) return await download(source);
      const standIn = { revision: commit.id, files: [], archives: [] };
      trees.set(standIn, commit.tree);
      return standIn;
    });
  });
  return generated.map(({ release }) => release);
}
