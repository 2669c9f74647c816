import { keyString } from '../../api/object.ts';
import { withTarget } from '../session/target.ts';
import { printable } from '../text/text.ts';
import { previewRelease, reportOf } from '../diff/diffRelease.ts';
import { releaseInput } from '../diff/input.ts';
import type { DiffAction, ObjectDiff } from '../diff/report.ts';
import { parseReference } from '../history/stored.ts';
import type { Session } from '../session/session.ts';
import type { Preview } from './protocol.ts';

/** What a sync would change, or going back to a version. @param to a version of the history; null for the source */
export async function previewOf(session: Session, name: string, to: string | null): Promise<Preview> {
  const input = await releaseInput(session, name, to === null ? undefined : parseReference(to, 'to'));
  const preview = await withTarget(session, input.release, (target) =>
    previewRelease({ session, target }, input, () => undefined),
  );
  const later = new Set(
    preview.previews.filter(({ isForNow }) => isForNow === true).map(({ key }) => keyString(key)),
  );
  const items = reportOf(preview).objects.filter(({ action }) => action !== 'unchanged');
  const deleted = items.filter(
    ({ action, key }) => action === 'delete' || action === 'recreate' || later.has(keyString(key)),
  );
  const others = items.filter((item) => !deleted.includes(item));
  const { state, renderRef } = input.release.status?.rollout ?? {};
  const isAbandoned = to === null && state === 'RolledBack' && renderRef === preview.render.renderRef;
  return { changed: [...deleted, ...others].map(textOf), deleted: deleted.length, isAbandoned };
}

const WORDS: Partial<Record<DiffAction, string>> = {
  create: ' (new)',
  delete: ' (deleted)',
  recreate: ' (deleted and created again)',
  refused: ' (rejected)',
  unknown: ' (not known)',
};

/** Whether an object that leaves stays for good, or is deleted after a wait, is said as in `release diff`. */
function textOf({ key, action, remarks }: ObjectDiff): string {
  return printable(
    `${key.kind} ${key.name}${action === 'leave' ? ` (${remarks.join('; ')})` : (WORDS[action] ?? '')}`,
  );
}
