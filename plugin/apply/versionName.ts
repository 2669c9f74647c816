// Names a render as people know it, instead of by its digest.
//
// Example: a render in the history is `version 3 (shop-1.4.0)`. One that was never applied completely has no number, and is
// `the new version (shop-1.5.0)`.
import { commandOf } from '../../api/command.ts';
import type { Release } from '../../api/release.ts';
import { unfinishedVersions, wantedVersion } from '../../api/version.ts';
import { shortDigest } from '../../client/text/text.ts';
import { BEFORE_TAKEOVER, pinnedNumber } from '../../engine/rollout/renders.ts';

/** @param renderRef undefined for a version that could not be rendered */
export function versionName(release: Release, renderRef: string | undefined): string {
  const { name, input } = numberedVersion(release, renderRef) ?? unnumberedVersion(release, renderRef);
  return input === '' ? name : `${name} (${input})`;
}

interface Naming {
  name: string;
  /** What the version was made from; empty if that is not known. */
  input: string;
}

/** A pin adds a second entry for its render to the history. The name keeps the number that the user has chosen, and the original input. */
function numberedVersion(release: Release, renderRef: string | undefined): Naming | undefined {
  const entries = (release.status?.history ?? []).filter((one) => one.renderRef === renderRef);
  const pinned = renderRef === release.spec.pin?.renderRef ? pinnedNumber(release) : undefined;
  const entry = entries.find(({ number }) => number === pinned) ?? entries[0];
  if (entry === undefined) return undefined;
  const ofCommand = [entry, ...entries].find(({ command }) => command?.input !== undefined)?.command?.input;
  return { name: `version ${pinned ?? entry.number}`, input: ofCommand ?? revisionText(entry.revision) };
}

function unnumberedVersion(release: Release, renderRef: string | undefined): Naming {
  const wanted = wantedVersion(release.status);
  const record = [wanted, ...unfinishedVersions(release.status)].find((one) => one?.renderRef === renderRef);
  const ofRevision = revisionText(record?.revision ?? '');
  if (renderRef !== undefined && renderRef !== wanted?.renderRef)
    return { name: 'an earlier version', input: ofRevision };
  const mark = commandOf(release);
  const ofCommand = mark?.generation === release.metadata.generation ? mark?.input : undefined;
  return { name: 'the new version', input: ofCommand ?? ofRevision };
}

/** The chart version, tag or commit: `main@sha1:4e8d…` becomes `main, commit 4e8d…`. A digest of content tells nobody anything, and is left out. */
function revisionText(revision: string): string {
  if (revision === BEFORE_TAKEOVER) return 'as before the takeover';
  const [own = '', values = ''] = revision.split(', values ').map((part) =>
    shortDigest(
      part
        .replace(/@?sha256:\w+$/, '')
        .replace('@sha1:', ', commit ')
        .replace('sha1:', 'commit '),
    ),
  );
  return [own, values && `values ${values}`].filter(Boolean).join(', ');
}

/** Replaces the digests of renders in a message by their names, and shortens all others. */
export function withVersionNames(release: Release, text: string): string {
  const { history = [] } = release.status ?? {};
  const wanted = wantedVersion(release.status);
  const known = new Set([wanted, ...history].map((one) => one?.renderRef));
  return shortDigest(
    text.replaceAll(/(?:render |(?<= ))(sha256:\w{64})/g, (whole, renderRef: string) =>
      known.has(renderRef) ? versionName(release, renderRef) : whole,
    ),
  );
}
