import { posix } from 'node:path';
import type { ChartDependency } from '../../api/release.ts';
import { problem, type RenderError, unlessInvalid } from '../objects/errors.ts';
import { isMap, isRawNumber } from '../objects/value.ts';
import type { SourceFile } from '../source/files.ts';
import { textOf } from './chart.ts';
import { parseValues } from '../yaml/yaml.ts';
import { isOutside } from '../source/semver.ts';
import { remoteFor } from '../source/below.ts';
import { relativePath } from '../source/paths.ts';

/** A chart that another one names. `range` is the version in the lock file if that has one. */
export type Dependency = Omit<ChartDependency, 'version'>;

/** The dependencies of a chart. What helm would reject is left to helm. */
export function dependenciesOf(files: readonly SourceFile[], folder: string): Dependency[] {
  return unique(namedIn(files, folder).map(({ locked }) => locked));
}

function unique(all: readonly Dependency[]): Dependency[] {
  return [...new Map(all.map((one) => [JSON.stringify(one), one])).values()];
}

function entriesIn(files: readonly SourceFile[], folder: string, name: string): Record<string, unknown>[] {
  const { dependencies } = fieldsOf(files.find(({ path }) => path === posix.join(folder, name)));
  return (Array.isArray(dependencies) ? dependencies : []).filter(isMap);
}

function dependencyOf({ name, repository, version }: Record<string, unknown>): Dependency {
  return { name: textIn(name), repository: textIn(repository), range: textIn(version) || '*' };
}

function namedIn(files: readonly SourceFile[], folder: string): { asked: string; locked: Dependency }[] {
  const listed = (...names: string[]): Dependency[] =>
    names.flatMap((name) => entriesIn(files, folder, name)).map(dependencyOf);
  const locked = listed('Chart.lock', 'requirements.lock');
  return listed('Chart.yaml', 'requirements.yaml').map((wanted) => {
    // A chart can be there several times, with aliases. Both files have them in the same order.
    const at = locked.findIndex(({ name }) => name === wanted.name);
    const [found = wanted] = at === -1 ? [] : locked.splice(at, 1);
    // Only the lock file has the URL for a name from `helm repo add`.
    const { repository } = /^(?:@|alias:)/.test(wanted.repository) ? found : wanted;
    return { asked: wanted.range, locked: { ...found, repository } };
  });
}

/**
 * Those dependencies for which no folder of `charts/` has a chart with their name.
 * @param files with the archives in it unpacked
 * @throws RenderError if the lock file has a version that the chart does not ask for any more; SourceError
 */
export function missingDependencies(files: readonly SourceFile[], folder: string): Dependency[] {
  const present = files
    .filter(({ path }) => /^charts\/[^/_.][^/]*\/Chart\.yaml$/.test(relativePath(folder, path)))
    .map(fieldsOf);
  const named = namedIn(files, folder);
  const missing = named.filter(({ asked, locked: { name } }) => {
    const versions = present
      .filter((one) => textIn(one['name']) === name)
      .map((one) => textIn(one['version']));
    const lacks = (range: string): boolean => versions.every((version) => isOutside(version, range));
    // helm silently leaves out an alias if the chart is only there in the version of another one.
    return (
      lacks(asked) &&
      (versions.length === 0 || named.some((one) => one.locked.name === name && !lacks(one.asked)))
    );
  });
  for (const { asked, locked } of missing) {
    const { name, range } = locked;
    const isFetched = addressOf(locked) !== undefined && /^v?\d+\.\d+\.\d/.test(range);
    if (isFetched && asked !== range && isOutside(range, asked))
      throw problem(
        `${posix.join(folder, 'Chart.lock')}: dependency ${name}`,
        `it is locked at ${range}, but the chart asks for ${asked}`,
        'run `helm dependency update`, and add the new lock file to the source',
      );
  }
  return unique(missing.map(({ locked }) => locked));
}

