import { firstLines } from '../../api/text.ts';
import { RenderError } from '../../engine/objects/errors.ts';
import { isMap } from '../../engine/objects/value.ts';
import { parseValues } from '../../engine/yaml/yaml.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { newest } from '../../engine/source/semver.ts';

/** A chart in a Helm repository. */
export interface WantedChart {
  name: string;
  version?: string | undefined;
  semver?: string | undefined;
}

export interface IndexEntry {
  version: string;
  /** Of the archive; it may be relative to the repository. */
  url: string;
  /** `sha256:<hex>`; undefined if the index has none. */
  digest: string | undefined;
}

interface Listed {
  version: string;
  read: () => unknown;
}

/** The indentation becomes a part of regular expressions, which cannot be of any length. */
const MAX_INDENT = 64;
const MAX_VERSIONS = 100_000;
/** For an index in JSON, where two characters can take 70 bytes of memory. */
const MAX_COLLECTIONS = 2_000_000;
const JSON_START = /^\s*\{\s*"/;

/**
 * Finds a chart in the `index.yaml` of a Helm repository.
 * @param label the index in messages
 * @throws SourceError
 */
export function findChart(index: string, wanted: WantedChart, label: string): IndexEntry {
  const { name } = wanted;
  try {
    const scanned = scan(index, name);
    if (scanned !== undefined) return chosen(scanned, wanted, label);
  } catch (error) {
    // An entry may have an alias of something before it.
    if (!(error instanceof RenderError)) throw error;
  }
  return chosen(parse(index, name, label), wanted, label);
}

function chosen(
  listed: readonly Listed[],
  { name, version, semver = '*' }: WantedChart,
  label: string,
): IndexEntry {
  if (listed.length === 0)
    throw new SourceError(`${label} has no chart ${name}: correct spec.source.chart.name, or its url`);
  if (listed.length > MAX_VERSIONS)
    throw new SourceError(
      `${label} has more than ${MAX_VERSIONS} versions of ${name}: remove old ones from it`,
    );
  const versions = listed.map((one) => one.version);
  const best = version === undefined ? newestIn(semver, versions) : sameAs(version, versions);
  const entry = listed.find((one) => one.version === best)?.read();
  if (best === undefined || !isMap(entry)) {
    const what = version === undefined ? `in the range ${semver}` : version;
    const some = firstLines(versions, 5).join(', ').slice(0, 500);
    throw new SourceError(
      `${label} has no version ${what} of ${name}: correct spec.source.chart; it has ${some}`,
    );
  }
  const { urls, digest } = entry;
  const url: unknown = Array.isArray(urls) ? urls[0] : undefined;
  if (typeof url !== 'string' || best.length > 256)
    throw new SourceError(`${label} has no valid entry for this version of ${name}: use another version`);
  const [, hex] = /^(?:sha256:)?([0-9a-f]{64})$/.exec(typeof digest === 'string' ? digest : '') ?? [];
  return { version: best, url, digest: hex && `sha256:${hex}` };
}

/** Unlike a tag, a single number in an index is a version. It counts if no other is in the range. */
function newestIn(range: string, versions: readonly string[]): string | undefined {
  const numbers = versions.filter((one) => /^v?\d+$/.test(one)).map((one) => `${one}.0`);
  return newest(range, versions) ?? newest(range, numbers)?.replace('.0', '');
}

/** Prefers the same spelling, then another one, then one with build metadata. */
function sameAs(version: string, versions: readonly string[]): string | undefined {
  if (versions.includes(version)) return version;
  const full = (text: string): string => text.replace(/^v/, '').replace(/^\d+\.\d+(?=$|[-+])/, '$&.0');
  const wanted = full(version);
  return (
    versions.find((one) => full(one) === wanted) ?? versions.find((one) => full(one).startsWith(`${wanted}+`))
  );
}

/**
 * Real indexes have 50 MB, which would take a minute to parse. This finds the entries by their indentation.
 * @returns undefined if the index is not written as Helm writes it
 */
function scan(index: string, name: string): Listed[] | undefined {
  const start = /^entries: *\r?\n( +)\S/m.exec(index);
  const indent = start?.[1];
  if (start === null || indent === undefined || indent.length > MAX_INDENT) return undefined;
  const key = name.replaceAll(/[^\w-]/g, String.raw`\$&`);
  const heading = search(
    index,
    new RegExp(String.raw`\n${indent}["']?${key}["']?:(.*)\r?\n( *)(- )?`, 'g'),
    start.index,
  );
  if (heading === null) return [];
  const [, behind = '', deeper = '', dash] = heading;
  if (behind.trim() !== '' || dash === undefined || deeper.length > MAX_INDENT) return undefined;
  const from = index.indexOf('\n', heading.index + 1);
  const end = search(index, new RegExp(String.raw`\n(?!${indent}[ -]| *[\r\n#])`, 'g'), from);
  const items = index
    .slice(from, end?.index)
    .split(new RegExp(String.raw`\n${deeper}-(?=\s)`), MAX_VERSIONS + 2)
    .slice(1);
  // An anchor, alias, tag or block is left to the parser.
  const version = new RegExp(String.raw`^${deeper}[- ] version: *(?![&*!|>])["']?([^\s"']+)`, 'm');
  const listed = items.map((item): Listed => {
    const text = `${deeper}-${item}`;
    const read = (): unknown => (parseValues(text)[0] as unknown[] | undefined)?.[0];
    return { version: version.exec(text)?.[1] ?? '', read };
  });
  return listed.length <= MAX_VERSIONS && listed.some((one) => one.version === '') ? undefined : listed;
}

function search(text: string, pattern: RegExp, from: number): RegExpExecArray | null {
  pattern.lastIndex = from;
  return pattern.exec(text);
}

function parse(index: string, name: string, label: string): Listed[] {
  if (JSON_START.test(index) && hasTooManyCollections(index))
    throw new SourceError(
      `${label} has more than ${MAX_COLLECTIONS} maps and lists: remove old versions from it`,
    );
  const document = documentOf(index);
  const entries = isMap(document) ? document['entries'] : undefined;
  if (!isMap(entries))
    throw new SourceError(
      `${label} is not the index of a Helm repository: set spec.source.chart.url to the address for \`helm repo add\``,
    );
  const versions = Object.hasOwn(entries, name) ? entries[name] : undefined;
  return (Array.isArray(versions) ? versions : [])
    .filter(isMap)
    .slice(0, MAX_VERSIONS + 1)
    .map((entry) => ({ version: versionOf(entry), read: () => entry }));
}

function hasTooManyCollections(json: string): boolean {
  const bracket = /[[{]/g;
  let count = 0;
  while (count <= MAX_COLLECTIONS && bracket.test(json)) count++;
  return count > MAX_COLLECTIONS;
}

function versionOf({ version }: Record<string, unknown>): string {
  return typeof version === 'string' || typeof version === 'number' ? String(version) : '';
}

/** @returns undefined if it is neither JSON nor YAML */
function documentOf(index: string): unknown {
  try {
    return JSON_START.test(index) ? JSON.parse(index) : parseValues(index)[0];
  } catch (error) {
    if (error instanceof RenderError || error instanceof SyntaxError) return undefined;
    throw error;
  }
}
