import { posix } from 'node:path';
import type { Content } from '../../api/release.ts';
import { jsonAsYaml } from '../../engine/objects/canonical.ts';
import { Problems, type RenderProblem } from '../../engine/objects/errors.ts';
import { textOf } from '../../engine/chart/chart.ts';
import {
  entriesOf,
  FOLDER_LISTS,
  isInline,
  type Kustomization,
  KUSTOMIZATION_NAMES,
  parseKustomization,
  PLUGIN_LISTS,
  type Reference,
  referencesOf,
  resourcesAmong,
  verbatimFilesOf,
  withReferences,
  withSettings,
} from '../../engine/render/kustomization.ts';
import { asReadByFlux } from '../../engine/render/fluxReading.ts';
import type { FetchedBase } from '../../engine/source/fetched.ts';
import { safePath, type SourceFile, YAML_FILE } from '../../engine/source/files.ts';
import { baseText, isSameBase, type RemoteBase, remoteBaseOf } from '../../engine/source/remoteBase.ts';
import { isSelected, maySelect } from '../../engine/source/selection.ts';
import { NONE_IS_READ, type SourceTree, treeOf } from '../read/tree.ts';
import { overriddenKustomize } from '../../engine/render/argoSettings.ts';
import { ignoredInSource } from '../read/ignored.ts';
import { withGeneratedCharts } from './chartGenerators.ts';
import { type PluginStaging, withFilesOfPlugins } from './pluginFiles.ts';
import { refuseUrls } from './plugins.ts';
import { unfetched } from './unfetched.ts';
import { relativePath, withFoldersAbove } from '../../engine/source/paths.ts';
import { isPointer, refusePointers } from '../../engine/source/gaps.ts';
import { withoutUrlSecrets } from '../../engine/source/urlSecrets.ts';
import {
  type ChartPlace,
  refuseSecondNamespace,
  type Scope,
  scopeWithin,
  stageCharts,
  type StagedChart,
  TOP_SCOPE,
} from './stagedCharts.ts';

export interface StageInput {
  content: Content;
  bases: readonly FetchedBase[];
  /** Changes a kustomization before it is read. */
  prepare: (file: SourceFile) => SourceFile;
}

/** The source itself, or a remote base. */
interface Origin {
  tree: SourceTree;
  /** Its folder among the staged files. */
  root: string;
  /** Comes before its paths in messages. */
  label: string;
}

/** A kustomization that is being read, and those that have led to it. */
type Visit = { origin: Origin; folder: string; where: string; above: readonly string[]; scope: Scope };

/** A file that kustomize will read. */
export interface StagedFile extends SourceFile {
  /** Its name in messages. */
  label: string;
  /** The field of the kustomization that names it. */
  field: string;
  /** Whether any field names it as the configuration of a plugin. */
  isPlugin: boolean;
  /** Whether its generator forbids replacing variables. */
  isVerbatim: boolean;
}

/** Folders for what is not where a kustomization names it. */
const REMOTE = '.convoy-remote';
const COPIES = '.convoy-copies';

/**
 * Collects what a kustomization reads, for a kustomize that has no network and reads only below the folder of each kustomization:
 * other files are copied there, remote bases get a folder, and the references to both are rewritten.
 */
export class Stage {
  readonly problems = new Problems();
  /** Remote bases that are named and not fetched. */
  readonly missing: RemoteBase[] = [];
  readonly charts: StagedChart[] = [];
  /** The paths of the source that are used. */
  readonly ownPaths = new Set<string>();
  /** As they are staged, with rewritten plugins; without variables that are left to replace. */
  readonly kustomizations: SourceFile[] = [];
  /** The staged folders that make configurations of plugins, with their names in messages; each after those that it uses. */
  readonly pluginFolders = new Map<string, string>();
  /** The folder has no kustomization, so one is made of its files. */
  isGenerated = false;
  readonly #pluginFiles = new Set<string>();
  readonly #verbatim = new Set<string>();
  readonly #input: StageInput;
  readonly #own: Origin;
  readonly #remote = new Map<FetchedBase, Origin>();
  readonly #visited = new Set<string>();
  readonly #wanted = new Map<Origin, Map<string, { path: string; field: string }>>();
  #copies = 0;

  private constructor(tree: SourceTree, input: StageInput) {
    this.#own = { tree, root: '.', label: '' };
    this.#input = input;
  }

  /** @throws SourceError; what is wrong with the content is in `problems` */
  static async of(tree: SourceTree, input: StageInput): Promise<Stage> {
    const stage = new Stage(tree, input);
    const { path = '.' } = input.content;
    const folder = safePath(path);
    if (folder === undefined) stage.problems.add(outside('spec.content.path', path));
    else await stage.#visit(stage.#own, folder || '.', [], TOP_SCOPE);
    return stage;
  }