/**
 * helm would ignore the alias and the condition of a local chart that is outside of its range, and so render one that is switched off.
 * @param local its files, in one folder
 * @throws RenderError
 */
export function refuseOtherVersion(
  local: readonly SourceFile[],
  files: readonly SourceFile[],
  folder: string,
): void {
  const chart = fieldsOf(local.find(({ path }) => /^[^/]+\/Chart\.yaml$/.test(path)));
  const [name, version] = [textIn(chart['name']), textIn(chart['version'])];
  const entries = ['Chart.yaml', 'requirements.yaml'].flatMap((file) => entriesIn(files, folder, file));
  const own = entries.filter(
    (entry) => entry['name'] === name && localFolder(dependencyOf(entry), folder) !== undefined,
  );
  const ranges = own.map((entry) => dependencyOf(entry).range);
  const isExternallyManaged = own.some(
    (entry) => (entry['alias'] ?? entry['condition'] ?? entry['tags']) !== undefined,
  );
  if (isExternallyManaged && ranges.every((range) => isOutside(version, range)))
    throw problem(
      `${posix.join(folder, 'Chart.yaml')}: dependency ${name}`,
      `its folder has version ${version}, but the chart asks for ${ranges.join(' and ')}`,
      'correct one of the two versions',
    );
}

/** The folder that a `file://` repository names, relative to the root of the source; undefined for other repositories. */
export function localFolder({ repository }: Dependency, folder: string): string | undefined {
  if (!repository.startsWith('file://')) return undefined;
  const path = repository.slice('file://'.length);
  return path.startsWith('/') ? path : posix.join(folder, path, '.');
}

/** The name of a local chart in `charts/`, where helm skips one that begins with `_` or a dot. */
export function subchartFolder(name: string): string {
  return name.replace(/^[_.]/, 'local$&');
}

/** The address that an entry of `content.remotes` has to be above; undefined if it cannot be fetched. */
export function addressOf({ name, repository }: Dependency): URL | undefined {
  const url = URL.parse(repository);
  if (url === null || !['http:', 'https:', 'oci:'].includes(url.protocol)) return undefined;
  if (!/^[A-Za-z0-9][\w.-]{0,252}$/.test(name)) return undefined;
  if (url.protocol === 'oci:') url.pathname = posix.join('/', url.pathname, name);
  return url;
}

/** The error for a dependency that is neither in the source nor fetched. */
export function notAvailable(
  dependency: Dependency,
  folder: string,
  remotes: readonly { url: string }[],
): RenderError {
  const where = `${posix.join(folder, 'Chart.yaml')}: dependency ${dependency.name}`;
  const vendor = 'add it to the source with `helm dependency build`';
  const local = localFolder(dependency, folder);
  if (local !== undefined)
    return problem(where, `the source has no chart in ${local}`, `correct its repository, or ${vendor}`);
  const address = addressOf(dependency);
  if (address !== undefined && remoteFor(remotes, address) !== undefined)
    return problem(where, 'it is not in charts/, and only a cluster fetches it', vendor);
  const url = address && URL.parse(dependency.repository);
  if (!url)
    return problem(
      where,
      'it is not in charts/',
      `set its repository to an http, https or oci URL, or ${vendor}`,
    );
  const entry = JSON.stringify(`${url.protocol}//${url.host}${url.pathname}`);
  return problem(where, 'it is not in charts/', `add {url: ${entry}} to spec.content.remotes, or ${vendor}`);
}

function fieldsOf(file: SourceFile | undefined): Record<string, unknown> {
  // helm reports an error.
  const [value] = unlessInvalid(() => parseValues(textOf(file))) ?? [];
  return isMap(value) ? value : {};
}

function textIn(value: unknown): string {
  if (isRawNumber(value)) return value.rawJSON;
  return typeof value === 'string' || typeof value === 'number' ? String(value) : '';
}
