import semver, { type SemVer } from 'semver';
import { SourceError } from './fetched.ts';

/**
 * Returns the tag with the highest version in a range, by the rules of Helm and Flux (docs/reference/source-kinds.md, "Ranges of versions").
 * @throws SourceError if the range is not valid
 */
export function newest(range: string, tags: readonly string[]): string | undefined {
  const alternatives = range.split('||').map((text) => alternativeOf(text, range));
  const versions = tags.flatMap((tag) => {
    const version = versionOf(tag);
    return version !== null && alternatives.some((allows) => allows(version)) ? [{ tag, version }] : [];
  });
  return versions.sort((a, b) => semver.compareBuild(b.version, a.version))[0]?.tag;
}

/** Whether a version is certainly not in a range. Helm accepts more forms of both, such as `1` or `2024.01.05`. */
export function isOutside(version: string, range: string): boolean {
  try {
    return range !== '*' && semver.valid(version) !== null && newest(range, [version]) === undefined;
  } catch (error) {
    if (error instanceof SourceError) return false;
    throw error;
  }
}

/** Tags of registries cannot have `+`, so Helm writes `_`. A single number is more often a date or a commit than a version. */
function versionOf(tag: string): SemVer | null {
  const whole = tag.replace('_', '+').replace(/^(v?\d+\.\d+)(?=$|[-+])/, '$1.0');
  return semver.parse(whole, { loose: true });
}

const EXCLUDED = /!=\s*(\S+)/g;
const PRERELEASE = /[\dxX*]-[0-9A-Za-z]/;

/** Unlike for npm, a prerelease in any condition allows those of all versions. */
function alternativeOf(text: string, range: string): (version: SemVer) => boolean {
  const plain = text
    .replaceAll(',', ' ')
    .replaceAll(/=([<>])/g, '$1=')
    .replaceAll(/(?<![\w.+-])(v?\d+(?:\.\d+)?)(-[0-9A-Za-z])/g, (_, head: string, rest: string) =>
      head.includes('.') ? `${head}.0${rest}` : `${head}.0.0${rest}`,
    );
  const options = { includePrerelease: PRERELEASE.test(plain) };
  const wanted = plain.replaceAll(EXCLUDED, ' ');
  const excluded = Array.from(plain.matchAll(EXCLUDED), ([, version = '']) => version);
  if ([wanted, ...excluded].some((part) => semver.validRange(part) === null))
    throw new SourceError(`"${range}" is not a range of versions: write one such as ^1.2 or ">=1.0 <2.0"`);
  return (version) =>
    semver.satisfies(version, wanted, options) &&
    !excluded.some((part) => semver.satisfies(version, part, options));
}
