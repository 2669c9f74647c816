import type { Release } from '../../api/release.ts';
import { wantedVersion } from '../../api/version.ts';
import { versionsOf } from '../../engine/rollout/versions.ts';

/** Says "signed by" only if that is true of the whole version. @returns undefined without a signer */
export function signatureText({
  signer,
  unverified = [],
}: {
  signer?: string;
  unverified?: readonly string[];
}): string | undefined {
  if (signer === undefined) return undefined;
  return unverified.length === 0
    ? `signed by ${signer}`
    : `not verified: ${unverified.join(', ')}. Only the source has a signature, of ${signer}`;
}

/** Of the fetched source. If another version runs, as after a rollback, and differs in this, of that one. */
export function signatureOf(release: Release): string | undefined {
  const { source, history = [] } = release.status ?? {};
  const wanted = wantedVersion(release.status);
  const fetched = source && signatureText(source);
  const [newest] = versionsOf(release);
  const running = history.find(({ renderRef }) => renderRef === newest?.renderRef);
  if (fetched === undefined || running === undefined) return fetched;
  // A revision that gives the same render gets no entry in the history.
  const isFetched = [running, wanted].some(
    (one) => one?.renderRef === running.renderRef && one.revision === source?.revision,
  );
  const isOther = release.spec.pin !== undefined || newest?.outcome === 'Restored' || !isFetched;
  const own = signatureText(running) ?? 'not verified';
  return isOther && own !== fetched ? `the version that runs is ${own}` : fetched;
}