  /** All files but the kustomizations. @throws SourceError */
  async files(): Promise<StagedFile[]> {
    const written = new Set(this.kustomizations.map(({ path }) => path));
    const files: StagedFile[] = [];
    for (const [{ tree, label }, wanted] of this.#wanted) {
      const read = await tree.readWithPointers([...wanted.values()].map(({ path }) => path));
      const named = new Set([...wanted.values()].flatMap(({ path, field }) => (field === '' ? [] : path)));
      refusePointers(read.filter(({ path }) => named.has(path)));
      // Other files are only there for plugins, and kustomize reports one that it lacks.
      const contents = new Map(
        read.filter((file) => !isPointer(file)).map(({ path, content }) => [path, content]),
      );
      for (const [staged, { path, field }] of wanted)
        if (!written.has(staged) && contents.has(path))
          files.push({
            path: staged,
            content: contents.get(path) ?? '',
            label: label + path,
            field,
            isPlugin: this.#pluginFiles.has(staged),
            isVerbatim: this.#verbatim.has(staged),
          });
    }
    return files;
  }

  /** Replaces the folders of remote bases in a message of kustomize with their addresses. */
  named(message: string): string {
    return [...this.#remote.values()].reduce(
      (text, { root, label }) => text.replaceAll(`${root}/`, label),
      message,
    );
  }

