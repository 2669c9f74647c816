import type { Release } from '../../api/release.ts';
import { firstLines } from '../../api/text.ts';
import { type ChangedObject, changesOf } from '../history/changeReport.ts';
import type { Session } from '../session/session.ts';
import { printable, shortDigest } from '../text/text.ts';
import { imageChangeText } from '../text/versions.ts';
import type { Difference } from './protocol.ts';
import { restartText } from '../../engine/plan/restarts.ts';

const NAMED = 3;

/** How each version of the history differs from the one before it, in the order of the page. */
export async function differencesOf(session: Session, release: Release | undefined): Promise<Difference[]> {
  const changes = release === undefined ? [] : await changesOf(session, release, 0);
  return changes.map(({ renderRef, before, objects, problem = '' }) => ({
    renderRef,
    ...(before !== undefined && objects !== undefined && { before }),
    lines: (objects === undefined
      ? [`What differs is not known: ${shortDigest(problem)}`]
      : before === undefined
        ? ['The first version']
        : firstLines(objects, NAMED, objectText)
    ).map(printable),
  }));
}

function objectText({ object: { kind, name }, action, images, restartsFor }: ChangedObject): string {
  const changes = [
    ...images.map(imageChangeText),
    ...(restartsFor === undefined ? [] : [restartText(restartsFor)]),
  ];
  const what = action === 'changed' && changes.length > 0 ? changes.join(', ') : action;
  return `${kind} ${name} · ${what}`;
}
