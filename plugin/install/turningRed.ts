// What `upgrade` and `doctor` say about the Releases that are no longer ready after an upgrade.
import { HEALTH, HEALTH_IGNORE } from '../../api/annotations.ts';
import type { Release } from '../../api/release.ts';
import { firstLines } from '../../api/text.ts';
import type { Session } from '../../client/session/session.ts';
import { turningRed } from '../../client/session/turningRed.ts';
import { printable } from '../../client/text/text.ts';

const NAMED = 10;

export const TO_STAY_READY = `repair each object that is not healthy. If one never becomes healthy, give it the annotation ${HEALTH}: ${HEALTH_IGNORE} in its source`;

/** A sentence for each Release, and a line for each of its first objects. */
export async function turningRedTexts(
  session: Session,
  releases: readonly Release[],
): Promise<{ what: string; objects: string[] }[]> {
  return (await turningRed(session, releases)).map(({ release: { metadata }, isKnown, lines }) => ({
    what: `the Release ${metadata.name} in ${metadata.namespace ?? ''} ${isKnown ? 'will not' : 'may not'} be ready once its health is assessed`,
    objects: firstLines(lines, NAMED, printable),
  }));
}

/** What `upgrade` says before its first write; no lines if no Release turns red. */
export async function turningRedLines(session: Session, releases: readonly Release[]): Promise<string[]> {
  const texts = await turningRedTexts(session, releases);
  if (texts.length === 0) return [];
  return [
    'Warning: this version assesses the health of every Release. No pod restarts, but Releases that wait for these take no new version:',
    ...texts.flatMap(({ what, objects }) => [`  ${what}`, ...objects.map((line) => `    ${line}`)]),
    `  To make them ready, ${TO_STAY_READY}.`,
  ];
}