  /** @param above the kustomizations that have led here */
  async #visit(origin: Origin, folder: string, above: readonly string[], outer: Scope): Promise<void> {
    const name = origin.label + folder;
    if (above.includes(name)) {
      const what = `it refers to itself: ${[...above.slice(above.indexOf(name)), name].join(' → ')}`;
      this.problems.add({ where: name, what, remedy: 'remove one of these references' });
      return;
    }
    refuseSecondNamespace(this.charts, name, outer);
    if (this.#visited.has(name)) return;
    this.#visited.add(name);
    const found = await this.#kustomizationIn(origin, folder, above.length === 0);
    if (found === undefined) return;
    const { file } = found;
    const where = origin.label + file.path;
    const kustomization = await withGeneratedCharts(found.kustomization, where, (listed) =>
      this.#readText(origin, posix.join(folder, listed)),
    );
    const visit = {
      origin,
      folder,
      where,
      above: [...above, name],
      scope: scopeWithin(outer, kustomization, name),
    };
    const references = referencesOf(kustomization);
    const replaced: string[] = [];
    for (const reference of references) replaced.push(await this.#follow(reference, visit));
    const verbatim = verbatimFilesOf(kustomization);
    for (const [index, { text }] of references.entries())
      if (verbatim.includes(text)) this.#verbatim.add(posix.join(origin.root, folder, replaced[index] ?? ''));
    // Plugins name their files in configurations of their own.
    const plugins = [...PLUGIN_LISTS].flatMap((field) => entriesOf(kustomization, field));
    for (const text of plugins)
      if (typeof text === 'string' && isInline(text)) this.#checkInline(text, where);
    if (plugins.length > 0)
      for (const path of origin.tree.below(folder, NONE_IS_READ))
        this.#want(origin, path, posix.join(origin.root, path), '');
    const isSame = !found.isChanged && references.every(({ text }, index) => text === replaced[index]);
    const renamed = withReferences(kustomization, () => replaced.shift() ?? '');
    const withCharts = await stageCharts(renamed, this.#chartPlaceOf(visit), this.charts);
    const final = await withFilesOfPlugins(withCharts, this.#stagingFor(visit));
    const content = isSame && final === renamed ? file.content : jsonAsYaml(final);
    this.kustomizations.push({ path: posix.join(origin.root, file.path), content });
  }

  async #readText(origin: Origin, path: string): Promise<string | undefined> {
    if (safePath(path) === undefined || origin.tree.kindOf(path) !== 'file') return undefined;
    if (origin === this.#own) this.ownPaths.add(path);
    const [file] = await origin.tree.read([path]);
    return file && textOf(this.#input.prepare(file));
  }

  #chartPlaceOf({ origin, folder, where, scope }: Visit): ChartPlace {
    const read = async (chart: string): Promise<SourceFile[]> => {
      const paths = origin.tree.below(chart);
      if (origin === this.#own) for (const path of paths) this.ownPaths.add(path);
      return await origin.tree.readWithPointers(paths);
    };
    return {
      where,
      scope,
      read,
      at: folder,
      folder: posix.join(origin.root, folder),
      fetched: (base) => this.#find(base, where),
    };
  }

  #stagingFor(visit: Visit): PluginStaging {
    const { origin, folder } = visit;
    return {
      follow: (reference) => this.#follow(reference, visit),
      read: async (name) => {
        const wanted = this.#wanted.get(origin)?.get(posix.join(origin.root, folder, name));
        const [file] = wanted === undefined ? [] : await origin.tree.read([wanted.path]);
        return file && textOf(this.#input.prepare(file));
      },
      write: (content) => {
        const name = `${COPIES}/${(this.#copies += 1)}/plugin.yaml`;
        this.kustomizations.push({ path: posix.join(origin.root, folder, name), content });
        return name;
      },
    };
  }

  #checkInline(text: string, where: string): void {
    try {
      refuseUrls({ path: where, text }, this.problems);
    } catch (error) {
      this.problems.absorb(error);
    }
  }

  async #kustomizationIn(
    origin: Origin,
    folder: string,
    isTop: boolean,
  ): Promise<{ file: SourceFile; kustomization: Kustomization; isChanged: boolean } | undefined> {
    const { content, prepare } = this.#input;
    const [read] = await origin.tree.read(KUSTOMIZATION_NAMES.map((name) => posix.join(folder, name)));
    const settings = isTop ? await this.#settingsFor(folder) : undefined;
    if (read === undefined) {
      const resources = isTop ? await this.#resourcesIn(folder) : [];
      const file = { path: posix.join(folder, KUSTOMIZATION_NAMES[0]), content: '' };
      this.isGenerated ||= isTop;
      const keeper = isTop && resources.length === 0 ? this.#keeperOf(folder) : undefined;
      if (keeper !== undefined) this.ownPaths.add(keeper);
      if (resources.length > 0 || keeper !== undefined)
        return { file, kustomization: withSettings({ resources }, settings, content), isChanged: true };
      const isChart = origin.tree.kindOf(posix.join(folder, 'Chart.yaml')) === 'file';
      const remedy = isChart
        ? 'it has a chart: set spec.content.type: helm'
        : isTop && (content.include ?? content.exclude) !== undefined
          ? 'correct spec.content.path, include or exclude, or add the file'
          : 'correct spec.content.path or the reference to it, or add the file';
      this.problems.add({
        where: origin.label + folder,
        what: 'the folder has no kustomization.yaml',
        remedy,
      });
      return undefined;
    }
    if (origin === this.#own) this.ownPaths.add(read.path);
    try {
      const file = prepare(read);
      const written = parseKustomization(textOf(file), origin.label + file.path);
      const isOfFlux = isTop && content.compatibility?.includes('Flux') === true;
      const value = isOfFlux ? asReadByFlux(written) : written;
      const isRewritten = isOfFlux && jsonAsYaml(value) !== jsonAsYaml(written);
      // With all entries commented out, kustomize calls it empty and fails. The render decides whether it may be.
      const isEmptied =
        isOfFlux &&
        (value['resources'] === null ||
          Object.keys(written).every((field) => /^(?:apiVersion|kind)$/.test(field))) &&
        referencesOf(value).length === 0;
      return {
        file,
        kustomization: withSettings(isEmptied ? { ...value, resources: [] } : value, settings, content),
        isChanged: settings !== undefined || isEmptied || isRewritten,
      };
    } catch (error) {
      this.problems.absorb(error);
      return undefined;
    }
  }

  /** A file such as `.gitkeep`, if the folder has no manifests. Flux builds nothing of it. */
  #keeperOf(folder: string): string | undefined {
    const paths = this.#own.tree.below(folder, NONE_IS_READ);
    const isFlux = this.#input.content.compatibility?.includes('Flux') === true;
    return isFlux && !paths.some((path) => YAML_FILE.test(path)) ? paths[0] : undefined;
  }

  /** `content.kustomize`, as it applies to this source. */
  async #settingsFor(folder: string): Promise<Content['kustomize']> {
    const { tree } = this.#own;
    const { kustomize, overrideFiles = [] } = this.#input.content;
    const files = await tree.read(overrideFiles.map((name) => posix.join(folder, name)));
    for (const { path } of files) this.ownPaths.add(path);
    try {
      const settings = overriddenKustomize(
        kustomize,
        files.map((file) => ({ path: file.path, text: textOf(file) })),
      );
      if (settings?.ignoreMissingComponents !== true) return settings;
      const exists = (path: string): boolean => tree.kindOf(posix.join(folder, path, '.')) !== undefined;
      return { ...settings, components: settings.components?.filter(exists) ?? [] };
    } catch (error) {
      this.problems.absorb(error);
      return kustomize;
    }
  }

  async #resourcesIn(folder: string): Promise<string[]> {
    const { tree } = this.#own;
    const { content } = this.#input;
    const { isIgnored } = await ignoredInSource(tree, folder, content.sourceIgnore);
    const paths = tree
      .below(folder, NONE_IS_READ)
      .flatMap((path) => (isIgnored(path) ? [] : relativePath(folder, path)));
    if (paths.includes('Chart.yaml')) return [];
    const resources = resourcesAmong(paths, (path) => isSelected(content, path));
    // In a folder with its own kustomization, only what that names is read.
    const built = new Set(resources.map((resource) => posix.normalize(resource)));
    tree.below(folder, (gap) => {
      const path = relativePath(folder, gap.path);
      const isSkipped = /(?:^|\/)\./.test(path) || withFoldersAbove(path).some((above) => built.has(above));
      return !isSkipped && !isIgnored(gap.path, gap.mayBeFolder) && maySelect(content, { ...gap, path });
    });
    return resources;
  }

