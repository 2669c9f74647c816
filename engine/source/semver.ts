import semver, { type SemVer } from 'semver';
import { SourceError } from './fetched.ts';

/**
 * Returns the tag with the highest version in a range, by the rules of Helm and Flux (docs/reference/sources.md, "Git").
 * @throws SourceError if the range is not valid
 */
export function newest(range: string, tags: readonly string[]): string | undefined {
  const shortened = shortenerOf([range, ...tags]);
  const alternatives = range.split('||').map((text) => alternativeOf(shortened(text), range));
  const same = tags.find((tag) => tag === range);
  // A lock file with 24.04 does not mean 24.04.1.
  if (same !== undefined && range.match(LEADING_ZEROS) !== null) return same;
  const versions = tags.flatMap((tag) => {
    const version = versionOf(shortened(tag));
    return version !== null && alternatives.some((allows) => allows(version)) ? [{ tag, version }] : [];
  });
  return (
    versions.sort((a, b) => semver.compareBuild(b.version, a.version, { loose: true }))[0]?.tag ??
    (/^v?\d+$/.test(range) ? same : undefined)
  );
}

/** Whether a version is certainly not in a range. Helm accepts more forms of both, such as `1` or `2024.01.05`. */
export function isOutside(version: string, range: string): boolean {
  if (range.match(LEADING_ZEROS) !== null) return false;
  try {
    return range !== '*' && semver.valid(version) !== null && newest(range, [version]) === undefined;
  } catch (error) {
    if (error instanceof SourceError) return false;
    throw error;
  }
}

/** False if either is not a version. A release is higher than its prereleases. */
export function isHigher(one: string, other: string): boolean {
  const [a, b] = [versionOf(one), versionOf(other)];
  return a !== null && b !== null && a.compare(b) > 0;
}

const LEADING_ZEROS = /(?<=(?<![\w.+*-])v?(?:\d+\.){0,2})0+(?=\d)/g;
const LONG_NUMBER = /\b[1-9]\d{15,19}\b/g;

/** Go compares numbers of 64 bits, such as times, and the library only up to 2^53. They are replaced with smaller ones of the same order. */
function shortenerOf(texts: readonly string[]): (text: string) => string {
  const numbers = new Set(texts.flatMap((text) => text.match(LONG_NUMBER) ?? []));
  const sorted = [...numbers].sort((a, b) => Number(BigInt(a) - BigInt(b)));
  const smaller = new Map(sorted.map((number, rank) => [number, String(10 ** 15 + rank)]));
  return (text) => text.replaceAll(LONG_NUMBER, (number) => smaller.get(number) ?? number);
}

/** Tags of registries cannot have `+`, so Helm writes `_`. A single number is more often a date or a commit than a version. */
function versionOf(tag: string): SemVer | null {
  const whole = tag.replace('_', '+').replace(/^(v?\d+\.\d+)(?=$|[-+])/, '$1.0');
  return semver.parse(whole, { loose: true });
}

const EXCLUDED = /!=\s*(\S+)/g;
const PRERELEASE = /[\dxX*]-[0-9A-Za-z]/;
const BEFORE_PRERELEASE = /(?<![\w.+*-])v?([\dxX*]+(?:\.[\dxX*]+)?)(?=-[0-9A-Za-z])/g;

/** The library needs three parts before a prerelease. */
function completed(_: string, version: string): string {
  const filler = /[xX*]/.test(version) ? 'x' : '0';
  return [...version.split('.'), filler, filler].slice(0, 3).join('.');
}

/** Unlike for npm, a prerelease in any condition allows those of all versions. */
function alternativeOf(text: string, range: string): (version: SemVer) => boolean {
  const plain = text
    .replaceAll(',', ' ')
    .replaceAll(LEADING_ZEROS, '')
    .replaceAll(/=([<>])/g, '$1=')
    .replaceAll(BEFORE_PRERELEASE, completed);
  const options = { includePrerelease: PRERELEASE.test(plain) };
  const wanted = plain.replaceAll(EXCLUDED, ' ');
  const excluded = Array.from(plain.matchAll(EXCLUDED), ([, version = '']) => version);
  if ([wanted, ...excluded].some((part) => semver.validRange(part) === null))
    throw new SourceError(`"${range}" is not a range of versions: write one such as ^1.2 or ">=1.0 <2.0"`);
  return (version) =>
    semver.satisfies(version, wanted, options) &&
    !excluded.some((part) => semver.satisfies(version, part, options));
}
