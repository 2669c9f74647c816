import { commandOf } from '../../api/command.ts';
import type { Release } from '../../api/release.ts';
import { unfinishedVersions, wantedVersion } from '../../api/version.ts';
import { shortDigest } from '../../client/text/text.ts';
import { BEFORE_TAKEOVER, pinnedNumber } from '../../engine/rollout/renders.ts';

/**
 * A render as people know it, such as `version 3 (shop-1.4.0)`. One that was never applied completely has no number. A pin adds an entry
 * to the history, but keeps the number that the user has chosen.
 */
export function versionName(release: Release, renderRef: string | undefined): string {
  const { history = [] } = release.status ?? {};
  const unfinished = unfinishedVersions(release.status);
  const wanted = wantedVersion(release.status);
  const entries = history.filter((one) => one.renderRef === renderRef);
  const pinned = renderRef === release.spec.pin?.renderRef ? pinnedNumber(release) : undefined;
  const entry = entries.find(({ number }) => number === pinned) ?? entries[0];
  const isLatest = renderRef === undefined || renderRef === wanted?.renderRef;
  const { revision = '' } =
    entry ?? [wanted, ...unfinished].find((one) => one?.renderRef === renderRef) ?? {};
  const mark = isLatest ? commandOf(release) : undefined;
  const ofCommand = mark?.generation === release.metadata.generation ? mark?.input : undefined;
  // The entry that a pin adds does not say what the command has applied.
  const said =
    entry === undefined
      ? ofCommand
      : [entry, ...entries].find(({ command }) => command?.input !== undefined)?.command?.input;
  const input = said ?? revisionText(revision);
  const name =
    entry === undefined
      ? `${isLatest ? 'the new' : 'an earlier'} version`
      : `version ${pinned ?? entry.number}`;
  return input === '' ? name : `${name} (${input})`;
}

/** The chart version, tag or commit. A digest of content tells nobody anything. */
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
