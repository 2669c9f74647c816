// What `upgrade` and `doctor` say about the Releases that are no longer ready after an upgrade.
import { HEALTH, HEALTH_IGNORE } from '../../api/annotations.ts';
import type { Release } from '../../api/release.ts';
import { firstLines } from '../../api/text.ts';
import type { Session } from '../../client/session/session.ts';
import { type TurningRed, turningRed } from '../../client/session/turningRed.ts';
import { printable } from '../../client/text/text.ts';

const NAMED = 10;

/** One cause for which Releases turn red. */
interface Cause {
  find: (session: Session, releases: readonly Release[]) => Promise<TurningRed[]>;
  warning: string;
  /** Ends the sentence about a Release. */
  when: string;
  fix: string;
}

const CAUSES: readonly Cause[] = [
  {
    find: turningRed,
    warning:
      'this version assesses the health of every Release. No pod restarts, but Releases that wait for these take no new version',
    when: 'once its health is assessed',
    fix: `repair each object that is not healthy. If one never becomes healthy, give it the annotation ${HEALTH}: ${HEALTH_IGNORE} in its source`,
  },
  {
    find: async (session, releases) =>
      await (await import('../../client/render/misreadReleases.ts')).misreadReleases(session, releases),
    warning:
      'this version refuses a kustomization, or a hook for a deletion, among plain manifests. What runs stays, and its drift is corrected',
    when: 'until its input is clear',
    fix: 'edit each Release as its lines say. To see what building a kustomization would change: kubectl convoy release diff NAME',
  },
];

export interface RedReleases extends Pick<Cause, 'warning' | 'fix'> {
  /** A sentence for each Release, and a line for each of its first objects. */
  releases: { what: string; objects: string[] }[];
}

/** The causes that apply to a Release. */
export async function turningRedTexts(session: Session, all: readonly Release[]): Promise<RedReleases[]> {
  const found = CAUSES.map(async ({ find, when, ...cause }) => ({
    ...cause,
    releases: (await find(session, all)).map(({ release: { metadata }, isKnown, lines }) => ({
      what: `the Release ${metadata.name} in ${metadata.namespace ?? ''} ${isKnown ? 'will not' : 'may not'} be ready ${when}`,
      objects: firstLines(lines, NAMED, printable),
    })),
  }));
  return (await Promise.all(found)).filter(({ releases }) => releases.length > 0);
}

/** What `upgrade` says before its first write; no lines if no Release turns red. */
export async function turningRedLines(session: Session, all: readonly Release[]): Promise<string[]> {
  return (await turningRedTexts(session, all)).flatMap(({ warning, releases, fix }) => [
    `Warning: ${warning}:`,
    ...releases.flatMap(({ what, objects }) => [`  ${what}`, ...objects.map((line) => `    ${line}`)]),
    `  To make them ready, ${fix}.`,
  ]);
}
