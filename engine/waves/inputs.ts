// Compares the *inputs* of Releases: the sources, values and variables that a render was made from, each with its version.
//
// Example: `db` and `shop` read the same Git branch, so both have that input. `shop` has rendered the commit abc, and `db` still runs an
// earlier one. So `db` lags behind, and `shop` waits for it although `db` is healthy.
import { hash } from 'node:crypto';
import type { Release, ReleaseSpec, Source } from '../../api/release.ts';
import { appliedVersion, runsWantedVersion } from '../../api/version.ts';
import { canonicalJson } from '../objects/canonical.ts';
import { followedBy, hasAddress } from '../source/place.ts';
import { policyOf } from '../objects/policy.ts';

/** The version of each input of a render, by a name that is the same in all Releases of a namespace. */
export type Inputs = Readonly<Record<string, string>>;

interface Revised {
  revision: string;
}

/** The sources of a Release as inputs. An inline one is nobody else's. */
export function sourceInputs(
  { source, content }: ReleaseSpec,
  { own, values }: { own: Revised; values?: object },
): Record<string, string> {
  const entry = (from: Source | undefined, read: Partial<Revised> | undefined): [string, string][] => {
    if (from === undefined || from.inline !== undefined || read?.revision === undefined) return [];
    return [[inputNameOf(from), read.revision]];
  };
  return Object.fromEntries([...entry(source, own), ...entry(content?.helm?.valuesSource, values)]);
}

export function inputNameOf(source: Source): string {
  return `source/${hash('sha256', canonicalJson(source)).slice(0, 16)}`;
}

/** The inputs under the names by which Releases compare them: a source is the same however it is reached. */
export function comparable({ source, content }: ReleaseSpec, inputs: Inputs): Inputs {
  const sources = [source, content?.helm?.valuesSource].filter((one) => one !== undefined);
  const named = new Map(sources.filter(hasAddress).map((one) => [inputNameOf(one), one]));
  return Object.fromEntries(
    Object.entries(inputs).map(([name, version]) => {
      const from = named.get(name);
      return [from === undefined ? name : `source/${followedBy(from, version)}`, version];
    }),
  );
}

/** What the conditions of a Release say about its inputs. */
export interface AppliedInputs {
  versions: Inputs;
  /** Whether the render of these versions is the applied one. */
  isRunning: boolean;
}

/** Whether a Release takes new versions of its inputs by itself, at the latest when it is resumed. */
export function followsInputs(spec: ReleaseSpec): boolean {
  return spec.pin === undefined && !policyOf({ spec }).isManual;
}

export function appliedInputsOf({ spec, status = {} }: Release): AppliedInputs | undefined {
  const ofApplied = (): Inputs =>
    sourceInputs(spec, { own: { revision: appliedVersion(status)?.revision ?? '' } });
  let versions = status.inputs;
  // A pinned Release reads no input, so only the revision of the pinned render is known.
  if (spec.pin !== undefined) versions = ofApplied();
  // The spec of a suspended Release may name a source that it has never read.
  else if (spec.suspend === true) versions = { ...ofApplied(), ...status.inputs };
  return versions && { versions: comparable(spec, versions), isRunning: runsWantedVersion(status) };
}

/** Whether a Release has one of these inputs, and does not run its version. */
export function lagsBehind(other: AppliedInputs | undefined, wanted: Inputs): boolean {
  return Object.entries(other?.versions ?? {}).some(
    ([name, version]) =>
      Object.hasOwn(wanted, name) && (wanted[name] !== version || other?.isRunning !== true),
  );
}

export function sharesSource(other: AppliedInputs | undefined, own: Inputs): boolean {
  return Object.keys(other?.versions ?? {}).some(
    (name) => name.startsWith('source/') && Object.hasOwn(own, name),
  );
}