  /** @returns the reference for kustomize */
  async #follow({ field, text }: Reference, { origin, folder, where, above, scope }: Visit): Promise<string> {
    const local = posix.join(folder, text, '.');
    const remote =
      origin.tree.kindOf(local) === undefined ? remoteBaseOf(text, FOLDER_LISTS.has(field)) : undefined;
    const from = remote === undefined ? origin : await this.#fetched(remote.base, where);
    if (from === undefined) return text;
    const path =
      remote === undefined
        ? local
        : remote.base.kind === 'http'
          ? (from.tree.below('.')[0] ?? '')
          : posix.join(remote.folder, '.');
    const isOutside = text.startsWith('/') || path === '..' || path.startsWith('../');
    const kind = isOutside ? undefined : from.tree.kindOf(path);
    if (kind === undefined) {
      this.problems.add(
        isOutside
          ? outside(where, text)
          : { where, what: `${quoted(text)} is not in the source`, remedy: 'correct the path, or add it' },
      );
      return text;
    }
    const here = posix.join(origin.root, folder);
    const staged = posix.join(from.root, path);
    const relative = relativePath(here, staged);
    // Kustomize would fetch what reads like a URL, even if the source has such a path.
    const kept = remoteBaseOf(text) === undefined ? text : `./${relative}`;
    if (kind === 'folder') {
      await this.#visit(from, path, above, scope);
      if (PLUGIN_LISTS.has(field)) this.pluginFolders.set(staged, from.label + path);
      return kept;
    }
    const isHere = remote === undefined && !relative.startsWith('../');
    // The name stays, since a generator makes a key of it.
    const name = isHere
      ? relative
      : `${COPIES}/${(this.#copies += 1)}/${posix.basename(remote?.base.url.replace(/\?.*/s, '') ?? path)}`;
    this.#want(from, path, posix.join(here, name), field);
    if (PLUGIN_LISTS.has(field)) this.#pluginFiles.add(posix.join(here, name));
    return isHere ? kept : name;
  }

  #want(origin: Origin, path: string, staged: string, field: string): void {
    const wanted = this.#wanted.getOrInsertComputed(origin, () => new Map());
    if (field !== '' || !wanted.has(staged)) wanted.set(staged, { path, field });
    if (origin === this.#own) this.ownPaths.add(path);
  }

  #find(base: RemoteBase, where: string): FetchedBase | undefined {
    const { bases, content } = this.#input;
    const fetched = bases.find((one) => isSameBase(one.base, base));
    if (fetched === undefined) {
      if (!this.missing.some((one) => isSameBase(one, base))) this.missing.push(base);
      this.problems.add(unfetched(base, where, content.remotes ?? []));
    }
    return fetched;
  }

  async #fetched(base: RemoteBase, where: string): Promise<Origin | undefined> {
    const fetched = this.#find(base, where);
    if (fetched === undefined) return undefined;
    const origin = this.#remote.get(fetched) ?? {
      tree: await treeOf(fetched),
      root: `${REMOTE}/${this.#remote.size}`,
      label: `${baseText(base)}//`,
    };
    this.#remote.set(fetched, origin);
    return origin;
  }
}

function quoted(text: string): string {
  return JSON.stringify(withoutUrlSecrets(text).slice(0, 200));
}

function outside(where: string, path: string): RenderProblem {
  return {
    where,
    what: `${quoted(path)} is not in the source, but outside of it`,
    remedy: 'use a relative path that stays within the source',
  };
}
