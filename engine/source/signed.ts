// The field `verify` in the kinds of source that have it (docs/guides/signatures.md, "What a signature covers").
import type { Content, Source, Verify } from '../../api/release.ts';
import { omit } from '../objects/value.ts';
import { SourceError } from './fetched.ts';
import { trustOf } from './fetches.ts';

export function verifyIn({ git, oci, chart }: Source): Verify | undefined {
  return (git ?? oci ?? chart)?.verify;
}

/** Sets the parts of `verify` that this kind of source has. @returns undefined if the kind cannot be signed */
export function withVerify(source: Source, verify: Verify | undefined): Source | undefined {
  if (verify === undefined) return source;
  const { git, oci, chart } = source;
  const { secretRef, object } = verify;
  if (git !== undefined)
    return secretRef && { git: { ...git, verify: { secretRef, ...(object && { object }) } } };
  const ofArtifact = { verify: omit(verify, 'object') };
  return oci === undefined
    ? chart && { chart: { ...chart, ...ofArtifact } }
    : { oci: { ...oci, ...ofArtifact } };
}

/** Gives a source the `verify` and the digest of the entry of `content.remotes` that permits it. @throws SourceError */
export function verifiedAsIn(
  { url, verify, charts = [] }: NonNullable<Content['remotes']>[number],
  given: Source,
): Source {
  const { digest } = charts.find(({ name }) => name === given.chart?.name) ?? {};
  const source = given.chart && digest !== undefined ? { chart: { ...given.chart, digest } } : given;
  const verified = withVerify(source, verify);
  if (verified !== undefined) return verified;
  throw new SourceError(
    `verify of ${url} in spec.content.remotes cannot be used: a plain file has no signature, and Git needs a secretRef: correct the entry, or copy the files into the source`,
  );
}

/** A signature of the source would mean nothing if the source could name content that others can change. @throws SourceError */
export function refuseUnsigned(own: Source, remote: Source): void {
  if (verifyIn(own) === undefined || trustOf(remote) !== 'Unverified') return;
  const fix =
    remote.chart === undefined
      ? 'name a full commit, add verify to its entry of spec.content.remotes'
      : `add verify to its entry of spec.content.remotes, or there the digest of its archive as charts: [{name: ${remote.chart.name}, digest: sha256:…}]`;
  throw new SourceError(`the signature of the source does not cover it: ${fix}, or copy it into the source`);
}
