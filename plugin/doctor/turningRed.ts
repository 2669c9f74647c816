// The check for Releases that are no longer ready after an upgrade, which `upgrade` also prints.
import { HEALTH, HEALTH_IGNORE } from '../../api/annotations.ts';
import type { Release } from '../../api/release.ts';
import { firstLines } from '../../api/text.ts';
import type { Session } from '../../client/session/session.ts';
import { turningRed } from '../../client/session/turningRed.ts';
import { printable } from '../../client/text/text.ts';
import { type Finding, warning } from './finding.ts';

const NAMED = 10;

const FIX = `fix each object that is not healthy. If one never becomes healthy, give it the annotation ${HEALTH}: ${HEALTH_IGNORE} in its source`;

/** One warning for each Release. */
export async function turningRedFindings(session: Session, releases: readonly Release[]): Promise<Finding[]> {
  return (await turningRed(session, releases)).flatMap(({ release: { metadata }, isKnown, lines }) =>
    warning(
      `the Release ${metadata.name} in ${metadata.namespace ?? ''} ${isKnown ? 'will not' : 'may not'} be ready once its health is assessed`,
      [FIX],
      firstLines(lines, NAMED, printable).join('\n'),
    ),
  );
}

/** What `upgrade` says before its first write; no lines if no Release turns red. */
export async function turningRedLines(session: Session, releases: readonly Release[]): Promise<string[]> {
  const findings = await turningRedFindings(session, releases);
  if (findings.length === 0) return [];
  return [
    'Warning: this version assesses the health of every Release. No pod restarts, but Releases that wait for these take no new version:',
    ...findings.flatMap(({ what, why = '' }) => [
      `  ${what}`,
      ...why.split('\n').map((line) => `    ${line}`),
    ]),
    `  To make them ready, ${FIX}.`,
  ];
}
